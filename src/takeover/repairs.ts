/** The kinds of repair, and the choice among the plans that would each make a requirement hold. */

interface RepairTraits {
  /** Only the ratios matter. They prefer what is quick, and what one command does. */
  readonly cost: number;
  /** It can lose data, so it is part of a plan only if there is no other. */
  readonly losesData?: true;
  /** The `halab` command that performs it for several targets at once. */
  readonly command?: string;
}

/** In the order in which a plan performs them. A repair can also require others: see `Obstacle.requires`. */
export const REPAIRS = {
  /** A person decides what to restore or to give up. Nothing is started before that. */
  decide: { cost: 1, losesData: true },
  /** A host gets its power and its network back. */
  power: { cost: 3 },
  heal: { cost: 2, command: 'heal' },
  resume: { cost: 2, command: 'resume' },
  start: { cost: 3, command: 'start' },
  stop: { cost: 8, command: 'stop' },
  restart: { cost: 8, command: 'restart' },
  /** One of Hadoop's commands, or a copy of storage. */
  run: { cost: 8 },
  /** A change that halab can describe but not make, such as one of a setting. */
  advise: { cost: 50 },
  /** The cause is not known, and a log may have it. */
  inspect: { cost: 100 },
  /** A running timer ends it. */
  wait: { cost: 0.1 },
  /** Without ZKFCs, an operator makes a NameNode active. */
  promote: { cost: 1 },
  /** Evidence is missing, and no step would supply it. */
  none: { cost: 200 },
} as const satisfies Readonly<Record<string, RepairTraits>>;

export type RepairKind = keyof typeof REPAIRS;

export const traitsOf = (kind: RepairKind): RepairTraits => REPAIRS[kind];

interface Repairable {
  readonly repair: { readonly kind: RepairKind };
}

const ORDER: readonly string[] = Object.keys(REPAIRS);

/** The cheapest plan that loses no data, or else the cheapest of all, with its repairs in order. */
export function cheapestOf<Cause extends Repairable>(plans: readonly (readonly Cause[])[]): readonly Cause[] {
  const risk = (plan: readonly Cause[]): number => Number(plan.some(({ repair }) => traitsOf(repair.kind).losesData));
  const cost = (plan: readonly Cause[]): number => plan.reduce((sum, { repair }) => sum + REPAIRS[repair.kind].cost, 0);
  const [best = []] = plans.toSorted((a, b) => risk(a) - risk(b) || cost(a) - cost(b));
  return best.toSorted((a, b) => ORDER.indexOf(a.repair.kind) - ORDER.indexOf(b.repair.kind));
}
