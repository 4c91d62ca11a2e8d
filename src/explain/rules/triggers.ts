/** What started an incident. The first rule that applies decides, so deeper causes come before their symptoms. */
import type { Diagnosis } from '../incident.js';
import { lengthMs, named } from '../observation.js';
import {
  answeredThreadDump,
  attempted,
  collected,
  covering,
  disconnectedAsWaitBegan,
  disconnectedDuringWait,
  ensembleTrouble,
  ensembleWasDown,
  gracefulFence,
  hadActive,
  hasLocalZooKeeper,
  hasOldNameNodeLog,
  hasOldZkfcLog,
  healthFoundNoProcess,
  healthTimedOut,
  heardNoOtherHost,
  mayHaveBeenCutOff,
  hostUnreachable,
  inFirstFence,
  isUnnoticed,
  lacksDecidingLog,
  lockExpired,
  mayHaveFrozenTogether,
  oldNameNodeAlive,
  oldZkfcSilent,
  oldZkfcStalled,
  outlivedItsDeath,
  overranJournalTimeout,
  paused,
  pausedLater,
  releasedTheLock,
  retryingJournalNodes,
  restartedSilently,
  rollUnreachable,
  sessionDropped,
  sessionLost,
  silentDuringCheck,
  staleJournalAddress,
  threadDumpTimedOut,
  wasListening,
} from './conditions.js';
import { superseded } from './epochs.js';
import { explicitFaults, journalNodeWas, quorumFaults } from './faults.js';
import { forcedDemotion, forcedPromotion } from './interventions.js';
import { endsQuorum } from './journal-answers.js';
import {
  anywhere,
  atOnset,
  type Condition,
  either,
  failing,
  inTakeover,
  provided,
  type Rule,
  some,
  where,
} from './rule.js';

const nameNodeSignaled = where(atOnset('signal'), ({ daemon }) => daemon.kind === 'namenode');
const zkfcSignaled = where(atOnset('signal'), ({ daemon }) => daemon.kind === 'zkfc');
const symptoms = [healthTimedOut, atOnset('quorum-timeout', 'election-quit')];
const sessionRecords = [atOnset('session-silent', 'disconnected'), lockExpired];
const fenceFoundNoProcess = either(
  failing(gracefulFence, 'refused', 'closed'),
  where(inFirstFence('fence-found-nothing'), (_, scene) => gracefulFence(scene)?.[0]?.failure === undefined),
);
const unresponsive = either(healthTimedOut, superseded, failing(gracefulFence, 'timeout'));
const processGone = either(healthFoundNoProcess, fenceFoundNoProcess);
const zkfcNoticed = atOnset('health-failed', 'not-responding', 'election-quit');
/** Without a quorum no session is lost to another ZKFC, so a failure of the NameNode is the trigger. */
const diedDuringOutage: Condition = (scene) =>
  ensembleWasDown(scene) && either(processGone, hostUnreachable, failing(gracefulFence, 'timeout'))(scene);
const unnoticed = provided(isUnnoticed);
const STORAGE = ['not-formatted', 'namespace-mismatch', 'corrupt', 'no-space', 'disk-error'] as const;
const badStorage = journalNodeWas(atOnset, ...STORAGE);
const waitHasOtherCause = either(paused, overranJournalTimeout, staleJournalAddress, atOnset('out-of-memory'));
const stayedOutOfReach: Condition = (scene) =>
  either(fenceFoundNoProcess, inTakeover('graceful-succeeded'))(scene)
    ? undefined
    : disconnectedDuringWait(false)(scene);
const comesFirst =
  (condition: Condition): Condition =>
  (scene) =>
    condition(scene)?.includes(scene.symptom) ? condition(scene) : undefined;

const possibleCut = (observed: string, when: readonly Condition[]): Rule<Diagnosis> => ({
  name: 'cannot-tell',
  when,
  unless: [waitHasOtherCause],
  also: [atOnset('quorum-timeout')],
  candidates: ['journal-timeout', 'host-lost'],
  missing: ['journalnode', 'system'],
  summary: `${observed}, and ZooKeeper was out of reach too. Its host may have been cut off.`,
});

