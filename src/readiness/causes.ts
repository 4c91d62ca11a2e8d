/** The root causes that the evidence can show, and the step that repairs each kind. */
import { kindOf } from '../base/fault-kinds/kinds.js';
import { isolatedParty } from '../base/fault-parties.js';
import { sidesOf } from '../base/fault-text.js';
import type { Fault, FaultInForce, Party } from '../base/fault.js';
import type { ObservableRef } from './conditions.js';
import type { Remedy, RootCause } from './readiness.js';

/** A Repair is a remedy, and the root causes that it removes if they are known. */
export interface Repair extends Remedy {
  readonly causes?: readonly RootCause[] | undefined;
  /** The condition that it ends, if that is more specific than the finding's. */
  readonly condition?: ObservableRef | undefined;
  /** It continues the step's sentence: ` to regain a standby`. */
  readonly purpose?: string;
  /** The step is not the usual one for its causes, so it cannot be combined with others. */
  readonly isSpecial?: boolean;
}

/** A cause that one command removes. storage.ts has the steps for the others. */
export type RemovableCause = RootCause & { readonly type: Exclude<RootCause['type'], 'storage'> };

export const processCause = (type: 'down' | 'paused', id: string): RemovableCause => ({
  type,
  target: id,
  summary: `${id} is ${type}`,
});

export const hostCause = (host: string, isPowerless: boolean): RemovableCause => ({
  type: 'host',
  target: host,
  summary: `${host} ${isPowerless ? 'has no power' : 'is down'}`,
});

export const faultCause = ({ id, fault }: FaultInForce): RemovableCause => ({
  type: 'fault',
  target: id,
  summary: faultClause(fault),
});

const named = (parties: readonly Party[]): string => (parties.includes('*') ? 'all hosts' : parties.join(', '));

function faultClause(fault: Fault): string {
  const isolated = isolatedParty(fault);
  return isolated === undefined ? kindOf(fault).clause(...sidesOf(fault, named), fault) : `${isolated} is isolated`;
}

export const causeKey = ({ type, target }: RootCause): string => `${type} ${target}`;

export const distinctCauses = (causes: readonly RootCause[]): readonly RootCause[] => [
  ...new Map(causes.map((each) => [causeKey(each), each])).values(),
];

/** A Need is met when `count` of its members have had all their causes repaired, as for a quorum. */
export interface Need {
  readonly members: readonly (readonly RootCause[])[];
  readonly count: number;
}

export function meets(repaired: readonly RootCause[], { members, count }: Need): boolean {
  const keys = repaired.map(causeKey);
  return members.filter((causes) => causes.every((cause) => keys.includes(causeKey(cause)))).length >= count;
}

export const subsetsOf = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  items.reduce<readonly (readonly T[])[]>((all, item) => all.flatMap((some) => [[...some, item], some]), [[]]);

/** A need that is also met once all the causes of one of `alternatives` are repaired. */
export function withAlternatives({ members, count }: Need, alternatives: Need['members']): Need {
  if (alternatives.length === 0) return { members, count };
  const enough = subsetsOf(members).filter(({ length }) => length === count);
  return { members: [...enough.map((some) => some.flat()), ...alternatives], count: 1 };
}

/** With more causes than this, there are too many combinations to try, and all are kept. */
const MAX_COMBINED = 10;

/** The causes whose repair can make the difference. A pause of jn1 cannot while one fault fills every disk. */
export function decisiveCauses(needs: readonly Need[]): readonly RootCause[] {
  const causes = distinctCauses(needs.flatMap(({ members }) => members.flat()));
  if (causes.length > MAX_COMBINED) return causes;
  const keys = causes.map(causeKey);
  const bitsOf = (some: readonly RootCause[]): number =>
    some.reduce((bits, it) => bits | (1 << keys.indexOf(causeKey(it))), 0);
  const masks = needs.map(({ members, count }) => ({ members: members.map(bitsOf), count }));
  const isEnough = Array.from({ length: 2 ** causes.length }, (_, repaired) =>
    masks.every(({ members, count }) => members.filter((bits) => (bits & repaired) === bits).length >= count),
  );
  return causes.filter((_, at) => isEnough.some((enough, repaired) => enough && !isEnough[repaired & ~(1 << at)]));
}

const targetsOf = (causes: readonly RootCause[], type: RootCause['type']): readonly string[] =>
  distinctCauses(causes.filter((each) => each.type === type)).map(({ target }) => target);

/** `jn1, jn2 are down; m3 is isolated` */
export function causesText(causes: readonly RootCause[]): string {
  const clauses = causes.map(({ type, summary }) => {
    const targets = type === 'down' || type === 'paused' ? targetsOf(causes, type) : [];
    return targets.length > 1 ? `${targets.join(', ')} are ${type}` : summary;
  });
  return [...new Set(clauses)].join('; ');
}

/** The one step that removes all causes of this type. */
export function repairOf(type: RemovableCause['type'], causes: readonly RootCause[], transient = false): Repair {
  const targets = targetsOf(causes, type);
  const nameOf = (id: string): string =>
    type === 'fault' ? `${id} (${causes.find(({ target }) => target === id)?.summary})` : id;
  const names = targets
    .map(nameOf)
    .map((name, at) => (at === 0 ? '' : at < targets.length - 1 ? ', ' : ' and ') + name)
    .join('');
  const plural = targets.length > 1 ? 's' : '';
  const words = targets.join(' ');
  const step = {
    down: { nextStep: `Start ${names}.`, command: `start ${words}` },
    paused: { nextStep: `Resume ${names}.`, command: `resume ${words}` },
    host: { nextStep: `Bring back host${plural} ${names}.`, command: 'heal' },
    fault: { nextStep: `End fault${plural} ${names}.`, command: `heal ${words}` },
  }[type];
  return { ...step, transient, causes };
}

/** Bringing back a host also ends every fault. */
export const healingOf = (causes: readonly RootCause[], transient = false): Repair =>
  repairOf(causes.some(({ type }) => type === 'host') ? 'host' : 'fault', causes, transient);

export const repair = (cause: RemovableCause): Repair => repairOf(cause.type, [cause]);
