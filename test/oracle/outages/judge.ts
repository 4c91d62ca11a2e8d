/**
 * Judges the list of outages against independent writers, and the faults that it names against experiments. A fault
 * prolonged a wait if the takeover could not advance with it in force, and could have without it. An experiment repeats
 * the run with some faults left out, or repaired at the start of the wait.
 */
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { WRITE_EVERY_MS } from '../writers.mjs';
import { milestoneAt, passedMsOf, PHASES_AT, waitsIn } from './waits.js';

/** A writer misses up to two attempts at each end of an outage. */
const STEP_MS = 5 * WRITE_EVERY_MS;
/** A call that a fault has swallowed fails only after the writer's timeout. */
const CALL_MS = 2000 + STEP_MS;
/** Two runs of a seed differ by this much once they have drawn different random numbers. */
const NOISE_MS = 200;
/** A fault that held up a wait for longer must be named. */
const MUST_NAME_MS = 2000;
/** Runs with other random numbers, which show whether those decide a verdict. */
const VARIANTS = [1, 2, 3];

/** The periods without an acknowledgement. */
export function gapsOf({ acks, startMs, endMs }, leastMs = STEP_MS) {
  const times = [startMs, ...acks.flatMap(({ atMs }) => (atMs > startMs ? atMs : [])), endMs];
  return times.slice(1).flatMap((toMs, at) => (toMs - times[at] > leastMs ? [{ fromMs: times[at], toMs }] : []));
}

const overlapMs = (a, b) => Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs);
const textOf = ({ startMs }, { fromMs, toMs }) =>
  `${((fromMs - startMs) / 1000).toFixed(1)}–${((toMs - startMs) / 1000).toFixed(1)} s`;

/** `listed` has `fromMs` and `toMs`. Under latency, a gap below two seconds is a slow write and not an outage. */
export function* complaintsAboutList(run, listed) {
  const isSlow = run.drawn.faults.some(({ fault }) => fault?.delayMs !== undefined);
  for (const gap of gapsOf(run)) {
    const own = listed.filter((each) => overlapMs(each, gap) > 0);
    if (own.length === 0 && isSlow && gap.toMs - gap.fromMs < CALL_MS) continue;
    const missedMs = gap.toMs - gap.fromMs - own.reduce((sum, each) => sum + overlapMs(each, gap), 0);
    if (own.length === 0) yield `the outage ${textOf(run, gap)} is not listed`;
    else if (missedMs > CALL_MS || own.slice(1).some((each, at) => each.fromMs - own[at].toMs > CALL_MS))
      yield `the outage ${textOf(run, gap)} is listed as ${own.map((each) => textOf(run, each)).join(' and ')}`;
  }
  for (const each of listed) {
    const during = run.acks.filter(
      ({ atMs }) => atMs > each.fromMs + STEP_MS * (isSlow ? 3 : 1) && atMs < each.toMs - STEP_MS,
    );
    // One write can slip through between two steps of a failover.
    if (during.length > 1) yield `${during.length} writes were acknowledged during ${textOf(run, each)}`;
  }
}

const subsetsOf = ([first, ...rest]) =>
  first === undefined ? [[]] : subsetsOf(rest).flatMap((some) => [some, [first, ...some]]);

/** The gaps on both sides of a write that has slipped through are one outage. */
function joinedGapsOf(run, listed) {
  const joined = [];
  for (const gap of gapsOf(run)) {
    const last = joined.at(-1);
    const isInside = ({ fromMs, toMs }) => fromMs + STEP_MS < gap.fromMs && gap.fromMs < toMs - STEP_MS;
    if (last?.toMs === gap.fromMs && listed.some(isInside)) last.toMs = gap.toMs;
    else joined.push(gap);
  }
  return joined;
}

/** The injected faults that a name can mean. The name of a role's host can also be another fault's own. */
function faultsCalled({ injected }, name) {
  const own = injected.filter(({ names }) => names[0] === name);
  return own.length > 0 ? own : injected.filter(({ names }) => names.includes(name));
}

const repairMsOf = ({ startMs, drawn }, { index }) =>
  startMs + Math.min(drawn.faults[index].untilMs ?? Infinity, drawn.repairMs);

/** A signal is in force until its roles run again, which a repair does not always achieve. */
function periodOf(run, fault) {
  const roles = mappedRoles(run.map).filter(({ id, host }) => [id, host].some((it) => fault.aim.targets?.includes(it)));
  const isReturnOf = (id, { event, role }) =>
    event?.type === 'RoleStarted' ? role === id : event?.type === 'RoleResumed' && event.target === id;
  const returnsMs = roles.map(
    ({ id }) => run.entries.find((each) => each.wallMs > fault.atMs && isReturnOf(id, each))?.wallMs ?? Infinity,
  );
  return { fromMs: fault.atMs, toMs: Math.max(repairMsOf(run, fault), ...returnsMs) };
}

