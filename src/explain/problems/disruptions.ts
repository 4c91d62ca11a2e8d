/**
 * Failed connections and retries. They accompany every start and restart, so they are a problem only if the logs show
 * no recovery, if they last long, or if they are of a kind that a restart does not cause.
 */
import { durationText } from '../../base/duration.js';
import { findFailure } from '../../logs/messages/failures.js';
import { matcherOf } from '../../logs/messages/match.js';
import type { MessageName } from '../../logs/messages/patterns.js';
import { ENSEMBLE_MESSAGES } from '../../logs/messages/ensemble-members.js';
import type { DaemonKind } from '../incident.js';
import { groupBy, MINUTE_MS, named } from '../observation.js';
import { isHarmless } from './harmless.js';
import { duringIncidents, duringShutdowns, NOTICE_MS } from './periods.js';
import type { Entry, Finding, ProblemInput } from './problem.js';
import { subjectOf } from './unexplained.js';

const LONG_MS = 15 * MINUTE_MS;
/** A disruption that returns this soon did not end. */
const RELAPSE_MS = 5 * MINUTE_MS;
/** A daemon listens at most this long after it has logged its start. */
const START_MS = 30_000;

interface Kind {
  readonly by: readonly DaemonKind[];
  /** Whether the entry shows the disruption. A string distinguishes the peers that it can concern. */
  readonly shows: (entry: Entry) => boolean | string | undefined;
  /** Whether a later entry of any daemon shows the recovery. */
  readonly ends: (entry: Entry, disruption: Disruption) => boolean;
  /** Whether the entry shows something that a restart does not cause. */
  readonly isSerious?: (entry: Entry) => boolean;
  /** An incident explains it only if it begins this soon afterwards, or ends in a recovery. */
  readonly noticeMs?: number;
  /** Follows the names of the daemons. */
  readonly text: string;
  readonly missingLogs: readonly string[];
}

interface Disruption {
  readonly kind: Kind;
  readonly peer: string;
  readonly entries: [Entry, ...Entry[]];
  /** The entry that shows the recovery. */
  end?: Entry | undefined;
  /** The first entry after the last recovery that did not last. */
  relapse?: Entry;
}

const has =
  (...names: readonly MessageName[]) =>
  ({ observations }: Entry): boolean =>
    observations.some(named(...names));
const own =
  (...names: readonly MessageName[]): Kind['ends'] =>
  (entry, { entries }) =>
    entry.daemon === entries[0].daemon && has(...names)(entry);
const says = (expression: RegExp, { record }: Entry): boolean =>
  record.level !== 'INFO' && expression.test(`${record.logger}: ${record.message.slice(0, 600)}`);

/** The link between the leader and a follower or observer has failed, as either end logs it. */
const LEARNER_FAILURE = new RegExp(
  String.raw`^(?:Learner\w*|\w*\$?LeaderConnector|Leader|Follower|Observer): ` +
    String.raw`(?:Unexpected exception|Exception wh|Failed connect to|\*+ GOODBYE)`,
);

const isStart = has('started', 'zk-elected');
const matchMember = matcherOf(ENSEMBLE_MESSAGES);
const mentionsServer = ({ daemon, record }: Entry, sid: string): boolean =>
  daemon?.kind === 'zookeeper' &&
  (`${record.myid}` === sid ||
    record.logger === `zk${sid}` ||
    matchMember(record).some(({ values }) => values.sid === sid));

