/**
 * The networks that each container is on now, and the cuts between containers that no longer share one. A container
 * with `network_mode: service:NAME` has that owner's networks. It loses them when the owner stops, and regains them
 * only by its own restart.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { LiveArena } from '../../../arena/live.js';
import { hasCode } from '../../../base/errors.js';
import type { Fault, FaultInForce } from '../../../base/fault.js';
import { recordFile } from '../../../cluster/container-state.js';
import { containersOf, networkOwnerOf, type Container } from '../../../cluster/plan/containers.js';
import { readStateFile, writeStateFile } from '../../../cluster/state/state-file.js';

const VERSION = 1;

interface Disconnection {
  readonly left: readonly string[];
  /** The owner of its network has stopped. */
  readonly isOrphaned?: boolean | undefined;
}

interface Applied extends Disconnection {
  /** Absent if its other networks still reach every container. */
  readonly cut?: FaultInForce | undefined;
}

/** It ends with its fault, which `halab heal` may have healed. */
export function disconnectionOf(arena: LiveArena, container: Container): Applied {
  const stored = readStateFile(recordFile(arena.lab, container, 'networks'), VERSION) as Applied | undefined;
  if (stored?.cut === undefined) return stored ?? { left: [] };
  const cut = arena.faults().find(({ id, sinceMs }) => id === stored.cut?.id && sinceMs === stored.cut.sinceMs);
  return cut === undefined ? { left: [] } : { ...stored, cut };
}

/** Without a Compose file, a container has one network, and any name means that one. */
export const configuredNetworks = ({ service }: Container): readonly string[] => service?.networks ?? ['halab'];

const keptBy = (container: Container, { left }: Disconnection): readonly string[] =>
  configuredNetworks(container).filter((network) => !left.includes(network));

export const networksOf = (arena: LiveArena, container: Container): readonly string[] =>
  keptBy(container, disconnectionOf(arena, container));

const partiesOf = ({ hosts, roles }: Container): readonly string[] =>
  hosts.length > 0 ? hosts : roles.map(({ id }) => id);

const overlap = (a: readonly string[], b: readonly string[]): boolean => a.some((each) => b.includes(each));

function cutOf(arena: LiveArena, container: Container, all: ReadonlyMap<Container, Disconnection>): Fault | undefined {
  const own = all.get(container) ?? { left: [] };
  if (own.left.length === 0 && !own.isOrphaned) return undefined;
  const withSharers = (owner: Container): readonly string[] => [
    ...partiesOf(owner),
    ...[...all.keys()].flatMap((each) => (networkOwnerOf(arena.lab.plan, each) === owner ? each.hosts : [])),
  ];
  const kept = keptBy(container, own);
  const lost = [...all].flatMap(([other, its]) => {
    const networks = keptBy(other, its);
    // One without networks has its own cut.
    const isLost = networks.length > 0 && overlap(configuredNetworks(other), own.left) && !overlap(networks, kept);
    return isLost ? withSharers(other) : [];
  });
  const to = kept.length === 0 ? ['*'] : lost;
  return to.length > 0 ? { type: 'cut', from: withSharers(container), to } : undefined;
}

/** Gives these containers a new state, and updates every cut that depends on it. Rejects as `Arena.inflict` does. */
export async function setDisconnection(
  arena: LiveArena,
  changed: readonly Container[],
  next: Disconnection,
): Promise<void> {
  const before = new Map(containersOf(arena.lab.plan).map((each) => [each, disconnectionOf(arena, each)]));
  const after = new Map([...before].map(([each, its]) => [each, changed.includes(each) ? next : its]));
  for (const [container, { left, isOrphaned }] of after) {
    const [old, fault] = [before.get(container)?.cut, cutOf(arena, container, after)];
    const cut = fault && (isDeepStrictEqual(fault, old?.fault) ? old : await arena.inflict(fault));
    if (old !== undefined && old !== cut) await arena.heal([old.id]);
    const file = recordFile(arena.lab, container, 'networks');
    mkdirSync(dirname(file), { recursive: true });
    if (left.length === 0 && !isOrphaned) rmSync(file, { force: true });
    else writeStateFile(file, { version: VERSION, left, isOrphaned, cut: cut && { id: cut.id, sinceMs: cut.sinceMs } });
  }
}

/** Takes away, or gives back, the network of those containers that share another's. */
export async function setOrphaned(
  arena: LiveArena,
  containers: readonly Container[],
  isOrphaned: boolean,
): Promise<void> {
  const sharers = containers.filter((each) => networkOwnerOf(arena.lab.plan, each) !== undefined);
  try {
    if (sharers.length > 0) await setDisconnection(arena, sharers, { left: [], isOrphaned });
  } catch (error) {
    // Without a running role, there is nothing to cut it from.
    if (!hasCode(error, 'NOT_RUNNING')) throw error;
  }
}
