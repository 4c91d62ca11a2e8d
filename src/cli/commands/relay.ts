/**
 * `halab relay ROLE LISTEN=TO…`: stands between a process of Apache's, in the place of a role of a lab, and its peers
 * until it is stopped, so that it meets the faults in force.
 */
import { once } from 'node:events';
import { LabError } from '../../base/errors.js';
import { endpointText, parseHostPort } from '../../base/host-port.js';
import { selectedLab } from '../selected-lab.js';
import { hostOf, hostsTable, rolesOfPlan } from '../../cluster/plan/plan.js';
import { startRelay, type Route } from '../../host/relay.js';
import { labGuard } from '../../cluster/state/other-users.js';
import { eventsFile, faultsFile } from '../../cluster/state/state-dir.js';
import { createLiveHost } from '../../host/live/index.js';
import type { PlaceOptions } from '../../tools/shared/place-options.js';
import { notice, print, printJson } from '../../tools/shared/terminal.js';

export async function relay(
  role: string,
  words: readonly string[],
  options: PlaceOptions & { json?: boolean },
): Promise<void> {
  const routes = words.map(routeOf);
  const lab = selectedLab(options);
  const planned = rolesOfPlan(lab.plan).find(({ id }) => id === role);
  if (planned === undefined)
    throw new LabError('UNKNOWN_TARGET', `no role ${role} in lab ${lab.plan.name}`, {
      remedy: `the roles are ${rolesOfPlan(lab.plan)
        .map(({ id }) => id)
        .join(', ')}`,
    });
  const { name, address } = hostOf(lab.plan, planned.host);
  const hosts = hostsTable(lab.plan);
  const near = createLiveHost({ id: role, address, hosts, guard: labGuard(lab.dir, notice) });
  const far = createLiveHost({
    id: role,
    address,
    hosts,
    eventsFile: eventsFile(lab.dir, role),
    faults: { file: faultsFile(lab.dir), host: name },
  });
  const { listening, close } = await startRelay(near.net, far.net, routes);
  if (options.json === true) printJson({ name: lab.plan.name, role, listening });
  else listening.forEach((at, index) => print(`${role}: ${endpointText(at)} -> ${endpointText(routes[index]!.to)}`));
  await Promise.race(['SIGINT', 'SIGTERM'].map((signal) => once(process, signal)));
  await close();
  process.exit(0);
}

function routeOf(word: string): Route {
  const [listen, to, ...more] = word.split('=').map((part) => parseHostPort(part));
  if (listen?.port === undefined || to?.port === undefined || more.length > 0)
    throw new LabError('USAGE', `${word}: no route`, {
      remedy: 'write it as LISTEN=TO, with an address and a port each: 127.0.1.9:2888=m2:2888',
    });
  return { listen: { host: listen.host, port: listen.port }, to: { host: to.host, port: to.port } };
}
