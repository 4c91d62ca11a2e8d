/** `halab hold STATE [TARGET]`: holds NameNodes in a state until it is healed. */
import { hold as holdState } from '../../api/holds.js';
import { heldStateNamed } from '../../observe/hold-targets.js';
import { inflict, type BreakOptions } from '../inflict.js';

export async function hold(name: string, target: string | undefined, options: BreakOptions): Promise<void> {
  const state = heldStateNamed(name);
  await inflict(options, (lab, { for: forMs }) => holdState(lab, state, { target, forMs }));
}
