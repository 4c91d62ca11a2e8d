/**
 * Judges the list of outages against independent writers, and the faults that it names against runs of the same seed
 * without them.
 */
import { WRITE_EVERY_MS } from '../writers.mjs';

/** A writer misses up to two attempts at each end of an outage. */
const STEP_MS = 5 * WRITE_EVERY_MS;
/** A call that a fault has swallowed fails only after the writer's timeout. */
const CALL_MS = 2000 + STEP_MS;
/** Two runs of a seed differ by this much once they have drawn different random numbers. */
const NOISE_MS = 200;
/** In a longer gap, the writer has missed an attempt. */
const MISSED_MS = 1.5 * WRITE_EVERY_MS;
const [VARIANTS, VARIANTS_OF_RACE, REPEATS] = [8, 64, 3];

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

/** How much of the period a run had no service. */
const downMsIn = (run, period, leastMs) =>
  gapsOf(run, leastMs).reduce((sum, gap) => sum + Math.max(0, overlapMs(gap, period)), 0);

const subsetsOf = ([first, ...rest]) =>
  first === undefined ? [[]] : subsetsOf(rest).flatMap((some) => [some, [first, ...some]]);

/** Whether another fault would have caused the same wait. */
async function isRedundant(run, fault, gap, runWithout) {
  const others = run.injected.filter((each) => each !== fault);
  const targetsOf = ({ names }) =>
    names.filter((name) => /^(nn|zk|jn)\w+ /.test(name)).map((name) => name.split(' ')[0]);
  if (others.some((other) => targetsOf(other).some((id) => targetsOf(fault).includes(id)))) return true;
  // Without it, the wait was for fencing. Only an attempt shows whether that works, and this run may not have had one.
  const { fences } = await runWithout([fault.index]);
  const repairs = others.flatMap(({ index }) => run.startMs + run.drawn.faults[index].untilMs || []);
  const elected = run.entries.findLast(({ event, wallMs }) => event?.type === 'LockCreated' && wallMs < gap.toMs);
  const isLast = (atMs) => [gap.toMs, elected?.wallMs].some((endMs) => Math.abs(atMs - endMs) < STEP_MS);
  const ends = [run.startMs + run.drawn.repairMs, ...repairs.filter(isLast)];
  if (fences.some(({ fromMs, toMs }) => fromMs < gap.toMs && ends.some((atMs) => fromMs < atMs && atMs < toMs)))
    return true;
  // A failover can be over between two writes.
  const { acks } = await runWithout(others.map(({ index }) => index));
  const isDuring = ({ atMs }) => atMs > gap.fromMs && atMs < gap.toMs;
  if (acks.some((ack, at) => isDuring(ack) && ack.by !== acks[at - 1].by)) return true;
  for (const gone of subsetsOf(others.map(({ index }) => index)).slice(1)) {
    const [withIt, withoutIt] = [await runWithout(gone), await runWithout([...gone, fault.index])];
    if (downMsIn(withIt, gap, MISSED_MS) - downMsIn(withoutIt, gap, MISSED_MS) > NOISE_MS) return true;
  }
  return false;
}

/**
 * A fault whose repair would have ended the outage was awaited, even if another would have taken its place. It is
 * repaired in the middle of the outage, and together with each fault that ends before it.
 */
async function wasAwaited({ startMs, drawn }, { index, atMs }, gap, runWithout, isShorter) {
  const [fromMs, toMs] = [Math.max(gap.fromMs, atMs) - startMs, gap.toMs - startMs];
  const lastMs = Math.min(toMs, drawn.faults[index].untilMs ?? Infinity);
  const ends = drawn.faults.map(({ untilMs }) => untilMs).filter((ms) => fromMs < ms && ms < lastMs);
  for (const untilMs of [Math.round((fromMs + toMs) / 2), ...ends])
    if (isShorter(downMsIn(await runWithout([], 0, { index, untilMs }), gap))) return true;
  return false;
}

/**
 * A fault that has moved the active role before this outage has also decided which NameNode meets the other faults. So
 * it is judged by a repair at that NameNode's first write, which must shorten the outage exactly if it is named.
 * One that was over before the outage need not be named.
 */
async function isRightAfterMove(run, fault, gap, runWithout, isNamed) {
  const activeIn = ({ acks }) => acks.findLast(({ atMs }) => atMs <= gap.fromMs)?.by;
  if (activeIn(run) === activeIn(await runWithout([fault.index]))) return false;
  if (!isNamed && run.startMs + run.drawn.faults[fault.index].untilMs < gap.fromMs) return true;
  const first = run.acks.find(({ by, atMs }) => by === activeIn(run) && atMs > fault.atMs);
  if (!(first?.atMs <= gap.fromMs)) return false;
  const repair = { index: fault.index, untilMs: Math.ceil(first.atMs - run.startMs) };
  const savedMs = gap.toMs - gap.fromMs - downMsIn(await runWithout([], 0, repair), gap);
  return isNamed ? savedMs > NOISE_MS : savedMs <= STEP_MS;
}

