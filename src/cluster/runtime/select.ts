/** The runtime of a role. */
import { OWN_RUNTIME } from '../../config/runtimes.js';
import type { PlannedRole } from '../plan/plan.js';
import { apacheRuntime } from './apache/runtime.js';
import { ownRuntime } from './own.js';
import type { Runtime } from './runtime.js';

export const RUNTIMES: readonly Runtime[] = [ownRuntime, apacheRuntime];

export const runtimeOf = (role: Pick<PlannedRole, 'runtime'>): Runtime =>
  role.runtime === undefined ? ownRuntime : apacheRuntime;

/** The runtime that a value of `--hadoop` or `--zookeeper` selects. */
export const runtimeChosenBy = (choice: string): Runtime => (choice === OWN_RUNTIME ? ownRuntime : apacheRuntime);

/** The runtimes that run any of these roles, each with its roles. */
export const byRuntime = (roles: readonly PlannedRole[]): readonly (readonly [Runtime, readonly PlannedRole[]])[] =>
  [...new Set(roles.map(runtimeOf))].map((runtime) => [runtime, roles.filter((role) => runtimeOf(role) === runtime)]);
