/** The known bugs of a release, as plain data: the JSON of `predict` and `check` has it. */
import type { Condition } from '../conditions/condition.js';
import type { WorkaroundCost } from './cost.js';
import type { Ranked } from './rank.js';

export interface ExposedBug extends Ranked {
  readonly title: string;
  /** The next release that has the fix. Null if none is known. */
  readonly fixedIn: string | null;
  /** The settings that expose it. Empty if every HA cluster is exposed. */
  readonly exposedBy: readonly string[];
  readonly nameservices: readonly string[];
  readonly condition: Condition;
  /** Null if the bug has no tested workaround. */
  readonly workaroundCost: WorkaroundCost | null;
}

/** ReleaseBugs is what the catalogue says of one release. The catalogue is not complete, so no bugs prove nothing. */
export interface ReleaseBugs {
  readonly product: 'hadoop' | 'zookeeper';
  /** Null if no daemon of the product reported it. */
  readonly version: string | null;
  /**
   * `release`: Apache's release has the bugs. Otherwise they are only possible. `line`: some releases of a line such as
   * 3.3 have them. `vendor`: Apache's release with the same number has them. `unlisted`: the catalogue does not know
   * the version, and the nearest release that it knows has them.
   */
  readonly basis: 'release' | 'line' | 'vendor' | 'unlisted';
  /** The daemons that run it. Empty in a prediction. */
  readonly roles: readonly string[];
  readonly bugs: readonly ExposedBug[];
}
