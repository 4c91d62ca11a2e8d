/** rolling-upgrade holds the invariant of runbooks. */
import { testCompletes, testStops } from './upgrade-runbooks.js';

testCompletes('rolling-upgrade', ['an observer', 'run twice'], '3.3.6', '3.4.3');
testStops('rolling-upgrade', ['another JournalNode down'], /-rollEdits/);
testStops('rolling-upgrade', ['in-progress tailing'], /dfs\.ha\.tail-edits\.in-progress/);