/** `repeat(options)` is `runOutages` for the same case. A run is repeated only as far as a question needs. */
export function experimentsOn(run, repeat) {
  const runs = new Map();
  const aims = Object.fromEntries(run.injected.map(({ index, aim }) => [index, aim]));
  return async (faults, how, wait, variant = 0) => {
    if (faults.length === 0 && variant === 0) return run;
    const untilMs = Math.ceil(wait.fromMs - run.startMs);
    const wayOf = ({ isPart, atMs }) => (isPart ? 'partly' : atMs >= wait.fromMs ? 'left out' : how);
    const [without, partly, early] = ['left out', 'partly', 'repaired'].map((way) =>
      faults.flatMap((fault) => (wayOf(fault) === way ? fault.index : [])).sort(),
    );
    const options = { without, partly, variant, ...(early.length > 0 && { repair: { indexes: early, untilMs } }) };
    const isDone = (each) =>
      each.endMs >= wait.toMs || (each.endMs >= wait.fromMs && passedMsOf(each, wait) < Infinity);
    const key = JSON.stringify(options);
    if (!runs.has(key) || !isDone(runs.get(key))) runs.set(key, await repeat({ ...options, aims, isDone }));
    return runs.get(key);
  };
}

const WAYS = ['left out', 'repaired'];

/** Whether one of the waits ends sooner without the fault, alone or when some of the others are gone too. */
async function makesDifference({ run, experiment }, fault, waits, variant) {
  const rest = run.injected.filter((each) => each !== fault);
  // The list names each target of a signal as a fault of its own.
  const parts = rest.flatMap((each) => (each.aim.targets?.length > 1 ? { ...each, isPart: true } : []));
  const subsets = subsetsOf([...rest, ...parts])
    .filter((some) => new Set(some.map(({ index }) => index)).size === some.length)
    .sort((a, b) => a.length - b.length);
  const own = waits.flatMap((wait) =>
    fault.atMs < wait.toMs ? { ...wait, fromMs: Math.max(wait.fromMs, fault.atMs) } : [],
  );
  const endOf = async (gone, how, wait) =>
    Math.min(wait.toMs, passedMsOf(await experiment(gone, how, wait, gone.length > 0 ? variant : 0), wait));
  for (const others of subsets)
    for (const how of WAYS)
      for (const wait of own)
        if ((await endOf([...others, fault], how, wait)) + NOISE_MS < (await endOf(others, how, wait))) return true;
  return false;
}

/** An experiment says something about a wait only if the same wait began in it. */
function reaches(other, run, { fromMs }) {
  const [theirs, ours] = [milestoneAt(other, fromMs + NOISE_MS), milestoneAt(run, fromMs + NOISE_MS)];
  const before = milestoneAt(other, fromMs - NOISE_MS);
  const activeOf = ({ acks }) => acks.findLast(({ atMs }) => atMs <= fromMs + NOISE_MS)?.by;
  const isSame = (each) =>
    each.stage === ours.stage && each.role === ours.role && Math.abs(each.atMs - ours.atMs) <= NOISE_MS;
  const isSameWait = [theirs, before, milestoneAt(other, fromMs)].some(isSame);
  return isSameWait && (ours.stage > 0 || activeOf(other) === activeOf(run));
}

/** By how much the wait would have been shorter without the fault, while that was in force. */
async function costMsOf({ run, experiment }, fault, wait, variant = 0) {
  const endMs = Math.min(wait.toMs, repairMsOf(run, fault));
  if (endMs - Math.max(wait.fromMs, fault.atMs) <= MUST_NAME_MS) return 0;
  const part = { ...wait, toMs: endMs };
  const ownMs = Math.min(endMs, passedMsOf(await experiment([], 'left out', part, variant), part));
  for (const how of WAYS) {
    const other = await experiment([fault], how, part, variant);
    const costMs = ownMs - Math.max(passedMsOf(other, part), fault.atMs);
    if (costMs > MUST_NAME_MS && (how === 'repaired' || reaches(other, run, wait))) return costMs;
  }
  return 0;
}

const holdsInVariant = async (test) => {
  for (const variant of VARIANTS) if (await test(variant)) return true;
  return false;
};

