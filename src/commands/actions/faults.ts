/** `halab net`, `disk`, `clock`, `hold`, `stale-keytab` and `expire`. Each export is one command's action. */
import { bytesPerSecondOf, chanceOf, offsetMsOf } from '../../api/fault-values.js';
import { diskFaults, hold as holdState, netFaults, staleKeytab as rotate, stepClock } from '../../api/faults.js';
import type { Arena } from '../../arena/arena.js';
import { expireSessions, type Expired } from '../../arena/sessions.js';
import { durationMs } from '../../base/duration.js';
import { faultLine } from '../../base/fault-text.js';
import type { FaultInForce, OldAddressMode } from '../../base/fault.js';
import type { CommandContext, SharedOptions } from '../context.js';

/** The options as they are typed. Each command's definition admits only some of them. */
interface FaultOptions extends SharedOptions {
  readonly for?: string;
  readonly port?: string;
  readonly oneWay?: boolean;
  readonly jitter?: string;
  readonly from?: string;
  readonly ownName?: boolean;
  readonly old?: OldAddressMode;
  readonly over: string;
}

type Given = Omit<FaultOptions, 'for' | 'port'> & Record<'for' | 'port', number | undefined>;
type Action<A extends unknown[]> = (context: CommandContext, options: FaultOptions, ...args: A) => Promise<void>;

/** An action that injects a fault and prints it. */
const fault =
  <A extends unknown[]>(inject: (arena: Arena, given: Given, ...args: A) => Promise<FaultInForce>): Action<A> =>
  async (context, options, ...args) => {
    const forMs = options.for === undefined ? undefined : durationMs(options.for, '--for');
    const port = options.port === undefined ? undefined : Number(options.port);
    const { arena, commandLine } = await context.open(options);
    const inForce = await inject(arena, { ...options, for: forMs, port }, ...args);
    if (options.json === true) context.printJson({ name: arena.map.name, faults: [inForce] });
    else context.print(`${faultLine(inForce, inForce.sinceMs)}; end it with \`${commandLine(`heal ${inForce.id}`)}\``);
  };

const between = (name: 'cut' | 'halves' | 'bridge' | 'halfOpen'): Action<[string, string]> =>
  fault((arena, given, a, b) => netFaults(arena)[name](a, b, given));

const around = (name: 'isolate' | 'dark' | 'refuse' | 'unresolve' | 'readdress'): Action<[string[]]> =>
  fault((arena, given, targets) => netFaults(arena)[name](targets, given));

const onDisks = (name: 'full' | 'readOnly' | 'failSync' | 'loseUnsynced'): Action<[string[]]> =>
  fault((arena, given, targets) => diskFaults(arena)[name](targets, given));

const onData =
  (name: 'wipe' | 'corrupt' | 'dropSegment', action: string, done: string): Action<[string[]]> =>
  async (context, options, targets) => {
    const { arena } = await context.open(options, { destroys: true });
    const roles = (await diskFaults(arena)[name](targets)).map(({ id, paths }) => ({ id, done, paths }));
    if (options.json === true) context.printJson({ name: arena.map.name, action, roles });
    else for (const { id, paths } of roles) context.print(`${id} ${done}: ${paths.join(', ')}`);
  };

export const cut = between('cut');
export const halves = between('halves');
export const bridge = between('bridge');
export const halfOpen = between('halfOpen');
export const isolate = around('isolate');
export const dark = around('dark');
export const refuse = around('refuse');
export const unresolved = around('unresolve');
export const readdress = around('readdress');
export const delay = fault((arena, given, a: string, b: string, time: string) =>
  netFaults(arena).delay(a, b, time, given),
);
export const loss = fault((arena, given, a: string, b: string, part: string) =>
  netFaults(arena).loss(a, b, chanceOf(part), given),
);
export const bandwidth = fault((arena, given, a: string, b: string, rate: string) =>
  netFaults(arena).bandwidth(a, b, bytesPerSecondOf(rate), given),
);

export const slowDisk = fault((arena, given, on: string, time: string) => diskFaults(arena).slow(on, time, given));
export const fullDisk = onDisks('full');
export const readOnlyDisk = onDisks('readOnly');
export const failingSync = onDisks('failSync');
export const unsyncedLost = onDisks('loseUnsynced');
export const wipe = onData('wipe', 'wipe', 'wiped');
export const corrupt = onData('corrupt', 'corrupt', 'damaged');
export const dropSegment = onData('dropSegment', 'drop-segment', 'dropped');

export const clock = fault((arena, given, on: string, by: string) => stepClock(arena, on, offsetMsOf(by), given));
export const hold = fault((arena, given, state: string, target?: string) =>
  holdState(arena, state, { ...given, target }),
);
export const staleKeytab = fault((arena, given, targets: string[]) => rotate(arena, targets, given));

export async function expire(context: CommandContext, options: SharedOptions, targets: string[]): Promise<void> {
  const { arena } = await context.open(options);
  const expired = await expireSessions(arena, targets, ({ id }) => {
    if (options.json !== true) context.print(`${id}: ZooKeeper session expired`);
  });
  const idsOf = (kind: Expired['of']): readonly string[] => expired.flatMap(({ of, id }) => (of === kind ? id : []));
  if (options.json === true)
    context.printJson({ name: arena.map.name, action: 'expire', roles: idsOf('role'), sessions: idsOf('session') });
}
