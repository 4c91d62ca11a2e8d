/** The format of a row in the tables of known problems. */
import type { ConditionRef } from '../../conditions/catalogue.js';
import type { Wordings } from '../messages/pattern.js';
import { type MessageName, PATTERNS } from '../messages/patterns.js';
import type { ProblemCause } from './causes.js';
import type { MilestoneName } from './milestones.js';

export interface KnownProblem extends Pick<Wordings, 'text' | 'details'> {
  readonly cause: ProblemCause;
  readonly variant?: string;
  /**
   * What the record proves. It follows a lead such as "nn1 did not start: ". `{name}` is a value of the message, and
   * `{reason}` is its innermost exception. A part in square brackets is left out if it lacks a value.
   */
  readonly summary: string;
  /** A JournalNode can answer a call with this failure of its own. The summary is then about that JournalNode. */
  readonly relayed?: true;
  /** Replaces the condition that the cause and the variant map to. */
  readonly condition?: ConditionRef;
  readonly missingLogs?: readonly string[];
  /** The record must match this too. */
  readonly requires?: RegExp;
  /**
   * The root exceptions that the row explains when its text is in a message around them. With any other that no row
   * has, it names the class and gives no remedy.
   */
  readonly roots?: RegExp;
  /** It applies only in the log of such a daemon. A later row covers the others. */
  readonly only?: 'journalnode';
  /** The subject if the log does not identify its program. */
  readonly by?: 'NameNode' | 'JournalNode' | 'ZKFC' | 'DataNode' | 'ZooKeeper server';
  /** Only a client's output counts: servers log the errors of their clients in normal operation. */
  readonly client?: true;
  /** Healthy daemons log it too. It counts if it is an error, ends the program, or is all that an excerpt shows. */
  readonly harmless?: true;
  /** It also counts if it lasts. It never counts if one of these follows it in the log. */
  readonly until?: readonly MilestoneName[];
  /** It usually follows a more specific problem, and is then not reported. */
  readonly secondary?: true;
  /** Just after this milestone it only repeats that record's failure, and shows nothing of its own cause. */
  readonly echoes?: MilestoneName;
  /** The message says that the program goes on, so it is not the reason for a later exit. */
  readonly survived?: true;
  /** Healthy logs are full of its text, so large files are not searched for it. */
  readonly frequent?: true;
}

export const NETWORK_FAILURE =
  /Connect(?:Timeout)?Exception|SocketTimeoutException|NoRouteToHost|EOFException|Connection reset|Broken pipe/;

/** Whether the record quotes the errors of JournalNodes, which are then not the NameNode's own. */
export const QUOTES_JOURNAL_NODE = /^Remote journal |Exceptions so far:|QuorumException|exceptions to achieve quorum/;

/** Whether the record reports a call to a JournalNode. Advice for HDFS clients does not apply to it. */
export const CALLS_JOURNAL_NODE = new RegExp(
  String.raw`${QUOTES_JOURNAL_NODE.source}|qjournal(?:\.client|://)|QJournalProtocol(?![\w.])|QJM to `,
);

/** What Hadoop's RPC client reports if another service answers. */
export const WRONG_PORT: readonly string[] = [
  'RPC response exceeds maximum data length',
  'RPC response has a length of {_} exceeds maximum data length',
  'RPC response has invalid length',
  'Protocol message end-group tag did not match',
  'Protocol message contained an invalid tag',
  'Unknown protocol: org.apache.hadoop',
];

export const textOf = (...names: readonly MessageName[]): readonly string[] =>
  names.flatMap((name) => PATTERNS[name].text);
