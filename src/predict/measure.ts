/**
 * One failure on an Arena, timed: two writers look for the NameNode that serves. The first asks each NameNode directly,
 * again and again: it knows when HDFS is back. The second is an application with the client settings of the
 * configuration: it knows when its next write goes through.
 */
import { connectStringOf, mappedRoles } from '../base/cluster-map.js';
import type { StampedEvent } from '../base/events.js';
import { sleep, type Clock } from '../host/host.js';
import { EnsembleWriter, longestSilenceMs } from '../workload/ensemble-writer.js';
import { governingKeys } from '../account/keys.js';
import { accountOfRun, eventEvidence, writeEvidence, type Evidence, type RunFailovers } from '../account/run.js';
import { nameNodesOf, Workload, type Acknowledged } from '../workload/writer.js';
import type { Application } from './application.js';
import type { Failure } from './failure.js';
import { found } from './found.js';
import { LONGEST_LIMIT_MS } from './limit.js';
import { CLIENT_LIMIT_MS, type Sample } from './sample.js';
import type { Stage } from './stage.js';

/** Pause between two direct writes: how exactly the time is known. */
const PROBE_MS = 25;
/** The same while nothing is to be expected. */
const CALM_MS = 30_000;
/** How often a result is looked for. Results carry their own times. */
const POLL_MS = 250;
/** Lets the last ZKFC finish joining the election. */
const SETTLE_MS = 200;
/** After a pause, a session may still be lost while its client tries one server after the other. */
const AFTER_PAUSE_MS = 15_000;

export interface MeasureOptions {
  /** How long to wait for the end of the outage. */
  readonly limitMs: number;
  /** The length of a pause. With Infinity, the run ends as soon as a failover is certain. */
  readonly pauseMs?: number | undefined;
  readonly application?: Application | undefined;
  /** Resolves when the fault is due. */
  readonly untilFault?: () => Promise<void>;
  readonly signal?: AbortSignal | undefined;
}

/** Rejects LabError: what could not be done or seen. */
export async function measure(stage: Stage, failure: Failure, options: MeasureOptions): Promise<Sample> {
  const { arena, user } = stage;
  const { measured } = failure;
  const { application } = options;
  const host = arena.client('probe');
  const evidence: Evidence[] = [];
  const nameNodes = nameNodesOf(arena.map);
  // A takeover is heard of in virtual time: until then nobody needs to be asked forty times a second.
  // Before a pause, the probe must leave the active's connections idle.
  const restMs = measured === 'pause' ? options.limitMs : CALM_MS;
  const calmMs = measured === 'silence' || arena.kind === 'live' ? undefined : restMs;
  const probe = new Workload(host, nameNodes, { user, directory: '/probe', lanes: 0, pauseMs: PROBE_MS, calmMs });
  const stopListening = arena.listen({
    onEvent: (event) => {
      evidence.push(eventEvidence(event));
      if (event.type !== 'HaStateChanged') return;
      probe.stir();
      application?.stir();
    },
    onFault: (change) => evidence.push({ kind: 'fault', role: 'lab', ...change }),
  });
  const ensemble =
    measured === 'ensemble'
      ? new EnsembleWriter(
          host,
          connectStringOf(arena.map, ({ address }) => address),
          '/halab-probe',
          { pauseMs: PROBE_MS },
        )
      : undefined;
  try {
    await sleep(host.clock, SETTLE_MS);
    await Promise.all([probe.begin(), ensemble?.begin(), application?.begin()]);
    await sleep(host.clock, 2 * PROBE_MS);
    await options.untilFault?.();
    const faultAtMs = host.clock.wallMs();
    evidence.push({ kind: 'injection', wallMs: faultAtMs, text: failure.title });
    await failure.strike(stage);
    application?.stir();
    if (measured === 'end' || measured === 'pause') probe.stir();
    const from = stage.active.id;
    const isResting = calmMs !== undefined;
    const seen = { ...options, stage, clock: host.clock, probe, isResting, ensemble, evidence, from, faultAtMs };
    return { totalMs: undefined, limitMs: options.limitMs, phases: {}, ...(await OUTCOMES[measured](seen)) };
  } finally {
    stopListening();
    await Promise.allSettled([probe.stop(), application?.stop(), ensemble?.close()]);
  }
}

