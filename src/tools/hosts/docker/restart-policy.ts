/** Restart policies, and `docker update --restart`. A lab records them and runs none. */
import { recordPolicy, restartPolicyOf } from '../../../cluster/container-state.js';
import type { Container } from '../../../cluster/plan/containers.js';
import { notice, print } from '../../shared/terminal.js';
import { DockerError, fromDaemon, warnNotApplied, type Handler, type Request } from './request.js';

const REASON = 'a lab restarts no container by itself';

/** For a command that shows these containers. After `docker stop` or `docker kill`, Docker restarts none either. */
export function warnOfMissedRestarts(request: Request, containers: readonly Container[]): void {
  const { supervisor } = request;
  const missed = containers.filter(
    (each) => supervisor.stateOf(each).hasExitedItself && (restartPolicyOf(supervisor.lab, each) ?? 'no') !== 'no',
  );
  warnNotApplied(
    request,
    missed.map(({ name }) => `the restart policy of ${name}`),
    REASON,
  );
}

export const update: Handler = (request) => {
  const { supervisor, containers, options, targets } = request;
  const policy = options.last('restart');
  if (containers.length === 0) throw new DockerError("docker: 'docker update' requires at least 1 argument");
  if (policy === undefined) throw new DockerError('you must provide one or more flags when using this command');
  if (!/^(no|always|unless-stopped|on-failure(:\d+)?)$/.test(policy))
    throw new DockerError(fromDaemon(`invalid restart policy: unknown policy '${policy}'`));
  if (policy !== 'no') warnNotApplied(request, [`--restart ${policy}`], REASON);
  const existing = containers.filter((each) => supervisor.stateOf(each).status !== 'removed');
  for (const container of existing) recordPolicy(supervisor.lab, container, policy);
  for (const [at, container] of containers.entries()) {
    const word = (targets.length === containers.length && targets[at]) || container.name;
    if (existing.includes(container)) print(word);
    else notice(fromDaemon(`No such container: ${word}`));
  }
  return existing.length === containers.length ? 0 : 1;
};
