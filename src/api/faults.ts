/** Network, disk, clock and held-state faults by target name. The CLI and the public API both use these. */
import type { Arena } from '../arena/arena.js';
import { durationMs } from '../base/duration.js';
import { LabError } from '../base/errors.js';
import type { DiskFault, Fault, FaultInForce, Party } from '../base/fault.js';
import { DEFAULT_HOLD_TARGETS, heldStateNamed, resolveHold } from '../observe/hold-targets.js';
import type { DiskChange, DiskFaults, Duration, FaultOptions, LinkOptions, NetFaults, Target } from './types.js';

export const millisecondsOf = (duration: Duration, what: string): number =>
  typeof duration === 'number' ? duration : durationMs(duration, what);

export function namesOf(target: Target): readonly string[] {
  const names = [target].flat().flatMap((word) => word.split(',').filter((name) => name !== ''));
  if (names.length > 0) return names;
  throw new LabError('USAGE', 'Missing target.', { remedy: 'Name a process, a host or an alias such as active.' });
}

const partiesOf = (arena: Arena, target: Target): Promise<readonly Party[]> => arena.parties(namesOf(target));

export function inject(arena: Arena, fault: Fault, options: FaultOptions = {}): Promise<FaultInForce> {
  return arena.inflict(fault, {
    forMs: options.for === undefined ? options.forMs : millisecondsOf(options.for, 'for'),
  });
}

const jitterOf = (jitter: Duration | undefined): { readonly jitterMs?: number } =>
  jitter === undefined ? {} : { jitterMs: millisecondsOf(jitter, 'jitter') };

interface Link {
  readonly from: readonly Party[];
  readonly to: readonly Party[];
  readonly oneWay?: boolean;
}

export function netFaults(arena: Arena): NetFaults {
  const link = async (from: Target, to: Target, { oneWay }: LinkOptions = {}): Promise<Link> => ({
    from: await partiesOf(arena, from),
    to: await partiesOf(arena, to),
    ...(oneWay === true ? { oneWay } : {}),
  });
  return {
    cut: async (a, b, options) => inject(arena, { type: 'cut', ...(await link(a, b, options)) }, options),
    isolate: async (target, options) => inject(arena, { type: 'cut', ...(await link(target, '*', options)) }, options),
    halves: async (a, b, options) => {
      const sides = await link(a, b, options);
      const both = sides.from.find((party) => sides.to.includes(party));
      if (both !== undefined) throw new LabError('USAGE', `${both} is on both sides of the partition`);
      return inject(arena, { type: 'cut', ...sides }, options);
    },
    bridge: async (a, b, options) => {
      const ends = await link(a, b);
      const both = (await partiesOf(arena, options.over)).find((party) => [...ends.from, ...ends.to].includes(party));
      if (both !== undefined)
        throw new LabError('USAGE', `${both} is the bridge, so it cannot also be one of the two sides`);
      return inject(arena, { type: 'cut', ...ends }, options);
    },
    dark: async (hosts, options) => {
      const sides = await link(hosts, '*');
      const role = sides.from.find((party) => !arena.map.hosts.some(({ name }) => name === party));
      if (role !== undefined)
        throw new LabError('USAGE', `${role} is not a host: only a host can be made unreachable`, {
          remedy: `To isolate a single role, use \`halab net isolate ${role}\`.`,
        });
      return inject(arena, { type: 'cut', ...sides }, options);
    },
    delay: async (a, b, by, options) => {
      const delay = { delayMs: millisecondsOf(by, 'delay'), ...jitterOf(options?.jitter) };
      return inject(arena, { type: 'delay', ...(await link(a, b, options)), ...delay }, options);
    },
    loss: async (a, b, chance, options) =>
      inject(arena, { type: 'loss', ...(await link(a, b, options)), chance }, options),
    bandwidth: async (a, b, bytesPerSecond, options) =>
      inject(arena, { type: 'bandwidth', ...(await link(a, b, options)), bytesPerSecond }, options),
    refuse: async (target, options) => {
      const port = options?.port === undefined ? {} : { port: options.port };
      return inject(arena, { type: 'refuse', ...(await link(options?.from ?? '*', target)), ...port }, options);
    },
    halfOpen: async (a, b, options) => inject(arena, { type: 'halfOpen', ...(await link(a, b)) }, options),
    unresolve: async (target, options) => {
      const own = options?.ownName === true ? { ownName: true } : {};
      return inject(arena, { type: 'unresolved', ...(await link(options?.from ?? '*', target)), ...own }, options);
    },
    readdress: async (target, options) => {
      const old = options?.old === undefined ? {} : { old: options.old };
      return inject(arena, { type: 'readdress', on: await partiesOf(arena, target), ...old }, options);
    },
  };
}

export function diskFaults(arena: Arena): DiskFaults {
  const broken =
    (type: Exclude<DiskFault['type'], 'slowDisk'>): DiskFaults['full'] =>
    async (target, options) =>
      inject(arena, { type, on: await partiesOf(arena, target) }, options);
  const changed =
    (change: 'wipe' | 'corrupt' | 'dropSegment'): DiskFaults['wipe'] =>
    async (target) => {
      const changes: DiskChange[] = [];
      for (const role of await arena.resolve(namesOf(target)))
        changes.push({ id: role.id, paths: await arena[change](role) });
      return changes;
    };
  return {
    slow: async (target, by, options) => {
      const delay = { delayMs: millisecondsOf(by, 'slow'), ...jitterOf(options?.jitter) };
      return inject(arena, { type: 'slowDisk', on: await partiesOf(arena, target), ...delay }, options);
    },
    full: broken('fullDisk'),
    readOnly: broken('readOnlyDisk'),
    failSync: broken('failingSync'),
    loseUnsynced: broken('unsyncedLost'),
    wipe: changed('wipe'),
    corrupt: changed('corrupt'),
    dropSegment: changed('dropSegment'),
  };
}

export async function stepClock(
  arena: Arena,
  target: Target,
  byMs: number,
  options?: FaultOptions,
): Promise<FaultInForce> {
  return inject(arena, { type: 'clock', on: await partiesOf(arena, target), byMs }, options);
}

export async function staleKeytab(arena: Arena, target: Target, options?: FaultOptions): Promise<FaultInForce> {
  return inject(arena, { type: 'staleKeytab', on: await partiesOf(arena, target) }, options);
}

/** Resolves when clients can observe the state; for `lost-reply`, when the next write will lose its reply. */
export async function hold(
  arena: Arena,
  name: string,
  options: FaultOptions & { readonly target?: Target | undefined } = {},
): Promise<FaultInForce> {
  const state = heldStateNamed(name);
  const targets = namesOf(options.target || DEFAULT_HOLD_TARGETS[state]);
  const fault = await resolveHold(arena.map, state, targets, (timeoutMs) => arena.observe({ timeoutMs }));
  if (fault.on.some((id) => arena.isRunning(id))) return inject(arena, fault, options);
  throw new LabError('NOT_RUNNING', `Cannot hold ${state} on ${fault.on.join(', ')}: not running`, {
    remedy: 'Start or resume the NameNode first. `halab status` shows its state.',
  });
}
