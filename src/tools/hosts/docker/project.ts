/** `docker compose up` and `down`. The lab formats what an image's entry point would. */
import { mappedServices } from '../../../base/cluster-map.js';
import { openOrMakeLab } from '../../../cluster/open-or-make.js';
import { containersOf, type Container } from '../../../cluster/plan/containers.js';
import { MOST_WORKERS } from '../../../cluster/plan/data-node-hosts.js';
import { labSeenBy, nameNodesOfPlan, rolesToRun } from '../../../cluster/plan/plan.js';
import { adapted } from '../../../config/compose/project.js';
import { notice } from '../../shared/terminal.js';
import { rolesIn } from '../supervisor.js';
import { progress, start, startObjection, stop, withNeeded } from './lifecycle.js';
import { printLogs } from './logs.js';
import {
  DockerError,
  fromDaemon,
  serviceName,
  unsupported,
  warnOfKeys,
  type Handler,
  type Request,
} from './request.js';
import { checkEnvFiles } from './selection.js';

/** Runs `halab up` if a NameNode of these containers is not formatted. */
async function formatIfNeeded({ supervisor }: Request, containers: readonly Container[]): Promise<void> {
  const stopped = rolesToRun(supervisor.lab.plan).filter((role) => supervisor.pidOf(role) === 0);
  const isAsked = ({ id }: { readonly id: string }): boolean => rolesIn(containers).some((role) => role.id === id);
  if (!stopped.some((role) => role.kind === 'namenode' && isAsked(role))) return;
  const { lab, described } = await openOrMakeLab({ dir: supervisor.lab.dir, name: undefined });
  const { lookWhatIsFormatted } = await import('../../../cluster/first-use.js');
  const describedFor = await (await import('../../../cluster/host-conf/describe-host.js')).describeHosts(
    lab,
    described,
  );
  const bare = mappedServices(lab.plan).flatMap(
    ({ nameservice }) => lookWhatIsFormatted(labSeenBy(lab, nameservice), describedFor).bare,
  );
  if (!bare.some(isAsked)) return;
  if (!stopped.every(isAsked)) notice('halab: a NameNode is not formatted, so the whole lab starts');
  // In a new cluster, the first NameNode becomes active.
  const startedAt = bare.length === nameNodesOfPlan(lab.plan).length ? undefined : lab.startedAt;
  const { bringUp } = await import('../../../cluster/up.js');
  await bringUp({ ...lab, startedAt }, described, { wait: 'active', memory: false, notice });
}

export async function bringUpContainers(request: Request, containers: readonly Container[]): Promise<void> {
  const problem = containers.map((each) => startObjection(request, each, containers)).find(Boolean);
  if (problem !== undefined) throw new DockerError(fromDaemon(problem));
  await formatIfNeeded(request, containers);
  await start(request, containers);
}

/** `up` and `run` name the containers, so they store another project name or further DataNodes in the plan. */
export async function withPlanOf(request: Request): Promise<Request> {
  const { options, here } = request;
  await checkEnvFiles(request);
  const { dir, plan } = here.lab;
  const scales = new Map<string, number>();
  for (const [service = '', count] of options.all('scale').map((each) => each.split('='))) {
    const its = containersOf(plan).filter((each) => serviceName(each) === service);
    if (its.length === 0 || its.length === Number(count)) continue;
    if (!(Number(count) > its.length && Number(count) <= MOST_WORKERS) || its[0]?.service?.runs !== 'datanode')
      throw unsupported(
        `\`up --scale ${service}=${count}\``,
        `Only DataNodes can be added, up to ${MOST_WORKERS}. \`docker stop NAME\` stops a container.`,
      );
    scales.set(service, Number(count));
  }
  const name = request.project ?? plan.compose?.name ?? '';
  if (plan.compose === undefined || (name === plan.compose.name && scales.size === 0)) return request;
  if (!/^[a-z\d][a-z\d_-]*$/.test(name)) throw new DockerError(`invalid project name "${name}"`);
  const files = request.containers.map(({ service }) => service?.file);
  const { lab } = await openOrMakeLab(
    { dir, name: undefined },
    { compose: adapted(plan.compose, name, scales, files) },
  );
  const services = request.containers.map(serviceName);
  const containers = containersOf(lab.plan).filter((each) => services.includes(serviceName(each)));
  return { ...request, containers, here: { ...here, lab }, supervisor: request.supervise(lab) };
}

export const up: Handler = async (typed) => {
  const request = await withPlanOf(typed);
  const { options, supervisor, containers } = request;
  if (options.has('force-recreate')) await remove(request);
  const all = withNeeded(request);
  const stopped = all.filter((each) => supervisor.stateOf(each).status !== 'running');
  warnOfKeys(request, all);
  await bringUpContainers(request, all);
  for (const each of all) progress(request, [each], stopped.includes(each) ? 'Started' : 'Running');
  if (!options.has('detach') && !options.has('wait')) await printLogs(request, containers, true);
  return 0;
};

async function remove(request: Request): Promise<void> {
  const { supervisor, containers } = request;
  await stop(request, containers);
  await supervisor.removeContainers(containers);
}

export const down: Handler = async (request) => {
  const { supervisor, containers, options } = request;
  const existing = containers.filter((each) => supervisor.stateOf(each).status !== 'removed');
  await remove(request);
  progress(request, existing, 'Removed');
  if (options.has('volumes')) await (await import('./volumes.js')).deleteVolumes(supervisor, containers);
  return 0;
};
