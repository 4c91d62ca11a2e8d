/** halab's public API. lab/guide/api.md is the manual. Each function loads its code when it is first called. */
import { checkArguments } from './api/arguments.js';
import type { ExplainOptions } from './api/explain.js';
import type { PredictOptions, RehearseOptions, RunDrillOptions, SimulateOptions } from './api/run-types.js';
import { FUNCTIONS } from './api/signatures.js';
import type { RunningLab, StartLabOptions } from './api/types.js';
import type { Summary as SimulationSummary } from './campaign/summary.js';
import type { LogSource } from './explain/input/record.js';
import type { Explanation } from './explain/output/explanation.js';
import type { Report as Prediction } from './predict/prediction.js';
import type { RunResult as DrillResult } from './report/result.js';
import type { Rehearsal } from './runbook/rehearsal/result.js';
import type { Runbook } from './runbook/runbook.js';

export type * from './api/run-types.js';
export type * from './api/types.js';
export { LabError, type LabErrorCode } from './base/errors.js';
export type { StampedEvent as LabEvent } from './base/events.js';
export { HELD_STATES, type Fault, type FaultInForce, type HeldState } from './base/fault.js';
export type { LabStatus, RoleStatus, UpgradeStatus } from './cluster/status.js';
export type { WorkaroundCost } from './bugs/cost.js';
export type { ExposedBug, ReleaseBugs } from './bugs/release-bugs.js';
export type { Condition } from './conditions/condition.js';
export type { KillActiveResult } from './drill/kill-active/result.js';
export type { BugMatch, CauseName, Claim, Evidence, Intervention } from './explain/incident.js';
export type { ExplainedIncident as Incident } from './explain/output/explanation.js';
export type { Problem } from './explain/problems/problem.js';
export type { ProblemCause } from './explain/problems/rules.js';
export type { ExplainVerdict } from './explain/verdict.js';
export type { Readiness, ReadinessFinding, ReadinessVerdict, RootCause, Unverified } from './readiness/readiness.js';
export type { Rehearsal, Runbook };
export type { DrillResult, ExplainOptions, Explanation, LogSource, Prediction, SimulationSummary };

/**
 * Starts a private cluster and resolves when one NameNode is active and the DataNodes have registered. Its processes
 * end with `stop`, or when this process ends.
 *
 * @example
 * const lab = await startLab({ profile: 'fast' });
 * await lab.kill('active');
 * await lab.waitForActive(); // the other NameNode
 * await lab.stop();
 */
export async function startLab(options?: StartLabOptions): Promise<RunningLab> {
  const warnings = checkArguments('startLab', FUNCTIONS.startLab, [options]);
  const lab = await (await import('./api/start-lab.js')).startLab(options);
  return { ...lab, warnings: [...warnings, ...lab.warnings] };
}

/** Runs a bundled drill or a drill file, as `halab drill run` does. Resolves with the result whatever the verdict. */
export async function runDrill(nameOrFile: string, options?: RunDrillOptions): Promise<DrillResult> {
  checkArguments('runDrill', FUNCTIONS.runDrill, [nameOrFile, options]);
  return (await import('./api/run-drill.js')).runDrill(nameOrFile, options);
}

/** The catalogue of repair procedures, as `halab runbook --json` prints it. */
export async function runbooks(): Promise<readonly Runbook[]> {
  const { RUNBOOK_IDS, readRunbook } = await import('./runbook/file.js');
  return RUNBOOK_IDS.map((id) => readRunbook(id).runbook);
}

/** Runs a runbook in a private lab, as `halab runbook ID --rehearse` does. Resolves whatever the verdict. */
export async function rehearseRunbook(id: string, options?: RehearseOptions): Promise<Rehearsal> {
  checkArguments('rehearseRunbook', FUNCTIONS.rehearseRunbook, [id, options]);
  return (await import('./api/rehearse.js')).rehearseRunbook(id, options);
}

/** Runs random fault schedules in virtual time, as `halab sim` does. */
export async function simulate(options?: SimulateOptions): Promise<SimulationSummary> {
  checkArguments('simulate', FUNCTIONS.simulate, [options]);
  return (await import('./api/simulate.js')).simulate(options);
}

/** Predicts failover times for a topology file or configuration directory, as `halab predict` does. */
export async function predict(source: string, options?: PredictOptions): Promise<Prediction> {
  checkArguments('predict', FUNCTIONS.predict, [source, options]);
  return (await import('./api/predict.js')).predict(source, options);
}

/** Finds the incidents in a cluster's logs, as `halab explain` does. It runs nothing and connects to nothing. */
export async function explain(logs: LogSource | readonly LogSource[], options?: ExplainOptions): Promise<Explanation> {
  checkArguments('explain', FUNCTIONS.explain, [logs, options]);
  return (await import('./api/explain.js')).explain(logs, options);
}
