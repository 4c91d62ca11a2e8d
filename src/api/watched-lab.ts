/** Recognizes a lab behind a web address, so that discovery takes every address from that lab's plan. */
import { basename } from 'node:path';
import { serves } from '../base/cluster-map.js';
import { adminServerIn } from '../cluster/inspect/admin-server.js';
import { openLab, type Lab } from '../cluster/lab.js';
import { portOn } from '../cluster/plan/port-shift.js';
import { labProcesses } from '../cluster/process/strays.js';
import { LabError } from '../base/errors.js';
import { sameHost } from '../config/hadoop/nameservice.js';
import type { Endpoint } from '../host/host.js';
import type { Relocate } from '../observe/watch/discovery.js';
import type { Daemon } from '../observe/watch/target.js';

export function labAt({ host, port }: Endpoint): Relocate | undefined {
  const dirs = new Set([...labProcesses().values()].flatMap(({ HALAB_DIR }) => HALAB_DIR ?? []));
  const lab = [...dirs]
    .flatMap(readableLab)
    .find(({ plan }) =>
      plan.hosts.some(({ address, roles }) => address === host && roles.some(({ httpPort }) => httpPort === port)),
    );
  return lab && ((daemon, nameservice) => relocated(lab, daemon, nameservice));
}

function readableLab(dir: string): readonly Lab[] {
  try {
    return [openLab({ dir, name: basename(dir) })];
  } catch (error) {
    if (error instanceof LabError) return [];
    throw error;
  }
}

function relocated(lab: Lab, { id, kind, nameNodeId, endpoint, service }: Daemon, ns: string): Daemon | undefined {
  for (const host of lab.plan.hosts) {
    if (![host.name, host.address, ...(host.aliases ?? [])].some((name) => sameHost(name, endpoint.host))) continue;
    for (const role of host.roles.filter((each) => each.kind === kind && serves(each, ns))) {
      // Where hosts share an address, a role's settings may have the shifted port or the user's own.
      const own = (wanted: number | undefined): Endpoint | undefined => {
        const port = wanted && role.ports.find((each) => each === wanted || each === portOn(host, wanted));
        return port ? { host: host.address, port } : undefined;
      };
      const main = own(endpoint.port);
      if (main === undefined) continue;
      return {
        id,
        kind,
        ...(nameNodeId !== undefined && { nameNodeId }),
        endpoint: main,
        service: own(service?.port),
        ...(role.httpPort !== undefined && { web: { host: host.address, port: role.httpPort } }),
        admin: kind === 'zookeeper' ? adminServerIn(lab, role) : undefined,
      };
    }
  }
  return undefined;
}