/**
 * A fault can bring the election forward, to a time when a standby's ZKFC has not yet noticed another fault. No step
 * waits for it then, so a repair at that election leaves the outage as it is.
 */
async function hasOnlyHastenedElection(run, fault, gap, runWithout, isShorter) {
  const electionIn = ({ fences }) => fences.find(({ fromMs }) => fromMs > gap.fromMs)?.fromMs ?? Infinity;
  const [electionMs, laterMs] = [electionIn(run), electionIn(await runWithout([fault.index]))];
  if (!(fault.atMs < electionMs && electionMs + NOISE_MS < laterMs && laterMs < gap.toMs)) return false;
  const repair = { index: fault.index, untilMs: Math.ceil(electionMs - run.startMs) };
  return !isShorter(downMsIn(await runWithout([], 0, repair), gap));
}

/** The old active can serve again while it is being fenced. An earlier delay of that failover is listed only once. */
function isListedEarlier({ fences }, { names }, gap, listed) {
  const earlier = listed.findLast(({ toMs }) => toMs <= gap.fromMs);
  const spansBoth = ({ fromMs, toMs }) => fromMs < earlier?.toMs && toMs > gap.fromMs;
  return fences.some(spansBoth) && names.some((name) => earlier.causes.includes(name));
}

/**
 * Which ZKFC wins a free lock, and which server a ZKFC talks to, depends on random numbers that any fault shifts. So a
 * verdict is due to chance if the run without the fault contradicts it with other random numbers. If the run with all
 * faults does not repeat its own outcome, that outcome may be rare, and it takes more runs to meet it.
 */
async function isChance(run, fault, gap, runWithout, holds) {
  async function someVariant(without, count, matches) {
    for (let variant = 1; variant <= count; variant++) {
      const other = await runWithout(without, variant);
      const shift = other.startMs - run.startMs;
      if (matches(downMsIn(other, { fromMs: gap.fromMs + shift, toMs: gap.toMs + shift }))) return true;
    }
    return false;
  }
  const isContradicted = (count) => someVariant([fault.index], count, (ms) => !holds(ms));
  if (await isContradicted(VARIANTS)) return true;
  const isRace = await someVariant([], REPEATS, (ms) => holds(ms) !== holds(gap.toMs - gap.fromMs));
  return isRace && isContradicted(VARIANTS_OF_RACE);
}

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

/**
 * `listed` also has `causes`. `runWithout(indexes, variant, repair)` repeats the run. `onChance` receives what is
 * excused.
 */
export async function* complaintsAboutFaults(run, listed, runWithout, onChance = () => {}) {
  for (const gap of joinedGapsOf(run, listed)) {
    const own = listed.filter((each) => overlapMs(each, gap) > 0);
    if (own.length === 0) continue;
    const named = own.flatMap(({ causes }) => causes.flatMap((text) => text.split(' and ')));
    const lengthMs = gap.toMs - gap.fromMs;
    const isShorter = (ms) => lengthMs - ms > Math.max(2000, lengthMs / 4);
    const isUnchanged = (ms) => lengthMs - ms <= NOISE_MS;
    for (const text of new Set(named))
      if (!run.injected.some(({ names }) => names.includes(text)))
        yield `${textOf(run, gap)}: "${text}" is named, and is no injected fault`;
    for (const fault of run.injected) {
      const withoutMs = downMsIn(await runWithout([fault.index]), gap);
      // The name of its host can be that of another fault.
      const isOwn = (name) => name === fault.names[0] || run.injected.every(({ names }) => names[0] !== name);
      const isNamed = fault.names.some((name) => named.includes(name) && isOwn(name));
      const isWrong = isNamed ? isUnchanged : isShorter;
      if (!isWrong(withoutMs) || (!isNamed && isListedEarlier(run, fault, gap, listed))) continue;
      if (isNamed && (await isRedundant(run, fault, gap, runWithout))) continue;
      if (await isRightAfterMove(run, fault, gap, runWithout, isNamed)) continue;
      if (isNamed && (await wasAwaited(run, fault, gap, runWithout, isShorter))) continue;
      if (!isNamed && (await hasOnlyHastenedElection(run, fault, gap, runWithout, isShorter))) continue;
      const wrong = isNamed ? 'is named, and changes nothing' : `cost ${Math.round(lengthMs - withoutMs)} ms, unnamed`;
      const complaint = `${textOf(run, gap)}: "${fault.names[0]}" ${wrong}`;
      if (await isChance(run, fault, gap, runWithout, isWrong)) onChance(complaint);
      else yield complaint;
    }
  }
}
