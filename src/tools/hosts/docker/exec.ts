/** `docker exec`, `run` and `cp`. They have the rules of ssh and scp, and ignore network faults. */
import { basename, resolve } from 'node:path';
import { shellWord } from '../../../base/shell-word.js';
import { isUp } from '../../../cluster/container-state.js';
import { containersOf, keyOf, type Container } from '../../../cluster/plan/containers.js';
import { hostOf } from '../../../cluster/plan/plan.js';
import { LAB_USER } from '../../../config/compose/project.js';
import { splitComposeCommand } from '../../../config/compose/split-command.js';
import { readInputFile } from '../../../config/input-file.js';
import { withHostRedirections } from '../redirections.js';
import { lineOrInput } from '../remote-line.js';
import { CONTAINER_PATH } from './command-line.js';
import { configuredNetworks } from './connections.js';
import { withNeeded } from './lifecycle.js';
import { idOf } from './names.js';
import { bringUpContainers, withPlanOf } from './project.js';
import {
  DockerError,
  fromDaemon,
  onlyContainer,
  serviceName,
  unsupported,
  warnNotApplied,
  warnOfKeys,
  type Handler,
  type Request,
} from './request.js';

/** The host's commands need these to find the lab and its installations. */
const LAB_VARIABLE =
  /^(PATH|BASH_ENV|HALAB_\w+|HADOOP_CONF_DIR|ZOOCFGDIR|(HADOOP(_COMMON|_HDFS)?|ZOOKEEPER|ZK|CURL)_HOME)$/;

const INTERACTIVE_SHELL = /^(\S*\/)?(ba)?sh( -[il]+| --login)*$/;

