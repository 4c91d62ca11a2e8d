/** The outages of a run: those that its events show, with the durations that its writer measured. */
import { observedOf, periodOf, withObserved, type Observation } from '../../account/observed.js';
import type { Outage } from '../../account/outage.js';
import type { ObservedOutage } from '../../base/observed-outage.js';
import { CALM_MS, isUninterrupted } from '../../report/outcome.js';
import type { ClientView } from '../../report/result.js';
import type { Gap } from './workload.js';

export interface Measured {
  readonly nameservice: string;
  readonly endedAtMs: number;
  /** All periods between two writes to HDFS that count, in the order of time. */
  readonly gaps: readonly Gap[];
  readonly client: ClientView | undefined;
  readonly activeAt: (wallMs: number) => string;
}

const endOf = ({ sinceMs, lengthMs }: Gap): number => sinceMs + lengthMs;

function largest(gaps: readonly Gap[], sizeOf: (gap: Gap) => number): Gap | undefined {
  return gaps.reduce<Gap | undefined>((best, gap) => (best && sizeOf(best) >= sizeOf(gap) ? best : gap), undefined);
}

/** A gap is an outage if the events show one in it, if it is long, or if the report's headline calls it one. */
function outageGaps(outages: readonly Outage[], { gaps, client }: Measured): readonly Gap[] {
  const during = outages.map((outage) => {
    const { fromMs, toMs } = periodOf(outage);
    const overlapMs = (gap: Gap): number => Math.min(endOf(gap), toMs) - Math.max(gap.sinceMs, fromMs);
    const gap = largest(gaps, overlapMs);
    return gap && overlapMs(gap) >= 0 ? gap : undefined;
  });
  const longest = client && !isUninterrupted(client) ? largest(gaps, ({ lengthMs }) => lengthMs) : undefined;
  return gaps.filter((gap) => gap.lengthMs > CALM_MS || gap === longest || during.includes(gap));
}

export function outagesOfRun(outages: readonly Outage[], measured: Measured): readonly ObservedOutage[] {
  const { nameservice, endedAtMs, gaps, client, activeAt } = measured;
  const measurements = outageGaps(outages, measured).map((gap): Observation => {
    const isOver = client?.outageOpen !== true || gap !== gaps.at(-1);
    const [from, to] = [activeAt(gap.sinceMs), isOver ? activeAt(endOf(gap)) : null];
    return { startMs: gap.sinceMs, durationMs: gap.lengthMs, durationFrom: 'writer', isOver, from, to };
  });
  return withObserved(outages, measurements).map((each) =>
    observedOf(each, { nameservice, observer: 'run' }, endedAtMs),
  );
}
