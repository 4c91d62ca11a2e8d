/** What was done to a simulated cluster, in the verbs of the Arena, and what came of it. Drills are made of it. */
import type { Arena } from '../../arena/arena.js';
import type { MappedRole } from '../../base/cluster-map.js';
import { hasCode } from '../../base/errors.js';
import type { Fault } from '../../base/fault.js';
import type { LabStatus } from '../../cluster/status.js';
import type { HostVerb, RoleVerb } from '../../drill/file/steps.js';

export type Operation =
  | { readonly does: RoleVerb | HostVerb; readonly targets: readonly string[] }
  | { readonly does: 'fault'; readonly fault: Fault; readonly forMs: number | undefined }
  /** Without ids, everything. */
  | { readonly does: 'heal'; readonly ids: readonly string[] | undefined }
  | { readonly does: 'run'; readonly argv: readonly string[]; readonly host?: string | undefined };

export interface TrailStep {
  readonly operation: Operation;
  readonly atMs: number;
  /** The cluster just before it. */
  readonly before: LabStatus;
  /** Undefined while it runs. */
  doneMs?: number;
  faultId?: string;
  exitCode?: number;
  /** A role that it started exited at once. */
  hasDied?: boolean;
}

/** Something that a drill can expect. */
export type TrailOutcome = { readonly atMs: number; readonly role: string } & (
  | { readonly is: 'promoted'; readonly before: LabStatus }
  | { readonly is: 'exited' }
);

export interface Trail {
  readonly steps: TrailStep[];
  readonly outcomes: TrailOutcome[];
  /** When clients began or stopped to write. */
  readonly load: { readonly atMs: number; readonly isOn: boolean }[];
}

/** `arena` with some of its methods replaced. */
export const withMethods = (arena: Arena, methods: Partial<Arena>): Arena =>
  new Proxy(arena, {
    get(_, key): unknown {
      const value: unknown = Reflect.get(key in methods ? methods : arena, key);
      return typeof value === 'function' ? value.bind(arena) : value;
    },
  });

/** A view of `arena` that adds each of its verbs to `steps`, unless the verb is refused. */
export function withTrail(arena: Arena, steps: TrailStep[], status: () => LabStatus): Arena {
  async function noted<T>(operation: Operation, work: () => Promise<T>, of?: (result: T) => object): Promise<T> {
    const step: TrailStep = { operation, atMs: arena.clock.nowMs(), before: status() };
    steps.push(step);
    try {
      const result = await work();
      Object.assign(step, of?.(result));
      return result;
    } catch (error) {
      if (hasCode(error, 'ROLE_DIED')) step.hasDied = true;
      else steps.splice(steps.indexOf(step), 1);
      throw error;
    } finally {
      step.doneMs = arena.clock.nowMs();
    }
  }
  const onRoles =
    <T>(does: RoleVerb, work: (roles: readonly MappedRole[]) => Promise<T>) =>
    (roles: readonly MappedRole[]): Promise<T> =>
      noted({ does, targets: roles.map(({ id }) => id) }, () => work(roles));
  const onRole =
    <T>(does: RoleVerb, work: (role: MappedRole) => Promise<T>) =>
    (role: MappedRole): Promise<T> =>
      noted({ does, targets: [role.id] }, () => work(role));
  return withMethods(arena, {
    start: onRoles('start', (roles) => arena.start(roles)),
    restart: onRoles('restart', (roles) => arena.restart(roles)),
    stop: onRoles('stop', (roles) => arena.stop(roles)),
    kill: onRoles('kill', (roles) => arena.kill(roles)),
    pause: onRoles('pause', (roles) => arena.pause(roles)),
    resume: onRoles('resume', (roles) => arena.resume(roles)),
    expireSession: onRole('expire', (role) => arena.expireSession(role)),
    // A drill cannot name a session either, because its ids differ.
    expireSessionById: (session) =>
      noted({ does: 'run', argv: [`expire ${session.id}`] }, () => arena.expireSessionById(session)),
    wipe: onRole('wipe', (role) => arena.wipe(role)),
    corrupt: onRole('corrupt', (role) => arena.corrupt(role)),
    dropSegment: onRole('dropSegment', (role) => arena.dropSegment(role)),
    // A drill has no such step. A command of one word is left out of it with a note.
    copyData: (from, to) =>
      noted({ does: 'run', argv: [`disk copy ${from.id} ${to.id}`] }, () => arena.copyData(from, to)),
    losePower: (targets) => noted({ does: 'powerLoss', targets }, () => arena.losePower(targets)),
    restorePower: (targets) => noted({ does: 'restorePower', targets }, () => arena.restorePower(targets)),
    heal: (ids) => noted({ does: 'heal', ids }, () => arena.heal(ids)),
    inflict: (fault, options) =>
      noted(
        { does: 'fault', fault, forMs: options?.forMs },
        () => arena.inflict(fault, options),
        ({ id }) => ({ faultId: id }),
      ),
    command: (argv, options) =>
      noted(
        { does: 'run', argv, host: options?.host },
        () => arena.command(argv, options),
        ({ exitCode }) => ({ exitCode }),
      ),
  });
}
