/** The network, disk and clock faults of a live lab. The CLI and the public API both use these. */
import { durationMs } from '../base/duration.js';
import { LabError } from '../base/errors.js';
import type { DiskFault, Fault, FaultInForce, Party } from '../base/fault.js';
import { inflictFault } from '../cluster/faults/faults.js';
import { corruptRole, dropSegment, wipeRole } from '../cluster/faults/role-data.js';
import { mapOfPlan, type Lab } from '../cluster/plan/plan.js';
import { probeLab } from '../cluster/probe.js';
import { resolveTargets } from '../cluster/targets.js';
import { resolveParties } from '../observe/targets.js';
import type { DiskChange, DiskFaults, Duration, FaultOptions, LinkOptions, NetFaults, Target } from './types.js';

export const millisecondsOf = (duration: Duration, what: string): number =>
  typeof duration === 'number' ? duration : durationMs(duration, what);

export function namesOf(target: Target): readonly string[] {
  const names = [target].flat().flatMap((word) => word.split(',').filter((name) => name !== ''));
  if (names.length > 0) return names;
  throw new LabError('USAGE', 'Missing target.', { remedy: 'Name a process (nn1), a host (m1) or an alias (active).' });
}

/** Rejects LabError `UNKNOWN_TARGET`, `NO_SUCH_ROLE_NOW`. */
function partiesOf(lab: Lab, target: Target): Promise<readonly Party[]> {
  const probe = (timeoutMs: number): ReturnType<typeof probeLab> => probeLab(lab, { timeoutMs, memory: false });
  return resolveParties(mapOfPlan(lab.plan), namesOf(target), probe);
}

export const faultMs = (options: FaultOptions): number | undefined =>
  options.for === undefined ? undefined : millisecondsOf(options.for, 'for');

export function inject(lab: Lab, fault: Fault, options: FaultOptions = {}): Promise<FaultInForce> {
  return inflictFault(lab, fault, { forMs: faultMs(options) });
}

const jitterOf = (jitter: Duration | undefined): { readonly jitterMs?: number } =>
  jitter === undefined ? {} : { jitterMs: millisecondsOf(jitter, 'jitter') };

interface Link {
  readonly from: readonly Party[];
  readonly to: readonly Party[];
  readonly oneWay?: boolean;
}

export function netFaults(lab: Lab): NetFaults {
  const link = async (from: Target, to: Target, { oneWay }: LinkOptions = {}): Promise<Link> => ({
    from: await partiesOf(lab, from),
    to: await partiesOf(lab, to),
    ...(oneWay === true ? { oneWay } : {}),
  });
  return {
    cut: async (a, b, options) => inject(lab, { type: 'cut', ...(await link(a, b, options)) }, options),
    isolate: async (target, options) => inject(lab, { type: 'cut', ...(await link(target, '*', options)) }, options),
    halves: async (a, b, options) => {
      const sides = await link(a, b, options);
      const both = sides.from.find((party) => sides.to.includes(party));
      if (both !== undefined) throw new LabError('USAGE', `${both} is on both sides of the partition`);
      return inject(lab, { type: 'cut', ...sides }, options);
    },
    bridge: async (a, b, options) => {
      const ends = await link(a, b);
      const both = (await partiesOf(lab, options.over)).find((party) => [...ends.from, ...ends.to].includes(party));
      if (both !== undefined)
        throw new LabError('USAGE', `${both} is the bridge, so it cannot also be one of the two sides`);
      return inject(lab, { type: 'cut', ...ends }, options);
    },
    dark: async (hosts, options) => {
      const sides = await link(hosts, '*');
      const role = sides.from.find((party) => !lab.plan.hosts.some(({ name }) => name === party));
      if (role !== undefined)
        throw new LabError('USAGE', `${role} is not a host: only a host can be made unreachable`, {
          remedy: `To isolate a single role, use \`halab net isolate ${role}\`.`,
        });
      return inject(lab, { type: 'cut', ...sides }, options);
    },
    delay: async (a, b, by, options) => {
      const delay = { delayMs: millisecondsOf(by, 'delay'), ...jitterOf(options?.jitter) };
      return inject(lab, { type: 'delay', ...(await link(a, b, options)), ...delay }, options);
    },
    loss: async (a, b, chance, options) =>
      inject(lab, { type: 'loss', ...(await link(a, b, options)), chance }, options),
    bandwidth: async (a, b, bytesPerSecond, options) =>
      inject(lab, { type: 'bandwidth', ...(await link(a, b, options)), bytesPerSecond }, options),
    refuse: async (target, options) => {
      const port = options?.port === undefined ? {} : { port: options.port };
      return inject(lab, { type: 'refuse', ...(await link(options?.from ?? '*', target)), ...port }, options);
    },
    halfOpen: async (a, b, options) => inject(lab, { type: 'halfOpen', ...(await link(a, b)) }, options),
    unresolve: async (target, options) =>
      inject(lab, { type: 'unresolved', ...(await link(options?.from ?? '*', target)) }, options),
  };
}

export function diskFaults(lab: Lab): DiskFaults {
  const broken =
    (type: Exclude<DiskFault['type'], 'slowDisk'>): DiskFaults['full'] =>
    async (target, options) =>
      inject(lab, { type, on: await partiesOf(lab, target) }, options);
  const changed =
    (change: typeof wipeRole): DiskFaults['wipe'] =>
    async (target) => {
      const changes: DiskChange[] = [];
      for (const role of await resolveTargets(lab, [target].flat()))
        changes.push({ id: role.id, paths: await change(lab, role) });
      return changes;
    };
  return {
    slow: async (target, by, options) => {
      const delay = { delayMs: millisecondsOf(by, 'slow'), ...jitterOf(options?.jitter) };
      return inject(lab, { type: 'slowDisk', on: await partiesOf(lab, target), ...delay }, options);
    },
    full: broken('fullDisk'),
    readOnly: broken('readOnlyDisk'),
    failSync: broken('failingSync'),
    loseUnsynced: broken('unsyncedLost'),
    wipe: changed(wipeRole),
    corrupt: changed(corruptRole),
    dropSegment: changed(dropSegment),
  };
}

export async function stepClock(lab: Lab, target: Target, byMs: number, options?: FaultOptions): Promise<FaultInForce> {
  return inject(lab, { type: 'clock', on: await partiesOf(lab, target), byMs }, options);
}
