/** The rounds of `halab kill-active` and their verdict, on a live or a simulated cluster that is already running. */
import type { Arena } from '../../arena/arena.js';
import { untilAborted } from '../../base/abort.js';
import { mappedRoles } from '../../base/cluster-map.js';
import { durationText } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { withoutHa } from '../../config/hadoop/without-ha.js';
import type { Recording } from '../../recorder/recording.js';
import type { RoundPlace, RunMeta } from '../../recorder/run-file.js';
import type { ClientView, RunResult } from '../../report/result.js';
import type { Drill } from '../file/drill.js';
import { runDrill, type RunDrillOptions } from '../runner/run.js';
import { pause } from '../runner/story.js';
import { metaOf } from '../runner/words.js';
import { budgetError, isOfBudget, isWithinBudget, withBudget } from './budget.js';
import { commandAction, commandDrill, hostFor, type KillCommand } from './command-plan.js';
import { CommandSupervisor } from './command-supervisor.js';
import { killDrill, TARGETS, type RoundPlan } from './plan.js';
import { planRound, type PlanOptions } from './precondition.js';
import { removeWrites } from './restore.js';
import type { RoundResult } from './result.js';
import { RoundSupervisor, type KillSupervisor, type SupervisorOptions } from './supervisor.js';
import { replacedKeys } from '../../base/replaced-keys.js';
import { timerAllowanceMs } from '../../config/timer-allowance.js';
import { rowOf } from '../../report/rounds.js';

export interface RoundsOptions
  extends PlanOptions,
    SupervisorOptions,
    Pick<RunMeta, 'profile' | 'replacedByProfile' | 'source' | 'repeat'> {
  readonly rounds: number;
  /** A longer outage fails its round, and the next round still runs. */
  readonly maxOutageMs?: number | undefined;
  readonly lossCauseOf?: RunDrillOptions['lossCauseOf'];
  /** Runs in place of the kill. `target` is then `active`. */
  readonly command?: KillCommand | undefined;
  /** After an abort, receives the rounds that were complete, if there are any. */
  readonly onInterrupted?: (completed: Rounds) => void;
  readonly openRecording?: (meta: RunMeta) => Promise<Recording | undefined>;
}

/** Without `limitMs`, the limit follows the cluster's timers, and is at least `maxOutageMs`. */
export type RoundsRequest = Omit<RoundsOptions, 'limitMs'> & { readonly limitMs?: number | undefined };

export interface Round {
  readonly result: RoundResult;
  readonly run: RunResult & { readonly client: ClientView };
  /** What the round does not show, because its writers do not use the lab's client settings. */
  readonly warnings: readonly string[];
  /** Why no further round should follow. */
  readonly error: LabError | undefined;
}

export interface Rounds {
  readonly passed: boolean;
  readonly rounds: readonly Round[];
  /** Why the last round failed, why the next one could not begin, or else which outages exceeded the budget. */
  readonly error: LabError | undefined;
}

/** Without a random pause, every round would meet the timers at the same point and hide their spread. */
const MAX_PAUSE_MS = 5000;
/** For Apache's default timers. */
const DEFAULT_LIMIT_MS = 120_000;

/**
 * Rejects LabError if the first round cannot begin. After an abort, it restores the cluster and then rejects with the
 * signal's reason.
 */
