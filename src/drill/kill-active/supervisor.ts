/** RoundSupervisor releases the steps of a round on evidence, and restores the cluster however the round ends. */
import type { Arena } from '../../arena/arena.js';
import { untilAborted, withTimeout } from '../../base/abort.js';
import { durationText } from '../../base/duration.js';
import { LabError, messageOf } from '../../base/errors.js';
import type { ClusterState } from '../../observe/cluster-state.js';
import type { Entry } from '../../recorder/entry.js';
import type { Step } from '../file/steps.js';
import type { Supervisor } from '../runner/run.js';
import { pause } from '../runner/story.js';
import type { Clients } from '../runner/workload.js';
import { TARGETS, type RoundPlan } from './plan.js';
import { waitOut, type WaitOptions } from './precondition.js';
import { rejoinQuorum, restart, RESTORE_LIMIT_MS } from './restore.js';

export const WARM_UP_MS = 300;
/** Without a failover, the effects are watched for longer than a ZooKeeper election takes. */
const WATCH_MS = 4000;
/** The restart must not compete with the new active's first writes. */
export const SERVE_MS = 300;

export interface SupervisorOptions extends WaitOptions {
  /** The HDFS superuser. */
  readonly user: string;
  /** The other nameservices of a federation, which may use a killed JournalNode too. */
  readonly others?: readonly Arena[];
}

/** What a round needs from its supervisor, whether halab or a user's command injects the fault. */
export interface KillSupervisor extends Supervisor {
  /** Whether the kill was attempted. */
  readonly hasBegun: boolean;
  readonly killed: readonly string[];
  readonly resumed: boolean;
  /** Whether halab promoted the standby. */
  readonly hasPromoted: boolean;
  /** Why a user's command failed the round. */
  readonly error?: LabError | undefined;
  /** Receives every entry of the run. */
  note(entry: Entry): void;
}

export class RoundSupervisor implements KillSupervisor {
  readonly before: ClusterState;
  killed: readonly string[] = [];
  /** Set when the promotion command has failed, so that no write can be expected. */
  #hasFailedStep = false;
  /** Whether a write issued after the kill was acknowledged before the restart; after a failover, by the new active. */
  resumed = false;
  readonly #arena: Arena;
  readonly #plan: RoundPlan;
  readonly #options: SupervisorOptions;

  constructor(arena: Arena, plan: RoundPlan, options: SupervisorOptions) {
    this.#arena = arena;
    this.#plan = plan;
    this.#options = options;
    this.before = plan.before;
  }

  get hasBegun(): boolean {
    return this.killed.length > 0;
  }

  get hasPromoted(): boolean {
    return this.#plan.promote !== undefined;
  }

  note(entry: Entry): void {
    if (entry.kind === 'action' && !this.hasBegun) this.killed = entry.targets;
    this.#hasFailedStep ||= entry.kind === 'step' && entry.phase === 'failed';
  }

  async mayBegin({ action }: Step, clients: Clients): Promise<boolean> {
    switch (action.does) {
      case 'kill':
        await this.#pause(WARM_UP_MS);
        return true;
      case 'start':
        this.resumed = !this.#hasFailedStep && (await this.#waitForService(clients));
        if (this.resumed) await this.#pause(SERVE_MS);
        return this.resumed;
      case 'wait':
        await restart(this.#arena, this.killed);
        await this.#wait(clients.nextWrite('ensemble'), this.#options.limitMs);
        return true;
      default:
        this.#options.say(`failover is manual: promoting ${this.#plan.promote} as an operator would`);
        return true;
    }
  }

  async #waitForService(clients: Clients): Promise<boolean> {
    const { limitMs, say } = this.#options;
    const { target, active } = this.#plan;
    const { failsOver } = TARGETS[target];
    if (!failsOver) await this.#pause(WATCH_MS);
    say(`waiting up to ${durationText(limitMs)} for ${failsOver ? 'a new active' : 'HDFS'} to acknowledge a write`);
    return (await this.#wait(clients.nextWrite('hdfs', failsOver ? active : undefined), limitMs)) === true;
  }

  async restore(): Promise<void> {
    if (this.killed.length === 0) return;
    if (!this.resumed) this.#options.say(`start ${this.killed.join(', ')}`);
    await restart(this.#arena, this.killed);
    await resumeService(this.#arena, this.killed, this.#options);
  }

  async #pause(ms: number): Promise<void> {
    await interruptible(pause(this.#arena, ms), this.#options.signal);
  }

  #wait<T>(work: Promise<T>, limitMs: number): Promise<T | undefined> {
    return withTimeout(this.#arena.clock, limitMs, interruptible(work, this.#options.signal));
  }
}

export function interruptible<T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return untilAborted(work, signal).catch((cause: unknown) => {
    throw new LabError('NOT_READY', 'the round was interrupted', { cause });
  });
}

/** Waits until HDFS accepts writes, and returns the JournalNodes among `restarted` to their quorums, or else warns. */
export async function resumeService(
  own: Arena,
  restarted: readonly string[],
  options: SupervisorOptions,
): Promise<void> {
  const { say, user, others = [] } = options;
  const { obstacles } = await waitOut(
    own,
    ({ readiness }) => readiness.findings.filter(({ blocksWrites }) => blocksWrites),
    { limitMs: RESTORE_LIMIT_MS, say },
  );
  const [obstacle] = obstacles;
  if (obstacle !== undefined)
    return say(`warning: HDFS does not accept writes: ${obstacle.summary}. ${obstacle.nextStep}`);
  for (const arena of [own, ...others])
    await rejoinQuorum(arena, restarted, user).catch((error: unknown) =>
      say(`warning: ${arena.map.nameservice}: ${messageOf(error)}`),
    );
}
