/** The targets that a drill names, in its steps, its commands and its expectations. */
import { partiesOfFault } from '../../base/fault-parties.js';
import type { Drill } from '../file/drill.js';
import type { Claim } from '../file/expect.js';
import type { Action, Step } from '../file/steps.js';

export interface NamedTarget {
  readonly line: number;
  /** As written, with the `$` of a variable. */
  readonly target: string;
}

/** `$standby`, its ZKFC or its host. */
export const isOfStandby = (target: string): boolean => /^\$standby(-|$)/.test(target);

function targetsOfAction(action: Action): readonly string[] {
  if (action.does === 'fault') return partiesOfFault(action.fault);
  if (action.does !== 'run') return 'targets' in action ? action.targets : [];
  const variables = action.argv.flatMap((word) => [...word.matchAll(/\$\{?([A-Za-z][\w-]*)/g)]);
  return [...variables.map(([, name]) => `$${name}`), ...(action.host === undefined ? [] : [action.host])];
}

function targetsOfClaim(claim: Claim): readonly string[] {
  if (claim.claims === 'state') return claim.states.flatMap((state) => (state.of === 'role' ? state.target : []));
  return 'role' in claim && claim.role !== undefined ? [claim.role] : [];
}

export const targetsOfStep = ({ action, when }: Step): readonly string[] => [
  ...targetsOfAction(action),
  ...(when.when === 'seen' ? targetsOfClaim(when.claim) : []),
];

export function targetsOf({ steps, expectations }: Drill): readonly NamedTarget[] {
  return [
    ...steps.flatMap((step) => targetsOfStep(step).map((target) => ({ line: step.line, target }))),
    ...expectations.flatMap(({ line, claim }) => targetsOfClaim(claim).map((target) => ({ line, target }))),
  ];
}
