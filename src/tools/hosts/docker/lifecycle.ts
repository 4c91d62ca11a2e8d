/** `start`, `stop`, `restart`, `kill`, `pause`, `unpause` and `rm`, with the errors of Docker's daemon. */
import { hasCode } from '../../../base/errors.js';
import { orElse } from '../../../base/or-else.js';
import { isUp, recordState } from '../../../cluster/container-state.js';
import { containersOf, networkOwnerOf, type Container } from '../../../cluster/plan/containers.js';
import { withDependencies, withRestarted } from '../../../config/compose/project.js';
import { notice, print, report } from '../../shared/terminal.js';
import { signalNamed, type Signal, type Supervisor } from '../supervisor.js';
import { disconnectionOf } from './connections.js';
import { idOf } from './names.js';
import {
  DockerError,
  fromDaemon,
  serviceName,
  warnNotApplied,
  warnOfKeys,
  type Handler,
  type Request,
} from './request.js';

const DEFAULT_GRACE_MS = 10_000;

/** Compose's progress, which is on standard error. */
export function progress({ globals, composeEnv }: Request, containers: readonly Container[], done: string): void {
  if ((globals.last('progress') ?? composeEnv.COMPOSE_PROGRESS) === 'quiet') return;
  for (const { name } of containers) notice(` Container ${name} ${done}`);
}

/** Compose also starts what a service depends on, which can undo a script's earlier stop. */
export function withNeeded(
  { isCompose, options, containers, here }: Request,
  related = withDependencies,
): readonly Container[] {
  if (!isCompose || options.has('no-deps')) return containers;
  const names = related(here.lab.plan.compose, containers.map(serviceName));
  return containersOf(here.lab.plan).filter((each) => names.includes(serviceName(each)));
}

function secondsIn(text: string | undefined): number | undefined {
  if (text !== undefined && !/^-?\d+$/.test(text)) throw new DockerError(`invalid number of seconds "${text}"`);
  return text === undefined ? undefined : Number(text);
}

export async function start(request: Request, containers: readonly Container[]): Promise<void> {
  const { supervisor, options, program } = request;
  const { arena, lab } = supervisor;
  const [beganMs, limit] = [Date.now(), secondsIn(options.last('wait-timeout')) || Infinity];
  const jobs = containers.filter(({ service, roles }) => service?.isJob && roles.length === 0);
  warnNotApplied(
    request,
    jobs.map(({ name }) => `the command of ${name}`),
    'a lab runs no one-shot jobs',
  );
  if (request.isCompose && request.command !== 'up') warnOfKeys(request, containers, ['pre_start', 'post_start']);
  try {
    await supervisor.startContainers(containers);
  } catch (error) {
    // Docker does not wait to see whether a daemon survives its start.
    if (!hasCode(error, 'ROLE_DIED', 'NOT_READY') || options.has('wait')) throw error;
    report(error, 'halab: warning');
  }
  for (const each of containersOf(lab.plan)) {
    const owner = networkOwnerOf(lab.plan, each);
    if (owner && containers.includes(owner) && disconnectionOf(arena, each).isOrphaned)
      notice(`${program}: ${each.name} lost its network with ${owner.name}, and needs \`docker restart ${each.name}\``);
  }
  if (options.has('wait') && Date.now() - beganMs > limit * 1000)
    throw new DockerError(`application not healthy after ${limit}s`);
}

function stopSignalOf(request: Request, { service }: Container): Signal {
  const [given, word = 'TERM'] = [request.options.last('signal'), service?.stopSignal];
  const signal = given === undefined ? orElse(() => signalNamed(word), undefined) : signalNamed(given);
  if (signal === undefined) warnNotApplied(request, [`stop_signal ${word}`], 'a role cannot receive it');
  return signal ?? 'SIGTERM';
}

export function stop(request: Request, containers: readonly Container[]): Promise<void> {
  const { supervisor, options } = request;
  const seconds = secondsIn(options.last('timeout') ?? options.last('time'));
  const givenMs = seconds && (seconds < 0 ? Infinity : seconds * 1000);
  const running = containers.filter((each) => isUp(supervisor.stateOf(each)));
  if (request.isCompose) warnOfKeys(request, running, ['pre_stop']);
  return supervisor.stopContainers(
    running.map((container) => {
      const graceMs = givenMs ?? container.service?.stopGraceMs ?? DEFAULT_GRACE_MS;
      return { container, graceMs, signal: graceMs === 0 ? 'SIGKILL' : stopSignalOf(request, container) };
    }),
  );
}

async function remove({ supervisor }: Request, containers: readonly Container[]): Promise<void> {
  await supervisor.signalContainers(
    containers.filter((each) => isUp(supervisor.stateOf(each))),
    'SIGKILL',
  );
  await supervisor.removeContainers(containers);
}