export async function runKillRounds(arena: Arena, request: RoundsRequest): Promise<Rounds> {
  if (mappedRoles(arena.map).filter(({ kind }) => kind === 'namenode').length < 2) throw withoutHa();
  const { maxOutageMs } = request;
  const limitMs =
    request.limitMs ??
    Math.max(DEFAULT_LIMIT_MS + timerAllowanceMs(await arena.configuration(), 'production'), maxOutageMs ?? 0);
  const options = { ...request, limitMs };
  const { signal, rounds: count } = options;
  const { random } = arena.client('client-check');
  const rounds: Round[] = [];
  const series = `${arena.map.name}-${arena.clock.wallMs().toString(36)}`;
  let error: LabError | undefined;
  const throwIfAborted = (): void => {
    if (signal?.aborted !== true) return;
    const stop = new LabError('NOT_READY', `interrupted after ${rounds.length} of ${count} rounds`);
    if (rounds.length > 0) options.onInterrupted?.({ passed: false, rounds, error: stop });
    signal.throwIfAborted();
  };
  while (rounds.length < count && error === undefined) {
    const label = count === 1 ? '' : `round ${rounds.length + 1}/${count}: `;
    const labelled = { ...options, say: (text: string) => options.say(label + text) };
    const chance = random.unit();
    const plan = (): Promise<RoundPlan> => planRound(arena, labelled, chance);
    try {
      if (rounds.length > 0) {
        // A pause before the wait for the restarted NameNode would have no effect.
        await plan();
        await untilAborted(pause(arena, random.unit() * MAX_PAUSE_MS), signal);
      }
      const earlier = rounds.map(({ run, result }) => rowOf(run, result.from));
      const place = count === 1 ? undefined : { series, number: rounds.length + 1, of: count, earlier };
      const round = await runRound(arena, plan, labelled, place);
      if (round.run.interrupted !== true) rounds.push(round);
      error = round.error;
    } catch (cause) {
      throwIfAborted();
      if (rounds.length === 0 || !(cause instanceof LabError)) throw cause;
      error = new LabError(cause.code, label + cause.message, { remedy: cause.remedy ?? remedyOf(options), cause });
    }
    throwIfAborted();
  }
  const results = rounds.map(({ result }) => result);
  error ??= budgetError(results, maxOutageMs);
  return { passed: error === undefined && rounds.every(({ result }) => result.passed), rounds, error };
}

const remedyOf = ({ commandLine }: RoundsOptions): string =>
  `See \`${commandLine('check')}\` and \`${commandLine('logs')}\`.`;

async function prepare(arena: Arena, plan: RoundPlan, options: RoundsOptions): Promise<[Drill, KillSupervisor]> {
  const { limitMs, profile } = options;
  const ordinary = withBudget(killDrill(arena.map, plan, limitMs, profile), options.maxOutageMs);
  if (options.command === undefined) return [ordinary, new RoundSupervisor(arena, plan, options)];
  const command = { ...options.command, on: await hostFor(arena, options.command.on) };
  const supervisor = new CommandSupervisor(arena, plan, command, { ...options, remedy: remedyOf(options) });
  const run = commandAction(arena.map, plan, command, limitMs);
  return [commandDrill(ordinary, run, () => supervisor.undo()), supervisor];
}

