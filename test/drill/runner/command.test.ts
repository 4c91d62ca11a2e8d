/** The keys `shell`, `env` and `timeout` of a `run` step. */
import { expect, test } from 'vitest';
import { mayDestroyData } from '../../../src/drill/destructive.js';
import { parseDrill } from '../../../src/drill/file/drill.js';
import { runDrill } from '../../../src/drill/runner/run.js';
import { checkSimulable } from '../../../src/drill/runner/runnable.js';
import { inSmallCluster } from '../../small-cluster.js';

const line = 'hdfs haadmin -help "a  b" | tee $OLD';
const drill = parseDrill(
  `{drill: d, title: t, lesson: l, workload: {hdfs: {every: 500ms}}, expect: [{failovers: {atMost: 0}}],
    steps: [{run: {command: '${line}', shell: true, env: {OLD: $active}, timeout: 1s}}]}`,
  'd.yaml',
);

test('bash gets the line as written and the variables, and the timeout fails the step', () =>
  inSmallCluster({}, async ({ arena }) => {
    arena.command = (argv, { env, signal }) =>
      new Promise((resolve) => {
        signal.onabort = () => resolve({ exitCode: 137, stdout: argv.at(-1), stderr: env.OLD });
      });
    expect(await runDrill(drill, arena, { user: arena.lab.user, meta: {} })).toMatchObject({
      verdict: 'failed',
      steps: [{ error: `${line} did not exit within 1 s: ${line} / nn1` }],
    });
  }));

test('a shell line is never known to be harmless, and cannot be simulated', () => {
  expect(mayDestroyData(drill.steps[0])).toBe(true);
  expect(() => checkSimulable(drill)).toThrow('the simulator has no shell');
});
