/** A writer on a live lab, and what of its acknowledged writes is not there in the end. */
import { clientHost } from '../../src/cluster/client-host.js';
import { mapOfPlan, type Lab } from '../../src/cluster/plan/plan.js';
import { userName } from '../../src/cluster/plan/surroundings.js';
import { missingOf, missingText, nameNodesOf, Workload } from '../../src/workload/writer.js';

export function writerOn(lab: Lab, directory: string, pauseMs: number): Workload {
  return new Workload(clientHost(lab, 'client-writer'), nameNodesOf(mapOfPlan(lab.plan)), {
    user: userName(),
    directory,
    lanes: 2,
    pauseMs,
  });
}

/** In words; empty: nothing is lost. */
export async function lostOf(lab: Lab, directory: string, { acknowledged }: Workload): Promise<readonly string[]> {
  const host = clientHost(lab, 'client-check');
  return (await missingOf(host, nameNodesOf(mapOfPlan(lab.plan)), userName(), directory, acknowledged)).map(
    missingText,
  );
}
