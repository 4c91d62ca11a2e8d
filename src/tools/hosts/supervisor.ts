/** What docker and the service managers do to roles and containers, as verbs of the Arena. */
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { openLiveArena, type LiveArena } from '../../arena/live.js';
import { mappedRoles, type MappedRole } from '../../base/cluster-map.js';
import { hasCode, LabError } from '../../base/errors.js';
import {
  isUp,
  recordPolicy,
  recordState,
  stateOf,
  UNKNOWN_EXIT,
  type ContainerState,
} from '../../cluster/container-state.js';
import { keptHosts } from '../../cluster/faults/kept-ports.js';
import { containersOf, keyOf, networkOwnerOf, type Container } from '../../cluster/plan/containers.js';
import { rolesToRun, type Lab } from '../../cluster/plan/plan.js';
import { send } from '../../cluster/process/control.js';
import { readPidFile, type PidFileState } from '../../cluster/process/pid-file.js';
import { labEnvironments } from '../../cluster/process/process-environment.js';
import { isOfLab } from '../../cluster/process/strays.js';
import { pidFile } from '../../cluster/state/state-dir.js';
import { ROLE_SIGNALS } from '../../host/role-signals.js';
import { notice } from '../shared/terminal.js';
import { setDisconnection, setOrphaned } from './docker/connections.js';

const SIGNALS = [...ROLE_SIGNALS, 'SIGKILL', 'SIGSTOP', 'SIGCONT'] as const;
export type Signal = (typeof SIGNALS)[number];

/** A container has Linux's numbers on every machine. */
const NUMBERS = { ...constants.signals, SIGCONT: 18, SIGSTOP: 19 };

/** Throws LabError `UNSUPPORTED`. */
export function signalNamed(word: string): Signal {
  const found = SIGNALS.find((name) => [name, name.slice(3), `${NUMBERS[name]}`].includes(word.toUpperCase()));
  if (found !== undefined) return found;
  throw new LabError('UNSUPPORTED', `a role cannot receive the signal ${word}`, {
    remedy: `Use one of ${SIGNALS.join(', ')}.`,
  });
}

const isEnding = (signal: Signal): boolean => signal !== 'SIGQUIT' && signal !== 'SIGSTOP' && signal !== 'SIGCONT';

const POLL_MS = 50;

/** How `docker stop` ends a container: with the signal, and with SIGKILL after the grace period. */
export interface Stop {
  readonly container: Container;
  readonly signal: Signal;
  readonly graceMs: number;
}

type Roles = readonly Pick<MappedRole, 'id'>[];

export const rolesIn = (containers: readonly Container[]): Container['roles'] =>
  containers.flatMap(({ roles }) => roles);

const groupsOf = <Key extends keyof Stop>(stops: readonly Stop[], key: Key): [Stop[Key], readonly Container[]][] =>
  [...new Set(stops.map((stop) => stop[key]))].map((value) => [
    value,
    stops.flatMap((stop) => (stop[key] === value ? stop.container : [])),
  ]);

export class Supervisor {
  readonly lab: Lab;
  readonly arena: LiveArena;

  constructor(lab: Lab, arena = openLiveArena(lab, { notice })) {
    this.lab = lab;
    this.arena = arena;
  }

  /** Without a ZKFC that manual failover leaves unused. */
  mapped(roles: Roles): readonly MappedRole[] {
    const lists = [roles, rolesToRun(this.lab.plan)];
    return mappedRoles(this.arena.map).filter(({ id }) => lists.every((list) => list.some((role) => role.id === id)));
  }

  processOf({ id }: Roles[number]): PidFileState {
    return readPidFile(pidFile(this.lab.dir, id));
  }

  /** 0 if it does not run. */
  pidOf(role: Roles[number] | undefined): number {
    const found = role && this.processOf(role);
    return found?.kind === 'alive' ? found.pid : 0;
  }

  /** Whether one of its roles has received SIGSTOP. */
  hasPausedRole({ roles }: Container): boolean {
    return roles.some((role) => this.pidOf(role) !== 0 && !this.arena.isRunning(role.id));
  }

  stateOf(container: Container): ContainerState {
    const state = stateOf(this.lab, container, (role) => this.processOf(role));
    const isUnpowered = keptHosts(this.lab.dir).includes(container.host);
    return isUnpowered ? { ...state, status: 'exited', exitCode: UNKNOWN_EXIT } : state;
  }

  async start(roles: Roles): Promise<void> {
    await this.arena.start(this.mapped(roles));
  }

