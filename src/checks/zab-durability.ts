/**
 * ZAB: a server's word about its disk.
 *
 * - `AckAfterSync`: a transaction is acknowledged only when it is on disk.
 * - `AckedTransactionKept`: a server that starts again has what it acknowledged.
 * - `PromiseOnDisk`: a server announces an epoch, leads it or acknowledges its leader only when it is on disk.
 * - `HistoryBeforeEpoch`: a learner's disk has what its leader brought from earlier epochs before it says "current
 *   epoch". Else a crash between the two leaves a vote that promises more than the log holds (ZOOKEEPER-4643).
 * - `EpochOnlyGrows`: the accepted epoch never falls, over crashes too, and no leader of a lower one is followed.
 */
import { counterOf, epochOf, zxidText } from '../base/zxid.js';
import type { Check, Report } from './check.js';

export function zabDurability(report: Report): Check {
  const durable = new Map<string, bigint>();
  const acked = new Map<string, bigint>();
  const loaded = new Set<string>();
  const accepted = new Map<string, bigint>();
  /** What the disk says. */
  const stored = { accepted: new Map<string, bigint>(), current: new Map<string, bigint>() };
  /** role -> the current epoch that it has stored since it last came to a leader. */
  const begun = new Map<string, bigint>();
  const raise = (map: Map<string, bigint>, role: string, value: bigint): void => {
    if ((map.get(role) ?? 0n) < value) map.set(role, value);
  };
  const lower = (map: Map<string, bigint>, role: string, value: bigint): void => {
    if ((map.get(role) ?? 0n) > value) map.set(role, value);
  };

  /** Promised from here on. */
  const told = (role: string, epoch: bigint, nowMs: number): void => {
    const before = accepted.get(role) ?? 0n;
    if (epoch < before)
      report('EpochOnlyGrows', nowMs, `${role} followed a leader of epoch ${epoch} after promising epoch ${before}`);
    else accepted.set(role, epoch);
  };

  return {
    onEvent(event, nowMs) {
      if (event.type === 'LeaderEstablished') {
        const current = stored.current.get(event.role) ?? 0n;
        if (current < event.epoch)
          report(
            'PromiseOnDisk',
            nowMs,
            `${event.role} led epoch ${event.epoch} with current epoch ${current} on disk`,
          );
      }
      if (event.type !== 'EpochAccepted') return;
      const before = accepted.get(event.role) ?? 0n;
      if (event.epoch <= before)
        report('EpochOnlyGrows', nowMs, `${event.role} accepted epoch ${event.epoch} after epoch ${before}`);
    },
    onTrace(event) {
      const { role, nowMs } = event;
      switch (event.type) {
        case 'TxnLogged':
          raise(durable, role, event.zxid);
          if (epochOf(event.zxid) < (begun.get(role) ?? 0n))
            report(
              'HistoryBeforeEpoch',
              nowMs,
              `${role} logged ${zxidText(event.zxid)} with current epoch ${begun.get(role)} already on disk`,
            );
          break;
        case 'MemoryDiscarded':
          loaded.delete(`${role} ${event.incarnation}`);
          break;
        case 'SnapshotRestored':
          // At the start, from disk: the log behind it follows.
          if (!loaded.has(`${role} ${event.incarnation}`)) break;
          // From a leader: it takes the place of all there was, though it be less.
          durable.set(role, event.zxid);
          lower(acked, role, event.zxid);
          break;
        case 'LogTruncated':
          lower(durable, role, event.zxid);
          lower(acked, role, event.zxid);
          break;
        case 'TxnAcked':
          if (counterOf(event.zxid) === 0n) {
            const epoch = epochOf(event.zxid);
            if ((stored.current.get(role) ?? 0n) < epoch)
              report(
                'PromiseOnDisk',
                nowMs,
                `${role} acknowledged the leader of epoch ${epoch} with current epoch ` +
                  `${stored.current.get(role) ?? 0n} on disk`,
              );
            told(role, epoch, nowMs);
            break;
          }
          if ((durable.get(role) ?? 0n) < event.zxid) {
            report(
              'AckAfterSync',
              nowMs,
              `${role} acknowledged ${zxidText(event.zxid)} with ${zxidText(durable.get(role) ?? 0n)} on disk`,
            );
          }
          raise(acked, role, event.zxid);
          break;
        case 'EpochStored':
          stored[event.which].set(role, event.epoch);
          if (event.which === 'current') begun.set(role, event.epoch);
          break;
        case 'EpochTold':
          begun.delete(role);
          if ((stored.accepted.get(role) ?? 0n) < event.epoch) {
            report(
              'PromiseOnDisk',
              nowMs,
              `${role} announced epoch ${event.epoch} with accepted epoch ${stored.accepted.get(role) ?? 0n} on disk`,
            );
          }
          told(role, event.epoch, nowMs);
          break;
        case 'HistoryLoaded': {
          const before = acked.get(role) ?? 0n;
          if (event.zxid < before)
            report(
              'AckedTransactionKept',
              nowMs,
              `${role} started with ${zxidText(event.zxid)}, but it had acknowledged ${zxidText(before)}`,
            );
          if (event.acceptedEpoch < (accepted.get(role) ?? 0n)) {
            report(
              'EpochOnlyGrows',
              nowMs,
              `${role} started with accepted epoch ${event.acceptedEpoch} after epoch ${accepted.get(role)}`,
            );
          }
          durable.set(role, event.zxid);
          stored.accepted.set(role, event.acceptedEpoch);
          stored.current.set(role, event.currentEpoch);
          loaded.add(`${role} ${event.incarnation}`);
          break;
        }
        default:
      }
    },
  };
}
