/** A worker thread of simulated drills: runs the seeds it is given, one at a time. */
import { serveJobs } from '../campaign/serve-jobs.js';
import { draftPlan, type Drafted } from '../cluster/plan/draft.js';
import type { Drill } from '../drill/file/drill.js';
import { readDrill } from '../drill/file/read.js';
import { runSimulated } from '../drill/runner/simulated.js';
import { onCluster, type ClusterChoice } from './drill-cluster.js';
import { simCommand } from './sim-commands.js';

export interface DrillJob {
  readonly file: string;
  readonly cluster: ClusterChoice;
  /** The files that were written for the drill on that cluster. */
  readonly topology: string;
  readonly seed: number;
  readonly repeat: string;
}

/** What was read last: it is the same for all seeds of a drill. */
let known: { readonly topology: string; readonly drill: Drill; readonly drafted: Drafted } | undefined;

serveJobs(async ({ file, cluster, topology, seed, repeat }: DrillJob) => {
  if (known?.topology !== topology)
    known = { topology, drill: await onCluster(readDrill(file), cluster), drafted: await draftPlan(topology) };
  return runSimulated(known.drill, { drafted: known.drafted, seed, repeat, runCommand: simCommand });
});
