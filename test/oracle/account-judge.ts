/** Compares a run's result with the truth. Each complaint starts with the name of the check that raised it. */
import { isDeepStrictEqual } from 'node:util';
import { describeFault } from '../../src/base/fault-text.js';
import { trueExpiries } from './account-expiries.js';
import { WRITE_EVERY_MS } from './account-run.js';

/** The length of a few simulated messages and disk writes. */
const STEP_MS = 150;
/** The drill's client tries one NameNode at a time: it can lose a call timeout, and a connect timeout on two others. */
const CLIENT_LAG_MS = 4000 + 2 * WRITE_EVERY_MS;
/** After a single fault: one health check interval, or half a ZooKeeper tick, and the ordinary work. */
const UNEXPLAINED_MS = 1500;
/** The longest time that a packet takes on a healthy simulated link. */
export const TRANSIT_MS = 8.4;

const between = (facts, fromMs, toMs) => facts.filter(({ atMs }) => atMs >= fromMs - 1 && atMs <= toMs + 1);
const zkfcOf = (nameNode) => nameNode.replace('nn', 'zkfc');

/** With these faults, two observers of one step can be seconds apart. */
const isSlow = ({ faults }) =>
  faults.some(({ fault }) => ['delay', 'loss', 'bandwidth', 'slowDisk'].includes(fault.type));

function spansOf({ result }, { beganMs, times }) {
  let toMs = result.startedAtMs + beganMs;
  return Object.entries(times.phases).flatMap(([phase, ms]) => {
    if (ms === undefined) return [];
    toMs += ms;
    return { phase, fromMs: toMs - ms, toMs };
  });
}

const MARKERS = {
  detect: /^Yielding from election|Not retrying further|^Failed to reEstablish/,
  elect: /^Checking for any old active/,
  fence: /^Trying to make .* active/,
  recover: /^Catching up to latest edits/,
};

/** A ZKFC that has decided to quit during a repeated promotion closes its session when that fails, and yields later. */
function detectionsOf({ logs }, from, beganMs) {
  const own = between(logs, beganMs, Infinity).filter(({ role }) => role === zkfcOf(from));
  const isQuitting = (at) =>
    /^Quitting master/.test(
      own.slice(0, at).findLast(({ text }) => /^(Quitting master|Entering state)/.test(text))?.text,
    );
  return own.filter(
    ({ text }, at) => MARKERS.detect.test(text) || (/^Exception handling the winning/.test(text) && isQuitting(at)),
  );
}

function* checkPhases({ truth }, { from, times }, spans, promotion) {
  const beganMs = spans[0].fromMs;
  const slackMs = isSlow(truth) ? 20_000 : STEP_MS;
  if (Math.abs(spans.at(-1).toMs - beganMs - times.totalMs) > 0.01) yield 'phases: they do not add up';
  for (const { phase, fromMs, toMs } of spans) {
    if (toMs < fromMs) yield `phases: ${phase} is negative`;
    if (phase === 'serve') continue;
    const marks =
      { expire: truth.unlocks, catchUp: [promotion] }[phase] ??
      (phase === 'detect'
        ? detectionsOf(truth, from, beganMs)
        : truth.logs.filter(({ text }) => MARKERS[phase].test(text)));
    // After a reconnection, the old holder logs these steps again for the lock that it still has. An answer that left
    // its server before the release can arrive after it.
    const [unlock] = phase === 'elect' || phase === 'fence' ? between(truth.unlocks, beganMs, toMs) : [];
    const [first, second] = between(marks, beganMs, Infinity).filter(({ atMs }) => atMs >= (unlock?.atMs ?? -Infinity));
    const isStale = first?.role === zkfcOf(from) && first.atMs - unlock?.atMs <= TRANSIT_MS && first.atMs < toMs - 1;
    const offMs = (isStale ? second : first)?.atMs - toMs;
    if (!(Math.abs(offMs) <= (phase === 'expire' || phase === 'recover' ? slackMs : 1)))
      yield `phases: ${phase} really ended ${Math.round(offMs)} ms later`;
  }
}

