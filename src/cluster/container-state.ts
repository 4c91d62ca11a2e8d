/**
 * Whether a container, or a host, is running. Its processes do not show that, because a script can stop a daemon inside
 * a container that keeps running. So `docker` and `poweroff` leave a record, and the launch of a role removes it.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { isEnabled } from '../config/compose/project.js';
import { containerOfHost, containersOf, keyOf, type Container } from './plan/containers.js';
import type { Lab, PlannedRole } from './plan/plan.js';
import { readPidFile, type PidFileState } from './process/pid-file.js';
import { containerFile, pidFile } from './state/state-dir.js';
import { readStateFile, writeStateFile } from './state/state-file.js';

const VERSION = 1;
/** Docker reports this if it has not seen how a container ended. */
export const UNKNOWN_EXIT = 255;

export interface ContainerState {
  readonly status: 'running' | 'paused' | 'exited' | 'removed';
  readonly exitCode: number;
  /** When it started or exited. */
  readonly sinceMs: number;
  /** No command has stopped it, so a restart policy would apply. */
  readonly hasExitedItself?: true;
}

export const recordFile = ({ dir }: Lab, container: Container, part: Parameters<typeof containerFile>[2]): string =>
  containerFile(dir, keyOf(container), part);

export function recordState(lab: Lab, container: Container, status: ContainerState['status'], exitCode = 0): void {
  const file = recordFile(lab, container, 'state');
  mkdirSync(dirname(file), { recursive: true });
  writeStateFile(file, { version: VERSION, status, exitCode, sinceMs: Date.now() });
}

/** For the container of a role that is launched. Without a role, for the clients, which start with the lab. */
export function forgetState(lab: Lab, role?: PlannedRole): void {
  for (const container of containersOf(lab.plan))
    if (role === undefined ? container.roles.length === 0 : container.roles.some(({ id }) => id === role.id))
      rmSync(recordFile(lab, container, 'state'), { force: true });
}

const recorded = (lab: Lab, container: Container): ContainerState | undefined =>
  readStateFile(recordFile(lab, container, 'state'), VERSION) as ContainerState | undefined;

/** Stores what `docker update --restart` has set, or forgets it. */
export function recordPolicy(lab: Lab, container: Container, policy: string | undefined): void {
  const file = recordFile(lab, container, 'policy');
  mkdirSync(dirname(file), { recursive: true });
  if (policy === undefined) rmSync(file, { force: true });
  else writeStateFile(file, { version: VERSION, policy });
}

/** Undefined if the plan is from a release that did not store it. */
export function restartPolicyOf(lab: Lab, container: Container): string | undefined {
  const policy = readStateFile(recordFile(lab, container, 'policy'), VERSION)?.policy as string | undefined;
  return policy ?? (container.service === undefined ? 'no' : container.service.restart);
}

/** The status that `halab up` gives a container without roles. The profiles of the roles' services are enabled. */
function firstStatus({ plan }: Lab, { service }: Container): ContainerState['status'] {
  const ofRoles = containersOf(plan).flatMap((each) => (each.roles.length > 0 && each.service?.profiles) || []);
  if (service && !isEnabled(service, [...(plan.compose?.profiles ?? []), ...ofRoles])) return 'removed';
  return service?.isJob ? 'exited' : 'running';
}

export function stateOf(
  lab: Lab,
  container: Container,
  processOf = ({ id }: PlannedRole): PidFileState => readPidFile(pidFile(lab.dir, id)),
): ContainerState {
  const alive = container.roles.flatMap((role) => {
    const found = processOf(role);
    return found.kind === 'alive' ? found.facts : [];
  });
  const record = recorded(lab, container);
  if (record !== undefined && (isUp(record) ? container.roles : alive).length === 0) return record;
  const uptimes = alive.flatMap(({ uptimeMs }) => uptimeMs ?? []);
  const sinceMs = uptimes.length > 0 ? Date.now() - Math.max(...uptimes) : (lab.startedAt ?? Date.now());
  if (container.roles.length === 0) return { status: firstStatus(lab, container), exitCode: 0, sinceMs };
  // With a command such as `hdfs journalnode`, nothing else could keep it running.
  const [program = '', daemon] = container.service?.command ?? [];
  if (alive.length === 0 && basename(program) === 'hdfs' && container.roles.some(({ kind }) => kind === daemon))
    return { status: 'exited', exitCode: UNKNOWN_EXIT, sinceMs, hasExitedItself: true };
  const isPaused = record?.status === 'paused' && alive.length > 0 && alive.every(({ paused }) => paused);
  return { status: isPaused ? 'paused' : 'running', exitCode: 0, sinceMs };
}

export const isUp = ({ status }: ContainerState): boolean => status === 'running' || status === 'paused';

/** Whether a command has stopped or paused the whole host, and its sshd with it. */
export function isHostOff(lab: Lab, host: string): boolean {
  const container = containerOfHost(lab.plan, host);
  return (
    container !== undefined && recorded(lab, container) !== undefined && stateOf(lab, container).status !== 'running'
  );
}
