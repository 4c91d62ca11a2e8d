/** The kinds of fault that act on a disk. */
import type { DiskFault, Party } from '../fault.js';
import type { Draws, KindsOf } from './kind.js';
import { addLatency, checkLatency, latencyText, LOCAL, noCheck } from './shared.js';

const DISK = {
  ...LOCAL,
  family: 'disk',
  effect: 'disk',
  support: { halab: true, apache: { what: 'disk faults' }, simulator: true },
  receivers: 'all',
  // A ZKFC stores nothing.
  impairs: ['namenode', 'journalnode', 'zookeeper', 'datanode', 'kdc'],
} as const;

/** Draws a host's only disk, or the disk of one process. */
const anyDisk = <F extends DiskFault>(faultOn: (on: readonly Party[]) => F): Draws<F> => ({
  storm: ({ on }) => faultOn(on),
  campaign: ({ machine, role }, random) => faultOn([random.below(2) === 0 ? machine : role]),
});

export const DISK_KINDS: KindsOf<DiskFault> = {
  slowDisk: {
    ...DISK,
    worsenDisk: addLatency,
    check: checkLatency,
    name: (fault) => `${latencyText(fault)} disk latency`,
    clause: (a) => `the disk is slow on ${a}`,
    sentence: { en: (a) => `The disk of ${a} became slow.`, zh: (a) => `${a} 的磁盘变慢。` },
    draws: {
      storm: ({ on }, random) => ({ type: 'slowDisk', on, delayMs: 20 + random.below(300) }),
      campaign: ({ machine }, random) => ({ type: 'slowDisk', on: [machine], delayMs: 20 + 400 * random.unit() }),
    },
  },

  fullDisk: {
    ...DISK,
    worsenDisk: (state) => ({ ...state, failure: 'full' }),
    check: noCheck,
    name: () => 'disk full',
    clause: (a) => `the disk is full on ${a}`,
    sentence: { en: (a) => `The disk of ${a} filled up.`, zh: (a) => `${a} 的磁盘已满。` },
    draws: anyDisk((on) => ({ type: 'fullDisk', on })),
  },

  readOnlyDisk: {
    ...DISK,
    worsenDisk: (state) => ({ ...state, failure: 'readOnly' }),
    check: noCheck,
    name: () => 'disk read-only',
    clause: (a) => `the disk is read-only on ${a}`,
    sentence: { en: (a) => `The disk of ${a} became read-only.`, zh: (a) => `${a} 的磁盘变为只读。` },
    draws: anyDisk((on) => ({ type: 'readOnlyDisk', on })),
  },

  failingSync: {
    ...DISK,
    worsenDisk: (state) => ({ ...state, failingSync: true }),
    check: noCheck,
    name: () => 'fsync failure',
    clause: (a) => `fsync fails on ${a}`,
    sentence: { en: (a) => `The disk of ${a} failed to sync.`, zh: (a) => `${a} 刷盘失败。` },
    draws: anyDisk((on) => ({ type: 'failingSync', on })),
  },

  unsyncedLost: {
    ...DISK,
    // What a JVM has written stays in the page cache, synced or not.
    support: { ...DISK.support, apache: { what: 'the loss of unsynced data' } },
    impairs: [],
    worsenDisk: (state) => ({ ...state, unsyncedLost: true }),
    check: noCheck,
    name: () => 'unsynced data lost on kill',
    clause: (a) => `unsynced data can be lost on ${a}`,
    sentence: {
      en: (a) => `The disk of ${a} was set to lose unsynced data.`,
      zh: (a) => `${a} 未刷盘的数据会丢失。`,
    },
    // It does nothing alone, so a schedule injects it as part of a kill.
    draws: 'never',
  },
};
