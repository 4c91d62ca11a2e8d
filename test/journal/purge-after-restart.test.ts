import { expect, test } from 'vitest';
import { simulated } from '../ground.js';
import { startOps, startQuorum } from './quorum-fixture.js';

test('acknowledged edits survive a purge after a rolling restart of the JournalNodes', () =>
  simulated(async (ground) => {
    const quorum = await startQuorum({ ground });
    const writer = quorum.open();
    await writer.format({ force: false });
    await writer.becomeWriter();
    await writer.startSegment(1n);
    writer.write(startOps(1n, 5), 1n, 5);
    await writer.flush();
    for (const node of [0, 1, 2]) {
      await quorum.stop(node);
      await quorum.start(node);
    }
    await ground.pass(1000);
    writer.purge(1n);
    await ground.pass(1000);
    expect(await quorum.open().becomeWriter()).toEqual({ epoch: 2n, lastTxid: 5n });
  }));
