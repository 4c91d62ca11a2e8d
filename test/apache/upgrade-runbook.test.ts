/** rolling-upgrade holds the invariant of runbooks. */
import { testCompletes, testStops } from './upgrade-runbooks.js';

testCompletes('rolling-upgrade', ['a failover between two steps', 'run twice']);
testStops('rolling-upgrade', ['another JournalNode down'], /JournalNode takes edits/);
testStops('rolling-upgrade', ['in-progress tailing'], /dfs\.ha\.tail-edits\.in-progress/);
