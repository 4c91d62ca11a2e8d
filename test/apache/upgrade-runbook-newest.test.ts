/** rolling-upgrade holds the invariant of runbooks up to the newest release. */
import { testCompletes } from './upgrade-runbooks.js';

testCompletes('rolling-upgrade', ['an observer', 'manual failover'], { hadoop: '3.4.3', to: '3.5.0' });
