/** The journal `book` on a simulated machine, called without RPC. */
import { JournalShell } from '../../src/journal/journal-shell.js';
import { onBench, ROOT, segmentBytes } from './machine-bench.js';
import { ops } from './quorum-fixture.js';
import { from, storage } from './state/machine-fixture.js';

/** Every download yields the transactions 1-5. */
export const openShell = (bench, options = {}) =>
  JournalShell.open({
    host: bench.host,
    journalId: 'book',
    root: ROOT,
    cacheBytes: 1 << 20,
    fetch: () => [segmentBytes(1n, 5)],
    ...options,
  });

/** Makes a test in which the writer of epoch 1 has written 1-3 to an open segment. */
export const whileWriting = (body, options?) =>
  onBench(async (bench, ...row) => {
    const shell = await openShell(bench, options);
    const write = (firstTxid, count) =>
      shell.call({ type: 'journal', info: from(1n), segmentTxid: 1n, firstTxid, count, bytes: ops(firstTxid, count) });
    await shell.call({ type: 'format', storage, force: false });
    await shell.call({ type: 'startLogSegment', info: from(1n), txid: 1n, layoutVersion: -66 });
    await write(1n, 3);
    await body({ shell, bench, write }, ...row);
  });
