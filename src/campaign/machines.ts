/** The book's three machines, and those of clients. */
import type { Service } from '../arena/sim-cluster.js';
import type { Run } from './scenario.js';

export const MACHINES = ['m1', 'm2', 'm3'] as const;

export function addMachines({ world }: Pick<Run, 'world'>, names: readonly string[] = MACHINES): void {
  names.forEach((name, index) => world.addMachine(name, `127.0.0.${index + 1}`));
}

/** Each process on a machine of its own, which has its name. `first`: the last part of the first one's address. */
export function addClients(
  { world, cluster }: Pick<Run, 'world' | 'cluster'>,
  ids: readonly string[],
  main: (host: Parameters<Service['main']>[0], index: number) => ReturnType<Service['main']>,
  first = 1,
): void {
  ids.forEach((id, index) => {
    world.addMachine(id, `127.0.1.${first + index}`);
    cluster.add({ id, machine: id, main: (host) => main(host, index) });
  });
}