/** The lines that set the variables of `--env-file` and `-e`. A name without a value has the caller's. */
function exportsOf(request: Request, { service }: Container, command: readonly string[]): readonly string[] {
  const { options, cwd, env } = request;
  const inFile = (file: string): readonly string[] =>
    readInputFile(resolve(cwd, file), { allowPipe: true })
      .toString()
      .match(/(?<=^[\ufeff \t]*)[^\s#].*/gm) ?? [];
  const given = new Map(
    [...options.all('env-file').flatMap(inFile), ...options.all('env')].map((each) => {
      const [name = '', value = Object.hasOwn(env, name) ? env[name] : undefined] = each.split(/=(.*)/s);
      return [name, value];
    }),
  );
  const kept = [...given.keys()].filter((name) => LAB_VARIABLE.test(name) && given.get(name) !== env[name]);
  const invalid = [...given.keys()].filter((name) => !/^[a-z_]\w*$/i.test(name));
  warnNotApplied(request, kept, "the lab's hosts have their own");
  warnNotApplied(request, invalid, 'a shell cannot export such a name');
  const words: readonly string[] = command.join(' ').match(/\w+/g) ?? [];
  const missing = service?.variables?.filter(
    (name) => words.includes(name) && !given.has(name) && !LAB_VARIABLE.test(name),
  );
  warnNotApplied(request, missing ?? [], "a lab does not keep a service's variables. Pass them with -e");
  return [...given].flatMap(([name, value]) =>
    value === undefined || LAB_VARIABLE.test(name) || invalid.includes(name)
      ? []
      : `export ${shellWord(`${name}=${value}`)}`,
  );
}

function lineOf(words: readonly string[], hasInput: boolean): string {
  const isShell = (word: string): boolean => /^((ba)?sh|su|runuser)$/.test(basename(word));
  const isScript = (at: number): boolean => /^-\w*c$/.test(words[at - 1] ?? '') && words.slice(0, at).some(isShell);
  const line = words.map((word, at) => shellWord(isScript(at) ? withHostRedirections(word) : word)).join(' ');
  if (hasInput) return withHostRedirections(lineOrInput(line));
  return words.length === 1 && words.every(isShell) ? 'true' : `${line} < /dev/null`;
}

/** A script is checked before it runs, which needs its absolute path. */
function withScriptIn(dir: string | undefined, command: readonly string[]): readonly string[] {
  const at = /^(ba)?sh$/.test(basename(command[0] ?? '')) ? 1 : 0;
  const word = command[at] ?? '';
  return dir && (at === 0 ? /\// : /^[^-]/).test(word) ? command.with(at, resolve('/', dir, word)) : command;
}

function runIn(request: Request, container: Container, command: readonly string[]): Promise<number> {
  const { host, service } = container;
  const { options, here, program, isCompose } = request;
  const user = options.last('user')?.replace(/:.*/, '') ?? 'root';
  const [asked, usual] = [options.last('workdir'), service?.workingDir];
  const words = [...(LAB_USER.test(user) ? [] : ['sudo', '-u', user]), ...withScriptIn(asked ?? usual, command)];
  const hasInput = options.has('interactive') || (isCompose && options.last('interactive') === undefined);
  const reads = hasInput && !options.has('detach');
  const line = reads && process.stdin.isTTY && INTERACTIVE_SHELL.test(command.join(' ')) ? '' : lineOf(words, reads);
  warnOfKeys(request, [container], ['read_only', 'volumes_from', ...(options.has('user') ? [] : ['user'])]);
  const setup = [
    ...exportsOf(request, container, command),
    ...(line === '' && !LAB_USER.test(user) ? [`export HADOOP_USER_NAME=${shellWord(user)}`] : []),
    // The image may have made the service's directory.
    ...(asked ? [`cd ${shellWord(asked)} || exit`] : usual ? [`cd ${shellWord(usual)} 2> /dev/null`] : []),
  ];
  const text = [...setup, options.has('detach') ? `exec > /dev/null 2>&1; ${line} &` : line].join('\n');
  return request.runOnHost(program, here, hostOf(here.lab.plan, host), line && text, setup.join('\n'));
}

export const exec: Handler = (request) => {
  const { supervisor, options, isCompose, targets, containers } = request;
  const first = onlyContainer(request);
  const command = options.operands.slice(1);
  if (command.length === 0) throw new DockerError("docker: 'docker exec' requires at least 2 arguments");
  const container = containers.find((each) => isUp(supervisor.stateOf(each)));
  if (container === undefined)
    throw new DockerError(
      isCompose ? `service "${targets[0]}" is not running` : fromDaemon(`container ${idOf(first)} is not running`),
    );
  if (supervisor.stateOf(container).status === 'paused')
    throw new DockerError(
      fromDaemon(`Container ${isCompose ? idOf(container) : targets[0]} is paused, unpause the container before exec`),
    );
  // What it starts ends with the container.
  request.env.HALAB_CONTAINER = keyOf(container);
  return runIn(request, container, command);
};

/** An entry point is kept only if it is the start of the command, as `hdfs` and `bash -c` are. */
function commandOfRun({ options, isCompose }: Request, { service }: Container): readonly string[] {
  const [given, words] = [options.last('entrypoint'), options.operands.slice(1)];
  if (given !== undefined) return [...splitComposeCommand(given), ...words];
  const { entrypoint = [], command = [] } = (isCompose && service) || {};
  const isPrefix = /^(\S*\/)?((hdfs|hadoop)( .*)?|(ba)?sh( -\w+)*)$/.test(entrypoint.join(' '));
  return [...(isPrefix ? entrypoint : []), ...(words.length > 0 ? words : command)];
}

/** A run makes no container, so it has only the mounts and networks of its host. */
function checkRunOptions(request: Request, { service }: Container, command: readonly string[]): void {
  const { options, cwd, here } = request;
  const mounts = options.all('volume').filter((text) => {
    const [source = '', target] = text.split(':');
    const sources = [source, resolve(cwd, source), `${here.lab.plan.compose?.name}_${source}`];
    if (target === undefined || service?.mounts.some(([a, b]) => sources.includes(a) && b === resolve(target)))
      return false;
    const paths = [...command, options.last('workdir') ?? ''].join(' ').match(/(?<![\w/.-])\/[^\s'";]*/g) ?? [];
    // The machine's files are readable under their own names.
    if (resolve(cwd, source) === resolve(target) || !paths.some((path) => `${path}/`.startsWith(`${resolve(target)}/`)))
      return true;
    throw unsupported(`\`run -v\`, and the command uses ${target}`, "Add the mount to the service's volumes.");
  });
  warnNotApplied(
    request,
    mounts.map((text) => `-v ${text}`),
    "the host has its service's mounts",
  );
  const known = containersOf(here.lab.plan).flatMap((each) => [...configuredNetworks(each), `container:${each.name}`]);
  const networks = [...options.all('network'), ...options.all('net')].filter((each) => !known.includes(each));
  if (networks.includes('none')) throw unsupported('`run --network none`', 'Use `docker network disconnect`.');
  warnNotApplied(
    request,
    networks.map((name) => `--network ${name}`),
    "the host has its service's networks",
  );
  const isKept = options.has('name') && (options.has('detach') || !options.has('rm'));
  warnNotApplied(request, isKept ? ['--name'] : [], 'a run leaves no container');
}

/** The new container would have the service's volumes, so the command runs on its host, even if that is stopped. */
export const run: Handler = async (typed) => {
  const request = typed.isCompose ? await withPlanOf(typed) : typed;
  const container = onlyContainer(request);
  const command = commandOfRun(request, container);
  if (command.length === 0) throw unsupported('images to take a command from', 'Specify the command.');
  checkRunOptions(request, container, command);
  const needed = withNeeded(request).filter((each) => serviceName(each) !== serviceName(container));
  if (needed.length > 0) await bringUpContainers(request, needed);
  return runIn(request, container, command);
};

export const cp: Handler = (request) => {
  const { host } = onlyContainer(request);
  const { operands } = request.options;
  if (operands.length !== 2) throw new DockerError("docker: 'docker cp' requires 2 arguments");
  if (request.targets.length > 1) throw new DockerError('copying between containers is not supported');
  if (operands.includes('-')) throw unsupported('`cp` of a stream', 'Use `docker exec -i NAME tar`.');
  const words = operands.map((word) => {
    const path = CONTAINER_PATH.exec(word)?.[2];
    return (
      (path === undefined ? resolve(request.cwd, word) : `${host}:${resolve('/', path)}`) +
      (/\/\.?$/.exec(word)?.[0] ?? '')
    );
  });
  return request.copy('scp', ['-r', ...words], request.program);
};
