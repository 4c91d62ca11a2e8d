/** A process that aborted or was fenced is not a fault. It stands for the faults that led to its end. */
import { abortCulprits } from './culprits.js';
import type { Culprit } from './outage.js';
import { memberOf, partsOf, type Account, type Disturbance } from './state.js';
import type { Cause } from './takeover.js';

/** By the id of the process's disturbance. */
export type Origins = ReadonlyMap<number, readonly Culprit[]>;

/** Each fault once. */
export function traced(origins: Origins, disturbances: readonly Disturbance[]): readonly Culprit[] {
  const all = disturbances.flatMap(
    ({ text, disturbanceIds }): readonly Culprit[] =>
      origins.get(disturbanceIds[0])?.map((each) => ({ ...each, effect: text })) ?? [{ text, disturbanceIds }],
  );
  return all.filter(({ text }, index) => all.findIndex((each) => each.text === text) === index);
}

/** `cause` is that of the outage, if one is under way. */
export function withOrigins(origins: Origins, before: Account, after: Account, atMs: number, cause?: Cause): Origins {
  const end = after.disturbances.at(-1);
  const isNew = end?.isEffect === true && before.disturbances.at(-1)?.disturbanceIds[0] !== end.disturbanceIds[0];
  const role = isNew ? memberOf(after, end.role) : undefined;
  if (!isNew || role === undefined) return origins;
  const takeover = after.running ?? after.last;
  const direct = end.isAbort ? abortCulprits(before, role, after.running?.beganMs ?? atMs) : [];
  const replacedBy = takeover?.from === role.id ? takeover.cause : role.kind === 'namenode' ? cause : undefined;
  const faults = direct.length === 0 && replacedBy !== undefined ? partsOf(after, replacedBy) : direct;
  const found = traced(origins, faults).filter(({ text }) => text !== end.text);
  const kept = [...origins].filter(([id]) => after.disturbances.some((each) => each.disturbanceIds[0] === id));
  return new Map(found.length === 0 ? kept : [...kept, [end.disturbanceIds[0], found]]);
}