function* checkServe({ truth }, { to, writeAcknowledged }, spans, promotion, nextMs) {
  const serve = spans.find(({ phase }) => phase === 'serve');
  const ofNew = (facts, toMs) => between(facts, promotion.atMs, toMs).filter(({ role }) => role === to);
  if ((serve !== undefined) !== writeAcknowledged) yield 'serve: writeAcknowledged contradicts the phases';
  if (serve && !ofNew(truth.served, serve.toMs).some(({ path }) => path.startsWith('/drill')))
    yield `serve: ${to} acknowledged no write`;
  const earlier = ofNew(truth.writes, serve?.toMs ?? nextMs);
  if (earlier.length > CLIENT_LAG_MS / WRITE_EVERY_MS) yield `serve: ${to} had acknowledged ${earlier.length} writes`;
}

function* checkWaits(expiries, { waits, delays, unexplainedMs }, spans) {
  for (const { phase, key, valueMs, count } of waits) {
    const { fromMs, toMs } = spans.find((span) => span.phase === phase);
    const real = between(expiries, fromMs, toMs).filter((each) => each.key === key && each.valueMs === valueMs);
    if (real.length < count) yield `timer: ${key} = ${valueMs} expired ${real.length} times in ${phase}, not ${count}`;
  }
  for (const { phase, fromMs, toMs } of spans) {
    const parts = [...waits, ...delays]
      .filter((each) => each.phase === phase)
      .map(({ ms, waitedMs }) => ms ?? waitedMs);
    if (parts.reduce((sum, ms) => sum + ms + 1, unexplainedMs[phase] + 1) < toMs - fromMs)
      yield `unexplained: a part of ${phase} is neither explained nor shown as unexplained`;
  }
}

/** What a delay claims must have left a trace in the phase. */
function* checkDelays({ truth }, { delays }, spans) {
  for (const { phase, text, ms } of delays) {
    const { fromMs, toMs } = spans.find((span) => span.phase === phase);
    const [subject] = text.split(' ');
    const logs = between(truth.logs, fromMs, toMs).filter(({ role }) => role === subject);
    const method = /waited for (.*) to fence/.exec(text)?.[1];
    let isTrue = ms <= toMs - fromMs + 1;
    if (method)
      isTrue &&= truth.commands.some((run) => run.role === subject && run.method === method && run.fromMs < toMs);
    if (text.endsWith('was paused'))
      isTrue &&= between(truth.ends, 0, toMs - ms).some(({ role, how }) => role === subject && how === 'pause');
    if (text.endsWith('in safe mode')) isTrue &&= logs.some((line) => line.text.includes('Safe mode is OFF'));
    if (!isTrue) yield `delay: "${text}" for ${ms} ms in ${phase}`;
  }
}

function* checkFencing({ truth }, { fencing }, spans) {
  const own = (facts, by) => between(facts, spans[0].fromMs, spans.at(-1).toMs).filter(({ role }) => role === by);
  for (const { by, method, succeeded, count } of fencing) {
    const graceful = succeeded ? /to standby state without fencing/ : /^Unable to gracefully make/;
    // sshfence also succeeds if its commands find that nothing is listening.
    const isSuccess = (code) => code === 0 || (method === 'sshfence' && code === 1 && succeeded);
    const runs =
      method === 'transitionToStandby'
        ? own(truth.logs, by).filter(({ text }) => graceful.test(text))
        : own(truth.commands, by).filter((run) => run.method === method && isSuccess(run.outcome) === succeeded);
    if (runs.length < count) yield `fencing: ${method} ran ${runs.length} times with that outcome, not ${count}`;
  }
}

/** The roles and hosts that were hit by the fault that `stated` describes, or undefined if there was no such fault. */
function partiesOf({ truth, result }, { cause }, stated, untilMs) {
  if (cause !== undefined) {
    const isStep = result.steps.some(
      ({ text, begunMs }) => text === cause && result.startedAtMs + begunMs <= untilMs + 1,
    );
    return isStep ? cause.split(/\W+/) : undefined;
  }
  const { fault } = between(truth.faults, 0, untilMs).find((each) => describeFault(each.fault) === stated) ?? {};
  if (fault) return fault.on ?? [...fault.from, ...fault.to];
  const [, subject] = /^([\w.-]+) (?:killed|stopped|paused|aborted|lost power)$/.exec(stated) ?? [];
  const ids = result.hosts.find(({ name }) => name === subject)?.roles.map(({ id }) => id) ?? [subject];
  return between(truth.ends, 0, untilMs + 1000).some(({ role }) => ids.includes(role)) ? [subject] : undefined;
}

