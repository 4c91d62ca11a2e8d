/** The events in the log of one of Apache's NameNodes. */
import { mappedServices, serves } from '../../base/cluster-map.js';
import { UNKNOWN, type HaState, type LabEvent } from '../../base/events.js';
import { JOURNAL_CALL_TIMEOUTS } from '../../base/timer-keys.js';
import { decimal, exceptionOf, expired, type Daemon, type Translate, type Translator } from './translator.js';

/** These also log paths that clients have chosen, so only the beginning of a record counts. */
const QUOTING_LOGGERS = ['FSNamesystem', 'FSDirectory', 'StateChange'];

/** A NameNode leaves its state this soon after it has accepted the request, unless it is already in the new one. */
export const REQUEST_MS = 5000;

export const NAME_NODE: Translator = {
  loggers: `FSEditLog QuorumJournalManager StandbyCheckpointer FSImageFormatProtobuf TransferFsImage
    CacheReplicationMonitor CacheManager`
    .split(/\s+/)
    .concat(QUOTING_LOGGERS),
  start,
};

function start(daemon: Daemon): Translate {
  const parts = [transitions(daemon), journal(daemon), checkpoints(), safeMode(daemon)];
  return (logged) =>
    QUOTING_LOGGERS.includes(logged.record.logger ?? '') && logged.positions[0] !== 0
      ? []
      : parts.flatMap((part) => part(logged));
}

function transitions({ isExcerpt }: Daemon): Translate {
  let state: HaState = 'INITIALIZING';
  /** What is known of the latest promotion. */
  let recovered = { lastTxid: UNKNOWN, segments: -1 };
  let txid = UNKNOWN;
  let forcedMs = -Infinity;
  const enter = (to: HaState, txid: bigint): readonly LabEvent[] => {
    const change: LabEvent = { type: 'HaStateChanged', from: state, to, txid };
    state = to;
    if (to === 'OBSERVER') return isExcerpt ? [] : [change];
    const became: LabEvent = to === 'ACTIVE' ? { type: 'BecameActive', txid } : { type: 'BecameStandby', txid };
    return isExcerpt ? [{ type: 'StepLogged', step: became.type, text: `is ${to}` }] : [change, became];
  };

  return ({ name, values, record, atMs }) => {
    switch (name) {
      case 'transition-forced':
        forcedMs = atMs;
        return [];
      case 'standby-started':
        forcedMs = -Infinity;
        return enter(record.message.includes('observer') ? 'OBSERVER' : 'STANDBY', UNKNOWN);
      case 'promotion-started':
        recovered = { lastTxid: UNKNOWN, segments: isExcerpt ? -1 : 0 };
        txid = UNKNOWN;
        return [{ type: 'PromotionStarted', ...(atMs - forcedMs <= REQUEST_MS && { isForced: true }) }];
      case 'epoch-started':
        return [{ type: 'WriterEpochEstablished', epoch: decimal(values.epoch) }];
      case 'recovery-chosen':
        recovered = { lastTxid: decimal(values.lastTxid), segments: 1 };
        return [];
      case 'catch-up-started':
        return [{ type: 'SegmentsRecovered', ...recovered }];
      case 'writing':
        txid = decimal(values.txid);
        return txid === UNKNOWN ? [] : [{ type: 'EditsCaughtUp', txid: txid - 1n, edits: -1 }];
      case 'services-started':
        // This is the last step that FSNamesystem.startActiveServices logs before it releases the namesystem lock.
        return enter('ACTIVE', txid);
      case 'data-node-lost':
        return [{ type: 'DataNodeLost', dataNode: values.peer ?? '' }];
      default:
        return [];
    }
  };
}

/** The key of each call's timeout, by the name of the call or by the message that reports its failure. */
const JOURNAL_KEYS: ReadonlyMap<string, string> = new Map([
  ...Object.entries(JOURNAL_CALL_TIMEOUTS),
  ['flush-failed', JOURNAL_CALL_TIMEOUTS.sendEdits],
  ['segment-start-failed', JOURNAL_CALL_TIMEOUTS.startLogSegment],
  ['segment-end-failed', JOURNAL_CALL_TIMEOUTS.finalizeLogSegment],
  ['selectInputStreams', 'dfs.qjournal.select-input-streams.timeout.ms'],
  ['selectStreamingInputStreams', 'dfs.qjournal.select-input-streams.timeout.ms'],
]);

function journal({ role, map }: Daemon): Translate {
  const target = mappedServices(map).find(({ nameservice }) => serves(role, nameservice))?.journal ?? '';
  let key: string | undefined;
  let expiredAtMs = -Infinity;

  return (logged) => {
    const all = [logged, ...logged.others];
    for (const { name, values } of all) key = JOURNAL_KEYS.get(values.word ?? name) ?? key;
    const isLost = logged.name === 'journal-failed' && logged.record.message.includes('mgr=QJM');
    const loss: readonly LabEvent[] = isLost ? [{ type: 'QuorumLost', reason: exceptionOf(logged) }] : [];
    const timeoutMs = Number(all.find(({ name }) => name === 'quorum-timeout')?.values.ms ?? 0);
    // The records of an abort repeat its exception.
    if (timeoutMs === 0 || logged.atMs - expiredAtMs < timeoutMs) return loss;
    expiredAtMs = logged.atMs;
    return [...expired({ timer: 'journal-quorum', target, key, timeoutMs }), ...loss];
  };
}

function checkpoints(): Translate {
  let saving = UNKNOWN;
  let saved = UNKNOWN;
  let hasImage = false;

  return (logged) => {
    const txid = decimal(logged.values.txid);
    switch (logged.name) {
      case 'checkpoint-triggered':
        saving = UNKNOWN;
        hasImage = false;
        return [];
      case 'image-saving':
        saving = txid;
        return [];
      case 'image-saved':
        hasImage = true;
        // Each name directory logs its own copy.
        if (txid === saved) return [];
        saved = txid;
        return [{ type: 'CheckpointSaved', txid }];
      case 'checkpoint-failed':
        // A failed upload is logged in the same words.
        return hasImage ? [] : [{ type: 'CheckpointFailed', txid: saving, reason: exceptionOf(logged) }];
      default:
        return [];
    }
  };
}

function safeMode({ isExcerpt }: Daemon): Translate {
  let isOn = isExcerpt ? undefined : false;
  let isShortOfSpace = false;

  return ({ name, record }) => {
    if (name === 'no-resources') isShortOfSpace = true;
    if (name === 'safe-mode-off' && isOn !== false) {
      isOn = false;
      isShortOfSpace = false;
      return [{ type: 'SafeModeLeft' }];
    }
    if (name !== 'safe-mode-on' || isOn) return [];
    isOn = true;
    const isStartup = !record.message.startsWith('STATE* Safe mode is ON');
    if (isExcerpt && !isStartup && !isShortOfSpace) return [];
    return [{ type: 'SafeModeEntered', reason: isStartup ? 'startup' : isShortOfSpace ? 'resources' : 'manual' }];
  };
}
