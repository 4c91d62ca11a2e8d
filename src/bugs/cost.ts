/** The cost of a workaround, as plain data: the JSON of `bugs`, `predict`, `check` and `explain` has it. */

/** WorkaroundCost is the harm that a workaround does. At least one part is set. */
export interface WorkaroundCost {
  /** What the workaround's drill shows. */
  readonly verified: string | null;
  /** What no drill shows, including that no cost is known. */
  readonly unverified: string | null;
}

/** One labelled text for each part. */
export const costTexts = ({ verified, unverified }: WorkaroundCost): readonly string[] => [
  ...(verified === null ? [] : [`Cost: ${verified}`]),
  ...(unverified === null ? [] : [`Unverified cost: ${unverified}`]),
];
