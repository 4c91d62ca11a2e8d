/** Runs the plan of a rehearsal as a drill on a lab that is up, and reports each step. */
import type { Arena } from '../../arena/arena.js';
import { assert } from '../../base/errors.js';
import type { ClusterSource } from '../../cluster/cluster-files.js';
import { envOf } from '../../cluster/plan/plan.js';
import { userName } from '../../cluster/plan/surroundings.js';
import type { Drill } from '../../drill/file/drill.js';
import { callStep, type Step } from '../../drill/file/steps.js';
import { runDrill } from '../../drill/runner/run.js';
import { metaOf } from '../../drill/runner/words.js';
import type { Clients } from '../../drill/runner/workload.js';
import type { RunbookFile } from '../file.js';
import type { Stage } from './perform.js';
import type { Entry, Plan } from './plan.js';
import { type Rehearsal, type RehearsedStep, rehearsalOf } from './result.js';
import { StepLog } from './step-log.js';
import { UpgradeMeasure } from './upgrade/measure.js';

export interface RunOptions {
  readonly source: ClusterSource;
  /** The command that repeats the rehearsal. */
  readonly repeat: string;
  readonly onStep?: ((step: RehearsedStep) => void) | undefined;
  readonly onStepDone?: ((step: RehearsedStep) => void) | undefined;
  /** Receives what the runbook's script prints. */
  readonly onScriptOutput?: ((host: string, line: string) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Nothing is healed at the end, so whatever works then is the runbook's doing. */
export async function runRehearsal(
  file: RunbookFile,
  plan: Plan,
  stage: Stage,
  arena: Arena,
  options: RunOptions,
): Promise<Rehearsal> {
  const { source, repeat, signal } = options;
  let clients: Clients | undefined;
  const measure = stage.upgrade && new UpgradeMeasure(stage.upgrade, stage.whole, arena.clock);
  const log = new StepLog(arena.clock, {
    onStep(step) {
      measure?.begun(step);
      options.onStep?.(step);
    },
    onOutput: (host, line) => options.onScriptOutput?.(host, line),
    onStepDone(step) {
      measure?.done(step);
      options.onStepDone?.(step);
    },
  });
  const entries = plan(() => {
    assert(clients !== undefined, 'the writer has begun');
    return clients;
  }, log);
  let isSkipped = false;
  const stepOf = ({ work }: Entry): Step =>
    'action' in work
      ? work
      : callStep({
          ...work,
          async perform(running) {
            if (!isSkipped) log.ended({ result: await work.perform(running) });
          },
        });
  const drill: Drill = {
    ...source,
    title: file.runbook.title,
    lesson: file.runbook.rehearsal,
    seed: undefined,
    begin: 'settled',
    // The patient client repeats a call after 2 s, and Hadoop answers a repeated mkdirs before the edit is durable.
    workload: { hdfs: { lanes: 1, everyMs: 100, client: 'configured' }, files: undefined, ensemble: undefined },
    steps: entries.map(stepOf),
    expectations: [],
    lengthMs: 0,
    heals: false,
  };
  const result = await runDrill(drill, arena, {
    signal,
    ...(stage.upgrade && { path: stage.upgrade.writerPath }),
    journalNodes: stage.cast.journalnodes.length,
    user: userName(envOf(stage.lab)),
    meta: metaOf(drill, arena.map, { mode: 'live', repeat }),
    supervisor: {
      before: await arena.observe(),
      async mayBegin(_step, running) {
        clients = running;
        return log.done.every(({ error }) => error === undefined);
      },
      restore: async () => {},
    },
    onStep(text, index) {
      const { part = 'proof', work, hasSteps } = entries[index] ?? {};
      const own = work === undefined || 'action' in work ? undefined : work;
      isSkipped = own?.isSkipped?.() ?? false;
      log.enter(index);
      if (!isSkipped && !hasSteps) log.begun({ part, text, expanded: own?.expanded?.() });
    },
    onStepDone: ({ error }) => log.ended({ error }),
  });
  const rehearsal = rehearsalOf(file.runbook.id, { ...result, steps: log.inPlaceOf(result.steps) }, log.done);
  return measure === undefined ? rehearsal : { ...rehearsal, upgrade: measure.report(file.runbook, result, clients) };
}
