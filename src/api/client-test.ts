/** Tests a client: repeats a user's command as the workload of drills, each in a private lab. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { CALL_LOG_VARIABLE } from '../base/call-log.js';
import { LabError, messageOf } from '../base/errors.js';
import type { ScriptMode } from '../base/user-script.js';
import type { FixedEndpoints, RuntimeOptions, Shape } from '../cluster/plan/shape.js';
import { TASK_MARK } from '../cluster/process/strays.js';
import { withShape } from '../cluster/shape-source.js';
import type { Profile } from '../config/profile.js';
import type { Drill } from '../drill/file/drill.js';
import { type NotRun, notRunOf } from '../drill/runner/runnable.js';
import {
  type BegunStep,
  type CallWindow,
  type ClientDrillResult,
  type ClientTestResult,
  type CommandRun,
  failedWhileHealthy,
  isAccepted,
  judgeRuns,
  succeeded,
} from '../report/client-test.js';
import type { RunResult } from '../report/result.js';
import { clientEnvironment } from './client-environment.js';
import { callTimesReader } from './client-test-calls.js';
import { shownArguments } from '../base/shown/command.js';
import { CommandRunner } from './client-test-command.js';
import { expectationsForClient, isEffect } from './client-test-expectations.js';
import { type DrillChoice, type SelectedDrill, selectDrills } from './client-test-selection.js';
import { timedByCalls } from './client-test-window.js';
import { runLive } from './drill-live.js';
import type { Environment } from './types.js';
import { replacedKeys } from '../base/replaced-keys.js';
import { withProfileInForce } from '../drill/file/profile.js';
import { allowanceOf, withAllowance } from './client-test-timers.js';

export interface ClientTestOptions extends DrillChoice {
  /** The environment that the command and the labs start from. */
  readonly env: Environment;
  /** Time limit for one run of the command (default: 60 s, and more if the timers are longer). */
  readonly timeoutMs?: number | undefined;
  /** Replaces each drill's topology: a topology file or a configuration directory. */
  readonly topology?: string | undefined;
  /** Replaces each drill's profile. */
  readonly profile?: Profile | undefined;
  /** Changes each drill's cluster. Its settings override the drill's own. */
  readonly shape?: (Shape & FixedEndpoints & RuntimeOptions) | undefined;
  /** Keeps the lab of a single drill in this directory. */
  readonly dir?: string | undefined;
  /** Default: `stub`. */
  readonly scripts?: ScriptMode | undefined;
  /** Stops the command and the current lab. The test then rejects. */
  readonly signal?: AbortSignal | undefined;
  readonly onStart?: (drill: Pick<Drill, 'name' | 'title'>) => void;
  readonly onResult?: (result: ClientDrillResult) => void;
  /** Receives the labs' warnings. */
  readonly onNotice?: (text: string) => void;
}

const DEFAULT_TIMEOUT_MS = 60_000;
/** The second run shows that the command is repeatable, and gives its duration with warm caches. */
const HEALTHY_RUNS = 2;

/** Rejects LabError if a drill is invalid, a lab does not start or the command cannot be started. */
export async function testClient(command: readonly string[], options: ClientTestOptions): Promise<ClientTestResult> {
  if (options.topology !== undefined && !existsSync(options.topology))
    throw new LabError('USAGE', `--topology ${options.topology}: no such file or directory`, {
      remedy: 'Give a topology file, or a directory with core-site.xml and hdfs-site.xml.',
    });
  const { selected, excluded } = selectDrills(options);
  const drills = selected.map((each) => ({ ...each, drill: forClient(each, options) }));
  if (options.dir !== undefined && drills.length > 1)
    throw new LabError('USAGE', '--dir keeps the lab of a single drill.', { remedy: 'Omit it, or name one drill.' });
  const results: ClientDrillResult[] = [];
  const notRun: NotRun[] = [];
  for (const { drill, expectedToFail, isOfSet, isBundled } of drills) {
    options.signal?.throwIfAborted();
    options.onStart?.(drill);
    const allowanceMs = await allowanceOf(drill, options.env);
    const timed = isBundled ? withAllowance(drill, allowanceMs) : drill;
    const timeoutMs = options.timeoutMs ?? DEFAULT_TIMEOUT_MS + allowanceMs;
    const ran = await runOne(timed, command, timeoutMs, options).catch((error: unknown) => {
      // Only a drill that a set has brought in may be left out.
      if (!isOfSet) throw error;
      notRun.push(notRunOf(error));
      options.onNotice?.(messageOf(error));
    });
    if (ran === undefined) continue;
    const result = { ...ran, expectedToFail };
    results.push(result);
    options.onResult?.(result);
    if (failedWhileHealthy(result)) break;
  }
  const survived = results.every(({ outcome }) => outcome === 'survived');
  const skipped = drills.slice(results.length + notRun.length).map(({ drill }) => drill.name);
  const passed = results.length > 0 && results.every(isAccepted);
  const shown = shownArguments(command);
  return {
    command: shown,
    survived,
    drills: results,
    skipped,
    passed,
    excluded,
    ...(notRun.length === 0 ? {} : { notRun }),
  };
}

