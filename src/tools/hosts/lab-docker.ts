/** `docker` on a lab host. A container with a lab host's name may be the user's real cluster, so the host is used. */
import { hasCode } from '../../base/errors.js';
import { otherServices } from '../../cluster/plan/containers.js';
import { notice, print, report } from '../shared/terminal.js';
import { parseCommandLine, type Command } from './docker/command-line.js';
import { cp, exec, run } from './docker/exec.js';
import { inspect } from './docker/inspect.js';
import { lifecycle } from './docker/lifecycle.js';
import { logs } from './docker/logs.js';
import { changeNetwork } from './docker/network.js';
import { onlyReads } from './docker/only-reads.js';
import { ownershipOf } from './docker/ownership.js';
import { containersInProject, projectNameOf, skipOtherProject } from './docker/project-name.js';
import { down, up } from './docker/project.js';
import { listNetworks, ps } from './docker/ps.js';
import { DockerError, unsupported, warnNotApplied, type Handler } from './docker/request.js';
import { update } from './docker/restart-policy.js';
import { isLabsProject, routeOf } from './docker/route.js';
import { enabledOf, isSelected, withEnvFiles } from './docker/selection.js';
import { version } from './docker/version.js';
import { leaveLab, refuseExit } from './lab-exit.js';
import { runOwnScript } from './own-script.js';
import { ownSurroundings, type Surroundings } from './surroundings.js';

const skip: Handler = ({ program, name }) => {
  notice(`${program}: ${name} does nothing, because a lab needs no images`);
  return 0;
};

const config: Handler = (request) => {
  const { here, options } = request;
  if (options.has('quiet')) return 0;
  if (!options.has('services')) throw unsupported('`config` of the whole file', 'Add --services or --quiet.');
  for (const service of here.lab.plan.compose?.services ?? []) if (isSelected(request, service)) print(service.name);
  return 0;
};

const HANDLERS: Readonly<Record<Command, Handler>> = {
  ...{ up, down, exec, run, cp, logs, ps, inspect, config, version, update },
  'info': version,
  'rm': lifecycle('rm'),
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
  try {
    process.exitCode = await docker(program, argv, ownSurroundings());
  } catch (error) {
    process.exitCode = report(error, program);
  }
}

/** Resolves with the exit code. */
export async function docker(program: string, argv: readonly string[], around: Surroundings): Promise<number> {
  const { here, cwd, env } = around;
  const { lab } = here;
  const line = parseCommandLine(program, argv);
  const refuse = (reason: string, advice = ''): number => refuseExit(lab.dir, { program, argv }, reason, advice);
  try {
    const composeEnv = withEnvFiles(line, cwd, env);
    const ownership = await ownershipOf(line, lab.plan, cwd, composeEnv);
    const route = routeOf(line, lab.plan, ownership);
    const ofOwn = route.type === 'machine' ? undefined : await runOwnScript(lab, program, argv);
    if (ofOwn !== undefined) return ofOwn;
    if (route.type === 'refused') return refuse(route.reason, route.advice);
    if (route.type === 'machine')
      return env.HALAB_REMOTE
        ? refuse('it could affect your own machine', 'Run it in `halab shell`, without ssh or exec.')
        : leaveLab(lab, { program, argv, onlyReads: onlyReads(line) });
    const { command } = route;
    const routed = {
      ...line,
      ...around,
      program,
      composeEnv,
      containers: route.containers,
      supervisor: around.supervise(lab),
    };
    const request = { ...routed, project: await projectNameOf(routed) };
    const containers = containersInProject(request, isLabsProject(ownership));
    if (containers === undefined) return skipOtherProject(request);
    const files = new Set(containers.map(({ service }) => service?.file));
    const others = otherServices(lab.plan).filter((each) => files.has(each.file) && isSelected(request, each));
    const skipped = command === 'up' && line.targets.length === 0 ? others.map(({ name }) => name) : route.skipped;
    if (skipped.length > 0) notice(`${program}: not in the lab: ${skipped.join(', ')}`);
    warnNotApplied(request, [...line.globals.warned, ...line.options.warned]);
    return await HANDLERS[command]({ ...request, containers: enabledOf(request, containers) });
  } catch (error) {
    if (hasCode(error, 'UNSUPPORTED')) return refuse(error.message, error.remedy);
    if (!(error instanceof DockerError)) throw error;
    notice(error.message);
    return 1;
  }
}
