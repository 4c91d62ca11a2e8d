/** The working model of the analysis: a matched message, attributed to a daemon and placed on a common clock. */
import { partitionPoint } from '../base/partition-point.js';
import type { DaemonKind, Evidence } from './incident.js';
import type { Log } from './input/record.js';
import type { Match } from '../logs/messages/match.js';
import type { Standing, Values } from '../logs/messages/pattern.js';
import type { MessageName } from '../logs/messages/patterns.js';
import { quoteOf } from '../logs/quote.js';

/** A NameNode together with its ZKFC. Without a host it may be the same as any other member. */
export interface Member {
  id: string;
  displayName: string;
  host?: string;
  address?: string;
  /** The one by which the ZKFCs call it, if they do: the lifeline port, the service port or the clients' port. */
  port?: string;
  /** Those that its own log shows. */
  otherPorts?: readonly string[];
  nameservice?: string;
}

export interface Daemon {
  id: string;
  displayName: string;
  readonly kind: DaemonKind;
  readonly member: Member | undefined;
  readonly host: string | undefined;
  readonly logs: Log[];
  observations: Observation[];
  /** A ZKFC's steps in elections that it repeated under its own lock. They are not among its observations. */
  repeatedSteps?: readonly Observation[];
  /** How far its clock is ahead of the reference clock. */
  offsetMs: number;
}

export interface Observation extends Match {
  readonly daemon: Daemon;
  /** The NameNode that a fencing message is about. */
  readonly target: Member | undefined;
  /** The position in the input, which orders records with equal times. */
  readonly order: number;
  /** A record without a timestamp has the time of its neighbor. */
  at: number;
  /** The daemon's state just before the message, according to its own log. */
  standing: Standing;
}

export const MINUTE_MS = 60_000;

export const zkfcOf = (nameNode: string): string => nameNode.replace('nn', 'zkfc');

export const byTime = (a: Observation, b: Observation): number => a.at - b.at || a.order - b.order;

export const named =
  (...names: readonly MessageName[]) =>
  ({ name }: Match): boolean =>
    names.includes(name);

export const isTimed = (match: Match | undefined): boolean => match?.record.time !== undefined;

export const firstValue = (matches: readonly Match[], key: keyof Values): string | undefined =>
  matches.find(({ values }) => values[key] !== undefined)?.values[key];

/** Whether two members are known to be different NameNodes. */
export const differ = (a: Member | undefined, b: Member | undefined): boolean =>
  a !== b && a !== undefined && b !== undefined && (a.host === undefined) === (b.host === undefined);

/** The length of the wait that ended with the message, or 0. */
export function lengthMs({ values: { ms, seconds = '0' } }: Match): number {
  return ms === undefined ? Math.round(Number(seconds.replace(',', '.')) * 1000) : Number(ms);
}

/** Waits are logged at their end, except in the garbage collector's log of Java 8. */
export const beganAt = (seen: Observation): number =>
  seen.at - (seen.name === 'full-gc' && seen.values.ms === undefined ? 0 : lengthMs(seen));

/** Whether the daemon's logs have a record, relevant or not, at or after this time. */
export const logsAfter = ({ logs, offsetMs }: Daemon, at: number): boolean =>
  logs.some(({ last }) => last?.time !== undefined && last.time - offsetMs >= at);

/** Whether one of the daemon's logs covers the whole period. */
export const spans = ({ logs, offsetMs }: Daemon, fromMs: number, toMs = fromMs): boolean =>
  logs.some(
    ({ first, last }) => (first?.time ?? Infinity) - offsetMs <= fromMs && toMs <= (last?.time ?? -Infinity) - offsetMs,
  );

/** The index of the first of the sorted observations that is at or after this time. */
const indexAt = (sorted: readonly Observation[], at: number): number => partitionPoint(sorted, (seen) => seen.at < at);

/** The sorted observations in a period, including both ends. */
export const between = (sorted: readonly Observation[], fromMs: number, toMs: number): readonly Observation[] =>
  sorted.slice(indexAt(sorted, Math.ceil(fromMs)), indexAt(sorted, Math.floor(toMs) + 1));

/** The first of the sorted observations at or after this time that passes the test. */
export function firstFrom(
  sorted: readonly Observation[],
  at: number,
  test: (seen: Observation) => boolean = () => true,
): Observation | undefined {
  for (let index = indexAt(sorted, at); index < sorted.length; index++) {
    const seen = sorted[index];
    if (seen !== undefined && test(seen)) return seen;
  }
  return undefined;
}

/** The last of the sorted observations before this time that passes the test. */
export function lastBefore(
  sorted: readonly Observation[],
  at: number,
  test: (seen: Observation) => boolean = () => true,
): Observation | undefined {
  for (let index = indexAt(sorted, at) - 1; index >= 0; index--) {
    const seen = sorted[index];
    if (seen !== undefined && test(seen)) return seen;
  }
  return undefined;
}

const BY_NAME = new WeakMap<readonly Observation[], ReadonlyMap<MessageName, readonly Observation[]>>();

/** A daemon's observations of one message, in order. They are indexed at the first call. */
export function messagesOf({ observations }: Daemon, message: MessageName): readonly Observation[] {
  const index = BY_NAME.get(observations) ?? groupBy(observations, ({ name }) => name);
  BY_NAME.set(observations, index);
  return index.get(message) ?? [];
}

export function groupBy<T, Key>(items: readonly T[], keyOf: (item: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key) ?? [];
    group.push(item);
    groups.set(key, group);
  }
  return groups;
}

export function evidenceOf(seen: Observation): Evidence {
  const { file, line, message } = seen.record;
  const text = quoteOf(message, seen.positions);
  const meaning = seen.pattern.meaning ?? 'Two daemons logged this step.';
  return {
    file,
    line,
    daemon: seen.daemon.id,
    atMs: isTimed(seen) ? seen.at : null,
    message: seen.name,
    text,
    meaning,
  };
}
