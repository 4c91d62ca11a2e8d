/** The result of a client test: what the runs of a user's command during a drill amount to. */
import { durationText } from '../base/duration.js';
import type { RunResult } from './result.js';
import type { ReplacedKeys } from '../base/replaced-keys.js';

/** One run of the command. Times are in milliseconds on a monotonic clock. */
export interface CommandRun {
  readonly startMs: number;
  readonly endMs: number;
  readonly exitCode: number | null;
  readonly signal: string | null;
  readonly timedOut: boolean;
  /** The end of its standard output and standard error. */
  readonly output: string;
}

export interface FailedRun extends Omit<CommandRun, 'startMs' | 'endMs'> {
  /** Its number in the drill, from 1, as in HALAB_RUN. */
  readonly run: number;
  readonly durationMs: number;
  /** The last step before it, the earlier ones whose faults were still in force, and those that began during it. */
  readonly steps: readonly MetStep[];
  /** Whether it started after the drill had ended and the lab was healed. `steps` is then empty. */
  readonly afterHealing: boolean;
}

/** A step of the drill that is not a wait. */
export interface MetStep {
  /** Its number in the drill, from 1. */
  readonly step: number;
  readonly text: string;
  /** When it began, in milliseconds since the run started. Negative if that was before the run. */
  readonly atMs: number;
}

/** A step that is not a wait, on the clock of the runs. `untilMs` is the end of its `for`, or else `atMs`. */
export interface BegunStep extends MetStep {
  readonly untilMs: number;
}

export interface ClientDrillResult extends ReplacedKeys {
  readonly drill: string;
  readonly title: string;
  /**
   * `survived`: every run exited with code 0 within the timeout, including one that started after the lab was healed,
   * the fault took effect, and the command called HDFS during it.
   * `failed`: a run that ended after the first fault failed. `inconclusive`: the client was not tested; see `error`.
   */
  readonly outcome: 'survived' | 'failed' | 'inconclusive';
  readonly error: string | null;
  /**
   * The longest time between two successful exits, the second after the first fault, minus `healthyMs`. Null if the
   * outcome is inconclusive or the last run failed.
   */
  readonly stallMs: number | null;
  /** The median duration of the successful runs before the first fault. */
  readonly healthyMs: number | null;
  /** Runs that ended before the first fault, that overlapped the drill, and that started after the lab was healed. */
  readonly runs: { readonly before: number; readonly during: number; readonly after: number; readonly failed: number };
  /** The command's RPC and WebHDFS calls that reached a NameNode during the fault, including rejected ones. */
  readonly callsDuringFault: number;
  readonly firstFailure: FailedRun | null;
  /** Reasons to doubt that the drill tested what it describes. */
  readonly warnings: readonly string[];
  readonly outside?: RunResult['outside'];
  readonly notTested?: RunResult['notTested'];
  readonly startedAtMs: number;
  readonly durationMs: number;
  /** Whether `--expect-fail` names the drill. It does not change `outcome`. */
  readonly expectedToFail: boolean;
}

export interface ClientTestResult {
  readonly command: readonly string[];
  /** Whether the command survived every drill that was run. */
  readonly survived: boolean;
  readonly drills: readonly ClientDrillResult[];
  /** Drills that were not run, because the command had failed on a healthy lab. */
  readonly skipped: readonly string[];
  /** Whether every drill was survived or failed as expected. It decides the exit code. */
  readonly passed: boolean;
  /** Drills that `--skip` left out. */
  readonly excluded: readonly string[];
  /** Drills of a set whose faults cannot be applied to Apache's daemons. Absent if there are none. */
  readonly notRun?: readonly { readonly drill: string; readonly reason: string }[];
}

