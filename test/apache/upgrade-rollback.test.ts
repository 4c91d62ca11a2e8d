/** roll-back-upgrade keeps exactly the writes from before `prepare`, or stops. */
import { testCompletes, testStops } from './upgrade-runbooks.js';

testCompletes(
  'roll-back-upgrade',
  ['three NameNodes', 'manual failover', 'a failed upgrade that deleted a file', 'run twice'],
  '3.3.6',
  '3.4.3',
);
testStops('roll-back-upgrade', ['a file appended since prepare'], /APPENDED_ARE_SAVED/);