async function setPaused({ supervisor }: Request, containers: readonly Container[], isPaused: boolean): Promise<void> {
  for (const container of containers) recordState(supervisor.lab, container, isPaused ? 'paused' : 'running');
  await supervisor.signalContainers(containers, isPaused ? 'SIGSTOP' : 'SIGCONT');
}

const ACTIONS = {
  start: ['Started', start],
  stop: ['Stopped', stop],
  restart: ['Started', (request, all) => stop(request, all).then(() => start(request, all))],
  kill: [
    'Killed',
    ({ supervisor, options }, all) => supervisor.signalContainers(all, signalNamed(options.last('signal') ?? 'KILL')),
  ],
  rm: ['Removed', remove],
  pause: ['Paused', (request, all) => setPaused(request, all, true)],
  unpause: ['Unpaused', (request, all) => setPaused(request, all, false)],
} as const satisfies Record<string, readonly [string, (request: Request, all: readonly Container[]) => Promise<void>]>;

type Action = keyof typeof ACTIONS;

/** Why the daemon would not start a container together with `others`. */
export function startObjection(
  { supervisor }: Request,
  container: Container,
  others: readonly Container[],
): string | undefined {
  const { status } = supervisor.stateOf(container);
  if (status === 'paused') return 'cannot start a paused container, try unpause instead';
  return status === 'running' ? undefined : joinObjection(supervisor, container, others);
}

function joinObjection(supervisor: Supervisor, container: Container, others: readonly Container[]): string | undefined {
  const owner = networkOwnerOf(supervisor.lab.plan, container);
  return owner && !others.includes(owner) && !isUp(supervisor.stateOf(owner))
    ? `cannot join network namespace of a non running container: container ${owner.name} is exited`
    : undefined;
}

/** Why the daemon would reject the action. `word` is the container's name as it was typed. */
function objection(request: Request, action: Action, container: Container, word: string): string | undefined {
  const { supervisor, options, containers } = request;
  const [{ status }, id] = [supervisor.stateOf(container), idOf(container)];
  const prefix = action === 'kill' ? `cannot kill container: ${word}: ` : '';
  if (status === 'removed') return `${prefix}No such container: ${word}`;
  if (status === 'exited' && (action === 'kill' || action === 'pause'))
    return `${prefix}container ${id} is not running`;
  if (status === 'paused' && action === 'pause') return `container ${id} is already paused`;
  if (action === 'start') return startObjection(request, container, containers);
  if (action === 'restart') return joinObjection(supervisor, container, containers);
  const state =
    status === 'paused'
      ? 'paused and must be unpaused first'
      : 'running: stop the container before removing or force remove';
  if (action === 'rm' && status !== 'exited' && !options.has('force'))
    return `cannot remove container "${word}": container is ${state}`;
  const isPaused = status === 'paused' || supervisor.hasPausedRole(container);
  return action === 'unpause' && !isPaused ? `Container ${id} is not paused` : undefined;
}

/** Compose selects containers by their state, so it skips some that `docker` would report. */
function selected(request: Request, action: Action): readonly Container[] {
  const { supervisor, containers } = request;
  const related = action === 'start' ? withDependencies : action === 'restart' ? withRestarted : undefined;
  const existing = (related ? withNeeded(request, related) : containers).filter((each) => {
    const state = supervisor.stateOf(each);
    return action === 'kill' || action.endsWith('pause') ? isUp(state) : state.status !== 'removed';
  });
  const [first] = containers;
  if (existing.length === 0 && action === 'kill') notice('No container to kill');
  if (existing.length === 0 && action === 'start' && first)
    throw new DockerError(`service "${serviceName(first)}" has no container to start`);
  return existing;
}

export const lifecycle =
  (action: Action): Handler =>
  async (request) => {
    const { isCompose, targets } = request;
    if (!isCompose && request.containers.length === 0)
      throw new DockerError(`docker: 'docker ${action}' requires at least 1 argument`);
    const all = isCompose ? selected(request, action) : request.containers;
    const words = !isCompose && targets.length === all.length ? targets : all.map(({ name }) => name);
    const errors = all.map((container, at) =>
      objection({ ...request, containers: all }, action, container, words[at] ?? ''),
    );
    const accepted = all.filter((_, at) => errors[at] === undefined);
    const [done, act] = ACTIONS[action];
    const changed = accepted.filter((each) => action !== 'start' || !isUp(request.supervisor.stateOf(each)));
    await act(request, accepted);
    if (isCompose) progress(request, changed, done);
    for (const [at, error] of errors.entries()) {
      if (error !== undefined) notice(fromDaemon(error));
      else if (!isCompose) print(words[at] ?? '');
    }
    // `rm -f` reports a missing container, and succeeds.
    return accepted.length === all.length || request.options.has('force') ? 0 : 1;
  };
