/** A drill in virtual time, at one seed: a simulated cluster of the drill's files, under all checks. */
import { openSimArena, runInSim, type SimArena, type SimCommand } from '../../arena/sim.js';
import { promote } from '../../arena/sim-promote.js';
import type { ArenaListener } from '../../arena/arena.js';
import type { Draft, Drafted } from '../../cluster/plan/draft.js';
import { Violations, type Check } from '../../checks/check.js';
import { dataNodes } from '../../checks/data.js';
import { election } from '../../checks/election.js';
import { ha } from '../../checks/ha.js';
import { qjm } from '../../checks/qjm.js';
import { rolesLive } from '../../checks/roles.js';
import { listenerOf } from '../../checks/watch.js';
import { zabDurability } from '../../checks/zab-durability.js';
import { zabOrder } from '../../checks/zab-order.js';
import { zkSessions } from '../../checks/zk-sessions.js';
import type { Drill } from '../file/drill.js';
import type { RunResult } from '../../report/result.js';
import { runDrill, type RunDrillOptions } from './run.js';
import { checkSimulable } from './runnable.js';
import { metaOf } from './words.js';

export interface SimulatedOptions extends Omit<RunDrillOptions, 'meta' | 'violations' | 'user'> {
  /** Of what cluster-files.ts wrote. */
  readonly drafted: Drafted;
  readonly seed: number;
  readonly repeat: string;
  readonly runCommand: SimCommand;
  readonly listeners?: readonly ArenaListener[];
}

const SET_UP = { settled: 'active', started: 'started', bare: 'nothing' } as const;

/** Rejects LabError of the configuration, or what broke the simulator itself. */
export async function runSimulated(drill: Drill, options: SimulatedOptions): Promise<RunResult> {
  const { drafted, seed, repeat, runCommand, listeners = [], ...rest } = options;
  checkSimulable(drill);
  const violations = new Violations();
  let arena: SimArena | undefined;
  arena = await openSimArena({
    drafted,
    seed,
    setUp: SET_UP[drill.begin],
    runCommand,
    // From the first moment on: what is committed while the cluster is set up is on disks, too.
    listeners: [checking(drafted.draft, violations, () => arena?.clock.nowMs() ?? 0), ...listeners],
  });
  const opened = arena;
  const meta = metaOf(drill, opened.map, { mode: 'sim', seed, repeat });
  const [first, second] = opened.lab.nameNodes;
  const promotes = drill.begin === 'settled' && !opened.map.automaticFailover && second !== undefined;
  try {
    return await runInSim(opened, async () => {
      if (promotes) await promote(opened, first!);
      return runDrill(drill, opened, { ...rest, user: opened.lab.user, meta, violations: () => violations.list });
    });
  } finally {
    await runInSim(opened, () => opened.close());
  }
}

function checking({ hosts }: Draft, { report }: Violations, nowMs: () => number): ArenaListener {
  const of = (kind: string): readonly string[] =>
    hosts
      .flatMap(({ roles }) => roles)
      .filter((role) => role.kind === kind)
      .sort((a, b) => (a.sid ?? 0) - (b.sid ?? 0))
      .map(({ id }) => id);
  const voters = of('zookeeper');
  const checks: readonly Check[] = [
    ha(report, { fencingWorks: false }),
    qjm(of('journalnode').length, new Map(), report),
    election(voters, report),
    zabOrder(voters, report),
    zabDurability(report),
    zkSessions(report),
    dataNodes(report),
    // A role may end with a reason, which a drill's expectations look at; it never throws.
    rolesLive(() => true, report),
  ];
  return listenerOf(checks, nowMs);
}
