// Records cases: the roles' logs with the truth about them, in the simulator or on Apache's daemons.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { openPrivateLab } from '../../../dist/api/private-lab.js';
import { simCommand } from '../../../dist/api/sim-commands.js';
import { openLiveArena } from '../../../dist/arena/live.js';
import { openSimArena, runInSim } from '../../../dist/arena/sim.js';
import { mappedRoles } from '../../../dist/base/cluster-map.js';
import { draftPlan } from '../../../dist/cluster/plan/draft.js';
import { lineLog } from '../../../dist/host/live/log.js';
import { describePlan, drawCluster, drawIncident, drawRoutine, writeCluster } from './cases.mjs';
import { diceOf } from '../../oracle/dice.mjs';
import { playIncident, playRoutine, recover, startWriter } from './play.mjs';
import { DiscardedError } from './stage.mjs';

/** `firstLine` is where the case begins in a log. Earlier lines belong to the cluster's start or another incident. */
async function recordCase(arena, cluster, plan, textOf) {
  const roles = mappedRoles(arena.map);
  let firstLines = [];
  const onBegin = () => {
    firstLines = roles.map(({ id }) => textOf(id).split('\n').length);
  };
  const truth = await (plan.routines ? playRoutine : playIncident)(arena, cluster, plan, onBegin);
  const logs = roles.map(({ id, host }, index) => ({
    name: `${id}.log`,
    host,
    firstLine: firstLines[index] ?? 1,
    text: textOf(id),
  }));
  return { truth, logs };
}

async function orDiscarded({ seed, isCompound = false, ...plan }, cluster, work) {
  const about = { seed, isCompound, plan: describePlan(plan), cluster };
  try {
    return { ...about, ...(await work()) };
  } catch (error) {
    if (!(error instanceof DiscardedError) && error.name !== 'LabError') throw error;
    return { ...about, discarded: error.message };
  }
}

/**
 * Collects the logs of a simulated cluster. It adds the lines that a live role's process writes around the role: the
 * signal, the exit status and the pause monitor's report.
 */
export function simulatedLogs() {
  const texts = new Map();
  const pausedAt = new Map();
  const logs = new Map();
  let nowMs = 0;
  const write = (wallMs, role, level, text) => {
    const sink = { write: (line) => texts.set(role, `${texts.get(role) ?? ''}${line}\n`) };
    if (!logs.has(role))
      logs.set(
        role,
        lineLog(role, 'info', [sink], () => nowMs),
      );
    nowMs = wallMs;
    logs.get(role)[level](text);
  };
  const listener = {
    onLog: ({ wallMs, role, level, text }) => write(wallMs, role, level, text),
    onEvent({ type, wallMs, role, target, code, reason }) {
      if (type === 'RoleStopped')
        write(wallMs, role, code === 0 ? 'info' : 'error', `Exiting with status ${code}: ${reason}`);
      if (type === 'RolePaused') pausedAt.set(target, wallMs);
      if (type !== 'RoleResumed' || /^(zk|jn|dn)/.test(target)) return;
      const length = `pause of approximately ${Math.round(wallMs - pausedAt.get(target))}ms`;
      write(wallMs, target, 'warn', `Detected pause in JVM or host machine (eg GC): ${length}\nNo GCs detected`);
    },
  };
  function announceStops(arena) {
    const stop = arena.stop.bind(arena);
    arena.stop = (roles) => {
      for (const { id } of roles) write(arena.clock.wallMs(), id, 'info', 'stopping: SIGTERM');
      return stop(roles);
    };
  }
  return { listener, announceStops, textOf: (id) => texts.get(id) ?? '' };
}

/** A quarter of the incidents follow an earlier one, which was repaired, in the same logs. */
export async function recordSimulated(seed, { healthy = false } = {}) {
  const cluster = drawCluster(seed);
  const plan = healthy ? drawRoutine(seed) : drawIncident(seed, cluster);
  const dice = diceOf(seed, 4);
  const hasHistory = !healthy && Object.keys(plan.settings).length === 0 && dice.chance(0.3);
  const dir = mkdtempSync(join(tmpdir(), 'halab-truth-'));
  const drafted = await draftPlan(writeCluster(cluster, plan.settings, dir)).finally(() =>
    rmSync(dir, { recursive: true }),
  );
  const { listener, announceStops, textOf } = simulatedLogs();
  const arena = await openSimArena({ drafted, seed, runCommand: simCommand, listeners: [listener] });
  announceStops(arena);
  const work = async () => {
    const stopWriter = startWriter(arena, arena.lab.user);
    if (hasHistory) {
      await playIncident(arena, cluster, drawIncident(dice.below(2 ** 30), cluster, { repairable: true }));
      await recover(arena, cluster);
    }
    return { hasHistory, ...(await recordCase(arena, cluster, plan, textOf).finally(stopWriter)) };
  };
  return orDiscarded(plan, cluster, () => runInSim(arena, work)).finally(() => arena.close());
}

/**
 * Records the seeds one after the other in one lab of Apache's daemons, and yields each case. The lab has the cluster
 * and the settings of the first seed. It ends early if a case is discarded or destroys data.
 */
export async function* recordLive(seeds, runtimes) {
  const cluster = drawCluster(seeds[0], { live: true });
  const plans = seeds.map((seed) => drawIncident(seed, cluster, { live: true }));
  const writeFiles = (into) => writeCluster(cluster, plans[0].settings, into);
  const owned = await openPrivateLab({ writeFiles, runtimes, consent: { mode: 'stub', warn() {} } });
  const arena = openLiveArena(owned.lab, { polls: true });
  const textOf = (id) => readFileSync(join(owned.lab.dir, 'logs', `${id}.log`), 'utf8');
  let stopWriter;
  try {
    await owned.start({ wait: 'active', limitMs: 300_000 });
    stopWriter = startWriter(arena, userInfo().username);
    for (const [index, plan] of plans.entries()) {
      const recorded = await orDiscarded(plan, cluster, async () => {
        if (index > 0) await recover(arena, cluster);
        return { hasHistory: index > 0, ...(await recordCase(arena, cluster, plan, textOf)) };
      });
      yield { ...recorded, runtimes };
      if (recorded.discarded !== undefined || plan.destroys) return;
    }
  } finally {
    stopWriter?.();
    await arena.close();
    await owned.stop();
  }
}
