/** `predict --measure`: runs each predicted failure once, in a private lab of its own. No script of the user's runs. */
import { openLiveArena, type LiveArena } from '../arena/live.js';
import { controllerOf, mappedRoles, type MappedRole } from '../base/cluster-map.js';
import { LabError } from '../base/errors.js';
import { envOf } from '../cluster/plan/plan.js';
import { releaseTextsOf } from '../cluster/plan/releases.js';
import { limitOf } from '../cluster/plan/runtime-traits.js';
import { userName } from '../cluster/plan/surroundings.js';
import { isSettled, rolesOf } from '../observe/cluster-state.js';
import { failureOf } from '../predict/failure.js';
import { found } from '../predict/found.js';
import { measure } from '../predict/measure.js';
import { waitText } from '../predict/output/words.js';
import type { PredictListener } from '../predict/predict.js';
import { errorOf, type Predicted, type Report } from '../predict/prediction.js';
import type { Answer } from '../predict/runs.js';
import type { Stage } from '../predict/stage.js';
import { waitOf } from '../predict/wait.js';
import { openPrivateLab, type PrivateLab } from './private-lab.js';
import type { PredictOptions } from './run-types.js';
import { defaultEnvironment } from './start-lab.js';

const POLL_MS = 500;

async function stageOf(arena: LiveArena, signal: AbortSignal | undefined): Promise<Stage> {
  const look = async (): Promise<Stage | undefined> => {
    signal?.throwIfAborted();
    const state = await arena.observe();
    const [active, standby, leader] = ['ACTIVE', 'STANDBY', 'leader'].map((wanted): MappedRole | undefined => {
      const seen = rolesOf(state).find(({ haState, mode }) => (haState ?? mode) === wanted);
      return mappedRoles(arena.map).find(({ id }) => id === seen?.id);
    });
    if (!isSettled(state) || active === undefined || standby === undefined) return undefined;
    const zkfc = arena.map.automaticFailover ? controllerOf(arena.map, active.id) : undefined;
    return {
      arena,
      user: userName(envOf(arena.lab)),
      active,
      standby,
      zkfc,
      ensemble: undefined,
      leader: () => leader,
    };
  };
  const stage = await found(arena.clock, limitOf(arena.lab.plan, 'startMs'), look, POLL_MS);
  if (stage === undefined) throw new LabError('NOT_READY', 'the lab did not get an active and a standby NameNode');
  return stage;
}

async function answerOf(
  owned: PrivateLab,
  { failure, outcome }: Predicted,
  { nameservice, signal }: PredictOptions,
  onStarted: () => void,
): Promise<Answer> {
  const arena = openLiveArena(owned.lab, { nameservice, polls: true });
  try {
    await owned.start({ wait: 'active', promotes: true, limitMs: limitOf(owned.lab.plan, 'drillUpMs'), signal });
    const stage = await stageOf(arena, signal);
    onStarted();
    const pauseMs = failureOf(failure).measured === 'pause' ? outcome.total?.most : undefined;
    return { sample: await measure(stage, failureOf(failure), { limitMs: outcome.limitMs, pauseMs, signal }) };
  } catch (error) {
    signal?.throwIfAborted();
    if (!(error instanceof LabError)) throw error;
    return { error: { text: error.message, ...(error.remedy !== undefined && { remedy: error.remedy }) } };
  } finally {
    await arena.close();
  }
}

/** Rejects LabError if no lab can be made of the files, or a release is not available. */
export async function withMeasurements(report: Report, options: PredictOptions & PredictListener): Promise<Report> {
  const { profile, config, zoo, zookeeper, signal, onMeasure = () => {} } = options;
  // A line such as 3.5 selects defaults. A lab needs the release that they were taken from.
  const hadoop = /^\d+\.\d+$/.test(options.hadoop ?? '') ? report.hadoop : options.hadoop;
  const predicted: Predicted[] = [];
  let measuredOn: string | undefined;
  for (const row of report.predicted) {
    const say = (text: string): void =>
      onMeasure(`measuring ${predicted.length + 1} of ${report.predicted.length}, ${row.failure}: ${text}`);
    say('starting a lab');
    const owned = await openPrivateLab({
      ...{ topology: report.source, profile, shape: { config, zoo }, runtimes: { hadoop, zookeeper }, signal },
      ...{ env: defaultEnvironment(), consent: { mode: 'stub', warn: () => {} }, onProgress: onMeasure },
    });
    measuredOn = releaseTextsOf(owned.lab.plan).join(' and ') || "halab's own roles";
    const onStarted = (): void => say(`injecting the failure, predicted ${waitText(row.withoutWrites)}`);
    const within = { ...options, nameservice: report.nameservice };
    const answer = await answerOf(owned, row, within, onStarted).finally(owned.stop);
    say(waitText(waitOf(answer)));
    predicted.push({ ...row, measured: waitOf(answer), measureError: errorOf([answer]) });
  }
  return { ...report, predicted, measuredOn };
}
