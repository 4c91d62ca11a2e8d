/** The typed parts of a cause, and the text that names them. */
import { describeFault } from '../base/fault-text.js';
import type { Fault } from '../base/fault.js';

/** What happened to a role, or to a whole host. */
export interface Change {
  readonly verb: 'killed' | 'paused' | 'lost power' | 'died' | 'stopped' | 'aborted' | 'stopped answering';
  readonly target: string;
}

/** A part that has only a text is opaque: a symptom, a drill's step, or what an observer has stored. */
export type Part = Change | { readonly fault: Fault } | { readonly text: string };

export interface Named {
  readonly parts: readonly Part[];
  /** The disturbances that the parts stand for. The roles of one host share a part. */
  readonly disturbanceIds?: readonly number[] | undefined;
}

export const partText = (part: Part): string =>
  'text' in part ? part.text : 'fault' in part ? describeFault(part.fault) : `${part.target} ${part.verb}`;

/** Such as `m1 lost power`, or `jn1 killed and jn2 killed`. */
export const causeText = ({ parts }: Named): string => parts.map(partText).join(' and ');

function isSamePart(a: Part, b: Part): boolean {
  if (a === b) return true;
  if ('text' in a || 'text' in b) return partText(a) === partText(b);
  if ('verb' in a && 'verb' in b) return a.verb === b.verb && a.target === b.target;
  return 'fault' in a && 'fault' in b && JSON.stringify(a.fault) === JSON.stringify(b.fault);
}

/** Whether `whole` has every part of `some`. */
export const names = (whole: Named, some: Named): boolean =>
  some.parts.every((part) => whole.parts.some((each) => isSamePart(each, part)));

export const distinctParts = (some: readonly Named[]): readonly Part[] =>
  some.flatMap(({ parts }) => parts).filter((part, at, all) => all.findIndex((it) => isSamePart(it, part)) === at);

/** The same cause, naming each of `some` once. */
export function withParts<T extends object>(cause: T, some: readonly Named[]): T & Named {
  const disturbanceIds = some.flatMap((each) => each.disturbanceIds ?? []);
  return { ...cause, parts: distinctParts(some), disturbanceIds };
}