/** A period in which the NameNodes receive calls under the fault. */
export interface CallWindow {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** What was observed during one drill. Times are on the clock of the runs. */
export interface Observed {
  readonly runs: readonly CommandRun[];
  readonly steps: readonly BegunStep[];
  /** When the first fault was injected; Infinity if none was. */
  readonly faultAtMs: number;
  /** When the last fault ended; Infinity if a step has no `for`. */
  readonly faultEndMs: number;
  /** If the fault was timed by the command's calls, only the calls in this period count. */
  readonly callWindow?: CallWindow | undefined;
  /** When a NameNode received a call of the command. */
  readonly callsAtMs: readonly number[];
  /** When the drill had ended and the lab was healed; Infinity if that point was not reached. */
  readonly healedAtMs: number;
  /** The longest `for` among the drill's steps. */
  readonly longestFaultMs: number | undefined;
  /** For each of the drill's expectations, whether it shows that the fault took effect. */
  readonly effects: readonly boolean[];
  /** Undefined if the drill was not started. */
  readonly drill: Pick<RunResult, 'error' | 'steps' | 'expectations' | 'violations' | 'notChecked'> | undefined;
}

export type Judgement = Omit<ClientDrillResult, 'drill' | 'title' | 'startedAtMs' | 'durationMs' | 'expectedToFail'>;

/** An inconclusive drill is never accepted, because it has not tested the client. */
export const isAccepted = ({ outcome, expectedToFail }: ClientDrillResult): boolean =>
  outcome === 'survived' || (outcome === 'failed' && expectedToFail);

export const succeeded = ({ exitCode, timedOut }: CommandRun): boolean => exitCode === 0 && !timedOut;

export const failedWhileHealthy = ({ firstFailure, runs }: Pick<Judgement, 'firstFailure' | 'runs'>): boolean =>
  firstFailure !== null && firstFailure.run <= runs.before;

export function judgeRuns(observed: Observed): Judgement {
  const { runs, faultAtMs, healedAtMs } = observed;
  const before = runs.filter(({ endMs }) => endMs <= faultAtMs);
  const after = runs.filter(({ startMs, endMs }) => startMs >= healedAtMs && endMs > faultAtMs).length;
  const failed = runs.filter((run) => !succeeded(run)).length;
  const counts = { before: before.length, during: runs.length - before.length - after, after, failed };
  const firstFailure = firstFailureOf(observed);
  const healthyMs = median(before.filter(succeeded).map(({ startMs, endMs }) => Math.round(endMs - startMs)));
  const callsDuringFault = countCallsDuringFault(observed);
  // A failure needs no call as evidence, because no NameNode records a refused connection.
  const whyUntested = callsDuringFault === 0 ? idleText(observed) : missingEffectText(observed);
  const error = whyInconclusive(observed, counts, firstFailure) ?? (failed === 0 ? whyUntested : null);
  return {
    outcome: error !== null ? 'inconclusive' : failed > 0 ? 'failed' : 'survived',
    error,
    stallMs: error === null && healthyMs !== null ? stallOf(observed, healthyMs) : null,
    healthyMs,
    runs: counts,
    callsDuringFault,
    firstFailure,
    warnings: error === null ? warningsOf(observed, healthyMs ?? 0) : [],
  };
}

/** A dead or paused NameNode receives a call only afterwards, so the run that spans the fault's end counts. */
function widestWindow({ runs, faultAtMs, faultEndMs, healedAtMs }: Observed): CallWindow {
  const nextRunMs = runs.find(({ startMs }) => startMs >= faultEndMs)?.startMs ?? Infinity;
  return { fromMs: faultAtMs, untilMs: Math.min(healedAtMs, nextRunMs) };
}

function countCallsDuringFault(observed: Observed): number {
  const { fromMs, untilMs } = observed.callWindow ?? widestWindow(observed);
  return observed.callsAtMs.filter((atMs) => atMs >= fromMs && atMs < untilMs).length;
}

function idleText({ callsAtMs }: Observed): string {
  return callsAtMs.length === 0
    ? 'The command made no HDFS call. Make it use $HADOOP_CONF_DIR, $HALAB_NAMENODES or $HALAB_WEBHDFS.'
    : 'No HDFS call of the command reached a NameNode during the fault. Use a short command that always calls HDFS.';
}

function missingEffectText({ drill, effects }: Observed): string | null {
  const missing = drill?.expectations.find(({ held }, index) => !held && effects[index] === true);
  return missing === undefined
    ? null
    : `The fault did not take effect, so the command was not tested. ` +
        `The drill expected ${missing.text}: ${missing.detail}`;
}

function firstFailureOf({ runs, steps, healedAtMs }: Observed): FailedRun | null {
  const index = runs.findIndex((run) => !succeeded(run));
  const first = runs[index];
  if (first === undefined) return null;
  const { startMs, endMs, ...rest } = first;
  const afterHealing = startMs >= healedAtMs;
  const previous = steps.findLast(({ atMs }) => atMs < startMs);
  const isMet = (each: BegunStep): boolean => each === previous || (each.atMs <= endMs && each.untilMs >= startMs);
  const met = (afterHealing ? [] : steps.filter(isMet)).map(({ step, text, atMs }) => ({
    step,
    text,
    atMs: Math.round(atMs - startMs),
  }));
  return { run: index + 1, durationMs: Math.round(endMs - startMs), ...rest, steps: met, afterHealing };
}

function median(values: readonly number[]): number | null {
  return [...values].sort((a, b) => a - b)[(values.length - 1) >> 1] ?? null;
}

function whyInconclusive({ drill }: Observed, runs: Judgement['runs'], firstFailure: FailedRun | null): string | null {
  if (failedWhileHealthy({ firstFailure, runs }))
    return firstFailure?.run === 1
      ? 'The command failed on a healthy lab. Try it with `halab run -- COMMAND` first.'
      : 'The command succeeded, then failed on a healthy lab. It must be repeatable: use $HALAB_RUN in its paths.';
  const error = drill?.error ?? drill?.steps.find((step) => step.error !== undefined)?.error;
  if (error !== undefined) return `The drill could not be completed: ${error}`;
  const [violation] = drill?.violations ?? [];
  if (violation !== undefined) return `The lab failed the check ${violation.check}: ${violation.message}`;
  if (runs.during === 0 || runs.after === 0) return 'No run of the command overlapped a fault.';
  return null;
}

function stallOf({ runs, faultAtMs }: Observed, healthyMs: number): number | null {
  const successes = runs.filter(succeeded);
  if (successes.at(-1) !== runs.at(-1)) return null;
  let longestMs = 0;
  let previousMs = faultAtMs;
  for (const { endMs } of successes) {
    if (endMs > faultAtMs) longestMs = Math.max(longestMs, endMs - previousMs);
    previousMs = endMs;
  }
  return Math.max(0, Math.round(longestMs - healthyMs));
}

function warningsOf(observed: Observed, healthyMs: number): readonly string[] {
  const { drill, faultAtMs, healedAtMs, longestFaultMs, callWindow } = observed;
  const warnings = (drill?.expectations ?? [])
    .filter(({ held }) => !held)
    .map(({ text, detail }) => `The drill expected ${text}: ${detail}`);
  for (const { of, text, reason } of drill?.notChecked ?? [])
    if (of === 'expectation') warnings.push(`The expectation that ${text} was not checked: ${reason}`);
  const faultMs = longestFaultMs ?? healedAtMs - faultAtMs;
  if (callWindow === undefined && healthyMs > faultMs)
    warnings.push(
      `A run takes ${durationText(healthyMs)}, but the fault lasts only ` +
        `${durationText(faultMs)}, so the command may have ` +
        'made no call during it. Use a shorter command.',
    );
  return warnings;
}
