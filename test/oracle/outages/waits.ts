/** The waits between the milestones of a takeover, from a run's raw events and writes. Shares no code with src. */

/** The phases that a list may charge while a takeover has come this far. */
export const PHASES_AT = [['serve', 'detect', 'expire'], ['elect'], ['fence'], ['recover', 'catchUp']];
const [HELD, FREE, WON, REQUESTED] = PHASES_AT.keys();

const known = new WeakMap();

/** Each time at which a takeover came further than before. `stage` is the index of what it then waited for. */
export function milestonesOf(run) {
  if (known.has(run)) return known.get(run);
  const writes = run.acks.map(({ by, atMs }) => ({ role: by, wallMs: atMs, event: { type: 'Write' } }));
  const milestones = [{ atMs: -Infinity, stage: HELD }];
  let lock: { session: bigint; nameNode: string } | undefined;
  for (const { event, role, wallMs: atMs } of [...run.entries, ...writes].sort((a, b) => a.wallMs - b.wallMs)) {
    const { stage } = milestones.at(-1);
    const reach = (next) => milestones.push({ atMs, stage: next, role: next === FREE ? undefined : role });
    const type = event?.type;
    if (type === 'LockCreated') {
      lock = { session: event.session, nameNode: role.replace('zkfc', 'nn') };
      if (stage < WON) reach(WON);
    } else if ((type === 'EphemeralsDeleted' || type === 'SessionClosed') && event.session === lock?.session) {
      lock = undefined;
      if (stage === HELD) reach(FREE);
    } else if (type === 'ActivationRequested' && stage === WON) reach(REQUESTED);
    else if (type === 'BecameActive') milestones.push({ atMs, stage: lock ? HELD : FREE, role, isPromotion: true });
    // The old active has won the lock back.
    else if (type === 'Write' && stage >= WON && role === lock?.nameNode) reach(HELD);
  }
  known.set(run, milestones);
  return milestones;
}

export const milestoneAt = (run, atMs) => milestonesOf(run).findLast((each) => each.atMs <= atMs);

/** The waits into which the milestones divide a period. */
export function waitsIn(run, period) {
  return milestonesOf(run).flatMap(({ atMs, stage }, at, all) => {
    const [fromMs, toMs] = [Math.max(atMs, period.fromMs), Math.min(all[at + 1]?.atMs ?? Infinity, period.toMs)];
    return toMs > fromMs ? { fromMs, toMs, stage } : [];
  });
}

/** A write that was under way when a wait began can return this much later. */
const IN_FLIGHT_MS = 100;

/** When a run had a write or came further than `stage`. Infinity if it did not. */
export function passedMsOf(run, { fromMs, stage }) {
  if (milestoneAt(run, fromMs).stage > stage) return fromMs;
  const next = milestonesOf(run).find((each) => each.atMs > fromMs && (each.stage > stage || each.isPromotion));
  return Math.min(next?.atMs ?? Infinity, run.acks.find(({ atMs }) => atMs > fromMs + IN_FLIGHT_MS)?.atMs ?? Infinity);
}
