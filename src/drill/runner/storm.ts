/**
 * The step `storm`: faults drawn by chance, one after the other, each of which ends by itself, over any Arena. What
 * ends by itself meanwhile (a NameNode that lost its journal, a ZKFC without ZooKeeper) is started again, as a
 * supervisor would. Simulated, the seed decides; live, the recording tells what struck.
 */
import { durationText } from '../../base/duration.js';
import type { Arena } from '../../arena/arena.js';
import { mappedRoles, type ClusterMap, type MappedRole } from '../../base/cluster-map.js';
import { hasCode } from '../../base/errors.js';
import type { Fault, Party } from '../../base/fault.js';
import { concerned } from '../../base/fault-text.js';
import type { Random } from '../../base/prng.js';
import { describeInjection, drawsOf, type Injection, type RandomFaultKind } from '../../base/random-fault.js';
import type { StormAction } from '../file/steps.js';
import { pause } from './story.js';

const RESTART_AFTER_MS = 700;

export interface StormOptions {
  readonly arena: Arena;
  readonly storm: StormAction;
  readonly forMs: number;
  readonly onAction: (text: string, targets: readonly string[]) => void;
  readonly onStrike: (text: string, met: readonly Party[]) => void;
}

/** Resolves when the last fault is over. Rejects with what no other strike explains. */
export async function runStorm({ arena, storm, forMs, onAction, onStrike }: StormOptions): Promise<void> {
  const { random } = arena.client('storm');
  const endMs = arena.clock.nowMs() + forMs;
  const undoing: Promise<void>[] = [];
  /** Down because of a strike: it will be started by whoever did it. */
  const struck = new Map<string, number>();
  const unlisten = arena.listen({
    onEnd({ role: id, how }) {
      const role = mappedRoles(arena.map).find((each) => each.id === id);
      if (role === undefined || how === 'kill' || how === 'power') return;
      undoing.push(pause(arena, RESTART_AFTER_MS).then(() => bear(() => restart([role]))));
    },
  });

  /** Several strikes meet the same role: the last one to end starts it. */
  async function restart(roles: readonly MappedRole[]): Promise<void> {
    const free = roles.filter(({ id }) => (struck.get(id) ?? 0) === 0);
    if (free.length > 0) await arena.start(free);
  }

  async function down(roles: readonly MappedRole[], lastsMs: number, act: () => Promise<unknown>): Promise<void> {
    for (const { id } of roles) struck.set(id, (struck.get(id) ?? 0) + 1);
    await bear(act);
    await pause(arena, lastsMs);
    for (const { id } of roles) struck.set(id, struck.get(id)! - 1);
  }

  async function inject(injection: Injection): Promise<void> {
    const lastsMs = injection.forMs;
    const roles = mappedRoles(arena.map);
    const tell = (targets: readonly string[], met = targets): void => {
      const told = `${describeInjection(injection)} for ${durationText(lastsMs)}`;
      onStrike(told, met);
      onAction(told, targets);
    };
    switch (injection.type) {
      case 'kill': {
        const { target, losesUnsynced } = injection;
        const killed = roles.filter(({ id }) => id === target);
        tell([target]);
        if (losesUnsynced) await arena.inflict({ type: 'unsyncedLost', on: [target] }, { forMs: lastsMs });
        await down(killed, lastsMs, () => arena.kill(killed));
        return restart(killed);
      }
      case 'pause': {
        const paused = roles.filter(({ id }) => id === injection.target);
        tell([injection.target]);
        await bear(() => arena.pause(paused));
        await pause(arena, lastsMs);
        return void (await arena.resume(paused));
      }
      case 'power': {
        const { machine } = injection;
        const onHost = roles.filter(({ host }) => host === machine);
        tell([machine]);
        await down(onHost, lastsMs, () => arena.losePower([machine]));
        return arena.restorePower([machine]);
      }
      case 'fault': {
        const { fault } = injection;
        tell('on' in fault ? fault.on : fault.from, concerned({ fault }));
        await arena.inflict(fault, { forMs: lastsMs });
        return pause(arena, lastsMs);
      }
    }
  }

  try {
    while (arena.clock.nowMs() < endMs) {
      await pause(arena, Math.min(2 * storm.everyMs * random.unit(), endMs - arena.clock.nowMs()));
      if (arena.clock.nowMs() >= endMs) break;
      const lastsMs = Math.round(200 + (storm.longestMs - 200) * random.unit());
      undoing.push(bear(() => inject(draw(pick(random, storm.kinds), arena.map, lastsMs, random))));
    }
    // More may come while the last ones end.
    for (let done = 0; done < undoing.length; done++) await undoing[done];
  } finally {
    unlisten();
  }
}

/** What another strike explains: the role is down, or is being started, or cannot start while its disk is full. */
async function bear(act: () => Promise<unknown>): Promise<void> {
  try {
    await act();
  } catch (error) {
    if (!hasCode(error, 'NOT_RUNNING', 'ALREADY_RUNNING', 'ROLE_DIED', 'NOT_READY', 'UNSUPPORTED', 'ADDRESS_IN_USE'))
      throw error;
  }
}

const pick = <T>(random: Random, list: readonly T[]): T => list[random.below(list.length)]!;

function draw(kind: RandomFaultKind, map: ClusterMap, forMs: number, random: Random): Injection {
  const role = pick(random, mappedRoles(map));
  switch (kind) {
    case 'kill':
    case 'pause':
      return { type: kind, target: role.id, forMs };
    case 'unsyncedLost':
      return { type: 'kill', target: role.id, forMs, losesUnsynced: true };
    case 'powerLoss':
      return { type: 'power', machine: role.host, forMs };
    default: {
      const others = map.hosts.map(({ name }) => name).filter((name) => name !== role.host);
      return { type: 'fault', fault: faultOf(kind, role, others, random), forMs };
    }
  }
}

type DrawnKind = Exclude<RandomFaultKind, 'kill' | 'pause' | 'unsyncedLost' | 'powerLoss'>;

function faultOf(kind: DrawnKind, { id, host }: MappedRole, others: readonly string[], random: Random): Fault {
  const to = others.length === 0 ? ['*'] : [pick(random, others)];
  const from = [random.below(2) === 0 ? id : host];
  const on = [random.below(2) === 0 ? id : host];
  switch (kind) {
    case 'isolate':
      return { type: 'cut', from: [host], to: ['*'] };
    case 'bridge': {
      // Only the role's host reaches both sides. With fewer than three hosts this is a plain cut.
      const rest = others.filter((name) => !to.includes(name));
      return { type: 'cut', from: rest.length === 0 ? [host] : rest, to };
    }
    default:
      return drawsOf(kind).storm({ role: id, host, on, from, to }, random);
  }
}
