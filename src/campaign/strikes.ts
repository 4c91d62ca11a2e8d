/**
 * What a storm does to a simulated cluster, as data: drawn by faults.ts, carried out here, kept in a file so that a run
 * can be repeated with these and no others. Each ends by itself.
 */
import { LabError } from '../base/errors.js';
import { FAULT_TYPES, isFaultType } from '../base/fault-kinds/kinds.js';
import { unsupportedIn } from '../base/fault-support.js';
import type { Fault } from '../base/fault.js';
import { describeInjection, type Injection } from '../base/random-fault.js';
import { refuseNewerFormat } from '../base/stored-format.js';
import { readYaml } from '../config/yaml.js';
import type { SimCluster } from '../arena/sim-cluster.js';

/** `relief` heals the network and resumes every paused role. */
export type Blow = Injection | { readonly type: 'relief' };

/** `atMs`: virtual time since the storm began. */
export type Strike = { readonly atMs: number } & Blow;

/** A strike of a file comes just behind what happens at its moment, as one that follows on an event does. */
const BEHIND_MS = 1e-6;

export function carryOut(cluster: SimCluster, blow: Blow): void {
  const { world } = cluster;
  switch (blow.type) {
    case 'kill': {
      const { target } = blow;
      const lossy = blow.losesUnsynced === true ? world.inflict({ type: 'unsyncedLost', on: [target] }) : undefined;
      cluster.kill(target);
      if (lossy !== undefined) world.heal([lossy.id]);
      world.at(blow.forMs, () => cluster.release(target));
      return;
    }
    case 'pause':
      cluster.pause(blow.target);
      world.at(blow.forMs, () => cluster.resume(blow.target));
      return;
    case 'power':
      cluster.powerOff(blow.machine);
      world.at(blow.forMs, () => cluster.powerOn(blow.machine));
      return;
    case 'relief':
      world.healNetwork();
      for (const { id } of cluster.services) cluster.resume(id);
      return;
    case 'fault':
      world.inflict(blow.fault, { forMs: blow.forMs });
  }
}

/** Throws LabError UNKNOWN_TARGET for a strike at somebody who is not there. */
export function checkTargets(cluster: SimCluster, strikes: readonly Strike[]): void {
  const roles = new Set(cluster.services.map(({ id }) => id));
  const machines = new Set(cluster.services.map(({ machine }) => machine));
  for (const strike of strikes) {
    const missing =
      'target' in strike && !roles.has(strike.target)
        ? strike.target
        : 'machine' in strike && !machines.has(strike.machine)
          ? strike.machine
          : undefined;
    if (missing !== undefined)
      throw new LabError('UNKNOWN_TARGET', `the fault at ${strike.atMs} ms has the unknown target ${missing}`, {
        remedy: `The targets are ${[...roles].join(', ')} on ${[...machines].join(', ')}.`,
      });
  }
}

/** Lets these happen, and no others, beginning now. */
export function carryOutAll(cluster: SimCluster, strikes: readonly Strike[], onStrike: (strike: Strike) => void): void {
  for (const strike of strikes)
    cluster.world.at(strike.atMs + BEHIND_MS, () => {
      onStrike(strike);
      carryOut(cluster, strike);
    });
}

export function describeBlow(blow: Blow): string {
  if (blow.type === 'relief') return 'heal the network and resume all paused roles';
  return `${describeInjection(blow)} for ${Math.round(blow.forMs)} ms`;
}

/** A file's text: one line a strike, so that lines can be taken out by hand. */
export function formatStrikes(strikes: readonly Strike[]): string {
  return `[\n${strikes.map((strike) => `  ${JSON.stringify(strike)}`).join(',\n')}\n]\n`;
}

/** Throws LabError BAD_CONFIG naming the file and the entry. */
export function parseStrikes(text: string, file: string): readonly Strike[] {
  const bad = (what: string): LabError =>
    new LabError('BAD_CONFIG', `${file}: ${what}`, {
      remedy: 'Specify a fault list in the format that `halab sim` writes for a failing seed.',
      data: { file },
    });
  const invalid = (line: number, problem: string): LabError => bad(`line ${line}: ${problem}`);
  const list: unknown = readYaml(text, file, invalid, ({ document }) => document.toJS());
  // Format 1 is a bare list; any later one is a mapping that states its `format`.
  refuseNewerFormat(file, (list as { format?: unknown } | null)?.format, 1);
  if (!Array.isArray(list)) throw bad('not a list of faults');
  return list.map((entry: unknown, index) => {
    const wrong = wrongWith(entry);
    if (wrong !== undefined) throw bad(`entry ${index + 1}: ${wrong}`);
    return entry as Strike;
  });
}

const isTime = (value: unknown): boolean => typeof value === 'number' && Number.isFinite(value) && value >= 0;

function wrongWith(entry: unknown): string | undefined {
  if (typeof entry !== 'object' || entry === null) return 'not an object';
  const { type, atMs, forMs, target, machine, fault } = entry as Record<string, unknown>;
  if (!isTime(atMs)) return 'atMs is not a number of milliseconds';
  if (type === 'relief') return undefined;
  if (!isTime(forMs)) return 'forMs is not a number of milliseconds';
  switch (type) {
    case 'kill':
    case 'pause':
      return typeof target === 'string' ? undefined : 'target is not the name of a role';
    case 'power':
      return typeof machine === 'string' ? undefined : 'machine is not the name of a host';
    case 'fault': {
      const named = (fault as Partial<Fault> | null | undefined)?.type;
      return isFaultType(named)
        ? unsupportedIn('simulator', named)?.reason
        : `fault.type is not one of ${FAULT_TYPES.join(', ')}`;
    }
    default:
      return 'type is not one of kill, pause, power, relief, fault';
  }
}
