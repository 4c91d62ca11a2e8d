/** The downgrade keeps every write. */
import { testCompletes } from './upgrade-runbooks.js';

testCompletes('rolling-upgrade', ['an upgraded standby and JournalNode down'], { downgrade: true });
