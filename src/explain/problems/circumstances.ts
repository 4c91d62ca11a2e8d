/** What a program was doing when it logged a problem, and what became of it. */
import { DAEMON_NAMES } from '../../base/cluster-map.js';
import type { Incident } from '../incident.js';
import type { Log } from '../input/record.js';
import { type Daemon, MINUTE_MS } from '../observation.js';
import { CALLS_JOURNAL_NODE, type KnownProblem } from '../../logs/problems/known-problem.js';
import { isPrompt } from '../sources/commands.js';
import { described, type Name, ownName } from '../words.js';
import { endsService, servesAnother } from './block-pool.js';
import { type Marked, milestone } from './marks.js';
import type { Entry } from './problem.js';

const CLIENT_LOGGER = /^(?:RetryInvocationHandler|DFS\w*Client|DataStreamer|DFS(?:In|Out)putStream|[a-z]\w*)$/;
/** A record and the exit that it causes are at most this far apart. */
const EXIT_RECORDS = 25;
const ECHO_MS = 2000;
const EXCERPT_RECORDS = 30;

/** `service`: a DataNode gave up on one NameNode, and serves another. */
export type Ending = 'start' | 'run' | 'service';

export interface Circumstances {
  /** The records with which the program gave up because of it. */
  readonly exits: readonly Entry[];
  /** What these records ended. */
  readonly ending: Ending | undefined;
}

const isLaunch = (marked: Marked): boolean =>
  milestone(marked, 'launched') !== undefined || isPrompt(marked.entry.record);

const statusOf = (marked: Marked): string | undefined => milestone(marked, 'gave-up')?.values.status;

const isExit = (marked: Marked): boolean =>
  endsService(marked) || (!!milestone(marked, 'start-failed', 'main-failed', 'gave-up') && statusOf(marked) !== '0');

/** One run of the program, as far as the log shows its limits. */
interface Run {
  readonly records: Marked[];
  readonly isLaunched: boolean;
  /** The index in the log at which it first served. */
  servedAt: number;
}

/** Returns a function that describes the record at an index of the log, given the row that it matches. */
export function circumstancesIn(log: readonly Marked[]): (index: number, row: KnownProblem) => Circumstances {
  const dataNode = log[0] !== undefined && isDataNode(log[0].entry);
  // A DataNode opens its ports before it asks a NameNode.
  const serves = (marked: Marked): boolean => !!milestone(marked, dataNode ? 'registered' : 'serving');
  let run: Run = { records: [], isLaunched: false, servedAt: Infinity };
  const runs = log.map((marked, index) => {
    const previous = log[index - 1];
    const isReopened = run.servedAt < index && !!milestone(marked, 'data-node-opened');
    if (isLaunch(marked) || isReopened || (previous !== undefined && statusOf(previous) === '0'))
      run = { records: [], isLaunched: isLaunch(marked), servedAt: Infinity };
    if (serves(marked)) run.servedAt = Math.min(run.servedAt, index);
    run.records.push(marked);
    return run;
  });
  const isPartial = new Map<Marked, boolean>();
  const endsPart = (own: Run, exit: Marked): boolean => {
    if (!isPartial.has(exit)) isPartial.set(exit, endsService(exit) && servesAnother(own.records, exit));
    return isPartial.get(exit) === true;
  };
  return (index, row) => {
    if (row.survived) return { exits: [], ending: undefined };
    const at = log[index]?.entry.at ?? Infinity;
    const own = runs[index] ?? run;
    // A program that goes on to serve has got past the problem. A harmless one yields to any later reason.
    const isPast = (each: Marked, offset: number): boolean =>
      runs[index + offset] !== own ||
      (each.entry.at ?? 0) > at + MINUTE_MS ||
      (serves(each) && !dataNode) ||
      (row.harmless === true && (serves(each) || statesAnother(each, row)));
    const following = log.slice(index, index + EXIT_RECORDS);
    const end = following.findIndex((each, offset) => offset > 0 && isPast(each, offset));
    const exits = following.slice(0, end < 0 ? undefined : end).filter(isExit);
    const isNew = own.servedAt > index;
    const failsStart = (exit: Marked): boolean =>
      !!milestone(exit, 'start-failed') ||
      (isNew && (own.isLaunched || !!milestone(exit, 'main-failed', 'service-failed')));
    const ending = exits.every((exit) => endsPart(own, exit)) ? 'service' : exits.some(failsStart) ? 'start' : 'run';
    return { exits: exits.map(({ entry }) => entry), ending: exits.length === 0 ? undefined : ending };
  };
}