const KINDS: readonly Kind[] = [
  {
    by: ['zkfc'],
    shows: (entry) =>
      has('health-failed', 'health-refused', 'not-responding', 'unhealthy', 'thread-dump-failed')(entry) ||
      has('connect-retry')(entry) ||
      (says(/Couldn't transition .* to standby/, entry) && findFailure(entry.record.message) !== undefined),
    ends: own('healthy'),
    isSerious: ({ observations }) =>
      observations.some(
        ({ name, failure, standing }) =>
          standing !== 'starting' && (name === 'health-refused' || (name === 'health-failed' && failure === 'timeout')),
      ),
    noticeMs: NOTICE_MS,
    text: 'found its NameNode unavailable',
    missingLogs: ["that NameNode's log"],
  },
  {
    by: ['zkfc'],
    shows: (entry) =>
      has('disconnected', 'session-silent', 'session-expired', 'session-rejected')(entry) ||
      says(/^ClientCnxn\w*: (?:Session 0x\w+ for se|Unable to open socket)/, entry),
    ends: own('connected', 'session-established'),
    isSerious: has('session-expired', 'session-rejected'),
    noticeMs: 0,
    text: 'lost its connection to ZooKeeper',
    missingLogs: ["the ZooKeeper servers' logs"],
  },
  {
    by: ['zookeeper'],
    shows: ({ record }) => /^Cannot open channel to (\d+)/.exec(record.message)?.[1],
    ends: (entry, { peer }) => mentionsServer(entry, peer),
    noticeMs: NOTICE_MS,
    text: 'could not reach ZooKeeper server {peer}',
    missingLogs: ["that server's log"],
  },
  {
    by: ['zookeeper'],
    shows: (entry) =>
      has('zk-peer-lost')(entry) ||
      says(LEARNER_FAILURE, entry) ||
      says(/^QuorumPeer: PeerState set to LOOKING/, entry),
    ends: (entry) =>
      has('zk-elected')(entry) ||
      (entry.daemon?.kind === 'zookeeper' &&
        matchMember(entry.record).some(({ name }) => name === 'zk-follower-joined')),
    noticeMs: NOTICE_MS,
    text: 'lost contact with another ZooKeeper server',
    missingLogs: ["the other ZooKeeper servers' logs"],
  },
  {
    by: ['namenode'],
    shows: has('safe-mode-on', 'safe-mode-refusal'),
    noticeMs: NOTICE_MS,
    ends: own('safe-mode-off'),
    text: 'was in safe mode',
    missingLogs: ["the DataNodes' logs"],
  },
  {
    by: ['namenode'],
    shows: has('roll-failed'),
    ends: (entry, disruption) =>
      has('roll-received', 'writing', 'activated')(entry) || own('replaying', 'promotion-started')(entry, disruption),
    noticeMs: NOTICE_MS,
    text: 'could not reach an active NameNode',
    missingLogs: ["the other NameNode's log", "the ZKFCs' logs"],
  },
  {
    by: ['namenode'],
    shows: (entry) =>
      has('journal-dropped', 'journal-waiting', 'journal-unreadable', 'quorum-timeout', 'quorum-failed')(entry) &&
      entry.record.level !== 'ERROR' &&
      entry.record.level !== 'FATAL' &&
      !has('journal-no-segment')(entry),
    // A JournalNode that is still down is dropped again after each roll.
    ends: (entry, disruption) =>
      own('segment-finalized', 'epoch-started', 'journal-resumed')(entry, disruption) ||
      (entry.daemon?.kind === 'journalnode' && isStart(entry)),
    isSerious: (entry) =>
      has('journal-waiting', 'quorum-timeout', 'quorum-failed')(entry) &&
      entry.observations.some(({ standing }) => standing === 'active'),
    noticeMs: NOTICE_MS,
    text: 'got errors or no answer from a JournalNode',
    missingLogs: ["the JournalNodes' logs"],
  },
  {
    by: ['journalnode'],
    shows: (entry) =>
      says(/QJournalProtocol\.\w+ from/, entry) && !has('journal-no-segment')(entry) && !isHarmless(entry),
    ends: own('segment-finalized', 'epoch-promised'),
    noticeMs: NOTICE_MS,
    text: "rejected a NameNode's call",
    missingLogs: ["the NameNodes' logs"],
  },
  {
    by: ['namenode', 'journalnode'],
    shows: (entry) =>
      has('connect-retry', 'address-changed')(entry) ||
      says(/^JournalNodeSyncer: (?:Could not sync with Journal|Exception in getting)/, entry),
    ends: (entry, disruption) =>
      isStart(entry) ||
      own('segment-finalized', 'epoch-started', 'epoch-promised', 'replaying', 'standby-started')(entry, disruption),
    text: 'could not connect to another daemon',
    missingLogs: ['the log of the daemon at the quoted address'],
  },
];

export function disruptions({ entries, daemons, incidents, isExplained }: ProblemInput): readonly Finding[] {
  const isInIncident = duringIncidents(incidents);
  const followsIncident = new Map(KINDS.map((kind) => [kind, duringIncidents(incidents, kind.noticeMs)]));
  const isInShutdown = duringShutdowns(daemons);
  const all = disruptionsIn(entries);
  const isReported = (disruption: Disruption): boolean => {
    const { kind, entries: own, end } = disruption;
    // A daemon that is starting after an incident is part of the repair.
    const isRepair =
      own[0].daemon?.kind === 'namenode' && own[0].observations.some(({ standing }) => standing === 'starting');
    const isEffect = (end === undefined && !isRepair && followsIncident.get(kind)) || isInIncident;
    if (isInShutdown(own[0].at) || isEffect(own[0].at) || own.some(isExplained)) return false;
    return end === undefined || lengthOf(disruption) >= LONG_MS || own.some((entry) => kind.isSerious?.(entry));
  };
  const reported = all.flatMap((disruption) => [disruption, ...lastRelapseOf(disruption)].find(isReported) ?? []);
  const alike = groupBy(reported, ({ kind, peer, end }) => `${KINDS.indexOf(kind)} ${peer} ${end === undefined}`);
  const explains = all.flatMap((disruption) => disruption.entries);
  return [...[...alike.values()].flatMap(findingOf), { cause: null, summary: '', entries: [], explains }];
}

/** What explains the beginning of a disruption need not explain a relapse from which it did not recover. */
function lastRelapseOf({ kind, peer, entries, relapse, end }: Disruption): readonly Disruption[] {
  if (relapse === undefined || end !== undefined || kind.noticeMs === undefined) return [];
  return [{ kind, peer, entries: [relapse, ...entries.slice(entries.indexOf(relapse) + 1)] }];
}

const lengthOf = ({ entries, end = entries.at(-1) }: Disruption): number => (end?.at ?? 0) - (entries[0].at ?? 0);

function disruptionsIn(entries: readonly Entry[]): readonly Disruption[] {
  const all: Disruption[] = [];
  const latest = new Map<string, Disruption>();
  const open = new Set<Disruption>();
  let at = 0;
  const timeline = entries
    .filter(({ daemon }) => daemon !== undefined)
    .map((entry) => {
      at = entry.at ?? at;
      return { entry, at };
    })
    .sort((a, b) => a.at - b.at);
  for (const { entry } of timeline) {
    for (const disruption of open)
      if (disruption.kind.ends(entry, disruption) || isStoppedToo(entry, disruption)) {
        disruption.end = entry;
        open.delete(disruption);
      }
    const kind = KINDS.find(({ by, shows }) => by.some((each) => each === entry.daemon?.kind) && shows(entry));
    if (kind === undefined) continue;
    const shown = kind.shows(entry);
    const peer = typeof shown === 'string' ? shown : '';
    const key = `${KINDS.indexOf(kind)} ${entry.daemon?.id} ${peer}`;
    const known = latest.get(key);
    const sinceEndMs = (entry.at ?? 0) - (known?.end?.at ?? Infinity);
    if (known === undefined || sinceEndMs > RELAPSE_MS) {
      const disruption: Disruption = { kind, peer, entries: [entry] };
      all.push(disruption);
      latest.set(key, disruption);
      open.add(disruption);
      continue;
    }
    known.entries.push(entry);
    if (known.end !== undefined && has('started')(known.end) && sinceEndMs < START_MS) continue;
    if (known.end !== undefined) known.relapse = entry;
    known.end = undefined;
    open.add(known);
  }
  return all;
}

/** The daemons of a host are stopped one after the other. */
const isStoppedToo = (entry: Entry, disruption: Disruption): boolean =>
  own('signal')(entry, disruption) &&
  (entry.at ?? 0) - (disruption.entries[0].at ?? 0) < MINUTE_MS &&
  disruption.kind.by.includes('zkfc');

function findingOf(alike: readonly Disruption[]): Finding | [] {
  const [longest] = alike.toSorted((a, b) => lengthOf(b) - lengthOf(a));
  if (longest === undefined) return [];
  const { kind, peer, end } = longest;
  const entries = alike.flatMap((disruption) => disruption.entries);
  const length =
    lengthOf(longest) > 0 ? ` for ${alike.length > 1 ? 'up to ' : ''}${durationText(lengthOf(longest))}` : '';
  const outcome = end === undefined ? '. The logs show no recovery.' : `${length}, and then recovered.`;
  return {
    cause: null,
    summary: `${subjectOf(entries, true)} ${kind.text.replace('{peer}', peer)}${outcome}`,
    entries,
    missingLogs: kind.missingLogs,
  };
}