interface Seen extends MeasureOptions {
  readonly stage: Stage;
  readonly clock: Clock;
  readonly probe: Workload;
  /** The probe rests while nothing happens, so a gap between its writes need not be an outage. */
  readonly isResting: boolean;
  readonly ensemble: EnsembleWriter | undefined;
  readonly evidence: readonly Evidence[];
  /** Active before. */
  readonly from: string;
  readonly faultAtMs: number;
}

const OUTCOMES: Readonly<Record<Failure['measured'], (seen: Seen) => Promise<Partial<Sample>>>> = {
  async takeover(seen) {
    const served = await servedByAnother(seen);
    const account = accountOf(seen);
    const { phases, keys } = phasesOf(account);
    if (served === undefined) return { keys, needsRepair: needsRepair(seen) };
    const totalMs = served.ackedAtMs - seen.faultAtMs;
    const beganMs = Math.max(seen.faultAtMs, account.outages[0]?.beganMs ?? 0);
    const outageMs = seen.isResting ? served.ackedAtMs - beganMs : silenceMs(seen);
    return { totalMs, outageMs, phases, keys, ...(await clientOf(seen, ({ by }) => by !== seen.from)) };
  },

  async silence(seen) {
    if ((await servedByAnother(seen)) === undefined) return {};
    const totalMs = silenceMs(seen);
    const client = await clientOf(seen, ({ by }) => by !== seen.from);
    return { totalMs, outageMs: totalMs, phases: { serve: totalMs }, ...client };
  },

  async ensemble(seen) {
    const { ensemble, faultAtMs, clock, probe } = seen;
    const wrote = await awaited(seen, () => {
      const elected = eventsOf(seen).findLast(({ type }) => type === 'LeaderEstablished');
      return (elected !== undefined && ensemble!.wroteAfter(elected.wallMs)) || undefined;
    });
    // Without a leader, the active goes on serving until the run ends.
    const totalMs = wrote && ensemble!.longestSilenceMs(faultAtMs);
    await ensemble!.close();
    const endMs = clock.wallMs();
    probe.stir();
    if ((await awaited(seen, () => probe.acknowledged.find(({ ackedAtMs }) => ackedAtMs > endMs))) === undefined)
      return { totalMs, needsRepair: needsRepair(seen) };
    const lengths = accountOf(seen).outages.map(({ beganMs, endedMs = clock.wallMs() }) => endedMs - beganMs);
    const outageMs = seen.isResting ? Math.max(0, ...lengths) : silenceMs(seen);
    const phases = totalMs === undefined ? {} : { serve: totalMs };
    return { totalMs, outageMs, phases, ...(await clientOf(seen, ({ atMs }) => atMs > endMs)) };
  },

  async end(seen) {
    const { from, faultAtMs } = seen;
    const end = await awaited(seen, () =>
      eventsOf(seen).find(({ type, role }) => type === 'QuorumLost' && role === from),
    );
    if (end === undefined) return { needsRepair: silenceMs(seen, seen.clock.wallMs()) > seen.limitMs / 2 };
    const totalMs = end.wallMs - faultAtMs;
    return { totalMs, needsRepair: true, phases: { detect: totalMs }, keys: phasesOf(accountOf(seen)).keys };
  },

  async pause(seen) {
    const { stage, clock, probe, faultAtMs, pauseMs = Infinity, application } = seen;
    const failsOver = (): StampedEvent | undefined => eventsOf(seen).find((event) => endsTenure(stage, event));
    const resultOf = (event: StampedEvent | undefined): Partial<Sample> =>
      event === undefined ? {} : { failsOverAfterMs: event.wallMs - faultAtMs };
    if (pauseMs === Infinity) return resultOf(await awaited(seen, failsOver));
    await sleep(clock, faultAtMs + pauseMs - clock.wallMs());
    const endMs = clock.wallMs();
    await stage.arena.heal();
    probe.stir();
    const served = await awaited(seen, () => probe.acknowledged.find(({ ackedAtMs }) => ackedAtMs >= endMs));
    if (served === undefined) return resultOf(failsOver());
    const outageMs = served.ackedAtMs - faultAtMs;
    await probe.stop();
    const event = await awaited({ ...seen, limitMs: application === undefined ? AFTER_PAUSE_MS : POLL_MS }, failsOver);
    const client = await clientOf(seen, ({ atMs }) => atMs >= endMs);
    return { totalMs: pauseMs, outageMs, phases: { detect: pauseMs }, ...resultOf(event), ...client };
  },
};

