/** rolling-upgrade holds the invariant of runbooks up to the newest release. */
import { testCompletes } from './upgrade-runbooks.js';

testCompletes('rolling-upgrade', ['manual failover', 'each step first on a wrong host'], '3.4.3', '3.5.0');
