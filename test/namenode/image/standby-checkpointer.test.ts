/** When a checkpoint is due. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { StandbyCheckpointer } from '../../../src/namenode/image/standby-checkpointer.js';
import { machineTrace, traceFiles } from '../machine-trace.js';

test.each(traceFiles(fileURLToPath(new URL('.', import.meta.url))))('%s', async (_name, path) => {
  const options = { checkPeriodMs: 60_000, periodMs: 3_600_000, txns: 1000 };
  await expect(machineTrace(path, () => new StandbyCheckpointer(options))).toMatchFileSnapshot(path);
});

test('one that is due waits for the end of a truncation, but not for ever', () => {
  const machine = new StandbyCheckpointer({ checkPeriodMs: 60_000, periodMs: 3_600_000, txns: 1000 });
  const saves = (isTruncating: boolean, nowMs: number): boolean =>
    machine.step({ type: 'seen', txid: 5000n, imageTxid: 0n, isTruncating }, nowMs).some(({ type }) => type === 'save');
  machine.step({ type: 'start' }, 0);
  expect([saves(true, 60_000), saves(false, 120_000)]).toEqual([false, true]);
  machine.step({ type: 'saved' }, 120_000);
  expect([saves(true, 7_300_000), saves(true, 7_360_000)]).toEqual([false, true]);
});

test('a long one is followed by the next a period after its end: sooner the active would refuse it', () => {
  const machine = new StandbyCheckpointer({ checkPeriodMs: 60_000, periodMs: 3_600_000, txns: 1000 });
  const seen = (txid: bigint, imageTxid: bigint, nowMs: number) =>
    machine.step({ type: 'seen', txid, imageTxid }, nowMs).flatMap(({ type }) => (type === 'say' ? [] : type));
  machine.step({ type: 'start' }, 0);
  expect(seen(5n, 0n, 3_600_000)).toEqual(['save']);
  machine.step({ type: 'saved' }, 5_400_000);
  expect(seen(9n, 5n, 7_200_000)).toEqual([]);
  expect(seen(9n, 5n, 9_000_000)).toEqual(['save']);
});

test('a checkpoint that could not be saved is tried again at the next check', () => {
  const machine = new StandbyCheckpointer({ checkPeriodMs: 60_000, periodMs: 3_600_000, txns: 1000 });
  const saves = (nowMs: number) =>
    machine.step({ type: 'seen', txid: 5n, imageTxid: 0n }, nowMs).some(({ type }) => type === 'save');
  machine.step({ type: 'start' }, 0);
  expect(saves(3_600_000)).toBe(true);
  machine.step({ type: 'notSaved' }, 3_600_100);
  expect(saves(3_660_000)).toBe(true);
});
