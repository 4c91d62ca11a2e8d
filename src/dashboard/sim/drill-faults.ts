/** A fault as a drill file spells it: the inverse of drill/file/fault-shape.ts. */
import type { Fault, NetworkFault, Party } from '../../base/fault.js';

/** Keys of a step or an expectation. Those that are undefined are not written. */
export type Item = Readonly<Record<string, unknown>>;

export const timeWord = (ms: number): string =>
  Math.abs(ms) < 1000 ? `${Math.round(ms)}ms` : `${Math.round(ms) / 1000}s`;

const jitterOf = ({ jitterMs }: { readonly jitterMs?: number }): Item => ({ jitter: jitterMs && timeWord(jitterMs) });

const DISK_KEYS = {
  fullDisk: 'full',
  readOnlyDisk: 'readOnly',
  failingSync: 'failingSync',
  unsyncedLost: 'unsyncedLost',
};

/** Undefined if a drill cannot express it. `nameOf` returns the name to write for a party. */
export function faultItem(fault: Fault, nameOf: (party: Party) => string): Item | undefined {
  // One alias could stand for several members of a list.
  const names = (parties: readonly Party[]): readonly string[] =>
    parties.length === 1 ? parties.map(nameOf) : parties;
  if ('from' in fault) {
    const [from, to] = [names(fault.from), names(fault.to)];
    const isAmbiguous = from.some((name) => name !== '*' && to.includes(name));
    const net = netItem(isAmbiguous ? fault : { ...fault, from, to });
    return net && { net };
  }
  const on = names(fault.on);
  switch (fault.type) {
    case 'hold':
      return { hold: { state: fault.state, on } };
    case 'staleKeytab':
      return { staleKeytab: on };
    case 'clock':
      return { clock: { on, by: timeWord(fault.byMs) } };
    case 'slowDisk':
      return { disk: { slow: { on, by: timeWord(fault.delayMs), ...jitterOf(fault) } } };
    default:
      return { disk: { [DISK_KEYS[fault.type]]: on } };
  }
}

function netItem(fault: NetworkFault): Item | undefined {
  const { from, to } = fault;
  const link = { from, to, oneWay: 'oneWay' in fault ? fault.oneWay : undefined };
  switch (fault.type) {
    case 'cut':
      return to.join() === '*' && fault.oneWay !== true ? { isolate: from } : { cut: link };
    case 'delay':
      return { delay: { ...link, by: timeWord(fault.delayMs), ...jitterOf(fault) } };
    case 'loss':
      return { loss: { ...link, chance: `${Number((fault.chance * 100).toFixed(4))}%` } };
    case 'bandwidth':
      return { bandwidth: { ...link, perSecond: `${Math.round(fault.bytesPerSecond)}B` } };
    case 'refuse':
      return { refuse: { from, to, port: fault.port } };
    case 'halfOpen':
      return { halfOpen: { from, to } };
    case 'unresolved':
      return from.join() === '*' ? { unresolve: to } : undefined;
  }
}