/** What is stated when no fault is known. */
const SYMPTOM =
  /graceful failover|(lost|acquired) the lock|session of|health check|left the active state|was (promoted|put)/;

function* checkCause(run, failover, { stated, untilMs }, spans, isOfFirstStep) {
  const { truth, result } = run;
  const { from, cause } = failover;
  if (isOfFirstStep && (cause !== result.steps[0].text || Math.abs(spans[0].fromMs - truth.aimedMs) > STEP_MS))
    yield `cause: "${stated}" instead of "${result.steps[0].text}"`;
  if (stated === 'graceful failover' && !run.background.join().includes('-failover') && run.steps[0].run === undefined)
    yield 'cause: no graceful failover was requested';
  if (cause === undefined && SYMPTOM.test(stated)) return;
  const parties = partiesOf(run, failover, stated, untilMs);
  if (parties === undefined) return yield `cause: "${stated}" was not injected`;
  const hit = result.hosts.flatMap(({ name, roles }) =>
    roles.filter(({ id, kind }) => [id, kind, name].some((each) => parties.includes(each))),
  );
  const logged = (id, pattern) =>
    between(truth.logs, spans[0].fromMs, spans.at(-1).toMs).some(({ role, text }) => role === id && pattern.test(text));
  const isRelevant = ({ id, kind }) =>
    id === from ||
    id === zkfcOf(from) ||
    (kind === 'journalnode' && logged(from, /quorum/)) ||
    (kind === 'zookeeper' &&
      (logged(zkfcOf(from), /Session (disconnected|expired)/) || logged(id, /^Expiring session/)));
  const isRequest =
    stated.includes('-transitionToActive') || (stated.includes('-failover') && logged(zkfcOf(from), /to cede active/));
  const isDecoy = /clock|getServiceState/.test(stated);
  if (isDecoy || !(hit.some(isRelevant) || isRequest)) yield `cause: "${stated}" did not affect ${from}`;
}

/** A write whose reply was lost is durable, so the next active acknowledges its retry without a new edit. */
function acknowledgedOf({ edits, served, faults }) {
  if (!faults.some(({ fault }) => fault.state === 'lost-reply')) return edits;
  const isRetry = ({ path, epoch }) =>
    served.some((each) => each.path === path && each.epoch < epoch) && edits.every((each) => each.path !== path);
  return [...edits, ...served.filter(isRetry)].sort((a, b) => a.atMs - b.atMs);
}

function* checkOutage({ truth, result: { client, startedAtMs, explanation } }) {
  const longestGapMs = (facts) => {
    const times = [startedAtMs, ...between(facts, startedAtMs, truth.endMs).map(({ atMs }) => atMs), truth.endMs];
    return Math.max(...times.slice(1).map((atMs, index) => atMs - times[index]));
  };
  const stated = `outage: ${Math.round(client.longestOutageMs)} ms${client.outageOpen ? ', open,' : ''}`;
  const edits = acknowledgedOf(truth);
  const withoutEditsMs = longestGapMs(edits);
  if (client.longestOutageMs < withoutEditsMs - 2 * WRITE_EVERY_MS)
    yield `${stated} but no edit for ${withoutEditsMs} ms`;
  // Near their call timeout, one of two clients can succeed where the other fails.
  if (isSlow(truth)) return;
  const gapMs = longestGapMs(truth.writes);
  // A NameNode can be active so briefly that only the drill's writers reach it.
  const ownGapMs = longestGapMs(edits.filter(({ path }) => path.startsWith('/drill/')));
  // Or so briefly that only one write of the independent client does.
  const isLone = ({ atMs }) => between(truth.writes, atMs - CLIENT_LAG_MS / 2, atMs + CLIENT_LAG_MS / 2).length === 1;
  const gapsMs = [gapMs, longestGapMs(truth.writes.filter((write) => !isLone(write)))];
  if (
    gapsMs.every((ms) => Math.abs(client.longestOutageMs - ms) > CLIENT_LAG_MS) &&
    !(ownGapMs < gapMs && Math.abs(client.longestOutageMs - ownGapMs) < WRITE_EVERY_MS + STEP_MS)
  )
    yield `${stated} but a client waited ${gapMs} ms`;
  const lately = between(truth.writes, truth.endMs - CLIENT_LAG_MS, truth.endMs).length;
  const lateEdits = between(truth.edits, truth.endMs - CLIENT_LAG_MS, truth.endMs).length;
  if (client.outageOpen ? lately >= CLIENT_LAG_MS / WRITE_EVERY_MS - 1 : lateEdits === 0)
    yield `${stated} after ${lately} late writes`;
  // The independent client can lose a further connect timeout after the service is back.
  if (Math.min(gapMs, withoutEditsMs) > 2500 && explanation.join().includes('writes continued'))
    yield 'outage: writes did not continue';
}

