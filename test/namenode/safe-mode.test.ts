/** Safe mode ends by itself when enough is reported, and not before the edits are read. */
import { expect, test } from 'vitest';
import { SafeMode } from '../../src/namenode/safe-mode.js';
import { ManualHost } from './blocks/manual-host.js';

function start(extensionMs: number, minDataNodes = 0, threshold = 0.999) {
  const manual = new ManualHost();
  const counts = { total: 0, safe: 0, liveDataNodes: 0 };
  let left = 0;
  const { clock, log } = manual.host;
  const config = { threshold, minDataNodes, safeReplication: 1, extensionMs };
  const told = { counts: () => counts, liveDataNodes: () => counts.liveDataNodes };
  const safeMode = new SafeMode({
    clock,
    log,
    config,
    hostName: 'm1',
    ...told,
    extension: { start() {}, end() {} },
    entered() {},
    left: () => void left++,
  });
  return { manual, counts, safeMode, left: () => left };
}

test('without blocks it ends with the first reading of the edits, and comes not back with what they bring', () => {
  const { safeMode, counts, left } = start(30_000);
  safeMode.counted();
  expect(safeMode.isOn).toBe(true);
  safeMode.caughtUp();
  expect([safeMode.isOn, left()]).toEqual([false, 1]);
  counts.total = 1000;
  safeMode.caughtUp();
  safeMode.counted();
  expect(safeMode.isOn).toBe(false);
});

test('the DataNodes are not counted for each replica that is reported', () => {
  const { safeMode, counts } = start(30_000);
  let asked = 0;
  Object.defineProperty(counts, 'liveDataNodes', { get: () => ++asked });
  counts.total = 100_000;
  safeMode.caughtUp();
  for (; counts.safe < counts.total; counts.safe++) safeMode.counted();
  expect(safeMode.tip).toContain('In safe mode extension');
  expect(asked).toBeLessThan(10);
});

test('with blocks it waits for them, and then a while', () => {
  const { safeMode, counts, manual, left } = start(30_000, 1);
  counts.total = 1000;
  safeMode.caughtUp();
  expect(() => safeMode.check('Cannot create directory /x', true)).toThrow(
    'org.apache.hadoop.hdfs.server.namenode.SafeModeException: Cannot create directory /x. Name node is in safe ' +
      'mode.\nThe reported blocks 0 needs additional 999 blocks to reach the threshold 0.9990 of total blocks 1000.\n' +
      'The number of live datanodes 0 needs an additional 1 live datanodes to reach the minimum number 1.\n' +
      'Safe mode will be turned off automatically once the thresholds have been reached.',
  );
  counts.safe = 999;
  safeMode.counted();
  expect(safeMode.tip).toContain('once the thresholds have been reached.');
  counts.liveDataNodes = 1;
  safeMode.counted();
  expect(safeMode.tip).toBe(
    'The reported blocks 999 has reached the threshold 0.9990 of total blocks 1000. The number of live datanodes ' +
      '1 has reached the minimum number 1. In safe mode extension. Safe mode will be turned off automatically in 30 ' +
      'seconds.',
  );
  manual.advance(29_000);
  expect(safeMode.isOn).toBe(true);
  // A DataNode is lost again at the last moment.
  counts.safe = 500;
  manual.advance(5000);
  expect(safeMode.isOn).toBe(true);
  counts.safe = 1000;
  manual.advance(1000);
  expect([safeMode.isOn, left()]).toEqual([false, 1]);
});

test('a threshold of 0 waits for nothing, only for DataNodes that are asked for', () => {
  for (const minDataNodes of [0, 1]) {
    const { safeMode, counts } = start(30_000, minDataNodes, 0);
    counts.total = 1000;
    safeMode.caughtUp();
    expect(safeMode.isOn).toBe(minDataNodes > 0);
  }
});

test('a standby whose last block is deleted while it waits has nothing to wait for any more', () => {
  const { safeMode, counts, left } = start(30_000);
  counts.total = counts.safe = 10;
  safeMode.caughtUp();
  expect(safeMode.isOn).toBe(true);
  counts.total = counts.safe = 0;
  safeMode.counted();
  expect([safeMode.isOn, left()]).toEqual([false, 1]);
});

test('by hand it lasts until somebody ends it', () => {
  const { safeMode, left } = start(0);
  safeMode.enter();
  safeMode.caughtUp();
  expect([safeMode.isOn, left()]).toEqual([true, 0]);
  expect(safeMode.tip).toBe('It was turned on manually. Use "hdfs dfsadmin -safemode leave" to turn safe mode off.');
  safeMode.leave();
  expect([safeMode.isOn, left()]).toEqual([false, 1]);
});

test('for want of room it ends with that, but neither what a hand has set nor a start that waits for blocks', () => {
  const { safeMode, counts, left } = start(0);
  counts.total = 10;
  safeMode.caughtUp();
  safeMode.enter('noRoom');
  safeMode.leaveForRoom();
  expect([safeMode.isOn, left()]).toEqual([true, 0]);
  counts.safe = 10;
  safeMode.counted();
  expect([safeMode.isOn, left()]).toEqual([false, 1]);
  safeMode.enter();
  safeMode.enter('noRoom');
  safeMode.leaveForRoom();
  expect(safeMode.isOn).toBe(true);
});

test('with blocks newer than the namespace only force ends it, unless there is a reason for them', () => {
  const { safeMode, manual, left } = start(30_000);
  safeMode.caughtUp();
  expect(safeMode.isOn).toBe(false);
  safeMode.newer(5);
  expect(safeMode.newerBytes).toBe(0);
  for (const isBehind of [false, true]) {
    safeMode.loaded(isBehind);
    safeMode.newer(5);
    safeMode.caughtUp();
    manual.advance(60_000);
    expect(safeMode.isOn).toBe(!isBehind);
  }
  safeMode.loaded(false);
  safeMode.newer(5);
  safeMode.leave();
  expect([safeMode.isOn, left()]).toEqual([true, 2]);
  safeMode.leave(true);
  expect([safeMode.isOn, left()]).toEqual([false, 3]);
});
