/** What the translators from log messages to events have in common. There is one for each kind of daemon. */
import { mappedRoles, roleAt, type ClusterMap, type MappedRole } from '../../base/cluster-map.js';
import { UNKNOWN, type LabEvent, type TimerName } from '../../base/events.js';
import type { RunningConfig } from '../../base/running-config.js';
import type { Match } from '../messages/match.js';
import type { Wordings } from '../messages/pattern.js';
import type { MessageName } from '../messages/patterns.js';
import type { ROUTINE_MESSAGES } from '../messages/routine.js';

export type LoggedName = MessageName | keyof typeof ROUTINE_MESSAGES;

/** The message of a record. `others` are the further messages that it contains, such as its exception. */
export interface Logged extends Match<LoggedName, Wordings> {
  readonly others: readonly Match<LoggedName, Wordings>[];
  readonly atMs: number;
}

/** The settings with which a daemon was launched. Its log does not show them. */
export interface LaunchSettings {
  readonly config?: RunningConfig | undefined;
  /** By configuration key. */
  readonly timeoutsMs?: Readonly<Record<string, number>> | undefined;
}

export interface Daemon extends LaunchSettings {
  readonly role: MappedRole;
  readonly map: ClusterMap;
  /** Any record can be missing, so no state is assumed and nothing follows from the absence of a message. */
  readonly isExcerpt?: boolean;
  /** Receives the directory of each journal that a JournalNode opens. */
  onJournal(directory: string): void;
}

/** An event has the time of its record unless it specifies an earlier one. */
export type Translated = LabEvent & { readonly wallMs?: number };

/** Translates the messages of one process, in the order of its log. */
export type Translate = (logged: Logged) => readonly Translated[];

export interface Translator {
  /** The classes whose records are read. Others can quote a client or a script. */
  readonly loggers: readonly string[];
  start(daemon: Daemon): Translate;
}

export const decimal = (digits: string | undefined): bigint => (digits === undefined ? UNKNOWN : BigInt(digits));

export const hexadecimal = (digits: string | undefined): bigint =>
  digits === undefined ? UNKNOWN : BigInt.asIntN(64, BigInt(`0x${digits.replace('0x', '')}`));

/** Splits Java's `m1/127.0.0.1:9000`. */
export function endpointOf(text = ''): { readonly host: string; readonly port: number } {
  const colon = text.lastIndexOf(':');
  const host = text.slice(0, colon).split('/').find(Boolean) ?? '';
  return { host, port: Number(text.slice(colon + 1)) };
}

/** The role of this kind at an endpoint. The port may be one that the map does not list, such as a lifeline port. */
export function roleOf(map: ClusterMap, kind: MappedRole['kind'], text: string | undefined): MappedRole | undefined {
  const { host, port } = endpointOf(text);
  const onHost = mappedRoles(map).filter(
    (role) => role.kind === kind && roleAt(map, { host, port: role.ports[0] }) === role,
  );
  return onHost.find(({ ports }) => ports.includes(port)) ?? (onHost.length === 1 ? onHost[0] : undefined);
}

const REASON_LINES = 8;
const REASON_CHARS = 2000;

/** A message and its exception, without stack frames. */
export function withoutFrames(message: string): string {
  const lines = message.split('\n').filter((line) => !/^\s+(at |\.\.\. \d+ )|^\s*$/.test(line));
  return lines.slice(0, REASON_LINES).join('\n').slice(0, REASON_CHARS);
}

/** The text of a record's exception, or else its message. */
export function exceptionOf({ record }: Logged): string {
  const [message = '', exception = message] = withoutFrames(record.message).split('\n');
  return exception.replace(/^(?:[a-z]\w*\.)+\w+: /, '');
}

interface Expiry {
  readonly timer: TimerName;
  readonly target: string;
  readonly key: string | undefined;
  readonly timeoutMs: number;
  readonly method?: string;
}

/** A log shows most timeouts only once they have expired, so both events have that time. */
export function expired(expiry: Expiry): readonly LabEvent[] {
  const { timer, target, timeoutMs } = expiry;
  return [
    { type: 'TimerStarted', ...expiry, elapsedMs: timeoutMs },
    { type: 'TimerEnded', timer, target, expired: true },
  ];
}
