/** Checks the addresses and ports that the user has fixed, and assigns them to hosts. addresses.ts reserves them. */
import { isIPv4 } from 'node:net';
import { LabError } from '../../base/errors.js';
import { secondLabOrWipe } from '../state/lab-command.js';
import { nameNodesOfPlan, type Lab, type Placement } from './plan.js';
import type { FixedEndpoints } from './shape.js';

interface FixedPort {
  readonly role: string;
  readonly host: string;
  readonly configured: number;
  readonly port: number;
}

/** Throws LabError `USAGE`. */
export function fixedPortsOf(plan: Placement, { rpcPorts = [], httpPorts = [] }: FixedEndpoints): readonly FixedPort[] {
  const nameNodes = nameNodesOfPlan(plan);
  const all = [...rpcPorts, ...httpPorts];
  // A NameNode's first port is for RPC, and its second for HTTP.
  return [rpcPorts, httpPorts].flatMap((ports, slot) =>
    ports.map((port, index) => {
      const refuse = (problem: string, remedy: string): LabError =>
        new LabError('USAGE', `Port ${port} ${problem}.`, { remedy });
      if (!Number.isInteger(port) || port < 1024 || port > 65_535)
        throw refuse('is not valid', 'Use a port from 1024 to 65535.');
      if (all.indexOf(port) !== all.lastIndexOf(port))
        throw refuse('is listed twice', 'The NameNodes share 127.0.0.1, so all their ports must differ.');
      const role = nameNodes[index];
      const configured = role?.ports[slot];
      if (role === undefined || configured === undefined)
        throw refuse(
          'has no NameNode',
          `List at most one port for each of ${nameNodes.map(({ id }) => id).join(', ')}.`,
        );
      return { role: role.id, host: role.host, configured, port };
    }),
  );
}

/** The address of the host at `index`. Throws LabError `USAGE`. */
export function addressAfter(first: string, index: number): string {
  const [, prefix, last] = /^(127\..*\.)(\d+)$/.exec(first) ?? [];
  const remedy = 'Use an address such as 127.0.0.1 or 127.10.0.1.';
  if (!isIPv4(first) || prefix === undefined || last === '0')
    throw new LabError('USAGE', `${first} is not the loopback address of a host.`, { remedy });
  if (Number(last) + index > 254)
    throw new LabError('USAGE', `The addresses from ${first} to ${prefix}254 are too few for the hosts.`, { remedy });
  return `${prefix}${Number(last) + index}`;
}

/** A lab keeps its endpoints, which are stored in ZooKeeper. Throws LabError `OTHER_TOPOLOGY` for others. */
export function checkSameEndpoints(lab: Lab, { address, rpcPorts = [], httpPorts = [] }: FixedEndpoints): void {
  const [first] = lab.plan.hosts;
  const nameNodes = nameNodesOfPlan(lab.plan);
  const hasPorts = [rpcPorts, httpPorts].every((ports, slot) =>
    ports.every((port, index) => first?.portShift !== 0 && nameNodes[index]?.ports[slot] === port),
  );
  if (hasPorts && (address === undefined || (address === first?.address && first.portShift === 0))) return;
  const endpoints = lab.plan.hosts.flatMap((host) =>
    host.roles.flatMap(({ id, kind, ports }) => (kind === 'namenode' ? [`${id} at ${host.address}:${ports[0]}`] : [])),
  );
  throw new LabError(
    'OTHER_TOPOLOGY',
    `The lab in ${lab.dir} was created with other endpoints: ${endpoints.join(', ')}.`,
    {
      remedy: secondLabOrWipe(lab),
    },
  );
}