/**
 * Folds the recording as the dashboard does. The phases of every prefix must start the phases of the next. With
 * `hasLateCauses`, a cause can be reported after its effects, which moves the beginning of the first phase.
 */
function* checkPrefixes({ entries, map, before, result, hasLateCauses }, { newAccount, foldEntry, foldObservation }) {
  const isKept = (shown, now, index) =>
    hasLateCauses && index === 0
      ? shown.phase === now?.phase && shown.endedMs === now.endedMs
      : isDeepStrictEqual(shown, now);
  let account = foldObservation(newAccount(map), before);
  const promoted = [];
  for (const entry of entries) {
    const { running, last } = account;
    account = foldEntry(account, entry);
    const isPromotion = account.last?.promotedMs !== last?.promotedMs;
    if (isPromotion) promoted.push(account.last);
    const { phases } = (isPromotion ? account.last : account.running) ?? {};
    if (running && phases && !running.phases.every((ended, index) => isKept(ended, phases[index], index)))
      yield `rewritten: a phase changed at ${entry.event?.type}`;
  }
  // Only the runner knows when a step began, so the first phase can differ.
  for (const [index, { times }] of result.failovers.entries())
    for (const { phase, beganMs, endedMs } of promoted[index]?.phases.slice(1) ?? [])
      if (!(Math.abs(times.phases[phase] - (endedMs - beganMs)) < 1))
        yield `rewritten: the result has another ${phase}`;
}

export function* complaintsAbout(run, accountModule) {
  const { result, truth, before, background, steps, map } = run;
  const promotions = between(truth.promotions, result.startedAtMs, truth.endMs);
  const real = promotions.map(({ role }, index) => `${promotions[index - 1]?.role ?? before.active}>${role}`).join();
  const reported = result.failovers.map(({ from, to }) => `${from}>${to}`).join();
  if (real !== reported) return yield `failovers: ${reported} instead of ${real}`;
  const expiries = trueExpiries(run);
  const causes = result.explanation
    .map((sentence) => /^(?:At [^:]+|Between [^:]+ and (?<last>[\d.]+) s): (?<text>.*)\.$/.exec(sentence)?.groups)
    .filter(Boolean);
  const isSingle = background.length === 0 && steps.length <= 4 && map.automaticFailover && steps[0].for === undefined;
  for (const [index, failover] of result.failovers.entries()) {
    const spans = spansOf(run, failover);
    yield* checkPhases(run, failover, spans, promotions[index]);
    yield* checkServe(run, failover, spans, promotions[index], promotions[index + 1]?.atMs ?? truth.endMs);
    yield* checkWaits(expiries, failover, spans);
    yield* checkDelays(run, failover, spans);
    yield* checkFencing(run, failover, spans);
    const { text, last } = causes[index];
    const untilMs = last === undefined ? spans[0].fromMs : result.startedAtMs + 1000 * Number(last);
    for (const stated of text.split(' and '))
      yield* checkCause(run, failover, { stated, untilMs }, spans, isSingle && index === 0);
    for (const [phase, ms] of Object.entries(failover.unexplainedMs))
      if (isSingle && ms > UNEXPLAINED_MS) yield `unexplained: ${ms} ms of ${phase} after a single fault`;
  }
  for (const [method] of result.explanation.join(' ').matchAll(/sshfence|shell\([^)]*\)/g))
    if (!truth.commands.some((command) => command.method === method)) yield `fencing: ${method} never ran`;
  yield* checkOutage(run);
  yield* checkPrefixes(run, accountModule);
}
