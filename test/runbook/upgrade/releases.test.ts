/** A rehearsal refuses releases that do not fit before it starts anything. This tier can start no process. */
import { expect, test } from 'vitest';
import { rehearseRunbook } from '../../../src/index.js';

test.for([
  ['rolling-upgrade', { hadoop: '3.3.6' }, 'the rehearsal of rolling-upgrade needs --to'],
  ['roll-back-upgrade', { to: '3.4.3' }, 'the rehearsal of roll-back-upgrade needs --hadoop'],
  ['rolling-upgrade', { hadoop: 'halab', to: '3.4.3' }, "halab's own roles cannot be upgraded"],
  ['rolling-restart', { hadoop: '3.3.6', to: '3.4.3' }, '--to does not apply to rolling-restart'],
  ['rolling-upgrade', { hadoop: '3.3.6', to: '3.3.6' }, '--hadoop and --to are both Hadoop 3.3.6'],
  ['roll-back-upgrade', { hadoop: '3.3.6', to: '2.10.2' }, '--to 2.10.2 is older than --hadoop 3.3.6'],
  ['rolling-upgrade', { hadoop: '3.3.6', to: '9.0.0' }, 'Hadoop 9.0.0 is not supported'],
  ['rolling-upgrade', { hadoop: '3.3.6', to: '/no/such/hadoop' }, '/no/such/hadoop: no such directory'],
])('%s with %j', async ([id, options, message]) => {
  await expect(rehearseRunbook(id, options)).rejects.toMatchObject({
    code: 'USAGE',
    message: expect.stringContaining(message),
    remedy: expect.any(String),
  });
});
