/**
 * Answers of several nodes to one question, until a majority has answered well or cannot any more. Mirrors
 * org.apache.hadoop.hdfs.qjournal.client.QuorumCall and QuorumException, and ends sooner where the outcome is settled.
 */
import { LabError } from '../../../base/errors.js';
import { citeRunbook } from '../../../base/runbooks.js';

/** What a node answered when it refused, or what came of the connection. */
export interface NodeFailure {
  /** The Java exception's class, where a node answered. */
  readonly className: string | undefined;
  readonly message: string;
}

/** Whether this refusal says that another writer was promised the journal. */
export function isFenced({ message }: NodeFailure): boolean {
  return message.includes('is less than the last promised epoch') || message.includes('<= last promise ');
}

const isNotFormatted = ({ className }: NodeFailure): boolean =>
  className?.endsWith('.JournalNotFormattedException') ?? false;

/** When a node that failed takes part again. */
export function nextChance(failure: NodeFailure): string {
  const chance = 'Will try to write to this JN again after the next log roll.';
  if (!isNotFormatted(failure)) return chance;
  return `${chance} ${citeRunbook('replace-journal-disk', 'If the other JournalNodes are healthy')}`;
}

export class QuorumCall<T> {
  readonly operation: string;
  readonly #addresses: readonly string[];
  readonly #need: number;
  /** By node; sparse. */
  readonly #successes = new Map<number, T>();
  readonly #failures = new Map<number, NodeFailure>();

  /** `need`: how many good answers settle it; a majority unless every node must answer. */
  constructor(operation: string, addresses: readonly string[], need: number = Math.floor(addresses.length / 2) + 1) {
    this.operation = operation;
    this.#addresses = addresses;
    this.#need = need;
  }

  succeeded(node: number, value: T): void {
    this.#successes.set(node, value);
  }

  failed(node: number, failure: NodeFailure): void {
    this.#failures.set(node, failure);
  }

  get outcome(): 'pending' | 'succeeded' | 'failed' {
    if (this.#successes.size >= this.#need) return 'succeeded';
    if (this.#failures.size > this.#addresses.length - this.#need) return 'failed';
    return 'pending';
  }

  /** Good answers so far, in the order of the nodes. */
  get results(): readonly { readonly node: number; readonly value: T }[] {
    return [...this.#successes].map(([node, value]) => ({ node, value })).sort((a, b) => a.node - b.node);
  }

  /** As the log tells it while it waits. */
  get waitingFor(): string {
    const successes = [...this.#successes.keys()].map((node) => this.#addresses[node]!);
    const failures = [...this.#failures].map(([node, { message }]) => `${this.#addresses[node]}: ${message}`);
    return waitingFor(this.operation, successes, failures);
  }

  get allAnswered(): boolean {
    return this.#successes.size + this.#failures.size === this.#addresses.length;
  }

  /**
   * The reason for `failed`: FENCED where a newer writer is the cause, JOURNAL_NOT_FORMATTED where that is all, else
   * QUORUM_LOST.
   */
  failure(what?: string): LabError {
    return quorumFailure(
      what ?? `Got too many exceptions to achieve quorum size ${this.#need}/${this.#addresses.length}`,
      this.#addresses,
      this.#failures,
      this.#successes.size,
      this.operation,
    );
  }

  timedOut(timeoutMs: number): LabError {
    return quorumTimeout(timeoutMs, this.#addresses, this.#failures, this.operation);
  }
}

/**
 * As in Apache's message, a timeout has no count of successful responses. It is never JOURNAL_NOT_FORMATTED: the nodes
 * that did not reply could have made a majority.
 */
export function quorumTimeout(
  timeoutMs: number,
  addresses: readonly string[],
  failures: ReadonlyMap<number, NodeFailure>,
  operation: string,
): LabError {
  const summary = `Timed out waiting ${timeoutMs}ms for a quorum of nodes to respond.`;
  return quorumError('QUORUM_LOST', summary, addresses, failures, operation);
}

export function waitingFor(operation: string, successes: readonly string[], failures: readonly string[]): string {
  if (successes.length + failures.length === 0) return `${operation}. No responses yet.`;
  const good = successes.length === 0 ? '' : `. Succeeded so far: [${successes.join(',')}]`;
  return `${operation}${good}${failures.length === 0 ? '' : `. Exceptions so far: [${failures.join(', ')}]`}`;
}

/** One message with each node's reason, as people know it from a NameNode's log. */
export function quorumFailure(
  what: string,
  addresses: readonly string[],
  failures: ReadonlyMap<number, NodeFailure>,
  successes: number,
  operation: string,
): LabError {
  const code = [...failures.values()].every(isNotFormatted) ? 'JOURNAL_NOT_FORMATTED' : 'QUORUM_LOST';
  const summary = successes > 0 ? `${what}. ${successes} successful responses.` : `${what}.`;
  return quorumError(code, summary, addresses, failures, operation);
}

function quorumError(
  unlessFenced: keyof typeof REMEDIES,
  summary: string,
  addresses: readonly string[],
  failures: ReadonlyMap<number, NodeFailure>,
  operation: string,
): LabError {
  const lines = [summary];
  if (failures.size > 0) lines[0] += ` ${failures.size} exceptions thrown:`;
  const nodes: Record<string, string> = {};
  for (const [node, failure] of [...failures].sort(([a], [b]) => a - b)) {
    lines.push(`${addresses[node]}: ${failure.message}`);
    nodes[addresses[node]!] = failure.message;
  }
  const code = [...failures.values()].some(isFenced) ? 'FENCED' : unlessFenced;
  return new LabError(code, lines.join('\n'), { data: { operation, nodes }, remedy: REMEDIES[code] });
}

const REMEDIES = {
  FENCED: 'Another NameNode has become the writer of this journal; this one must not write any more.',
  JOURNAL_NOT_FORMATTED:
    'Check dfs.journalnode.edits.dir, its mount, and the journal name in dfs.namenode.shared.edits.dir. Do not ' +
    'format a journal that has been in use: formatting erases it on every JournalNode.',
  QUORUM_LOST: 'Check that a majority of the JournalNodes of dfs.namenode.shared.edits.dir run and can be reached.',
} as const;
