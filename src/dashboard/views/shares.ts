/** The rows of the overview's regions. Their shares depend only on the screen's size and on the topology. */

export interface Shares {
  /** The rows below the failover panel's title. */
  readonly panel: number;
  /** The events have a title of their own. Otherwise they share a row with the time axis. */
  readonly isRoomy: boolean;
  /** What the roles and the lanes have together. The events get what they leave. */
  readonly free: number;
  readonly leastLanes: number;
  readonly leastEvents: number;
}

/** From this height of the body on: the rows of the panel, and the least rows of events. */
const STEPS = [
  { from: 41, panel: 11, leastEvents: 6 },
  { from: 35, panel: 9, leastEvents: 5 },
  { from: 27, panel: 6, leastEvents: 5 },
  { from: 23, panel: 5, leastEvents: 3 },
  { from: 18, panel: 4, leastEvents: 3 },
  { from: 14, panel: 3, leastEvents: 2 },
  { from: 10, panel: 2, leastEvents: 1 },
] as const;

const ROOMY = 27;

export function sharesOf(height: number, nameNodes: number): Shares {
  const { panel, leastEvents } = STEPS.find(({ from }) => height >= from) ?? { panel: 0, leastEvents: 1 };
  const isRoomy = height >= ROOMY;
  const separators = isRoomy ? 4 : 3;
  const free = Math.max(height - separators - panel - leastEvents, 0);
  return { panel, isRoomy, free, leastEvents, leastLanes: Math.min(nameNodes, Math.floor(free / 2)) };
}

/** A Claim is what one region makes of its share, in rows. */
export interface Claim {
  readonly share: number;
  /** The part of the share that is not blank. */
  readonly fills: number;
  /** With fewer rows, something is cut off. */
  readonly needs: number;
}

/** Each region has its share, and one that is cut off borrows blank rows. Earlier ones borrow and lend first. */
export function rowsOf<Name extends string>(claims: Readonly<Record<Name, Claim>>): Record<Name, number> {
  const regions = Object.entries<Claim>(claims).map(([name, claim]) => ({ name, ...claim, rows: claim.share }));
  for (const borrower of regions)
    for (const lender of regions) {
      const blank = lender.needs > lender.share ? 0 : lender.rows - Math.max(lender.fills, lender.needs);
      const lent = Math.max(0, Math.min(borrower.needs - borrower.rows, blank));
      borrower.rows += lent;
      lender.rows -= lent;
    }
  return Object.fromEntries(regions.map(({ name, rows }) => [name, rows])) as Record<Name, number>;
}
