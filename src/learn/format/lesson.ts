/** Loads a simulated lesson. lab/guide/lesson-format.md documents the format. */
import { LabError } from '../../base/errors.js';
import { isProgressEvent } from '../../base/events.js';
import { nearestWord } from '../../base/nearest.js';
import { EVENT_NAMES } from '../../drill/file/event-fields.js';
import { attempt, refuse, refuseWord, within, type Place } from '../../drill/file/reading.js';
import { listOf, may, must, object, turned } from '../../drill/file/shape.js';
import { count } from '../../drill/file/words.js';
import type { ClusterPlan, ClusterShape } from '../engine/stage.js';
import type { Closing, LessonInfo } from '../types.js';
import { HEADER, readLessonFile, text, valueAt } from './file.js';
import { isWait, names, scriptStep, type ScriptStep } from './step.js';

export interface Lesson {
  readonly info: LessonInfo;
  readonly cluster: ClusterPlan;
  readonly clusterLine: number;
  readonly seed: number;
  readonly hide: readonly string[];
  readonly setup: readonly ScriptStep[];
  readonly steps: readonly ScriptStep[];
  readonly closing: Closing;
}

/** Loaded on demand, so that a ZooKeeper lesson does not wait for the HDFS code. */
const CLUSTERS: Partial<Record<LessonInfo['kind'], () => Promise<ClusterShape>>> = {
  zookeeper: async () => (await import('../zookeeper/cluster.js')).zooKeeperCluster,
  hdfs: async () => (await import('../hdfs/cluster.js')).hdfsCluster,
};

const BODY = {
  seed: may(count(0), 'The seed of the simulator. Default: 1.'),
  hide: may(names, 'Types and protocols to hide, in what-ifs too.'),
  setup: may(listOf(scriptStep), 'Steps that lead to the starting state and are not shown.'),
  steps: must(listOf(scriptStep), 'The lesson.'),
  closing: must(
    object('a mapping with say and commands', {
      say: must(text, 'What to look for.'),
      commands: must(names, 'Shell commands. They are displayed and never run.'),
    }),
    'How to see the same thing on live processes.',
  ),
} as const;

/** The names that the engine adds to those of a cluster's decoders. */
const ENGINE_NAMES = ['tcp', 'close', 'refused', 'timeout', 'event', 'result'];

function checkTypes(
  { message, event, hide = [], show = [] }: Partial<ScriptStep>,
  plan: ClusterPlan,
  place: Place,
): void {
  const check = (words: readonly string[], allowed: readonly string[]): void => {
    for (const word of words) {
      if (allowed.includes(word) || isProgressEvent({ type: word })) continue;
      const near = nearestWord(word, allowed);
      const problem = `unknown type ${word}${near === undefined ? '' : `; did you mean ${near}?`}`;
      attempt(() => refuse(place, undefined, problem, 'See lab/guide/lesson-format.md for the types.'));
    }
  };
  if (event !== undefined) check([event.type], EVENT_NAMES);
  if (plan.messageNames === undefined) return;
  const names = [...plan.messageNames, ...ENGINE_NAMES];
  if (message !== undefined) check([message.type], names);
  check([...hide, ...show], [...names, ...EVENT_NAMES]);
}

function checkNames(step: ScriptStep, { nodes, others = [] }: ClusterPlan, place: Place): void {
  const check = (used: readonly (string | undefined)[], allowed: readonly string[]): void => {
    for (const word of used)
      if (word !== undefined && !allowed.includes(word))
        attempt(() => refuseWord(place, undefined, { kind: 'node', word }, allowed));
  };
  const { message, event, log, result, run, expect = [] } = step;
  const all = [...nodes, ...others];
  check([message?.from, message?.to, ...expect.map(([node]) => node)], nodes);
  check([event?.on, log?.on, result?.on, run?.on], all);
  check([step.start, step.kill, step.pause, step.resume, step.losePower, step.restorePower].flat(), all);
  const fault = step.net ?? step.disk;
  if (fault !== undefined) check('on' in fault ? fault.on : [...fault.from, ...fault.to], [...all, '*']);
}

function checkScript({ cluster, setup, steps }: Lesson, top: Place): void {
  for (const step of [...setup, ...steps]) {
    const place = { ...top, line: step.line };
    const report = (message: string, remedy: string): void => attempt(() => refuse(place, undefined, message, remedy));
    const inSetup = setup.includes(step);
    const canRepeat = (isWait(step) && step.wait === undefined) || (inSetup && step.run !== undefined);
    checkNames(step, cluster, place);
    checkTypes(step, cluster, place);
    if (inSetup && step.say !== undefined)
      report('setup steps are not shown', 'Remove `say`, or move the step to `steps`.');
    if (step.count !== undefined && !canRepeat)
      report('count has no effect here', 'Use it with message, event, log or result, or with run in setup.');
    if (step === steps.at(-1) && step.say === undefined) report('the last step has no narration', 'Add `say`.');
  }
}

/** Rejects with LabError `BAD_LESSON`, or `USAGE` for a live lesson. */
export async function parseLesson(info: LessonInfo, source: string): Promise<Lesson> {
  const { file } = info;
  const clusterShape = await CLUSTERS[info.kind]?.();
  if (clusterShape === undefined)
    throw new LabError('USAGE', `${file}: a ${info.kind} lesson does not run in the simulator`, {
      remedy: 'Open it with `halab learn` in a terminal.',
    });
  const located = turned(clusterShape, (cluster, { line }) => ({ cluster, clusterLine: line }));
  const whole = object('a lesson', { ...HEADER, cluster: must(located, 'The starting state.'), ...BODY });
  const shape = turned(
    whole,
    ({ cluster, seed = 1, hide = [], setup = [], steps, closing: { say, commands } }, place, node) => {
      const lesson: Lesson = { info, ...cluster, seed, hide, setup, steps, closing: { text: say, commands } };
      checkScript(lesson, place);
      checkTypes({ hide }, lesson.cluster, within(place, 'hide', valueAt(node, 'hide')));
      return lesson;
    },
  );
  return readLessonFile(file, shape, source);
}
