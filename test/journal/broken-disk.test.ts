/** A journal that cannot even be loaded again after a write error. */
import { expect, test } from 'vitest';
import { drive } from '../../src/arena/sim-drive.js';
import { createWorld } from '../../src/host/sim/index.js';
import { JournalShell } from '../../src/journal/journal-shell.js';
import { nsInfo } from './quorum-fixture.js';

test('it refuses calls while it cannot take its lock, and works after the disk heals', async () => {
  const world = createWorld({ seed: 1 });
  const { host } = world.addMachine('m1', '127.0.0.1').enter('jn1');
  await drive(world, async () => {
    const fetch = () => expect.unreachable();
    const journal = await JournalShell.open({ host, journalId: 'ns', root: '/jn/ns', cacheBytes: undefined, fetch });
    const format = () => journal.call({ type: 'format', storage: nsInfo, force: true });
    await host.disk.makeDirectory('/jn/ns');
    world.inflict({ type: 'readOnlyDisk', on: ['jn1'] });
    for (let attempt = 0; attempt < 3; attempt++) await expect(format()).rejects.toThrow('read-only file system');
    world.heal();
    await format();
    expect(await journal.call({ type: 'isFormatted' })).toBe(true);
    await journal.close();
  });
});
