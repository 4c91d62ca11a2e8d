/** What each JournalNode answered to a call that found no quorum. They can fail for different reasons. */
import { findFailure } from '../../logs/messages/failures.js';
import { matchRecord } from '../../logs/messages/match.js';
import type { MessageName } from '../../logs/messages/patterns.js';
import { beganAt, between, lastBefore, named, type Observation } from '../observation.js';

const REASONS = {
  'down': 'was down',
  'unreachable': 'was unreachable',
  'silent': 'did not answer',
  'out-of-sync': 'was out of sync',
  'not-formatted': 'was not formatted',
  'namespace-mismatch': 'belongs to another namespace',
  'corrupt': 'had a corrupt segment',
  'no-space': 'had a full disk',
  'disk-error': 'had a disk error',
  'newer-epoch': 'had promised a newer epoch',
  'other': 'returned another error',
} as const;

export type JournalReason = keyof typeof REASONS;

export interface JournalAnswer {
  /** `host:port`, as the NameNode prints it. */
  readonly node: string;
  readonly reason: JournalReason;
  /** Where the answer is in the message of the failure, if it is there. */
  readonly position?: number;
}

const BY_MESSAGE: Partial<Record<MessageName, JournalReason>> = {
  'journal-unformatted': 'not-formatted',
  'journal-mismatch': 'namespace-mismatch',
  'journal-corrupt': 'corrupt',
  'no-space': 'no-space',
  'disk-error': 'disk-error',
  'epoch-refused': 'newer-epoch',
  'journal-no-segment': 'out-of-sync',
};
const BY_FAILURE: Readonly<Record<string, JournalReason>> = {
  refused: 'down',
  closed: 'down',
  unreachable: 'unreachable',
  timeout: 'silent',
};

function reasonIn(message: string): JournalReason {
  const known = matchRecord({ file: '', line: 0, message }).find(({ name }) => name in BY_MESSAGE);
  return (known && BY_MESSAGE[known.name]) ?? BY_FAILURE[findFailure(message)?.kind ?? ''] ?? 'other';
}

const nodesIn = (message: string, list: RegExp): readonly string[] =>
  list.exec(message)?.[1]?.match(/[\w.-]+:\d+/g) ?? [];

/** The JournalNodes that had answered when a wait was logged. */
export const succeededIn = ({ record }: Observation): readonly string[] =>
  nodesIn(record.message, /Succeeded so far: \[([^\]]*)/);

/** A QuorumException has one line for each error, and the report of a wait has them in one list. */
function errorsIn(message: string): readonly JournalAnswer[] {
  const start = message.search(/exceptions thrown:|Exceptions so far:/);
  if (start < 0) return [];
  const heads = [...message.matchAll(/(?<=^[ \t]*|thrown: |far: \[|, )([\w.-]+:\d+): /gm)].filter(
    ({ index }) => index > start,
  );
  return heads.map(({ 1: node = '', index: position }, index) => ({
    node,
    reason: reasonIn(message.slice(position, heads[index + 1]?.index)),
    position,
  }));
}

/** The JournalNode whose own error is at this position of a failed call's message. */
export function answererAt(message: string, at: number): string | undefined {
  const answer = errorsIn(message).findLast(({ position = 0 }) => position <= at);
  return /local exception|Call From/.test(message.slice(answer?.position, at)) ? undefined : answer?.node;
}

export const dropsNode = (node: string, { name, record }: Observation): boolean =>
  name === 'journal-dropped' && record.message.includes(node);

/** A JournalNode that failed one write is refused until the next roll, so its first error is the reason. */
function withFirstError(answer: JournalAnswer, { daemon, at }: Observation): JournalAnswer {
  if (answer.reason !== 'out-of-sync') return answer;
  const isAbout = (seen: Observation): boolean => dropsNode(answer.node, seen);
  const dropped = lastBefore(daemon.observations, at + 1, (seen) => isAbout(seen) || seen.name === 'writing');
  const reason = dropped !== undefined && isAbout(dropped) ? reasonIn(dropped.record.message) : 'other';
  return reason === 'other' || reason === 'down' ? answer : { ...answer, reason };
}

/** A timeout lists no answers. They are in the last report of the wait, and a refused connection is still retried. */
function answersOfWait(failure: Observation): readonly JournalAnswer[] {
  const during = between(failure.daemon.observations, beganAt(failure), failure.at);
  const wait =
    failure.name === 'journal-waiting'
      ? failure
      : during.findLast(({ name, values }) => name === 'journal-waiting' && values.timeout === failure.values.ms);
  if (wait === undefined) return [];
  const errors = errorsIn(wait.record.message).map(({ node, reason }) => ({ node, reason }));
  const answered = [...succeededIn(wait), ...errors.map(({ node }) => node)];
  const retries = during.filter(({ name, values }) => name === 'connect-retry' && values.timeout !== undefined);
  const isRefused = (node: string): boolean =>
    retries.some(({ values: { peer = '' } }) => [peer.replace(/.*\//, ''), peer.replace(/\/.*:/, ':')].includes(node));
  const pending = nodesIn(failure.record.message, /QJM to \[([^\]]*)/)
    .filter((node) => !answered.includes(node))
    .map((node): JournalAnswer => ({ node, reason: isRefused(node) ? 'down' : 'silent' }));
  return [...errors, ...pending];
}

const known = new WeakMap<Observation, readonly JournalAnswer[]>();

/** The answers other than a success. Empty if the logs do not have them. */
export function journalAnswers(failure: Observation): readonly JournalAnswer[] {
  if (!named('quorum-failed', 'quorum-timeout', 'journal-waiting')(failure)) return [];
  const answers =
    known.get(failure) ??
    (failure.name === 'quorum-failed' ? errorsIn(failure.record.message) : answersOfWait(failure))
      .filter(({ node }, index, all) => all.findIndex((other) => other.node === node) === index)
      .map((answer) => withFirstError(answer, failure));
  known.set(failure, answers);
  return answers;
}

/** Whether the JournalNodes that failed for these reasons leave no quorum, whatever the others do. */
export function endsQuorum(failure: Observation, reasons: readonly JournalReason[]): boolean {
  const [, needed, total] = /quorum size (\d+)\/(\d+)/.exec(failure.record.message) ?? [];
  const failed = journalAnswers(failure).filter(({ reason }) => reasons.includes(reason));
  return failed.length > Number(total) - Number(needed);
}

/** For example: "JournalNode a:8485 was down, and b:8485 was not formatted." */
export function answersText(answers: readonly JournalAnswer[]): string {
  const parts = answers.map(({ node, reason }) => `${node} ${REASONS[reason]}`).sort();
  return `JournalNode ${[...parts.slice(0, -1), `${parts.length > 1 ? 'and ' : ''}${parts.at(-1)}`].join(', ')}.`;
}
