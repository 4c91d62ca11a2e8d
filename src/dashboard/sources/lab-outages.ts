/** Reads the outages of a lab from all the events that its files still hold. The lab need not be running. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { mappedServices } from '../../base/cluster-map.js';
import type { StampedEvent } from '../../base/events.js';
import type { FaultInForce } from '../../base/fault.js';
import { isLabBoundary } from '../../base/lab-boundary.js';
import { FaultHistory } from '../../cluster/state/fault-history.js';
import { mapOfPlan, type Lab } from '../../cluster/plan/plan.js';
import { checkEventsReadable, EventFiles } from '../../cluster/runtime/events.js';
import type { OutageList } from '../../report/outages.js';
import { foldInput } from '../history/in-order.js';
import { entryOfEvent } from '../history/history.js';
import { freshService, outagesOf } from '../history/outages.js';

/** The number of entries to fold before the event loop runs again. */
const BATCH = 2000;

/** The time from which no role's events have been rotated away, if some have. A summary still has older ones. */
function completeSince(summarized: readonly StampedEvent[], retained: readonly StampedEvent[]): number | undefined {
  const firstsOf = (events: readonly StampedEvent[]): ReadonlyMap<string, number> =>
    new Map(events.toReversed().map(({ role, wallMs }) => [role, wallMs]));
  const oldest = firstsOf(summarized);
  const cut = [...firstsOf(retained)].flatMap(([role, ms]) => ((oldest.get(role) ?? ms) < ms ? ms : []));
  return cut.length === 0 ? undefined : Math.max(...cut);
}

/** `faults` are those in force. */
export async function readLabOutages(
  lab: Lab,
  faults: readonly FaultInForce[],
  signal?: AbortSignal,
): Promise<OutageList> {
  checkEventsReadable(lab);
  const map = mapOfPlan(lab.plan);
  const summarized = new EventFiles(lab.dir).read();
  const retained = new EventFiles(lab.dir, { sinceMs: 0 }).read();
  const sinceMs = completeSince(summarized, retained);
  const isOld = ({ wallMs }: StampedEvent): boolean => wallMs < (sinceMs ?? 0);
  const events = [...summarized.filter(isOld), ...retained.filter((event) => !isOld(event))];
  const entries = [...new FaultHistory(lab, 'all').read(faults), ...events.map(entryOfEvent)].sort(
    (a, b) => a.wallMs - b.wallMs,
  );
  const services = new Map(mappedServices(map).map(({ nameservice }) => [nameservice, freshService(map, nameservice)]));
  for (const [index, entry] of entries.entries()) {
    for (const [name, service] of services)
      services.set(name, isLabBoundary(entry) ? freshService(map, name, service) : foldInput(service, entry));
    if (index % BATCH === BATCH - 1) await nextTurn(undefined, { ...(signal && { signal }) });
  }
  const nowMs = Date.now();
  const outages = outagesOf(services, nowMs).filter(({ outage }) => outage.beganMs >= (sinceMs ?? 0));
  return { outages, nowMs, isPolled: false, sinceMs };
}
