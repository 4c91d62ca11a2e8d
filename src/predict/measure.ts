/**
 * One failure on an Arena, timed: two writers look for the NameNode that serves. The first asks each NameNode directly,
 * again and again: it knows when HDFS is back. The second is an application with the client settings of the
 * configuration: it knows when its next write goes through.
 */
import { connectStringOf, mappedRoles } from '../base/cluster-map.js';
import { sleep, type Clock } from '../host/host.js';
import { EnsembleWriter, longestSilenceMs } from '../workload/ensemble-writer.js';
import { governingKeys } from '../account/keys.js';
import { accountOfRun, eventEvidence, writeEvidence, type Evidence } from '../account/run.js';
import { nameNodesOf, Workload, type Acknowledged } from '../workload/writer.js';
import { Application } from './application.js';
import type { Failure } from './failure.js';
import { found } from './found.js';
import { USER } from './roles.js';
import type { Sample } from './sample.js';
import type { Stage } from './stage.js';
import { untilHealthPhase, untilSessionPhase } from './timer-phase.js';
import type { Timing } from './timing.js';

/** Whatever takes longer is as good as never. */
const LIMIT_MS = 300_000;
/** So long an application is waited for once HDFS serves again. */
const CLIENT_LIMIT_MS = 120_000;
/** Pause between two direct writes: how exactly the time is known. */
const PROBE_MS = 25;
/** The same while nothing is to be expected. */
const CALM_MS = 30_000;
/** How often a result is looked for. Results carry their own times. */
const POLL_MS = 250;
/** Lets the last ZKFC finish joining the election. */
const SETTLE_MS = 200;

/** Rejects LabError: what could not be done or seen. */
export async function measure(stage: Stage, failure: Failure, timing: Timing): Promise<Sample> {
  const { arena } = stage;
  const { measured, timer } = failure;
  const host = arena.client('probe');
  const evidence: Evidence[] = [];
  const nameNodes = nameNodesOf(arena.map);
  // A takeover is heard of in virtual time: until then nobody needs to be asked forty times a second.
  const calmMs = measured === 'silence' ? undefined : CALM_MS;
  const probe = new Workload(host, nameNodes, { user: USER, directory: '/probe', lanes: 0, pauseMs: PROBE_MS, calmMs });
  const application = measured === 'takeover' ? new Application(arena, timing.backOff) : undefined;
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
    await Promise.all([(ensemble ?? probe).begin(), application?.begin()]);
    await sleep(host.clock, 2 * PROBE_MS);
    if (timer === 'session') await untilSessionPhase(stage, timing.quantile, failure.losesHost === true);
    if (timer === 'health') await untilHealthPhase(stage, timing.quantile);
    const faultAtMs = host.clock.wallMs();
    evidence.push({ kind: 'injection', wallMs: faultAtMs, text: failure.title });
    await failure.strike(stage);
    application?.stir();
    if (measured === 'end') probe.stir();
    const from = stage.active.id;
    return await outcome({
      stage,
      failure,
      clock: host.clock,
      probe,
      application,
      ensemble,
      evidence,
      from,
      faultAtMs,
    });
  } finally {
    stopListening();
    await Promise.allSettled([probe.stop(), application?.stop(), ensemble?.close()]);
  }
}

interface Seen {
  readonly stage: Stage;
  readonly failure: Failure;
  readonly clock: Clock;
  readonly probe: Workload;
  readonly application: Application | undefined;
  readonly ensemble: EnsembleWriter | undefined;
  readonly evidence: readonly Evidence[];
  /** Active before. */
  readonly from: string;
  readonly faultAtMs: number;
}

async function outcome(seen: Seen): Promise<Sample> {
  const { failure, clock, probe, ensemble, faultAtMs, from, evidence } = seen;
  const none: Sample = { totalMs: undefined, limitMs: LIMIT_MS, phases: {} };
  switch (failure.measured) {
    case 'takeover': {
      const served = await servedByAnother(seen);
      const { phases, keys } = phasesOf(seen);
      if (served === undefined) return { ...none, keys };
      const totalMs = served.ackedAtMs - faultAtMs;
      return { ...none, totalMs, phases, keys, application: { ms: await applicationMs(seen, served) } };
    }
    case 'silence': {
      if ((await servedByAnother(seen)) === undefined) return none;
      const totalMs = longestSilenceMs(
        probe.acknowledged.map(({ ackedAtMs }) => ackedAtMs),
        faultAtMs,
      );
      return { ...none, totalMs, phases: { serve: totalMs } };
    }
    case 'ensemble': {
      const hasResumed = (): true | undefined => {
        const elected = evidence.findLast((each) => each.kind === 'event' && each.event.type === 'LeaderEstablished');
        return (elected !== undefined && ensemble!.wroteAfter(Math.max(faultAtMs, elected.wallMs))) || undefined;
      };
      const wrote = await found(clock, LIMIT_MS, hasResumed, POLL_MS);
      if (wrote === undefined) return none;
      const totalMs = ensemble!.longestSilenceMs(faultAtMs);
      return { ...none, totalMs, phases: { serve: totalMs } };
    }
    case 'end': {
      const end = await found(
        clock,
        LIMIT_MS,
        () =>
          evidence.find(
            (each) =>
              each.kind === 'event' &&
              each.event.type === 'QuorumLost' &&
              each.role === from &&
              each.wallMs >= faultAtMs,
          ),
        POLL_MS,
      );
      return end === undefined
        ? none
        : {
            ...none,
            totalMs: end.wallMs - faultAtMs,
            phases: { detect: end.wallMs - faultAtMs },
            keys: phasesOf(seen).keys,
          };
    }
  }
}

function servedByAnother({ clock, probe, from, faultAtMs }: Seen): Promise<Acknowledged | undefined> {
  return Promise.race([
    probe.firstAcknowledged(({ by, ackedAtMs }) => by !== from && ackedAtMs > faultAtMs),
    sleep(clock, LIMIT_MS).then(() => undefined),
  ]);
}

async function applicationMs({ stage, clock, application, faultAtMs, from, probe }: Seen, served: Acknowledged) {
  const { arena } = stage;
  // The failover is over. Pings, health checks and probes would only make the rest of the wait expensive.
  await probe.stop();
  await arena.kill(mappedRoles(arena.map).filter(({ kind }) => kind === 'zkfc' || kind === 'zookeeper'));
  const limitMs = CLIENT_LIMIT_MS + served.ackedAtMs - clock.wallMs();
  const look = () => application!.acknowledged.find(({ by, atMs }) => by !== from && atMs > faultAtMs);
  const next = await found(clock, limitMs, look, 4 * POLL_MS);
  if (next === undefined) return undefined;
  // The fault did not stop a client that the old active went on serving.
  const wasServed = application!.acknowledged.some(({ by, beganMs }) => by === from && beganMs > faultAtMs);
  return next.atMs - (wasServed ? next.beganMs : faultAtMs);
}

/** If the first successor failed before it acknowledged a write, the phases of both failovers are added. */
function phasesOf({ stage, evidence, probe, from, faultAtMs }: Seen): Pick<Sample, 'phases' | 'keys'> {
  const start = { startedAtMs: faultAtMs, before: { active: from, lockHolder: undefined }, ensemble: stage.ensemble };
  const all = [...evidence, ...probe.acknowledged.map(writeEvidence)];
  const { finished, unfinished } = accountOfRun(stage.arena.map, start, all);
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
