/** `docker inspect`: the names, state and addresses of a container, under Docker's field names. */
import { printable } from '../../../base/printable.js';
import { isUp, restartPolicyOf } from '../../../cluster/container-state.js';
import { networkOwnerOf, type Container } from '../../../cluster/plan/containers.js';
import { hostOf } from '../../../cluster/plan/plan.js';
import { notice, print } from '../../shared/terminal.js';
import type { Supervisor } from '../supervisor.js';
import { configuredNetworks, networksOf } from './connections.js';
import { idOf } from './names.js';
import { DockerError, unsupported, type Handler } from './request.js';
import { warnOfMissedRestarts } from './restart-policy.js';
import { renderTemplate } from './template.js';

export function labelsOf({ lab }: Supervisor, { service, number }: Container): Readonly<Record<string, string>> {
  if (service === undefined) return {};
  return {
    ...service.labels,
    'com.docker.compose.container-number': String(number),
    'com.docker.compose.oneoff': 'False',
    'com.docker.compose.project': lab.plan.compose?.name ?? '',
    'com.docker.compose.service': service.name,
  };
}

/** Health checks are not run. A container that has one, or has no service, is healthy while all its roles run. */
export function healthOf(supervisor: Supervisor, container: Container): 'healthy' | 'unhealthy' | 'none' {
  if (container.service?.hasHealthcheck === false) return 'none';
  const runs = supervisor.mapped(container.roles).every(({ id }) => supervisor.arena.isRunning(id));
  return runs && supervisor.stateOf(container).status === 'running' ? 'healthy' : 'unhealthy';
}

function describe(supervisor: Supervisor, container: Container): object {
  const { name, host, service, roles, names } = container;
  const state = supervisor.stateOf(container);
  const main = roles.find(({ kind }) => kind === 'namenode') ?? roles[0];
  const IPAddress = isUp(state) ? hostOf(supervisor.lab.plan, host).address : '';
  const ports = isUp(state) ? (service?.ports ?? []) : [];
  const health = healthOf(supervisor, container);
  const owner = networkOwnerOf(supervisor.lab.plan, container);
  const [policy, retries = 0] = restartPolicyOf(supervisor.lab, container)?.split(':') ?? [];
  return {
    Id: idOf(container),
    Name: `/${name}`,
    State: {
      Status: state.status,
      Running: isUp(state),
      Paused: state.status === 'paused',
      Restarting: false,
      Pid: supervisor.pidOf(main),
      ExitCode: state.exitCode,
      Health: health === 'none' ? undefined : { Status: health },
    },
    RestartCount: 0,
    HostConfig: {
      NetworkMode: owner
        ? `container:${idOf(owner)}`
        : (service?.networkMode ?? configuredNetworks(container)[0] ?? ''),
      ...(policy && { RestartPolicy: { Name: policy, MaximumRetryCount: Number(retries) } }),
    },
    Config: { Hostname: host, Image: service?.image ?? 'halab', Labels: labelsOf(supervisor, container) },
    NetworkSettings: {
      Ports: Object.fromEntries(
        ports.map(([published, port]) => [`${port}/tcp`, [{ HostIp: '0.0.0.0', HostPort: `${published}` }]]),
      ),
      Networks: Object.fromEntries(
        networksOf(supervisor.arena, container).map((each) => [
          each,
          { Aliases: names, NetworkID: idOf({ name: each }), IPAddress },
        ]),
      ),
    },
  };
}

export const inspect: Handler = (request) => {
  const { supervisor, containers, options } = request;
  const type = options.last('type') ?? 'container';
  if (type !== 'container') throw unsupported(`\`inspect --type ${type}\``, 'It inspects only containers.');
  if (containers.length === 0) throw new DockerError("docker: 'docker inspect' requires at least 1 argument");
  const removed = containers.filter((each) => supervisor.stateOf(each).status === 'removed');
  const found = containers.filter((each) => !removed.includes(each)).map((each) => describe(supervisor, each));
  warnOfMissedRestarts(request, containers);
  const format = options.last('format');
  if (format === undefined || format === 'json') print(printable(JSON.stringify(found, null, format ? 0 : 4)));
  else print(found.map((each) => renderTemplate(format, { ...each, ID: Reflect.get(each, 'Id') })).join('\n'));
  for (const { name } of removed) notice(`Error: No such object: ${name}`);
  return removed.length === 0 ? 0 : 1;
};
