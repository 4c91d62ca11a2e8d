/** Runs a drill on a lab that is already running, and leaves it running. */
import type { Arena } from '../arena/arena.js';
import { openLiveArena } from '../arena/live.js';
import { mappedRoles } from '../base/cluster-map.js';
import { LabError, messageOf } from '../base/errors.js';
import type { Configuration } from '../config/hadoop/contract.js';
import { chosenProfile, envOf, labSeenBy, type Lab } from '../cluster/plan/plan.js';
import { userName } from '../cluster/plan/surroundings.js';
import { labCommand } from '../cluster/state/lab-command.js';
import { inTurn } from '../cluster/take-turns.js';
import { mayDestroyData } from '../drill/destructive.js';
import { isBundledCluster, type Drill } from '../drill/file/drill.js';
import { rejoinQuorum, removeWrites, restart } from '../drill/kill-active/restore.js';
import { checkRunnable } from '../drill/runner/runnable.js';
import { stepText } from '../drill/runner/words.js';
import { rolesOf } from '../observe/cluster-state.js';
import type { RunResult } from '../report/result.js';
import { runRecorded, type LiveOptions } from './drill-live.js';
import { shownHadoopValue } from '../config/hadoop/shown.js';
import { replacedInLab } from '../cluster/replaced-by-profile.js';

interface ExistingOptions extends LiveOptions {
  readonly nameservice?: string | undefined;
  /** Called before the first step, with the steps that may destroy data. It rejects to cancel the run. */
  readonly confirm: (steps: readonly string[]) => Promise<void>;
}

const ANSWER_LIMIT_MS = 10_000;

/** Waits for its turn. Rejects LabError before anything is changed if the drill cannot run on this lab. */
export function runOnExisting(drill: Drill, lab: Lab, options: ExistingOptions): Promise<RunResult> {
  const { notice, signal } = options;
  return inTurn(lab, `the drill ${drill.name}`, { notice, signal }, (current) => runAlone(drill, current, options));
}

async function runAlone(drill: Drill, lab: Lab, options: ExistingOptions): Promise<RunResult> {
  const { notice } = options;
  const profile = chosenProfile(lab.plan);
  const { nameservice, source, name } = labSeenBy(lab, options.nameservice).plan;
  if (drill.begin !== 'settled')
    throw new LabError('USAGE', `${drill.file}: begin: ${drill.begin}: this drill needs a new lab`, {
      remedy: 'Run it without --existing.',
    });
  checkRunnable(drill, labSeenBy(lab, options.nameservice).plan);
  const arena = openLiveArena(lab, { nameservice, polls: true });
  const running = mappedRoles(arena.map).flatMap(({ id }) => (arena.isRunning(id) ? id : []));
  if (running.length === 0)
    throw new LabError('NOT_RUNNING', `lab ${name} is not running`, {
      remedy: `Start it with \`${labCommand(lab, 'up')}\`.`,
    });
  const missing = await unavailableRoles(lab, nameservice);
  if (missing.length > 0)
    throw new LabError('NOT_READY', `The drill needs every role, but these do not respond: ${missing.join(', ')}`, {
      remedy: `Nothing was changed. \`${labCommand(lab, 'status')}\` shows the stopped roles and the faults.`,
    });
  const differences = differencesOf(drill, await arena.configuration());
  if (drill.profile !== profile && (drill.namesProfile || isBundledCluster(drill.topology)))
    differences.unshift(`profile ${drill.profile} (the lab has ${profile})`);
  if (differences.length > 0) {
    const written = `The drill was written for ${differences.join('; ')}.`;
    notice(`warning: the lab keeps its own settings, so expectations may fail. ${written}`);
  }
  const faults = arena.faults().map(({ id }) => id);
  if (faults.length > 0) notice(`warning: the lab is healed after the drill, which also ends ${faults.join(', ')}`);
  const destructive = drill.steps.filter(mayDestroyData);
  if (destructive.length > 0) await options.confirm(destructive.map((step) => `line ${step.line}: ${stepText(step)}`));

  const applied: Drill = {
    ...drill,
    profile,
    replacedByProfile: replacedInLab(lab.plan),
    topology: { kind: 'named', name: source },
    overrides: { hadoop: [], zoo: [], unset: [] },
  };
  const path = `/halab-drill-${arena.clock.wallMs().toString(36)}`;
  const user = userName(envOf(lab));
  try {
    return await runRecorded(applied, arena, { ...options, path });
  } finally {
    await restore(arena, running, user).catch((error: unknown) =>
      notice(`warning: the lab was not fully restored: ${messageOf(error)}`),
    );
    await removeWrites(arena, drill.workload, { path, user, say: notice });
    await arena.close();
  }
}

async function unavailableRoles(lab: Lab, nameservice: string): Promise<readonly string[]> {
  const state = await openLiveArena(lab, { nameservice }).observe({ timeoutMs: ANSWER_LIMIT_MS });
  return rolesOf(state).flatMap(({ id, answers, detail }) => (answers ? [] : `${id} (${detail})`));
}

const shown = (key: string, value: string | undefined): string | undefined => value && shownHadoopValue(key, value);

function differencesOf({ overrides, topology }: Drill, conf: Configuration): string[] {
  const hadoop = [...overrides.hadoop, ...overrides.unset.map((key) => [key, undefined] as const)];
  return [
    ...(topology.kind === 'counted' ? ['a topology of its own'] : []),
    ...hadoop
      .filter(([key, value]) =>
        value === undefined ? conf.sourceOf(key) !== 'default' && conf.get(key) !== undefined : conf.get(key) !== value,
      )
      .map(
        ([key, value]) => `${key} ${shown(key, value) ?? 'unset'} (the lab has ${shown(key, conf.get(key)) ?? 'none'})`,
      ),
    ...overrides.zoo.map(([key, value]) => `${key} ${shown(key, value)} in zoo.cfg (not compared)`),
  ];
}

/** An interrupted drill, or one with `heal: false`, leaves its faults behind. */
async function restore(arena: Arena, running: readonly string[], user: string): Promise<void> {
  await arena.heal();
  await restart(arena, running);
  const behind = rolesOf(await arena.observe()).filter(({ id, inSync }) => inSync === false && running.includes(id));
  await rejoinQuorum(
    arena,
    behind.map(({ id }) => id),
    user,
  );
}