async function runRound(
  arena: Arena,
  makePlan: () => Promise<RoundPlan>,
  options: RoundsOptions,
  place: Omit<RoundPlace, 'from'> | undefined,
): Promise<Round> {
  const { source, repeat, user, say, lossCauseOf, maxOutageMs } = options;
  const plan = await makePlan();
  const [drill, supervisor] = await prepare(arena, plan, options);
  const path = `/halab-kill-active-${arena.clock.wallMs().toString(36)}`;
  let recording: Recording | undefined;
  let refusal: unknown;
  let hasFencingFailed = false;
  say('start writing');
  const outcome = await runDrill(drill, arena, {
    user,
    supervisor,
    path,
    ...(lossCauseOf && { lossCauseOf }),
    meta: {
      ...metaOf(drill, arena.map, { mode: arena.kind, repeat }),
      source,
      ...replacedKeys(options.replacedByProfile),
      ...(place && { round: { ...place, from: plan.active } }),
    },
    async onBegin(meta) {
      // The first write can itself make the active abort.
      const { active } = await makePlan().catch((error: unknown) => {
        refusal = error;
        throw error;
      });
      if (active !== plan.active) throw new LabError('NOT_READY', `${active} became active during the first writes`);
      recording = await options.openRecording?.(meta);
    },
    record(entry) {
      recording?.append(entry);
      supervisor.note(entry);
      if (entry.kind === 'action') say(entry.text);
      else if (entry.kind === 'event' && entry.event.type === 'FencingFailed' && !hasFencingFailed) {
        hasFencingFailed = true;
        say(`${entry.role} could not fence ${entry.event.target}`);
      }
    },
  });
  const interrupted = outcome.verdict === 'broken' && options.signal?.aborted === true;
  const run = { ...outcome, id: recording?.id ?? outcome.id, ...(interrupted && { interrupted }) };
  const { client } = run;
  // Reading the znode back removes it.
  const ensemble = client?.readBack === true ? undefined : drill.workload.ensemble;
  await removeWrites(arena, { ...drill.workload, ensemble }, { path, user, say });
  await recording?.finish(run);
  await recording?.close();
  if (!supervisor.hasBegun || client === undefined)
    throw refusal ?? new LabError('NOT_READY', `nothing was killed: ${run.error}`, { remedy: remedyOf(options) });
  return {
    run: { ...run, client },
    result: {
      ...resultOf(run, client, plan, supervisor),
      ...(maxOutageMs !== undefined && { maxOutageMs, withinMaxOutage: isWithinBudget(drill, run) }),
    },
    warnings: (plan.before.clientProblems ?? []).map(
      ({ nameservice, summary }) =>
        `clients with these files cannot connect to ${nameservice}: ${summary}. This test's writer does not use them.`,
    ),
    error: errorOf(drill, run, supervisor, options),
  };
}

function resultOf(run: RunResult, client: ClientView, plan: RoundPlan, supervisor: KillSupervisor): RoundResult {
  const failover = run.failovers.at(-1);
  return {
    fault: plan.target,
    killed: supervisor.killed,
    from: plan.active,
    to: failover?.to ?? plan.active,
    failedOver: failover !== undefined && failover.to !== plan.active,
    outageMs: client.longestOutageMs,
    outages: run.outages ?? [],
    zooKeeperOutageMs: client.ensembleOutageMs ?? 0,
    times: failover?.times,
    acknowledged: client.acknowledged,
    missing: client.lost,
    conflicts: run.violations.map(({ message }) => message),
    passed: run.verdict === 'passed',
    outageOpen: client.outageOpen === true,
    zooKeeperOutageOpen: client.ensembleOutageOpen === true,
    hdfsAcknowledged: client.hdfs?.acknowledged ?? 0,
    readBack: client.readBack === true,
    manual: supervisor.hasPromoted,
    ...(run.notChecked && { notChecked: run.notChecked }),
    ...(failover?.unknownPhases && { unknownPhases: failover.unknownPhases }),
    ...(run.outside && { outside: run.outside }),
    ...(run.notTested && { notTested: run.notTested }),
    ...(run.lossCause && { lossCause: run.lossCause }),
    ...(run.command && { command: run.command }),
  };
}

function errorOf(
  drill: Drill,
  run: RunResult,
  supervisor: KillSupervisor,
  options: RoundsOptions,
): LabError | undefined {
  const { target, limitMs } = options;
  if (run.error === undefined && supervisor.error !== undefined) return supervisor.error;
  const broken = run.error ?? run.steps.find(({ error }) => error !== undefined)?.error;
  if (broken !== undefined) return new LabError('NOT_READY', broken, { remedy: remedyOf(options) });
  const which = TARGETS[target].failsOver ? 'no other NameNode' : 'no NameNode';
  if (!supervisor.resumed)
    return new LabError('NO_TAKEOVER', `${which} acknowledged a write within ${durationText(limitMs)}`, {
      remedy: remedyOf(options),
    });
  const failed = run.expectations.find((each) => !each.held && !isOfBudget(drill, each));
  return (
    failed && new LabError('NOT_READY', `expected that ${failed.text}: ${failed.detail}`, { remedy: remedyOf(options) })
  );
}
