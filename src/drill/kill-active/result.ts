/** The result of `kill-active` as plain data, for `--json` and the API. */
import type { Failover, FailoverTimes } from '../../account/failover.js';
import type { StubGaps } from '../../base/not-tested.js';
import type { ObservedOutage } from '../../base/observed-outage.js';
import type { RehearsalGaps } from '../../report/not-rehearsed.js';
import type { RunResult, TestedCommand } from '../../report/result.js';
import type { ReplacedKeys } from '../../base/replaced-keys.js';
import type { Spread } from '../../report/rounds.js';

export type KillTarget = 'active' | 'zkfc' | 'zk-leader' | 'jn' | 'host';

export interface RoundResult extends StubGaps {
  readonly fault: KillTarget;
  readonly killed: readonly string[];
  readonly from: string;
  /** The NameNode that took over, or else `from`. */
  readonly to: string;
  readonly failedOver: boolean;
  /** The longest time without a durable HDFS write. With `outageOpen`, a lower bound. */
  readonly outageMs: number;
  /** Each outage of the round with its cause, as `halab show --outages` lists it. */
  readonly outages: readonly ObservedOutage[];
  /** The longest time in which ZooKeeper acknowledged no write to a client of its own. */
  readonly zooKeeperOutageMs: number;
  readonly times: FailoverTimes | undefined;
  /** By HDFS and ZooKeeper together. */
  readonly acknowledged: number;
  /** Descriptions of the acknowledged writes that were not found. */
  readonly missing: readonly string[];
  /** Descriptions of the invariant violations. */
  readonly conflicts: readonly string[];
  readonly passed: boolean;
  /** The budget, if one was specified. */
  readonly maxOutageMs?: number;
  /** With a budget: false if an outage was longer, did not end or was not measured. */
  readonly withinMaxOutage?: boolean;
  readonly outageOpen: boolean;
  readonly zooKeeperOutageOpen: boolean;
  readonly hdfsAcknowledged: number;
  readonly readBack: boolean;
  /** Whether the round ran haadmin to promote the standby. */
  readonly manual: boolean;
  /** Present if a role is one of Apache's daemons. */
  readonly notChecked?: RunResult['notChecked'];
  readonly unknownPhases?: Failover['unknownPhases'];
  /** Present if a user's command replaced the kill. */
  readonly command?: TestedCommand;
  readonly outside?: RunResult['outside'];
  /** Present if the evidence of a known bug fits writes in `missing`. */
  readonly lossCause?: RunResult['lossCause'];
}

export interface RoundsSummary extends StubGaps, ReplacedKeys {
  /** Numbers of rounds. */
  readonly passed: number;
  readonly failed: number;
  /** Null if every outage was still open. */
  readonly outageMs: Spread | null;
  readonly zooKeeperOutageMs: Spread | null;
  readonly rounds: readonly RoundResult[];
  /** Why the last round failed, why the next one could not begin, or else which outages exceeded the budget. */
  readonly error: string | undefined;
  readonly warnings?: readonly string[];
}

export interface KillActiveResult extends RoundsSummary, RehearsalGaps {
  /** The lab's name. */
  readonly name: string;
  readonly target: KillTarget;
}