export const TRIGGERS: readonly Rule<Diagnosis>[] = [
  {
    name: 'manual-failover',
    variant: 'forced',
    when: [comesFirst(forcedDemotion)],
    summary: 'An administrator forced {daemon} out of the active state.',
  },
  {
    name: 'manual-failover',
    variant: 'forced',
    when: [comesFirst(forcedPromotion), oldNameNodeAlive],
    unless: [paused, lockExpired, rollUnreachable, atOnset('journal-waiting')],
    summary: 'An administrator forced the promotion of {daemon} while {from} was still active.',
  },
  {
    name: 'manual-failover',
    when: [where(anywhere('cede-asked', 'cede-requested'), ({ at }, { symptom }) => at - symptom.at < 2000)],
    unless: [zkfcNoticed],
    also: [where(anywhere('admin-call'), ({ at }, { symptom }) => at <= symptom.at && symptom.at - at < 2000)],
    summary: 'An administrator requested a failover.',
  },
  {
    name: 'host-lost',
    when: [unnoticed, ({ episode }) => some([episode.alarms.find(named('roll-failed'))]), hasOldZkfcLog],
    also: [lockExpired],
    missing: ['system'],
    summary: '{from} could not be reached, and neither it nor its ZKFC logged a failure.',
  },
  {
    name: 'cannot-tell',
    when: [unnoticed],
    candidates: ['host-lost', 'zkfc-lost', 'namenode-died'],
    missing: ['old-zkfc', 'old-namenode', 'system'],
    summary:
      'The logs of {from} end without a message, and other daemons show that it lost its lock or became unreachable.',
  },
  {
    name: 'host-lost',
    variant: 'partitioned',
    when: [heardNoOtherHost, either(hostUnreachable, rollUnreachable, disconnectedDuringWait(true))],
    unless: [waitHasOtherCause],
    also: [atOnset('quorum-timeout'), ...sessionRecords],
    missing: ['system'],
    summary: 'The host of {from} kept running, but was cut off from the other hosts.',
  },
  possibleCut('No JournalNode on another host answered {from}', [
    heardNoOtherHost,
    either(disconnectedAsWaitBegan, stayedOutOfReach),
  ]),
  possibleCut('The other hosts refused {from} or did not answer', [
    mayHaveBeenCutOff,
    disconnectedAsWaitBegan,
    journalNodeWas(atOnset, 'silent'),
  ]),
  {
    name: 'cannot-tell',
    when: [heardNoOtherHost, hasLocalZooKeeper, atOnset('quorum-timeout')],
    unless: [waitHasOtherCause, attempted],
    candidates: ['journal-timeout', 'host-lost'],
    missing: ['journalnode', 'system'],
    summary: 'No JournalNode on another host answered {from}, and nothing shows that its host could reach any other.',
  },
  {
    // A NameNode survives a JournalNode with bad storage. It is the loss of another one that ends the quorum.
    name: 'journal-down',
    when: [journalNodeWas(atOnset, 'down'), where(badStorage, (seen) => !endsQuorum(seen, STORAGE)), hadActive],
    also: [atOnset('journal-failed')],
    summary: '{daemon} lost its quorum of JournalNodes, for more than one reason.',
  },
  ...explicitFaults(atOnset),

  {
    name: 'jvm-pause',
    variant: 'gc',
    when: [collected],
    also: symptoms,
    summary: 'Garbage collection paused {from} for {length}.',
  },
  {
    name: 'jvm-pause',
    variant: 'host',
    when: [
      where(paused, ({ name }) => name === 'pause'),
      where(anywhere('no-gc'), ({ record }, scene) => paused(scene)?.some((pause) => pause.record === record) ?? false),
    ],
    also: symptoms,
    missing: ['system'],
    summary: '{from} did not run for {length}, and no garbage collection explains it.',
  },
  { name: 'jvm-pause', when: [paused], also: symptoms, missing: ['gc'], summary: '{from} was paused for {length}.' },
  {
    name: 'jvm-pause',
    when: [overranJournalTimeout, atOnset('pause', 'quorum-pause')],
    missing: ['gc'],
    summary: '{from} noticed the journal timeout only after {length}, and reported pauses around that time.',
  },
  {
    name: 'cannot-tell',
    when: [overranJournalTimeout],
    candidates: ['jvm-pause', 'journal-timeout'],
    missing: ['gc'],
    summary: '{from} noticed the journal timeout only after {length}, which suggests a pause, but reported none.',
  },
  {
    name: 'name-resolution',
    when: [atOnset('quorum-timeout', 'quorum-failed'), staleJournalAddress],
    unless: [superseded],
    summary: '{from} lost its quorum while it was using an outdated JournalNode address.',
  },
  ...quorumFaults(atOnset),

  {
    name: 'namenode-stalled',
    variant: 'group-lookup',
    when: [covering('slow-groups'), unresponsive],
    summary: '{from} stopped answering while a group lookup took {length}.',
  },
  {
    name: 'namenode-stalled',
    variant: 'image-transfer',
    when: [covering('image-transferred'), unresponsive],
    also: [covering('lock-held')],
    summary: '{from} stopped answering during an fsimage transfer of {length}.',
  },
  {
    name: 'namenode-stalled',
    variant: 'lock',
    when: [covering('lock-held'), unresponsive],
    summary: '{from} stopped answering while its namesystem lock was held for {length}.',
  },
  {
    name: 'cannot-tell',
    when: [covering('journal-waiting'), healthTimedOut],
    candidates: ['journal-timeout', 'namenode-stalled'],
    missing: ['journalnode'],
    summary: '{from} missed its health check while it was waiting for the JournalNodes.',
  },
  {
    name: 'namenode-stalled',
    when: [healthTimedOut, answeredThreadDump],
    missing: ['old-namenode'],
    summary: '{from} did not answer its health check within {length}, although its JVM was running.',
  },
  {
    name: 'cannot-tell',
    when: [healthTimedOut, silentDuringCheck, inTakeover('fence-killed')],
    unless: [threadDumpTimedOut],
    candidates: ['namenode-stalled', 'jvm-pause'],
    missing: ['gc'],
    summary:
      '{from} did not answer its health check within {length}. Fencing killed it before it could report a pause.',
  },
  {
    name: 'namenode-stalled',
    when: [healthTimedOut, hasOldNameNodeLog],
    unless: [threadDumpTimedOut],
    missing: ['gc'],
    summary: '{from} did not answer its health check within {length}, and its log reports no matching pause.',
  },
  {
    name: 'jvm-pause',
    when: [silentDuringCheck, failing(atOnset('thread-dump-failed'), 'timeout'), inTakeover('fence-killed')],
    missing: ['gc', 'system'],
    summary:
      '{from} answered neither its health check nor the request for a thread dump, and logged nothing, so its JVM ' +
      'was not running. Fencing killed it before it could report the pause.',
  },
  {
    name: 'cannot-tell',
    when: [healthTimedOut],
    also: [atOnset('thread-dump-failed')],
    candidates: ['namenode-stalled', 'jvm-pause'],
    missing: ['old-namenode', 'gc'],
    summary: '{from} did not answer its health check within {length}. It was either blocked or paused.',
  },

  {
    name: 'zk-auth',
    when: [atOnset('zk-sasl-failed'), atOnset('zkfc-fatal', 'zk-unreachable')],
    summary: 'The ZKFC could not authenticate to ZooKeeper.',
  },
  {
    name: 'namenode-died',
    variant: 'signal',
    when: [nameNodeSignaled, hadActive],
    also: [healthFoundNoProcess],
    missing: ['system'],
    summary: '{from} was stopped by a signal.',
  },
  {
    name: 'host-lost',
    variant: 'killed',
    when: [restartedSilently('namenode'), restartedSilently('zkfc')],
    also: [lockExpired],
    missing: ['system'],
    summary: '{from} and its ZKFC stopped together, without a message, and were started again.',
  },
  {
    name: 'zkfc-lost',
    variant: 'killed',
    when: [restartedSilently('zkfc'), oldNameNodeAlive, hasOldNameNodeLog],
    also: [lockExpired],
    missing: ['system'],
    summary: '{from} was running, but its ZKFC stopped without a message and was started again.',
  },
  {
    name: 'host-lost',
    variant: 'partitioned',
    when: [hostUnreachable, sessionLost],
    unless: [ensembleWasDown, healthFoundNoProcess],
    also: sessionRecords,
    missing: ['system'],
    summary: 'The host of {from} was cut off: its ZKFC lost ZooKeeper, and the standby could not connect to it.',
  },
  {
    name: 'jvm-pause',
    when: [pausedLater, failing(gracefulFence, 'timeout')],
    missing: ['gc', 'system'],
    summary: '{from} was paused for {length}, and did not answer the request to become standby.',
  },
  {
    name: 'host-lost',
    variant: 'frozen',
    when: [failing(gracefulFence, 'timeout'), oldZkfcStalled],
    also: [lockExpired],
    missing: ['system'],
    summary: '{from} and its ZKFC stopped responding together.',
  },
  {
    name: 'zk-session-lost',
    variant: 'slow-disk',
    when: [sessionLost, ensembleTrouble('zk-fsync-slow')],
    unless: [diedDuringOutage],
    also: sessionRecords,
    summary: 'The ZKFC lost its session while ZooKeeper was waiting for its disk.',
  },
  {
    name: 'zk-session-lost',
    variant: 'ensemble',
    when: [sessionLost, either(ensembleWasDown, ensembleTrouble('zk-peer-lost', 'zk-elected'))],
    unless: [diedDuringOutage],
    also: sessionRecords,
    summary: 'The ZKFC lost its session while the ZooKeeper ensemble was disrupted.',
  },
  {
    name: 'cannot-tell',
    when: [sessionLost, mayHaveFrozenTogether],
    unless: [diedDuringOutage],
    also: sessionRecords,
    candidates: ['zk-session-lost', 'host-lost', 'jvm-pause'],
    missing: ['new-zkfc', 'system'],
    summary: 'The ZKFC of {from} did not run, and lost its session. These logs do not show whether the NameNode ran.',
  },
  {
    name: 'zk-session-lost',
    when: [sessionLost],
    unless: [diedDuringOutage],
    also: sessionRecords,
    missing: ['zookeeper', 'system'],
    summary: 'The ZKFC could not keep a session with ZooKeeper.',
  },
  {
    name: 'zkfc-lost',
    variant: 'signal',
    when: [zkfcSignaled, hadActive],
    unless: [processGone],
    also: [lockExpired],
    summary: 'The ZKFC of {from} was stopped by a signal.',
  },
  {
    name: 'zkfc-lost',
    variant: 'aborted',
    when: [atOnset('zkfc-fatal', 'out-of-memory'), hadActive],
    unless: [processGone, diedDuringOutage],
    also: [lockExpired],
    summary: 'The ZKFC of {from} exited with an error.',
  },
  {
    name: 'zkfc-lost',
    variant: 'killed',
    when: [oldNameNodeAlive, either(oldZkfcSilent, sessionDropped)],
    unless: [zkfcNoticed, hostUnreachable, restartedSilently('zkfc'), releasedTheLock],
    also: [lockExpired],
    missing: ['system'],
    summary: '{from} was running, but its ZKFC stopped without a message and its session expired.',
  },
  {
    name: 'host-lost',
    when: [hostUnreachable],
    unless: [zkfcNoticed, oldNameNodeAlive],
    also: [lockExpired, oldZkfcSilent],
    missing: ['system'],
    summary: 'The host of {from} went down or became unreachable.',
  },
  {
    name: 'host-lost',
    variant: 'killed',
    when: [gracefulFence, either(oldZkfcSilent, sessionDropped)],
    unless: [zkfcNoticed, oldNameNodeAlive, releasedTheLock],
    also: [lockExpired],
    missing: ['system'],
    summary: '{from} and its ZKFC stopped together, without a message.',
  },

  {
    name: 'cannot-tell',
    when: [superseded],
    candidates: ['jvm-pause', 'namenode-stalled', 'zk-session-lost', 'zkfc-lost'],
    missing: ['old-zkfc', 'new-zkfc'],
    summary: 'Another NameNode took over while {from} was still running. These lines do not show why.',
  },
  {
    name: 'cannot-tell',
    when: [atOnset('epoch-refused'), atOnset('quorum-failed', 'quorum-timeout')],
    candidates: ['journal-down', 'journal-timeout', 'epoch-fenced'],
    missing: ['journalnode', 'new-namenode'],
    summary: '{from} lost its quorum. Only a minority refused its epoch, which does not show a takeover.',
  },
  {
    name: 'cannot-tell',
    when: [fenceFoundNoProcess, lockExpired],
    candidates: ['host-lost', 'namenode-died'],
    missing: ['old-zkfc', 'system'],
    summary: '{from} was not running, and a ZooKeeper session expired just before the election.',
  },
  {
    name: 'cannot-tell',
    when: [processGone, lacksDecidingLog, hadActive],
    candidates: ['namenode-died', 'journal-timeout', 'journal-down', 'journal-storage', 'out-of-memory'],
    missing: ['old-namenode'],
    summary: 'The process of {from} ended. Only its own log shows whether it was killed or aborted.',
  },
  {
    name: 'namenode-died',
    variant: 'aborted',
    when: [
      where(
        atOnset('exited', 'local-edits-failed', 'transition-aborted'),
        ({ daemon, standing }, scene) =>
          daemon.kind === 'namenode' && (standing === 'active' || processGone(scene) !== undefined),
      ),
      hadActive,
    ],
    also: [processGone],
    summary: '{from} exited with an error.',
  },
  {
    name: 'cannot-tell',
    when: [fenceFoundNoProcess, hasOldNameNodeLog],
    unless: [hasOldZkfcLog],
    candidates: ['namenode-died', 'host-lost'],
    missing: ['old-zkfc'],
    summary: 'The log of {from} ends without a message. Its process ended, alone or with the rest of its host.',
  },
  {
    name: 'cannot-tell',
    when: [processGone, outlivedItsDeath],
    candidates: ['namenode-died', 'namenode-stalled'],
    missing: ['system'],
    summary: 'A connection to {from} failed, but its log continues. The clocks may differ.',
  },
  {
    name: 'cannot-tell',
    when: [healthFoundNoProcess, hadActive],
    unless: [wasListening],
    candidates: ['namenode-died', 'name-resolution'],
    missing: ['old-namenode', 'old-zkfc'],
    summary:
      'The health check of {from} was refused, so nothing listened at its address. ' +
      'It may have ended, may not have started, or may listen on another address.',
  },
  {
    name: 'namenode-died',
    variant: 'killed',
    when: [processGone, hadActive],
    also: [inTakeover('fence-found-nothing')],
    missing: ['old-namenode', 'system'],
    summary: 'The process of {from} ended. These logs do not show what ended it.',
  },

  {
    name: 'cannot-tell',
    when: [atOnset('health-refused', 'unhealthy'), hadActive],
    candidates: ['disk-full', 'safe-mode'],
    missing: ['old-namenode'],
    summary: '{from} reported that it was unhealthy.',
  },
  {
    name: 'cannot-tell',
    when: [atOnset('state-mismatch')],
    candidates: ['manual-failover', 'namenode-died'],
    missing: ['old-namenode'],
    summary: '{from} changed its state without its ZKFC, by a forced transition or a quick restart.',
  },
  {
    name: 'cannot-tell',
    when: [zkfcNoticed, hadActive],
    candidates: ['namenode-died', 'namenode-stalled', 'jvm-pause'],
    missing: ['old-namenode', 'old-zkfc'],
    summary: '{from} failed its health check, but the exception that gives the reason is missing.',
  },
  {
    name: 'cannot-tell',
    when: [oldNameNodeAlive, hadActive],
    also: [lockExpired],
    candidates: ['zkfc-lost', 'zk-session-lost', 'namenode-stalled', 'manual-failover'],
    missing: ['old-zkfc', 'zookeeper'],
    summary: '{from} was running when it lost the active role.',
  },
  {
    name: 'cannot-tell',
    when: [failing(gracefulFence, 'timeout')],
    candidates: ['jvm-pause', 'namenode-stalled', 'host-lost'],
    missing: ['old-namenode', 'old-zkfc'],
    summary: '{from} accepted a connection but did not answer.',
  },
  {
    name: 'cannot-tell',
    when: [hadActive, attempted],
    candidates: ['namenode-died', 'host-lost', 'jvm-pause', 'namenode-stalled', 'zk-session-lost', 'zkfc-lost'],
    missing: ['old-zkfc', 'old-namenode', 'new-zkfc'],
    summary: 'A takeover began, but these logs do not show why.',
  },
  {
    name: 'journal-down',
    when: [atOnset('journal-waiting'), retryingJournalNodes],
    summary: 'The NameNode could not connect to several JournalNodes.',
  },
  {
    name: 'disk-full',
    when: [atOnset('low-space')],
    summary: 'A volume of the NameNode has less than the reserved space.',
  },
  {
    name: 'cannot-tell',
    when: [where(atOnset('journal-waiting'), (seen) => lengthMs(seen) >= 0.3 * Number(seen.values.timeout))],
    also: [atOnset('connect-retry')],
    candidates: ['journal-timeout', 'journal-down'],
    missing: ['old-namenode', 'journalnode'],
    summary: 'The NameNode waited for a quorum of JournalNodes. These lines do not show how the wait ended.',
  },
  {
    name: 'cannot-tell',
    when: [atOnset('zkfc-fatal')],
    unless: [anywhere('no-fencer', 'failover-disabled')],
    candidates: ['no-zkfc', 'zkfc-lost'],
    missing: ['old-zkfc'],
    summary: 'A ZKFC exited with an error that no rule covers.',
  },
  {
    name: 'cannot-tell',
    when: [atOnset('tailer-failed', 'edits-unreadable')],
    candidates: ['edits-gap', 'journal-storage', 'kerberos'],
    missing: ['journalnode'],
    summary: '{daemon} could not read the edit log. These lines do not show why.',
  },
];
