/** A journal on a simulated disk that is slow or fails, and calls that arrive while it reloads or closes. */
import { describe, expect, it } from 'vitest';
import { finalizedName, inProgressName } from '../../src/journal/names.js';
import { encodeTxidFile } from '../../src/journal/storage/long-file.js';
import { diskFailure, onBench, ROOT, segmentBytes } from './machine-bench.js';
import { openShell, whileWriting } from './shell-fixture.js';
import { from, state, storage } from './state/machine-fixture.js';

const isFormatted = (shell) => shell.call({ type: 'isFormatted' });

describe('a failed sync', () => {
  it(
    'refuses the batches that waited for it, and later ones until a segment is started',
    whileWriting(async ({ shell, bench, write }) => {
      bench.world.inflict({ type: 'failingSync', on: ['jn1'] });
      const results = await Promise.allSettled([write(4n, 1), write(5n, 1)]);
      expect(results.map(({ reason }) => reason?.message)).toEqual([
        `${ROOT}/current/${inProgressName(1n)}: input/output error ; journal id: book`,
        'an earlier batch could not be written ; journal id: book',
      ]);
      bench.world.heal();
      await expect(write(6n, 1)).rejects.toThrow("Can't write, no segment open");
      expect(bench.logs.filter((line) => line.startsWith('error'))).toEqual([expect.stringContaining('input/output')]);
      expect(() => shell.getJournaledEdits(1n, 9)).toThrow('Cache is empty');
      expect(bench.openFiles.size).toBe(0);
    }),
  );

  it(
    'is not made good by a later sync that succeeds',
    whileWriting(async ({ shell, bench, write }) => {
      bench.before('sync', diskFailure);
      await Promise.allSettled([write(4n, 1), write(5n, 1)]);
      await bench.pass(100);
      expect(shell.counters.txnsWritten).toBe(3);
    }),
  );

  it.each([
    [undefined, 3n],
    [2n, 3n],
    [5n, 5n],
  ])(
    'keeps the higher of the stored committed txid %s and the known 3',
    whileWriting(async ({ shell, bench, write }, stored, expected) => {
      bench.before('writeFile', diskFailure);
      await shell.call({ type: 'heartbeat', info: from(1n, 3n) });
      if (stored !== undefined) bench.put({ 'committed-txid': encodeTxidFile(stored) });
      bench.before('sync', diskFailure);
      await expect(write(4n, 1)).rejects.toThrow('input/output error');
      await isFormatted(shell);
      expect(shell.state.committedTxid).toBe(expected);
    }),
  );

  it(
    'exits the process if the directory is corrupt afterwards',
    whileWriting(async ({ bench, write }) => {
      bench.put({ 'last-promised-epoch': 'x' });
      bench.before('sync', diskFailure);
      await expect(write(4n, 1)).rejects.toThrow('input/output error');
      await bench.pass(100);
      expect(bench.exits).toEqual([expect.stringMatching(/^1 \/jn\/book: cannot be read .*not an epoch number$/)]);
    }),
  );

  it.each([false, true])(
    'does not prevent closing (the reload fails too: %s)',
    whileWriting(async ({ shell, bench }, failsAgain) => {
      bench.before('sync', diskFailure);
      if (failsAgain) bench.before('list', diskFailure);
      await shell.close();
      expect(bench.exits).toEqual([]);
      await openShell(bench);
    }),
  );
});

it(
  'a promise that cannot be stored is refused, and is not remembered',
  whileWriting(async ({ shell, bench }) => {
    bench.before('writeFile', diskFailure);
    await expect(shell.call({ type: 'newEpoch', storage, epoch: 2n })).rejects.toThrow('input/output error');
    expect(await shell.call({ type: 'getJournalState' })).toEqual({ lastPromisedEpoch: 1n });
  }),
);

it.each(['fullDisk', 'failingSync'])(
  '%s during the sync before a view closes the segment',
  whileWriting(async ({ shell, bench, write }, type) => {
    bench.before('sync', () => bench.host.disk.writeFile('/probe', Buffer.alloc(1)));
    bench.world.inflict({ type, on: ['jn1'] });
    await expect(shell.call({ type: 'getEditLogManifest', sinceTxid: 1n })).rejects.toThrow('/probe');
    bench.world.heal();
    await expect(write(4n, 1)).rejects.toThrow('no segment open');
  }),
);

it(
  'a corrupt decision refuses only the recovery that needs it',
  whileWriting(async ({ shell, bench, write }) => {
    bench.put({ 'paxos/7': 'x' });
    const reason = `${ROOT}/current/paxos/7: not the recovery decision of segment 7`;
    await expect(shell.call({ type: 'prepareRecovery', info: from(2n), segmentTxid: 7n })).rejects.toThrow(reason);
    expect(bench.logs.at(-1)).toBe(`error ${ROOT}: ${reason}`);
    await write(4n, 1);
  }),
);

it(
  'an acceptance that fails after its decision is stored is completed by the next recovery',
  whileWriting(async ({ shell, bench }) => {
    bench.before('rename', diskFailure);
    const accept = { type: 'acceptRecovery', info: from(2n), segment: state(1n, 5n), url: 'peer', fromSelf: false };
    await expect(shell.call(accept)).rejects.toThrow('input/output error');
    const reply = await shell.call({ type: 'prepareRecovery', info: from(3n), segmentTxid: 1n });
    expect(reply).toMatchObject({ segment: state(1n, 5n), acceptedInEpoch: 2n });
    expect(bench.durable(inProgressName(1n))).toEqual(segmentBytes(1n, 5));
  }),
);

