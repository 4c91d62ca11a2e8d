/**
 * A storm drawn from a seed, in the lab's one vocabulary (base/random-fault.ts); strikes.ts
 * carries it out. Each strike ends by itself after a while and is told as it happens. Beside those that come by chance
 * there are those that come at a bad moment: within milliseconds of an event, to whom it happened, mostly.
 */
import type { Fault, Party } from '../base/fault.js';
import type { LabEvent } from '../base/events.js';
import type { SeededRandom } from '../base/prng.js';
import type { SimCluster } from '../arena/sim-cluster.js';
import { drawsOf, RANDOM_FAULT_KINDS, type RandomFaultKind } from '../base/random-fault.js';
import { carryOut, type Blow, type Strike } from './strikes.js';

export interface FaultPlan {
  /** Weights; a fault without one does not happen. */
  readonly weights: Partial<Record<RandomFaultKind, number>>;
  /** Mean time between two faults. */
  readonly meanGapMs: number;
  readonly longestMs: number;
  /** Event -> chance that a fault follows on its heels. */
  readonly moments: Partial<Record<LabEvent['type'], number>>;
  /** Whoever had one of these events last is worth a fault more than others: the leader, the active, the writer. */
  readonly prey: readonly LabEvent['type'][];
  /** Services and machines that faults may strike. */
  readonly services: readonly string[];
  readonly machines: readonly string[];
}

/** What may follow on an event. `turn`: whoever was cut off comes back, and this one is cut off. */
const AT_A_MOMENT = ['kill', 'kill', 'kill', 'powerLoss', 'pause', 'isolate', 'cut', 'turn', 'turn'] as const;
const SOON_MS = 6;

/** The same chance for all of these. */
export function momentsOf(chance: number, types: readonly LabEvent['type'][]): FaultPlan['moments'] {
  return Object.fromEntries(types.map((type) => [type, chance]));
}

/** Lets faults happen from now until `untilMs` of virtual time. `onStrike` is told each. */
export function scheduleFaults(
  cluster: SimCluster,
  plan: FaultPlan,
  untilMs: number,
  random: SeededRandom,
  onStrike: (strike: Strike) => void,
): void {
  const { world } = cluster;
  const beganMs = world.nowMs;
  const kinds = RANDOM_FAULT_KINDS.flatMap((kind) => Array.from({ length: plan.weights[kind] ?? 0 }, () => kind));
  const gapMs = (): number => -Math.log(1 - random.unit()) * plan.meanGapMs;
  const atAMoment = AT_A_MOMENT.filter((kind) => kind !== 'powerLoss' || kinds.includes(kind));
  const pick = <T>(list: readonly T[]): T => list[random.below(list.length)]!;

  const prey = new Map<LabEvent['type'], string>();
  const anyone = (): string => {
    const favoured = [...prey.values()];
    return favoured.length > 0 && random.below(2) === 0 ? pick(favoured) : pick(plan.services);
  };

  const next = (): void => {
    if (world.nowMs >= untilMs) return;
    strike(pick(kinds), anyone());
    world.at(gapMs(), next);
  };
  world.at(gapMs(), next);

  world.observe({
    onEvent(event) {
      const { type, role } = event;
      if (world.nowMs >= untilMs || !plan.services.includes(role)) return;
      if (plan.prey.includes(type)) prey.set(type, role);
      const chance = plan.moments[type];
      if (chance === undefined || random.unit() >= chance) return;
      // Who has something to do with another, and cannot reach it.
      const target =
        'target' in event && plan.services.includes(event.target) ? cluster.machineOf(event.target) : undefined;
      const apart = target !== undefined && target !== cluster.machineOf(role) && random.below(2) === 0;
      const victim = apart || random.below(3) === 0 ? role : anyone();
      const kind = apart ? 'cut' : pick(atAMoment);
      world.at(apart ? 0 : SOON_MS * random.unit() * random.unit(), () => {
        if (world.nowMs < untilMs) strike(kind, victim, apart ? target : undefined);
      });
    },
  });

  function strike(kind: RandomFaultKind | 'turn', victim: string, from?: string): void {
    for (const blow of draw(kind, victim, from)) {
      onStrike({ atMs: world.nowMs - beganMs, ...blow });
      carryOut(cluster, blow);
    }
  }

  /** `victim`: a service, or its machine. `from`: what it is parted from, by chance if absent. */
  function draw(kind: RandomFaultKind | 'turn', victim: string, from?: string): readonly Blow[] {
    const home = cluster.machineOf(victim);
    const others = plan.machines.filter((name) => name !== home);
    const machine = plan.machines.includes(home) ? home : pick(plan.machines);
    // Mostly short ones; some outlast every time-out. Who stands still is found out late, so that lasts longer.
    const forMs = 50 + plan.longestMs * random.unit() * (kind === 'pause' ? 1 : random.unit());
    const fault = (what: Fault): readonly Blow[] => [{ type: 'fault', fault: what, forMs }];
    const cut = (a: readonly Party[], b: readonly Party[]): readonly Blow[] => fault({ type: 'cut', from: a, to: b });
    switch (kind) {
      case 'kill':
        return [{ type: 'kill', target: victim, forMs }];
      case 'unsyncedLost':
        return [{ type: 'kill', target: victim, forMs, losesUnsynced: true }];
      case 'powerLoss': {
        // One machine, or all at once.
        const machines = random.below(6) === 0 ? plan.machines : [machine];
        return machines.map((name) => ({ type: 'power', machine: name, forMs: forMs + 300 * random.unit() }));
      }
      case 'pause':
        return [{ type: 'pause', target: victim, forMs }];
      case 'turn':
      case 'isolate': {
        // Sometimes one remains: whom alone the last words reach.
        const spared = random.below(3) === 0 ? pick(others) : undefined;
        const isolated = cut(
          [home],
          others.filter((other) => other !== spared),
        );
        return kind === 'turn' ? [{ type: 'relief' }, ...isolated] : isolated;
      }
      case 'bridge': {
        // Two halves that only one machine reaches both of.
        const halves: [string[], string[]] = [[], []];
        for (const name of others) halves[random.below(2)]!.push(name);
        return halves.some((half) => half.length === 0) ? [] : cut(halves[0], halves[1]);
      }
      default: {
        const parties = { anyRole: () => pick(plan.services), otherHost: () => pick(others) };
        return fault(drawsOf(kind).campaign({ role: victim, host: home, machine, peer: from, ...parties }, random));
      }
    }
  }
}
