/** Runs a runbook as a drill on a lab that is up: the cause, the printed steps, and the proof. */
import type { Arena } from '../../arena/arena.js';
import { assert } from '../../base/errors.js';
import type { ClusterSource } from '../../cluster/cluster-files.js';
import { envOf } from '../../cluster/plan/plan.js';
import { userName } from '../../cluster/plan/surroundings.js';
import type { Drill } from '../../drill/file/drill.js';
import { callStep, type Step } from '../../drill/file/steps.js';
import { runDrill } from '../../drill/runner/run.js';
import { whyRefused } from '../../drill/runner/runnable.js';
import { metaOf } from '../../drill/runner/words.js';
import type { Clients } from '../../drill/runner/workload.js';
import type { RehearsalStep, RunbookFile } from '../file.js';
import { SECTIONS } from '../runbook.js';
import { actionsOf, type Stage } from './perform.js';
import { proofActions, WRITE_FILE } from './proof.js';
import { type Rehearsal, type RehearsalPart, type RehearsedStep, rehearsalOf } from './result.js';

export interface RunOptions {
  readonly source: ClusterSource;
  /** The command that repeats the rehearsal. */
  readonly repeat: string;
  readonly onStep?: ((step: RehearsedStep) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

function partsOf({ runbook, scenario }: RunbookFile, stage: Stage, clients: () => Clients): [RehearsalPart, Step][] {
  const compile = (steps: readonly RehearsalStep[]): readonly Step[] =>
    steps.flatMap((step) => ('kind' in step ? actionsOf(step, stage).map(callStep) : [step]));
  const part = (name: RehearsalPart, steps: readonly Step[]): [RehearsalPart, Step][] =>
    steps.map((step) => [name, step]);
  const isRefused = scenario.cause.some((step) => !('kind' in step) && whyRefused(step.action, [], stage.lab.plan));
  const cause = (isRefused ? scenario.causeOnApache : undefined) ?? scenario.cause;
  return [
    ...part('cause', compile([WRITE_FILE, ...cause])),
    ...SECTIONS.flatMap((section) => part(section, compile(runbook[section]))),
    ...part('proof', compile(scenario.proof)),
    ...part('proof', proofActions(scenario, stage, clients).map(callStep)),
  ];
}

/** Nothing is healed at the end, so whatever works then is the runbook's doing. */
export async function runRehearsal(
  file: RunbookFile,
  stage: Stage,
  arena: Arena,
  options: RunOptions,
): Promise<Rehearsal> {
  const { source, repeat, onStep, signal } = options;
  let clients: Clients | undefined;
  let hasFailed = false;
  const entries = partsOf(file, stage, () => {
    assert(clients !== undefined, 'the writer has begun');
    return clients;
  });
  const parts = entries.map(([part]) => part);
  const drill: Drill = {
    ...source,
    title: file.runbook.title,
    lesson: file.runbook.rehearsal,
    seed: undefined,
    begin: 'settled',
    // The patient client repeats a call after 2 s, and Hadoop answers a repeated mkdirs before the edit is durable.
    workload: { hdfs: { lanes: 1, everyMs: 100, client: 'configured' }, files: undefined, ensemble: undefined },
    steps: entries.map(([, step]) => step),
    expectations: [],
    lengthMs: 0,
    heals: false,
  };
  const result = await runDrill(drill, arena, {
    signal,
    journalNodes: stage.cast.journalnodes.length,
    user: userName(envOf(stage.lab)),
    meta: metaOf(drill, arena.map, { mode: 'live', repeat }),
    supervisor: {
      before: await arena.observe(),
      async mayBegin(_step, running) {
        clients = running;
        return !hasFailed;
      },
      restore: async () => {},
    },
    onStep: (text, index) => onStep?.({ part: parts[index] ?? 'proof', text }),
    onStepDone({ error }) {
      hasFailed ||= error !== undefined;
    },
  });
  return rehearsalOf(file.runbook.id, result, parts);
}