describe('a segment that a killed process left unsynced, with a torn last transaction', () => {
  const afterKill = (body) =>
    onBench(async (bench) => {
      bench.putFormatted({ [inProgressName(1n)]: '' });
      bench.file(inProgressName(1n)).append(segmentBytes(1n, 3).subarray(0, -1));
      await body(await openShell(bench), bench);
    });

  it(
    'is durable before a recovery learns of its transactions',
    afterKill(async (shell, bench) => {
      const reply = await shell.call({ type: 'prepareRecovery', info: from(2n), segmentTxid: 1n });
      expect(reply.segment).toEqual(state(1n, 2n));
      expect(bench.durable(inProgressName(1n))).toEqual(segmentBytes(1n, 3).subarray(0, -1));
    }),
  );

  it(
    'is finalized without the torn transaction',
    afterKill(async (shell, bench) => {
      await shell.call({ type: 'finalizeLogSegment', info: from(2n), startTxid: 1n, endTxid: 2n });
      expect(bench.durable(finalizedName(1n, 2n))).toEqual(segmentBytes(1n, 2));
    }),
  );
});

it(
  'a committed txid is stored, and so survives a restart',
  whileWriting(async ({ shell, bench }) => {
    await shell.call({ type: 'heartbeat', info: from(1n, 3n) });
    await shell.close();
    expect((await openShell(bench)).state.committedTxid).toBe(3n);
  }),
);

it(
  'a journal that fails to load releases its lock',
  onBench(async (bench) => {
    bench.put({ VERSION: '' });
    await expect(openShell(bench)).rejects.toMatchObject({ code: 'CORRUPT' });
    bench.putFormatted();
    expect(await isFormatted(await openShell(bench))).toBe(true);
  }),
);

it(
  'a sync that takes more than a second is logged',
  whileWriting(async ({ bench, write }) => {
    for (const [firstTxid, ms] of [
      [4n, 950],
      [6n, 1100],
    ]) {
      bench.before('sync', () => bench.pass(ms));
      await write(firstTxid, 2);
    }
    expect(bench.logs.filter((line) => !line.startsWith('info'))).toEqual([
      expect.stringMatching(/^warn Sync of transaction range 6-7 took 11\d\dms ; journal id: book$/),
    ]);
  }),
);

it(
  'closing completes the calls under way, and refuses later ones',
  whileWriting(async ({ shell, bench, write }) => {
    const [written, closed] = [write(4n, 1), shell.close()];
    await expect(write(5n, 1)).rejects.toThrow('this JournalNode is stopping ; journal id: book');
    await Promise.all([written, closed, shell.close()]);
    expect((await openShell(bench)).state.highestWrittenTxid).toBe(4n);
  }),
);

describe('a change of the whole directory', () => {
  it(
    'delays calls until it is done, and judges them by its result',
    whileWriting(async ({ shell, bench }) => {
      const calls = [];
      const heartbeat = () => void calls.push(shell.call({ type: 'heartbeat', info: from(1n) }).catch(String));
      bench.before('close', heartbeat);
      await shell.change(async () => {
        expect(bench.openFiles.size).toBe(0);
        heartbeat();
        await bench.pass(100);
        bench.put({ 'last-promised-epoch': '5\n' });
      });
      expect(await Promise.all(calls)).toEqual(Array(2).fill(expect.stringContaining('last promised epoch 5')));
    }),
  );

  it(
    'waits for the previous change, even if that fails',
    whileWriting(async ({ shell, bench }) => {
      const steps = [];
      const change = (name) =>
        shell.change(async () => {
          steps.push(`${name} begins`);
          await bench.pass(100);
          steps.push(`${name} fails`);
          await diskFailure();
        });
      await Promise.allSettled([change('a'), change('b')]);
      expect(steps).toEqual(['a begins', 'a fails', 'b begins', 'b fails']);
      expect(await isFormatted(shell)).toBe(true);
    }),
  );

  it(
    'does not overlap with a call that arrived during the reload after a failed sync',
    whileWriting(async ({ shell, bench }) => {
      let promise = null;
      bench.before('sync', diskFailure);
      bench.before('list', () => {
        promise = shell.call({ type: 'heartbeat', info: from(2n) });
      });
      await shell.change(async () => {
        await bench.pass(100);
        expect(`${bench.durable('last-promised-epoch')}`).toBe('1\n');
      });
      await promise;
    }),
  );

  it(
    'is refused if the journal cannot be reloaded after a failed sync',
    whileWriting(async ({ shell, bench }) => {
      bench.before('sync', diskFailure);
      bench.before('list', diskFailure);
      await expect(shell.change(expect.unreachable)).rejects.toMatchObject({ code: 'DISK_FAILED' });
      await shell.change(async () => bench.put({ 'last-promised-epoch': '5\n' }));
      expect(await shell.call({ type: 'getJournalState' })).toEqual({ lastPromisedEpoch: 5n });
    }),
  );

  it(
    'is refused by an unformatted journal',
    onBench(async (bench) => {
      await expect((await openShell(bench)).change(expect.unreachable)).rejects.toThrow('not formatted');
    }),
  );
});