/** Whether the active loses its role after this event, even if the fault ends at once. */
function endsTenure({ active, zkfc }: Stage, event: StampedEvent): boolean {
  if (event.type === 'HealthChanged') return event.role === zkfc?.id;
  return event.type === 'LockCreated' || (event.type === 'QuorumLost' && event.role === active.id);
}

function awaited<T>({ clock, limitMs, signal }: Seen, look: () => T | undefined): Promise<T | undefined> {
  const lookUnlessAborted = (): T | undefined => {
    signal?.throwIfAborted();
    return look();
  };
  return found(clock, limitMs, lookUnlessAborted, POLL_MS);
}

/** The events since the fault. */
const eventsOf = ({ evidence, faultAtMs }: Seen): readonly StampedEvent[] =>
  evidence.flatMap((each) =>
    each.kind === 'event' && each.wallMs >= faultAtMs ? { ...each.event, role: each.role, wallMs: each.wallMs } : [],
  );

const silenceMs = ({ probe, faultAtMs }: Seen, ...more: readonly number[]): number =>
  longestSilenceMs([...probe.acknowledged.map(({ ackedAtMs }) => ackedAtMs), ...more], faultAtMs);

/** The limit outlasts every timer, unless it is the longest one. A fence command has no timer. */
function needsRepair(seen: Seen): boolean {
  const has = (...types: readonly string[]): boolean => eventsOf(seen).some(({ type }) => types.includes(type));
  return seen.limitMs < LONGEST_LIMIT_MS && (!has('FencingStarted') || has('FencingFailed', 'ActiveFenced'));
}

function servedByAnother(seen: Seen): Promise<Acknowledged | undefined> {
  const { probe, from, faultAtMs } = seen;
  return awaited(seen, () => probe.acknowledged.find(({ by, ackedAtMs }) => by !== from && ackedAtMs > faultAtMs));
}

/** The application's wait for its first write after the fault that `isNext` accepts. */
async function clientOf(
  { stage: { arena }, clock, application, faultAtMs, probe }: Seen,
  isNext: (write: Application['acknowledged'][number]) => boolean,
): Promise<Pick<Sample, 'application'>> {
  if (application === undefined) return {};
  // The failover is over. Pings, health checks and probes would only make the rest of the wait expensive.
  await probe.stop();
  await arena.kill(mappedRoles(arena.map).filter(({ kind }) => kind === 'zkfc' || kind === 'zookeeper'));
  const look = () => application.acknowledged.find((write) => write.atMs > faultAtMs && isNext(write));
  const next = await found(clock, CLIENT_LIMIT_MS, look, 4 * POLL_MS);
  if (next === undefined) return { application: { ms: undefined } };
  // The fault did not stop a client that the old active went on serving.
  const wasServed = application.acknowledged.some(({ beganMs, atMs }) => beganMs > faultAtMs && atMs < next.atMs);
  return { application: { ms: next.atMs - (wasServed ? next.beganMs : faultAtMs) } };
}

function accountOf({ stage, evidence, probe, from, faultAtMs }: Seen): RunFailovers {
  const start = { startedAtMs: faultAtMs, before: { active: from, lockHolder: undefined }, ensemble: stage.ensemble };
  return accountOfRun(stage.arena.map, start, [...evidence, ...probe.acknowledged.map(writeEvidence)]);
}

/** If the first successor failed before it acknowledged a write, the phases of both failovers are added. */
function phasesOf({ finished, unfinished }: RunFailovers): Pick<Sample, 'phases' | 'keys'> {
  const ended = finished.flatMap((takeover) => takeover.phases);
  const open =
    unfinished === undefined
      ? []
      : [...unfinished.takeover.phases, { ...unfinished.takeover.ledger, phase: unfinished.phase }];
  const phases: Record<string, number> = {};
  const keys: Record<string, readonly string[]> = {};
  for (const { phase, beganMs, endedMs } of ended) phases[phase] = (phases[phase] ?? 0) + endedMs - beganMs;
  for (const each of [...ended, ...open]) keys[each.phase] = [...(keys[each.phase] ?? []), ...governingKeys(each)];
  return { phases, keys };
}
