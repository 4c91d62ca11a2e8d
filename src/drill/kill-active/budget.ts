/** The outage budget of `kill-active --max-outage`, as expectations of each round's drill. */
import { durationText } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import type { ExpectationResult, RunResult } from '../../report/result.js';
import type { Drill } from '../file/drill.js';

const REASON = 'the budget of --max-outage';

/** Adds a bound to each outage that the drill measures. It covers the whole run, as the reported outage does. */
export function withBudget(drill: Drill, maxOutageMs: number | undefined): Drill {
  if (maxOutageMs === undefined) return drill;
  const rangeMs = { atLeast: undefined, atMost: maxOutageMs };
  const lastLine = Math.max(...drill.expectations.map(({ line }) => line));
  const bounds = drill.expectations
    .flatMap(({ claim, timing }) => (claim.claims === 'outage' ? [{ claim: { ...claim, rangeMs }, timing }] : []))
    .map((bound, index) => ({ ...bound, line: lastLine + index + 1, after: 'start', because: REASON }));
  return { ...drill, expectations: [...drill.expectations, ...bounds] };
}

/** Whether the expectation is one that `withBudget` added to this drill. */
export const isOfBudget = (drill: Drill, { line }: ExpectationResult): boolean =>
  drill.expectations.some((each) => each.line === line && each.because === REASON);

/** Whether the run has shown that every outage ended within the drill's budget. */
export const isWithinBudget = (drill: Drill, run: RunResult): boolean =>
  drill.expectations.every(
    ({ line, because }) => because !== REASON || run.expectations.some((each) => each.line === line && each.held),
  );

interface Judged {
  readonly withinMaxOutage?: boolean;
  readonly outageMs: number;
  readonly zooKeeperOutageMs: number;
}

/** Names the rounds that exceeded the budget. Their outages have all ended, or the run would have another error. */
export function budgetError(rounds: readonly Judged[], maxOutageMs: number | undefined): LabError | undefined {
  if (maxOutageMs === undefined) return undefined;
  const exceeded = rounds.flatMap(({ withinMaxOutage, outageMs, zooKeeperOutageMs }, index) => {
    if (withinMaxOutage === true) return [];
    const length = outageMs > maxOutageMs ? durationText(outageMs) : `${durationText(zooKeeperOutageMs)} of ZooKeeper`;
    return rounds.length === 1 ? length : `${length} in round ${index + 1}`;
  });
  if (exceeded.length === 0) return undefined;
  const message = `the outage exceeded the budget of ${durationText(maxOutageMs)}: ${exceeded.join(', ')}`;
  return new LabError('UNEXPECTED_RESULT', message, {
    remedy: "The round's report shows the longest phase and its timer.",
  });
}
