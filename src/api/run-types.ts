/** The options of `runDrill`, `rehearseRunbook`, `simulate` and `predict`. */
import type { ScriptMode } from '../base/user-script.js';
import type { TimedResult } from '../campaign/many.js';
import type { ScenarioName } from '../campaign/scenario.js';
import type { RuntimeOptions } from '../cluster/plan/shape.js';
import type { Profile } from '../config/profile.js';
import type { Settings } from '../cluster/plan/shape.js';
import type { FailureName } from '../predict/failure-name.js';
import type { ExpectationResult } from '../report/result.js';
import type { RehearsedStep } from '../runbook/rehearsal/result.js';
import type { Environment } from './types.js';

export interface RunDrillOptions extends RuntimeOptions {
  /** Run in the simulator, in virtual time. */
  readonly sim?: boolean;
  /** The seed of a simulated run or a live storm. Default: the drill's, otherwise 1 with `sim` and else random. */
  readonly seed?: number;
  /** Run on this configuration directory or topology file. A bundled drill is adapted to it. */
  readonly topology?: string;
  /** As in `startLab`. */
  readonly observers?: number;
  /** The nameservice of a federated cluster that the drill is about. */
  readonly nameservice?: string;
  /** Keep the live lab's data in this directory. */
  readonly dir?: string;
  /** Write a recording into this directory. Default: none. */
  readonly recordTo?: string;
  /** Default: `stub`. */
  readonly scripts?: ScriptMode;
  readonly env?: Environment;
  readonly signal?: AbortSignal;
  readonly onStep?: (text: string, index: number) => void;
  readonly onExpectation?: (result: ExpectationResult) => void;
  readonly onWarning?: (text: string) => void;
}

export interface RehearseOptions extends Omit<RuntimeOptions, 'kerberos'> {
  /** A configuration directory or a topology file. Default: the default cluster. */
  readonly topology?: string | undefined;
  /** Required for a federated cluster. */
  readonly nameservice?: string | undefined;
  /** For `rolling-upgrade` and `roll-back-upgrade`: the newer release, as a version or a directory. */
  readonly to?: string | undefined;
  /** For `rolling-upgrade`: upgrade without finalizing, and rehearse the downgrade. */
  readonly downgrade?: boolean | undefined;
  /** Keep the lab's data and logs in this directory. For an upgrade, it may contain a copy of your metadata. */
  readonly dir?: string | undefined;
  /** Default: `stub`. */
  readonly scripts?: ScriptMode | undefined;
  readonly env?: Environment | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called when a step begins. */
  readonly onStep?: ((step: RehearsedStep) => void) | undefined;
  /** Called when a step has ended, with its result or error. */
  readonly onStepDone?: ((step: RehearsedStep) => void) | undefined;
  /** Reports the progress of fetching a release. */
  readonly onProgress?: ((text: string) => void) | undefined;
  readonly onWarning?: ((text: string) => void) | undefined;
}

export interface SimulateOptions {
  /** Default: all. */
  readonly scenarios?: readonly ScenarioName[];
  /** The first seed. Default: 1. */
  readonly seed?: number;
  /** Seeds per scenario. Default: 20. */
  readonly runs?: number;
  /** Worker threads. Default: 1. */
  readonly jobs?: number;
  readonly onResult?: (result: TimedResult) => void;
}

export interface PredictOptions {
  /** Default: all. */
  readonly failures?: readonly FailureName[] | undefined;
  /** The release whose defaults apply: `2.10`, `3.1` to `3.5`, a full version or an installation. Default: 3.3.6. */
  readonly hadoop?: string | undefined;
  /** A version or an installation of ZooKeeper. It adds that release's known bugs, as `hadoop` does. */
  readonly zookeeper?: string | undefined;
  /** Files and directories, as a number or as text such as `80M`. Default: 0. */
  readonly namespaceSize?: number | string | undefined;
  /** Edit log transactions per second, as a number or as text such as `5k`. Default: 0. */
  readonly editRate?: number | string | undefined;
  /** Simulated runs per failure; 0 gives the findings only. Default: 3. */
  readonly runs?: number | undefined;
  /** Default: 1. */
  readonly seed?: number | undefined;
  readonly profile?: Profile | undefined;
  readonly nameservice?: string | undefined;
  /** `KEY=a..b[:steps]` or `KEY=a,b,c`: compare several values of one key. */
  readonly vary?: string | undefined;
  /** Hadoop properties that override the files. */
  readonly config?: Settings | undefined;
  /** Lines of zoo.cfg that override the files. */
  readonly zoo?: Settings | undefined;
  /** The budget: `30s`, `FAILURE=60s`, or a list of those. The result then has `budget` and any `advice`. */
  readonly maxOutage?: string | readonly string[] | undefined;
  /** Also run each failure in a private lab, on the releases `hadoop` and `zookeeper` if they are specified. */
  readonly measure?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Threads. Default: one per core. */
  readonly jobs?: number | undefined;
  readonly onProgress?: (done: number, total: number) => void;
}
