/** The readiness of a live lab. */
import { clientHost } from '../cluster/client-host.js';
import { labSeenBy, mapOfPlan, type Lab } from '../cluster/plan/plan.js';
import { createProber } from '../cluster/probe.js';
import type { Readiness } from '../readiness/readiness.js';
import { waitForReadiness, type ReadinessSource, type ReadinessWait } from '../readiness/wait.js';

interface LabCheck extends Omit<ReadinessWait, 'until'> {
  /** By default, every nameservice. */
  readonly nameservice?: string | undefined;
  /** How long one role may take to answer. */
  readonly timeoutMs?: number;
}

/** Polls for up to `limitMs` until the lab is ready, and resolves with the last assessment. */
export async function checkLab(whole: Lab, { nameservice, timeoutMs = 1000, ...wait }: LabCheck): Promise<Readiness> {
  const lab = nameservice === undefined ? whole : labSeenBy(whole, nameservice);
  const prober = createProber(lab);
  const source: ReadinessSource = {
    map: mapOfPlan(lab.plan),
    clock: clientHost(lab, 'probe').clock,
    observe: () => prober.probe({ timeoutMs, memory: false }),
  };
  try {
    return await waitForReadiness(source, { ...wait, until: ({ verdict }) => verdict === 'ready' });
  } finally {
    await prober.close();
  }
}
