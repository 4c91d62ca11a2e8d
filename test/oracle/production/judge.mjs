/** Compares each of halab's answers with what the independent writers saw. Each function lists the differences. */
import { WRITE_EVERY_MS } from '../writers.mjs';
import { FAILURES } from './failures.mjs';

/** The writers can miss one write at each end of an outage, and a NameNode's first write takes a few syncs. */
const WRITER_MS = 3 * WRITE_EVERY_MS;
/** A shorter gap between two acknowledgements need not be listed. */
const LISTED_MS = 700;
/** `explain` dates a kill or a lost host from the first record that shows it. */
const START_MS = 2000;

/** What `predict` times for this failure. */
export function measuredMs({ failure, outageMs, takeoverMs, abortMs }) {
  if (FAILURES[failure].waitsFor === 'abort') return abortMs ?? null;
  return failure === 'graceful-failover' ? outageMs : takeoverMs;
}

/** Three runs do not cover every phase of the timers, so the range is widened by a twentieth, or a second. */
function outsideRange(ms, { outcome: { total } }) {
  if (ms === null || total === undefined) return (ms === null) !== (total === undefined);
  const slackMs = Math.max(1000, total.most / 20);
  return ms < total.least - slackMs || ms > total.most + slackMs;
}

const rangeText = ({ outcome: { total }, error }) =>
  total ? `${Math.round(total.least)} to ${Math.round(total.most)} ms` : (error ?? 'no end');

export function judgePrediction({ predicted, findings }, outcomes) {
  const times = outcomes.flatMap((outcome, index) => {
    const [{ failure }, ms, row] = [outcome, measuredMs(outcome), predicted[index]];
    const isWrong = row.error !== undefined || (FAILURES[failure].waitsFor !== 'nothing' && outsideRange(ms, row));
    return isWrong ? `predict has ${rangeText(row)} for ${failure}, which took ${ms} ms` : [];
  });
  // Only a fence that needs the lost host is wrong with these clusters, and it has a finding of its own.
  const errors = findings.filter(({ severity, condition }) => severity === 'error' && !/^fencing/.test(condition.id));
  return [...times, ...errors.map(({ title }) => `predict reports the error "${title}"`)];
}

/** The drill is another run, at another phase of the timers. So its outage is compared with the predicted range. */
export function judgeDrill({ verdict, client, error }, outcome, predicted) {
  const { failure, outageMs } = outcome;
  const wanted = outageMs === null ? /broken|failed/ : /passed/;
  if (!wanted.test(verdict))
    return [`the drill of ${failure} is ${verdict}, for an outage of ${outageMs} ms: ${error}`];
  if (outageMs === null) return [];
  const { keepsServing, waitsFor } = FAILURES[failure];
  const ms = Math.round(client.longestOutageMs);
  const isWrong = keepsServing || waitsFor ? Math.abs(ms - outageMs) > 1000 : outsideRange(ms, predicted);
  return isWrong ? [`the drill of ${failure} has an outage of ${ms} ms, and the writers had ${outageMs} ms`] : [];
}

const needsHost = ({ findings }) => findings.some(({ id }) => id === 'fencing-needs-host');
export const claimsAboutPowerLoss = (checks) => checks.some(needsHost);

/** `powerLoss` is the outcome of `host-dark` on this cluster, if it was tried. The clusters are otherwise healthy. */
export function judgeChecks(checks, powerLoss) {
  return checks.flatMap((check) => {
    const others = check.findings.filter(({ id }) => id !== 'fencing-needs-host');
    const isUnknown = check.verdict === 'unknown' && check.unverified.some((it) => it.decisive && it.id !== 'fencing');
    const isWrong = powerLoss !== undefined && needsHost(check) !== (powerLoss.to === null);
    return [
      ...others.map(({ id, summary }) => `check reports ${id}: ${summary}`),
      ...(isUnknown ? [`check is unknown: ${check.unverified.map(({ summary }) => summary)}`] : []),
      ...(isWrong ? [`check ${needsHost(check) ? 'denies' : 'promises'} a takeover after a power loss`] : []),
    ];
  });
}

/** Each item belongs to the last failure that began before it. */
const byFailure = (outcomes, items, timeOf) =>
  outcomes.map((outcome, index) => [
    outcome,
    items.filter(
      (item) =>
        Math.max(
          0,
          outcomes.findLastIndex(({ atMs }) => atMs <= timeOf(item)),
        ) === index,
    ),
  ]);

export function judgeOutages(outages, outcomes) {
  return byFailure(outcomes, outages, ({ startMs }) => startMs + WRITER_MS).flatMap(([outcome, listed]) => {
    const { failure, outageMs, from, to } = outcome;
    if (listed.length === 0 && outageMs !== null && outageMs < LISTED_MS) return [];
    const [first] = listed;
    const isRight =
      listed.length === 1 &&
      first.from === from &&
      first.to === to &&
      first.cause.includes(FAILURES[failure].cause?.(outcome)) &&
      (outageMs === null ? !first.isOver : Math.abs(first.durationMs - outageMs) <= WRITER_MS);
    const texts = listed.map((it) => `${it.from} to ${it.to} in ${it.durationMs} ms, ${it.cause}`);
    return isRight ? [] : `the list has [${texts.join('; ')}] for ${failure}: ${from} to ${to} in ${outageMs} ms`;
  });
}

/** The logs must be named after the ids of their roles. */
export function judgeIncidents({ incidents, problems, daemons }, outcomes) {
  const idOf = (id) => id && (daemons.find((it) => it.id === id)?.files[0]?.replace(/.*\/|\.log$/g, '') ?? 'a phantom');
  const timeOf = ({ startMs, startUncertaintyMs, endMs }) => endMs ?? startMs + (startUncertaintyMs ?? 0) + START_MS;
  const wrong = byFailure(outcomes, incidents, timeOf).flatMap(([{ failure, from, to, states }, found]) => {
    const { triggers } = FAILURES[failure];
    const [first] = found;
    // A frozen NameNode that a fence kills never reports its pause.
    const isUndecided = failure === 'active-frozen' && states?.old === 'dead' && first?.trigger === 'cannot-tell';
    const named = isUndecided ? first.claims[0].candidates : [first?.trigger];
    const isRight = triggers
      ? found.length === 1 &&
        named.some((it) => triggers.includes(it)) &&
        idOf(first.from) === from &&
        idOf(first.to) === to
      : found.length === 0;
    const texts = found.map((it) => `${it.trigger} of ${idOf(it.from)} to ${idOf(it.to)}`);
    return isRight ? [] : `explain has [${texts.join('; ')}] for ${failure} of ${from} to ${to}`;
  });
  // A killed ZooKeeper leader is not restarted. Its peers' logs show that it is gone, but not why.
  const killedMs = outcomes.find(({ failure }) => failure === 'zookeeper-leader-killed')?.atMs ?? Infinity;
  const isOfLeader = ({ summary, startMs }) => startMs >= killedMs && /could not reach ZooKeeper server/.test(summary);
  const unexplained = problems.filter((problem) => problem.cause === null && !isOfLeader(problem));
  return [...wrong, ...unexplained.map(({ evidence }) => `explain has no rule for: ${evidence[0].text}`)];
}
