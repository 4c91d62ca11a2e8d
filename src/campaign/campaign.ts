/**
 * One seed, one verdict: builds the world, lets the storm pass, judges. The same seed gives the same run, event for
 * event, so a failure is repeated by one line: `halab sim --seed N --scenario NAME`.
 */
import { narrowed } from '../base/event-json.js';
import { hasCode } from '../base/errors.js';
import type { StampedEvent } from '../base/events.js';
import { createWorld } from '../host/sim/index.js';
import type { World } from '../host/sim/index.js';
import { AbortCheck } from '../checks/aborts.js';
import { Violations } from '../checks/check.js';
import type { Check, Violation } from '../checks/check.js';
import { SimCluster } from '../arena/sim-cluster.js';
import { scheduleFaults } from './faults.js';
import { mapOf } from './run-map.js';
import { carryOutAll, checkTargets, describeBlow, type Strike } from './strikes.js';
import type { Run, Scenario, ScenarioName, Staged } from './scenario.js';

export interface SeedResult {
  readonly scenario: ScenarioName;
  readonly seed: number;
  readonly verdict: 'held' | 'violated';
  readonly violations: readonly Violation[];
  /** Equal for equal runs. */
  readonly eventLogDigest: string;
  readonly virtualMs: number;
  /** Steps of the simulator. */
  readonly events: number;
  readonly faults: number;
  /** How many events there were of each type: `BecameActive`. */
  readonly seen: Readonly<Record<string, number>>;
  readonly notes: readonly string[];
}

export interface SeedOptions {
  /** Each line of every role's log, event and fault, as it happens. */
  readonly onLine?: ((nowMs: number, who: string, text: string) => void) | undefined;
  /** Stop at the first violation. */
  readonly stopEarly?: boolean;
  /** These, instead of a storm drawn from the seed. */
  readonly strikes?: readonly Strike[] | undefined;
  readonly onStrike?: ((strike: Strike) => void) | undefined;
  /** All is made, nothing has run yet: for who watches. */
  readonly onStaged?: ((run: Run, staged: Staged) => void) | undefined;
  /** `atMs`: since the storm began; undefined before it. */
  readonly onEvent?: ((event: StampedEvent, atMs: number | undefined) => void) | undefined;
}

const CALM_MS = 3000;
/** The scenarios have short timeouts, so a fault justifies an exit for less time than in a drill. */
const AFTERMATH_MS = 10_000;

const runsInProgress = new Set<(error: unknown) => void>();

/**
 * Reports an unhandled rejection as a violation in the current run, or throws it if there is none. A program whose
 * thread runs only simulations installs this as its `unhandledRejection` handler.
 */
export function reportRejection(error: unknown): void {
  if (runsInProgress.size === 0) throw error;
  for (const report of runsInProgress) report(error);
}

/** Shows the checks all that happens. */
export function watch(world: World, checks: readonly Check[]): void {
  const traced = checks.filter(({ onTrace }) => onTrace !== undefined);
  world.observe({
    onEvent: (event, nowMs) => {
      for (const check of checks) check.onEvent?.(event, nowMs);
    },
    onTrace: (event) => {
      for (const check of traced) check.onTrace!(event);
    },
    onLog: (role, _level, text, nowMs) => {
      for (const check of checks) check.onLog?.(role, text, nowMs);
    },
    onEnd: (instance, end) => {
      for (const check of checks) check.onEnd?.(instance.id, end, world.nowMs);
    },
  });
}

export async function runSeed(scenario: Scenario, seed: number, options: SeedOptions = {}): Promise<SeedResult> {
  const { onLine } = options;
  const violations = new Violations();
  let staged: Staged | undefined;
  const world = createWorld({
    seed,
    // In every third run the processes are busy.
    turnMs: seed % 3 === 0 ? 2 : 0,
    runCommand: (command, by, host) => staged?.runCommand?.(command, by, host) ?? { exitCode: 0 },
  });
  const notes: string[] = [];
  const note = (text: string): void => {
    notes.push(text);
    onLine?.(world.nowMs, 'sim', text);
  };
  const cluster = new SimCluster(world);
  const run: Run = { world, cluster, random: world.forkRandom(), report: violations.report, note };
  staged = scenario.prepare(run);
  if (options.strikes !== undefined) checkTargets(cluster, options.strikes);
  options.onStaged?.(run, staged);
  const aborts = new AbortCheck(mapOf(run), violations.report, AFTERMATH_MS);
  const checks: readonly Check[] = [...staged.checks, aborts];
  let faults = 0;
  let stormMs: number | undefined;
  const seen: Record<string, number> = {};
  watch(world, checks);
  world.observe({
    onFault: ({ phase, fault }, nowMs) => aborts.onFault(phase, fault, nowMs),
    onEvent: (event, nowMs) => {
      seen[event.type] = (seen[event.type] ?? 0) + 1;
      options.onEvent?.(event, stormMs === undefined ? undefined : nowMs - stormMs);
    },
  });
  if (onLine !== undefined) {
    world.observe({
      onEvent: ({ role, wallMs: _wallMs, ...event }, nowMs) => onLine(nowMs, role, JSON.stringify(event, narrowed)),
      onLog: (role, level, message, nowMs) => onLine(nowMs, role, `${level.toUpperCase()} ${message}`),
      onEnd: (instance, end) => onLine(world.nowMs, instance.id, `ends: ${end.how} ${end.code} ${end.reason}`),
    });
  }

  const unhandled = (error: unknown): void =>
    violations.report(
      'NoCrash',
      world.nowMs,
      `unhandled promise rejection: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
    );
  runsInProgress.add(unhandled);
  try {
    const broken = (): boolean => options.stopEarly === true && violations.list.length > 0;
    await staged.begin();
    if (!broken() && violations.list.length === 0) {
      staged.work();
      stormMs = world.nowMs;
      const stormEndMs = stormMs + scenario.stormMs;
      const onStrike = (strike: Strike): void => {
        faults++;
        options.onStrike?.(strike);
        onLine?.(world.nowMs, 'FAULT', describeBlow(strike));
      };
      const random = world.forkRandom();
      if (options.strikes === undefined) scheduleFaults(cluster, staged.faults, stormEndMs, random, onStrike);
      else carryOutAll(cluster, options.strikes, onStrike);
      await world.run({ untilMs: stormEndMs, until: broken });
      if (!broken()) {
        cluster.calm();
        onLine?.(world.nowMs, 'FAULT', 'calm');
        // The work goes on a little: the cluster has to serve again.
        await world.run({ untilMs: world.nowMs + CALM_MS, until: broken });
        staged.stopWork();
        if (!broken()) {
          await staged.end();
          for (const check of checks) check.finish?.(world.nowMs);
        }
      }
    }
  } catch (error) {
    // Whatever a scenario's own processes meet that they should not is a finding, too, and its seed must be told.
    if (hasCode(error, 'LIVELOCK')) violations.report('Livelock', world.nowMs, (error as Error).message);
    else
      violations.report(
        'NoCrash',
        world.nowMs,
        `the run itself failed: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
      );
  } finally {
    runsInProgress.delete(unhandled);
  }
  return {
    scenario: scenario.name,
    seed,
    verdict: violations.list.length === 0 ? 'held' : 'violated',
    violations: violations.list,
    eventLogDigest: world.digest(),
    virtualMs: Math.round(world.nowMs),
    events: world.eventCount,
    faults,
    seen,
    notes,
  };
}