/** A charge fits into its phase, as the list and as the events have it, and into the time of its fault. */
function* complaintsAboutFit(run, outage) {
  const waits = waitsIn(run, outage);
  const lengthOf = (some) => some.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  for (const { fault: name, phase, ms } of outage.prolongedBy) {
    const charge = `"${name}" is charged ${ms} ms of ${phase ?? 'the outage'}`;
    const own = waits.filter(({ stage }) => phase === null || PHASES_AT[stage].includes(phase));
    const periods = faultsCalled(run, name).map((fault) => periodOf(run, fault));
    const inForceMs = own.flatMap((wait) => periods.map((it) => Math.max(0, overlapMs(it, wait))));
    const phaseMs = Math.min(lengthOf(own) + NOISE_MS, outage.phases?.[phase] ?? Infinity);
    if (periods.length === 0) yield `"${name}" is named, and is no injected fault`;
    else if (ms > phaseMs + 1) yield `${charge}, which took ${Math.round(phaseMs)} ms`;
    else if (ms > inForceMs.reduce((a, b) => a + b, NOISE_MS)) yield `${charge}, and was not in force for that long`;
  }
}

/** The parts of a cause that name faults, and not a symptom. */
const faultsOfCause = (run, { cause }) =>
  cause.split(' and ').filter((name) => /(killed|paused|stopped|power)$/.test(name) || faultsCalled(run, name).length);

async function* verdictsOnNamed(trial, outage) {
  const { run } = trial;
  for (const text of complaintsAboutFit(run, outage)) yield { text };
  const causes = faultsOfCause(run, outage);
  for (const name of causes)
    if (!faultsCalled(run, name).some((fault) => periodOf(run, fault).toMs >= outage.fromMs))
      yield { text: `the cause "${name}" was not in force` };
  // A failover can be over between two writes, so the waits of a cause begin with the write before.
  const gap = gapsOf(run, 0).find((each) => overlapMs(each, outage) > 0) ?? outage;
  const isLong = gap.toMs - gap.fromMs > STEP_MS;
  const claims = [...outage.prolongedBy, ...(isLong ? causes.map((fault) => ({ fault, phase: null })) : [])];
  for (const { fault: name, phase } of claims) {
    const waits = waitsIn(run, { fromMs: outage.fromMs, toMs: Math.max(outage.toMs, gap.toMs) })
      .filter(({ stage, fromMs, toMs }) => toMs - fromMs > NOISE_MS && (!phase || PHASES_AT[stage].includes(phase)))
      .reverse();
    const matters = async (variant) => {
      for (const fault of faultsCalled(run, name)) if (await makesDifference(trial, fault, waits, variant)) return true;
      return false;
    };
    if (waits.length === 0 || faultsCalled(run, name).length === 0 || (await matters(0))) continue;
    const text = `"${name}" is named${phase ? ` for ${phase}` : ''}, and changes nothing`;
    yield { text, isChance: await holdsInVariant(matters) };
  }
}

async function* verdictsOnUnnamed(trial, gap, own) {
  const { run } = trial;
  const names = own.flatMap((each) => [...faultsOfCause(run, each), ...each.prolongedBy.map(({ fault }) => fault)]);
  for (const fault of run.injected) {
    if (names.some((name) => faultsCalled(run, name).includes(fault))) continue;
    for (const wait of waitsIn(run, gap).reverse()) {
      const costMs = await costMsOf(trial, fault, wait);
      if (costMs === 0) continue;
      const text = `"${fault.names[0]}" cost ${Math.round(costMs)} ms of ${textOf(run, wait)}, unnamed`;
      yield { text, isChance: await holdsInVariant(async (it) => (await costMsOf(trial, fault, wait, it)) === 0) };
      break;
    }
  }
}

/**
 * `listed` also has `cause`, `prolongedBy` and `phases`, as `show --outages --json` prints them. A complaint that other
 * random numbers contradict is `notJudged`.
 */
export async function judgeOutages(trial, listed) {
  const { run } = trial;
  const found = { complaints: [...complaintsAboutList(run, listed)], notJudged: [] };
  const add = async (period, verdicts) => {
    for await (const { text, isChance } of verdicts)
      found[isChance ? 'notJudged' : 'complaints'].push(`${textOf(run, period)}: ${text}`);
  };
  for (const outage of listed.toReversed()) await add(outage, verdictsOnNamed(trial, outage));
  for (const gap of joinedGapsOf(run, listed)) {
    const own = listed.filter((each) => overlapMs(each, gap) > 0);
    if (own.length > 0) await add(gap, verdictsOnUnnamed(trial, gap, own));
  }
  return found;
}
