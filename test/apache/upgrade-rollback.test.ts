/** roll-back-upgrade keeps exactly the writes from before `prepare`, although Hadoop has purged the edits it needs. */
import { testCompletes } from './upgrade-runbooks.js';

testCompletes('roll-back-upgrade', [
  'three NameNodes',
  'manual failover',
  'the edits after the rollback image purged',
  'a failed upgrade that deleted a file',
  'run twice',
]);
