/** A known bug of Apache Hadoop or ZooKeeper, as its file in lab/bugs describes it. */
import type { Drill } from '../drill/file/drill.js';
import type { WorkaroundCost } from './cost.js';
import type { Exposure } from './exposure.js';
import type { Ranked } from './rank.js';
import type { Releases } from './releases.js';
import type { Signature } from './signature.js';

export const BUG_PRODUCTS = ['hadoop', 'zookeeper'] as const;
export type BugProduct = (typeof BUG_PRODUCTS)[number];

/**
 * What an expectation of a bug's drill shows if it passes. `trigger`: the run reached the situation in which the bug
 * occurs. `symptom`: it occurred. `healthy`: the cluster behaved correctly. `cost`: the workaround has the
 * cost that it states.
 */
export const PURPOSES = ['trigger', 'symptom', 'healthy'] as const;
export type Purpose = (typeof PURPOSES)[number] | 'cost';

export interface Workaround {
  readonly text: string;
  readonly cost: WorkaroundCost;
  /** Whether it has steps of its own, which can be a repair after the bug has occurred. */
  readonly hasSteps: boolean;
}

export interface Bug extends Ranked {
  /** Apache's issue key, or a descriptive name if `foundBy` is set. */
  readonly id: string;
  readonly file: string;
  readonly product: BugProduct;
  /** The trigger, and then the effect. */
  readonly title: string;
  readonly description: string;
  readonly foundBy: 'halab' | undefined;
  readonly releases: Releases;
  /** All must hold. Empty if every HA cluster is exposed. */
  readonly exposedBy: readonly Exposure[];
  /** Empty if the logs cannot show the bug. */
  readonly signature: Signature;
  readonly workaround: Workaround | undefined;
  /** The releases on which the drill has shown the bug, and its absence. */
  readonly proof: { readonly affected: string; readonly fixed: string | undefined };
}

interface Experiment {
  readonly drill: Drill;
  /** The purpose of each of the drill's expectations. */
  readonly purposes: readonly Purpose[];
}

export interface BugWithDrill extends Bug, Experiment {
  /** Its drill has the workaround applied, and the steps and expectations that show its cost. */
  readonly workaround: (Workaround & Experiment) | undefined;
}
