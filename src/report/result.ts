/**
 * How a run ended: the verdict, and all that is told about it. Plain data: what `--json` prints, what a recording keeps
 * beside its entries, what reports are made of.
 */
import type { RunMeta } from '../recorder/run-file.js';
import type { Violation } from '../checks/check.js';
import type { Failover } from '../account/failover.js';

export interface ExpectationResult {
  /** As the drill says it. */
  readonly text: string;
  /** Line of the drill's file. */
  readonly line: number;
  readonly held: boolean;
  /** When it was decided, milliseconds since the run began. */
  readonly atMs: number;
  /** What was seen instead, or how it came about. */
  readonly detail: string;
}

export interface StepResult {
  readonly index: number;
  readonly text: string;
  readonly line: number;
  /** Milliseconds since the run began. */
  readonly begunMs: number;
  readonly doneMs: number | undefined;
  readonly error?: string;
}

export interface ClientView {
  readonly acknowledged: number;
  readonly retried: number;
  readonly failed: number;
  /** The longest time without an acknowledged write while writes were wanted. */
  readonly longestOutageMs: number;
  readonly longestOutageAtMs: number;
  /** The same of a client of ZooKeeper itself, where there was one. */
  readonly ensembleOutageMs?: number;
  /** What was acknowledged and is not there, in words. */
  readonly lost: readonly string[];
}

export interface RunResult extends RunMeta {
  /** As its recording is called; of one that is not recorded: drill and seed. */
  readonly id: string;
  readonly durationMs: number;
  /** `failed`: an expectation or a promise did not hold. `broken`: the drill could not be carried out. */
  readonly verdict: 'passed' | 'failed' | 'broken';
  /** Why it is broken. */
  readonly error?: string;
  readonly steps: readonly StepResult[];
  readonly expectations: readonly ExpectationResult[];
  readonly violations: readonly Violation[];
  readonly failovers: readonly Failover[];
  readonly client: ClientView | undefined;
  /** What happened, in sentences: how the failure was detected, how the old active was fenced, which roles exited. */
  readonly explanation: readonly string[];
}