  async stop(roles: Roles): Promise<void> {
    if (!process.env.HALAB_FENCE_SCRIPT) await this.arena.stop(this.mapped(roles));
    // `stop` takes the lab's lock, whose holder may be waiting for this fence.
    else for (const signal of ['SIGTERM', 'SIGKILL'] as const) await this.signal(roles, signal);
  }

  /** It skips those that do not run. */
  async signal(roles: Roles, signal: Signal): Promise<void> {
    const { arena } = this;
    const mapped = this.mapped(roles);
    try {
      if (signal === 'SIGKILL') await arena.kill(mapped);
      else if (signal === 'SIGSTOP') await arena.pause(mapped);
      else if (signal === 'SIGCONT') await arena.resume(mapped);
      else await arena.signal(mapped, signal);
    } catch (error) {
      if (!hasCode(error, 'NOT_RUNNING')) throw error;
    }
  }

  /** Also signals what `docker exec` has started in them. With SIGTERM, the roles stop in order. */
  async signalContainers(containers: readonly Container[], signal: Signal): Promise<void> {
    const ends = isEnding(signal);
    // First, or a ZKFC would see its NameNode die and give up the lock.
    if (ends) await setOrphaned(this.arena, this.#sharersOf(containers), true);
    if (ends) for (const container of containers) recordState(this.lab, container, 'exited', 128 + NUMBERS[signal]);
    if (signal !== 'SIGTERM') await this.signal(rolesIn(containers), signal);
    if (ends && signal !== 'SIGKILL') await this.stop(rolesIn(containers));
    if (ends) await setOrphaned(this.arena, containers, false);
    if (signal === 'SIGQUIT') return;
    for (const [pid, env] of labEnvironments()) {
      const isInside = containers.some((each) => env.HALAB_CONTAINER === keyOf(each) && env.HALAB_HOST === each.host);
      if (isInside && isOfLab(env, this.lab.dir) && pid !== process.pid) send(pid, ends ? 'SIGKILL' : signal);
    }
  }

  /** The other running containers that use the network of one of these. */
  #sharersOf(owners: readonly Container[]): readonly Container[] {
    return containersOf(this.lab.plan).filter((each) => {
      const owner = networkOwnerOf(this.lab.plan, each);
      return owner && owners.includes(owner) && !owners.includes(each) && isUp(this.stateOf(each));
    });
  }

  /** A role exits at once, unless the signal does not end it or it is frozen. Docker thaws a paused container. */
  async stopContainers(stops: readonly Stop[]): Promise<void> {
    const beganMs = Date.now();
    const isFrozen = (each: Container): boolean => this.stateOf(each).status !== 'paused' && this.hasPausedRole(each);
    const slow = stops.filter(
      ({ container, signal }) => !isEnding(signal) || (signal !== 'SIGKILL' && isFrozen(container)),
    );
    for (const { container, signal } of slow) await this.signal(container.roles, signal);
    for (const [signal, its] of groupsOf(
      stops.filter((stop) => !slow.includes(stop)),
      'signal',
    ))
      await this.signalContainers(its, signal);
    for (const [graceMs, its] of groupsOf(slow, 'graceMs').sort(([a], [b]) => a - b)) {
      while (Date.now() < beganMs + graceMs && rolesIn(its).some((role) => this.pidOf(role) !== 0))
        await sleep(POLL_MS);
      await this.signalContainers(its, 'SIGKILL');
    }
  }

  /** For stopped containers. Their successors have the networks and restart policies of their services. */
  async removeContainers(containers: readonly Container[]): Promise<void> {
    for (const container of containers) {
      recordState(this.lab, container, 'removed');
      recordPolicy(this.lab, container, undefined);
    }
    await setDisconnection(this.arena, containers, { left: [] });
  }

  async startContainers(containers: readonly Container[]): Promise<void> {
    const stopped = containers.filter((each) => this.stateOf(each).status !== 'running');
    await setOrphaned(this.arena, stopped, false);
    // No command has seen these exit. They get a new network all the same.
    const crashed = stopped.filter((each) => this.stateOf(each).hasExitedItself);
    await setOrphaned(this.arena, this.#sharersOf(crashed), true);
    for (const container of stopped)
      if (container.roles.length === 0)
        recordState(this.lab, container, container.service?.isJob ? 'exited' : 'running');
    const unpowered = keptHosts(this.lab.dir).filter((host) => containers.some(({ hosts }) => hosts.includes(host)));
    if (unpowered.length > 0) await this.arena.restorePower(unpowered);
    await this.start(rolesIn(containers));
  }
}
