/** `docker exec`, `run` and `cp`. They have the rules of ssh and scp, and ignore network faults. */
import { basename, resolve } from 'node:path';
import { shellWord } from '../../../base/shell-word.js';
import { isUp } from '../../../cluster/container-state.js';
import { keyOf, type Container } from '../../../cluster/plan/containers.js';
import { hostOf } from '../../../cluster/plan/plan.js';
import { splitCommand } from '../../../config/compose/split-command.js';
import { notice } from '../../shared/terminal.js';
import { copy } from '../lab-scp.js';
import { withHostRedirections } from '../redirections.js';
import { lineOrInput, runOnHost } from '../remote-line.js';
import { CONTAINER_PATH } from './command-line.js';
import { withNeeded } from './lifecycle.js';
import { idOf } from './names.js';
import { bringUpContainers } from './project.js';
import {
  DockerError,
  fromDaemon,
  onlyContainer,
  serviceName,
  unsupported,
  type Handler,
  type Request,
} from './request.js';

/** These describe an image's installation, and the host has its own. */
const LAB_VARIABLE = /^(PATH|BASH_ENV|HALAB_\w+|HADOOP_CONF_DIR|ZOOCFGDIR|\w+_HOME)(=|$)/;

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

function runIn(request: Request, { host, service }: Container, command: readonly string[]): Promise<number> {
  const { options, here, program, isCompose } = request;
  const user = options.last('user')?.replace(/:.*/, '') ?? 'root';
  const [asked, usual] = [options.last('workdir'), service?.workingDir];
  const words = [
    ...(/^(\d+|hadoop|hdfs|root)$/.test(user) ? [] : ['sudo', '-u', user]),
    ...withScriptIn(asked ?? usual, command),
  ];
  const hasInput = options.has('interactive') || (isCompose && options.last('interactive') === undefined);
  const line = lineOf(words, hasInput && !options.has('detach'));
  const variables = options.all('env').filter((each) => /^\w+(=|$)/.test(each) && !LAB_VARIABLE.test(each));
  const text = [
    ...variables.map((each) => `export ${shellWord(each)}`),
    // The image may have made the service's directory.
    ...(asked ? [`cd ${shellWord(asked)} || exit`] : usual ? [`cd ${shellWord(usual)} 2> /dev/null`] : []),
    options.has('detach') ? `exec > /dev/null 2>&1; ${line} &` : line,
  ].join('\n');
  return runOnHost(program, here, hostOf(here.lab.plan, host), line && text);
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
  process.env.HALAB_CONTAINER = keyOf(container);
  return runIn(request, container, command);
};

/** An entry point is kept only if it is the start of the command, as `hdfs` and `bash -c` are. */
function commandOfRun({ options, isCompose }: Request, { service }: Container): readonly string[] {
  const [given, words] = [options.last('entrypoint'), options.operands.slice(1)];
  if (given !== undefined) return [...splitCommand(given), ...words];
  const { entrypoint = [], command = [] } = (isCompose && service) || {};
  const isPrefix = /^(\S*\/)?((hdfs|hadoop)( .*)?|(ba)?sh( -\w+)*)$/.test(entrypoint.join(' '));
  return [...(isPrefix ? entrypoint : []), ...(words.length > 0 ? words : command)];
}

/** The new container would have the service's volumes, so the command runs on its host, even if that is stopped. */
export const run: Handler = async (request) => {
  const container = onlyContainer(request);
  const command = commandOfRun(request, container);
  if (command.length === 0) throw unsupported('images to take a command from', 'Specify the command.');
  if (request.options.has('volume')) notice(`${request.program}: -v is ignored. The host has its service's mounts.`);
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
    return (path === undefined ? resolve(word) : `${host}:${resolve('/', path)}`) + (/\/\.?$/.exec(word)?.[0] ?? '');
  });
  return copy('scp', ['-r', ...words], request.program);
};
