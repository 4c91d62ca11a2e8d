/** `docker` on a lab host. A container with a lab host's name may be the user's real cluster, so the host is used. */
import { hasCode } from '../../base/errors.js';
import { otherServices } from '../../cluster/plan/containers.js';
import { isEnabled } from '../../config/compose/project.js';
import { notice, print, report } from '../shared/terminal.js';
import { parseCommandLine, type Command } from './docker/command-line.js';
import { cp, exec, run } from './docker/exec.js';
import { inspect } from './docker/inspect.js';
import { lifecycle } from './docker/lifecycle.js';
import { logs } from './docker/logs.js';
import { changeNetwork } from './docker/network.js';
import { ownershipOf } from './docker/ownership.js';
import { down, up } from './docker/project.js';
import { listNetworks, ps } from './docker/ps.js';
import { DockerError, unsupported, type Handler } from './docker/request.js';
import { routeOf } from './docker/route.js';
import { leaveLab, refuseExit, requireLab } from './lab-exit.js';
import { runOwnScript } from './own-script.js';
import { Supervisor } from './supervisor.js';

const skip: Handler = ({ program, name }) => {
  notice(`${program}: ${name} does nothing, because a lab needs no images`);
  return 0;
};

/** Scripts call it to see whether Docker is there. These are the releases whose output the lab follows. */
const version: Handler = ({ isCompose, options }) => {
  const [product, number] = isCompose ? ['Docker Compose', '5.5.1'] : ['Docker', '28.2.2'];
  print(options.has('short') || options.has('format') ? number : `${product} version ${number}, emulated by halab`);
  return 0;
};

const config: Handler = ({ here, options, globals }) => {
  const { services = [], profiles = [] } = here.lab.plan.compose ?? {};
  if (options.has('quiet')) return 0;
  if (!options.has('services')) throw unsupported('`config` of the whole file', 'Add --services or --quiet.');
  for (const service of services) if (isEnabled(service, [...profiles, ...globals.all('profile')])) print(service.name);
  return 0;
};

const HANDLERS: Readonly<Record<Command, Handler>> = {
  ...{ up, down, exec, run, cp, logs, ps, inspect, config, version },
  'start': lifecycle('start'),
  'stop': lifecycle('stop'),
  'restart': lifecycle('restart'),
  'kill': lifecycle('kill'),
  'pause': lifecycle('pause'),
  'unpause': lifecycle('unpause'),
  'network connect': changeNetwork,
  'network disconnect': changeNetwork,
  'network ls': listNetworks,
  'build': skip,
  'pull': skip,
};

/** lab/hosts-bin calls this with the program's name in front. */
export async function main([program = 'docker', ...argv]: readonly string[]): Promise<void> {
  process.exitCode = await docker(program, argv).catch((error: unknown) => report(error, program));
}

async function docker(program: string, argv: readonly string[]): Promise<number> {
  const here = requireLab();
  const { lab } = here;
  const line = parseCommandLine(program, argv);
  const route = routeOf(line, lab.plan, await ownershipOf(line, lab.plan, process.cwd(), process.env));
  const ofOwn = route.type === 'machine' ? undefined : await runOwnScript(lab, program, argv);
  if (ofOwn !== undefined) return ofOwn;
  const refuse = (reason: string, advice = ''): number => refuseExit(lab.dir, { program, argv }, reason, advice);
  if (route.type === 'refused') return refuse(route.reason, route.advice);
  if (route.type === 'machine')
    return process.env.HALAB_REMOTE
      ? refuse('it could affect your own machine', 'Run it in `halab shell`, without ssh or exec.')
      : leaveLab(lab, { program, argv, reachesCluster: route.reachesCluster });
  const { command, containers } = route;
  const files = new Set(containers.map(({ service }) => service?.file));
  const others = otherServices(lab.plan).flatMap(({ name, file }) => (files.has(file) ? name : []));
  const skipped = command === 'up' && line.targets.length === 0 ? others : route.skipped;
  if (skipped.length > 0) notice(`${program}: not in the lab: ${skipped.join(', ')}`);
  try {
    return await HANDLERS[command]({ ...line, program, here, containers, supervisor: new Supervisor(lab) });
  } catch (error) {
    if (hasCode(error, 'UNSUPPORTED')) return refuse(error.message, error.remedy);
    if (!(error instanceof DockerError)) throw error;
    notice(error.message);
    return 1;
  }
}