/** The drill without its own workload, on the user's cluster, healed at the end. */
function forClient({ drill, isBundled }: SelectedDrill, { topology, profile, shape = {} }: ClientTestOptions): Drill {
  if (drill.begin !== 'settled')
    throw new LabError(
      'USAGE',
      `${drill.file}: begin: ${drill.begin}: a client test needs a healthy lab to start from`,
      {
        remedy: 'Choose a drill with `begin: settled`, such as those of --drill clients.',
      },
    );
  // The profile of a bundled drill is meant for the default cluster.
  const { namesProfile, ...unnamed } = drill;
  const moved = withProfileInForce({
    ...unnamed,
    ...((profile !== undefined || (namesProfile && !isBundled)) && { namesProfile: true }),
    topology: topology === undefined ? drill.topology : { kind: 'named', name: resolve(topology) },
    profile: profile ?? drill.profile,
    workload: { hdfs: undefined, files: undefined, ensemble: undefined },
    expectations: expectationsForClient(drill.expectations, isBundled),
    heals: true,
  });
  return withProfileInForce(withShape(moved, shape));
}

/** Ends a drill before its first step. */
class HealthyRunError extends Error {}

async function runOne(
  drill: Drill,
  command: readonly string[],
  timeoutMs: number,
  options: ClientTestOptions,
): Promise<Omit<ClientDrillResult, 'expectedToFail'>> {
  const { env, dir, signal, onNotice: notice = () => {} } = options;
  const startedAtMs = Date.now();
  const runs: CommandRun[] = [];
  const steps: BegunStep[] = [];
  let [faultAtMs, healedAtMs] = [Infinity, Infinity];
  let faultEndMs = -Infinity;
  let callsAtMs: readonly number[] = [];
  let readCalls = (): readonly number[] => [];
  let callWindow: CallWindow | undefined;
  let [closed, hasFailed] = [false, false];
  const runner = new CommandRunner(command, timeoutMs);
  const close = (): void => {
    closed = true;
    runner.close();
  };

  async function runOnce(labEnv: Environment): Promise<CommandRun> {
    signal?.throwIfAborted();
    const run = await runner.run({ ...labEnv, ...TASK_MARK, HALAB_DRILL: drill.name, HALAB_RUN: `${runs.length + 1}` });
    signal?.throwIfAborted();
    // Only the first failure's output is reported.
    runs.push(hasFailed || succeeded(run) ? { ...run, output: '' } : run);
    hasFailed ||= !succeeded(run);
    return run;
  }

  /** Resolves after the first run that started on the healed lab. */
  async function repeat(labEnv: Environment): Promise<void> {
    while (!closed) if ((await runOnce(labEnv)).startMs >= healedAtMs) return;
  }

  const timed = timedByCalls(drill, {
    activity: () => ({ callsAtMs: readCalls(), lastRunEndMs: runs.at(-1)?.endMs ?? -Infinity }),
    injectionBegunMs: () => faultAtMs,
    isClosed: () => closed,
    onEnd(window) {
      callWindow = window;
    },
  });

  let result: RunResult | undefined;
  signal?.addEventListener('abort', close);
  try {
    result = await runLive(timed, {
      env: { ...env, [CALL_LOG_VARIABLE]: '1' },
      dir,
      signal,
      notice,
      consent: { mode: options.scripts ?? 'stub', warn: notice },
      endpoints: options.shape,
      runtimes: options.shape,
      onProgress: notice,
      repeat: '',
      runs: undefined,
      onStep(text, index) {
        const { action, forMs } = timed.steps[index] ?? {};
        if (action?.does === 'wait') return;
        const atMs = performance.now();
        faultAtMs = Math.min(faultAtMs, atMs);
        // The step that `timedByCalls` adds is not in the drill's file.
        if (index < drill.steps.length) steps.push({ step: index + 1, text, atMs, untilMs: atMs + (forMs ?? 0) });
      },
      onStepDone({ index }) {
        const step = timed.steps[index];
        if (step?.action.does !== 'wait')
          faultEndMs = Math.max(faultEndMs, performance.now() + (step?.forMs ?? Infinity));
      },
      async alongside(lab, described) {
        const labEnv = clientEnvironment(lab, described, env);
        readCalls = callTimesReader(lab.dir);
        while (runs.length < HEALTHY_RUNS) if (!succeeded(await runOnce(labEnv))) throw new HealthyRunError();
        const repeating = repeat(labEnv);
        repeating.catch(() => {}); // `finish` reports it
        return {
          async finish() {
            healedAtMs = performance.now();
            await repeating;
            callsAtMs = readCalls();
          },
        };
      },
    });
  } catch (error) {
    if (!(error instanceof HealthyRunError)) throw error;
  } finally {
    signal?.removeEventListener('abort', close);
    close();
  }
  const durations = drill.steps.flatMap(({ forMs }) => forMs ?? []);
  const longestFaultMs = durations.length === 0 ? undefined : Math.max(...durations);
  const effects = drill.expectations
    .filter((_, at) => !result?.notChecked?.some(({ index }) => index === at))
    .map(isEffect);
  return {
    drill: drill.name,
    title: drill.title,
    ...judgeRuns({
      runs,
      steps,
      callsAtMs,
      callWindow,
      faultAtMs,
      faultEndMs,
      healedAtMs,
      longestFaultMs,
      effects,
      drill: result,
    }),
    ...replacedKeys(drill.replacedByProfile),
    ...(result?.notTested && { notTested: result.notTested }),
    ...(result?.outside && { outside: result.outside }),
    startedAtMs,
    durationMs: Date.now() - startedAtMs,
  };
}
