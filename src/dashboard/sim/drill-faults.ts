/** A fault as a step of a saved drill, with aliases in place of ids where they are unambiguous. */
import type { Fault, Party } from '../../base/fault.js';
import { stepOfFault } from '../../drill/file/fault-shape.js';

/** Keys of a step or an expectation. Those that are undefined are not written. */
export type Item = Readonly<Record<string, unknown>>;

/** Undefined if a drill cannot express it. `nameOf` returns the name to write for a party. */
export function faultItem(fault: Fault, nameOf: (party: Party) => string): Item | undefined {
  // One alias could stand for several members of a list.
  const names = (parties: readonly Party[]): readonly string[] =>
    parties.length === 1 ? parties.map(nameOf) : parties;
  if ('on' in fault) return stepOfFault({ ...fault, on: names(fault.on) });
  const [from, to] = [names(fault.from), names(fault.to)];
  const isAmbiguous = from.some((name) => name !== '*' && to.includes(name));
  return stepOfFault(isAmbiguous ? fault : { ...fault, from, to });
}