/** Whether the record at this index only repeats a failure that an earlier record gives the reason for. */
export function isEcho(log: readonly Marked[], index: number, { echoes }: KnownProblem): boolean {
  if (echoes === undefined) return false;
  // After a record that the program survived, the next one is about another attempt.
  const last = log
    .slice(Math.max(0, index - EXIT_RECORDS), index)
    .findLast((each) => milestone(each, echoes) || each.known.some(({ row }) => row.survived));
  return !!last && !!milestone(last, echoes) && (log[index]?.entry.at ?? 0) - (last.entry.at ?? 0) < ECHO_MS;
}

/** Whether the record states a reason that healthy programs do not log, and does not repeat that of `row`. */
const statesAnother = ({ known }: Marked, { cause }: KnownProblem): boolean =>
  known.some(({ row }) => !row.harmless && !row.secondary && !row.client) &&
  known.every(({ row }) => row.cause !== cause);

const logsAs = ({ loggers }: Log, expression: RegExp): boolean =>
  [...loggers.keys()].some((name) => expression.test(name));

export const isDataNode = ({ log, record }: Entry): boolean =>
  logsAs(log, /(?:^|\.)DataNode$|^dn\d+$/) || /datanode\.DataNode\.|Starting DataNode/.test(record.message);

/** A pasted exception of a client includes the server's stack frames, so only a logger proves a daemon. */
export function isClient(entry: Entry): boolean {
  const { logger, message } = entry.record;
  if (/IPC Server handler/.test(message) || logger === 'Server' || isDataNode(entry)) return false;
  if (CALLS_JOURNAL_NODE.test(message)) return false;
  if (entry.daemon === undefined) return !/^(?:nn|jn|zk|zkfc)\d+$/.test(logger ?? '');
  if (logger === undefined) return !/EditLogTailer|HealthMonitor|qjournal|FailoverController/.test(message);
  return CLIENT_LOGGER.test(logger) && !/\d$/.test(logger) && isExcerpt(entry.log);
}

/** A few lines that a user chose. */
export const isExcerpt = ({ records, loggers }: Log): boolean =>
  Math.max(
    records.length,
    [...loggers.values()].reduce((sum, count) => sum + count, 0),
  ) <= EXCERPT_RECORDS;

export const sourceOf = ({ log }: Entry): string => log.label ?? log.file.replace(/.*[/!]/, '');

/** A daemon whose host is unknown is named by its log. */
export function nameOf(entry: Entry, assumed = 'program'): Name {
  const { daemon, command } = entry;
  if (command !== undefined) return ownName(`\`${command}\``);
  if (daemon !== undefined && (daemon.host !== undefined || hasLoggedId(daemon))) return ownName(daemon.displayName);
  const program = isDataNode(entry) ? 'DataNode' : daemon ? DAEMON_NAMES[daemon.kind] : assumed;
  return described(`${program} in ${sourceOf(entry)}`);
}

const hasLoggedId = ({ id, displayName }: Daemon): boolean => displayName === id;

/** Failed calls and retries are part of an incident while it lasts. */
export const isDuring = (incidents: readonly Incident[], { at }: Entry): boolean =>
  incidents.some(
    ({ startMs, endMs }) =>
      at !== undefined && startMs !== null && at >= startMs && at <= (endMs ?? startMs) + MINUTE_MS,
  );
