/** `halab run --drill` on live labs. */
import { spawn } from 'node:child_process';
import { getEventListeners, once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { testClient } from '../../src/api/client-test.js';
import { strayProcesses } from '../../src/cluster/process/strays.js';
import { isRunning } from '../api/is-running.js';
import { masters, root, run } from '../cluster/lab-fixture.js';

const halab = join(root, 'lab/bin/halab');
const dir = mkdtempSync(join(tmpdir(), 'halab-run-drills-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** Its expectation about the built-in workload would fail if it were kept. */
const drill = join(dir, 'pause.yaml');
writeFileSync(
  drill,
  `drill: pause
title: Both NameNodes pause
lesson: None.
steps: [{pause: namenode, for: 1500ms}]
expect: [{acknowledged: {atLeast: 1}}]
`,
);
const WRITE = 'hdfs dfs -mkdir /$HALAB_DRILL-$HALAB_RUN';
const argsOf = (script, ...more) => ['run', '--drill', drill, ...more, '--topology', masters, '--', 'sh', '-c', script];

test('a client that waits survives, and its stall is reported as JSON and JUnit', async () => {
  const junit = join(dir, 'report.xml');
  const script = `grep -q my-value "$HADOOP_CONF_DIR"/*.xml && ${WRITE}`;
  const { code, out, err } = await run(halab, argsOf(script, '--json', '--junit', junit, '-D', 'my.key=my-value'));
  expect(code, out + err).toBe(0);
  const { survived, drills } = JSON.parse(out);
  expect(survived).toBe(true);
  expect(drills).toMatchObject([{ drill: 'pause', outcome: 'survived', runs: { after: 1, failed: 0 } }]);
  const [{ runs, stallMs, healthyMs, warnings }] = drills;
  expect(runs.before).toBeGreaterThanOrEqual(2);
  expect(runs.during).toBeGreaterThanOrEqual(1);
  expect(stallMs + healthyMs).toBeGreaterThan(1000);
  expect(warnings.join()).not.toContain('The drill expected');
  expect(readFileSync(junit, 'utf8')).toContain(`<property name="pause.stallMs" value="${stallMs}"/>`);
});

test.each([
  ['inconclusive', 1, 'halab status'],
  ['survived', 0, `node -e 'fetch(process.env.HALAB_WEBHDFS.split(",")[0] + "/webhdfs/v1/?op=LISTSTATUS")'`],
])("the command's calls count, and those of probes and steps do not: %s", async (outcome, code, script) => {
  const file = join(dir, 'steps.yaml');
  const steps = '[{run: {command: hdfs dfs -mkdir /step}}, {run: {command: hdfs dfsadmin -safemode get}}]';
  writeFileSync(file, `{drill: steps, title: t, lesson: l, steps: ${steps}, expect: [{failovers: {atMost: 0}}]}`);
  const result = await run(halab, argsOf(script, '--json').with(2, file));
  const error = code === 0 ? null : expect.stringContaining('made no HDFS call');
  expect(JSON.parse(result.out).drills).toMatchObject([{ outcome, error }]);
  expect(result.code).toBe(code);
});

test('a client that gives up fails the drill, and its output is shown', async () => {
  // The script gives up once, on the recorded event. A poll of the status could miss the pause.
  const paused = 'grep -qs RolePaused "$HALAB_DIR"/events/*';
  const script = `if ${paused} && mkdir '${join(dir, 'gave-up')}' 2>/dev/null; then echo gave up >&2; exit 9; fi`;
  const { code, out } = await run(halab, argsOf(script));
  expect(out).toMatch(/Run \d+ exited with code 9 after .* step \d \(.*\n {2}\| gave up\n/);
  expect(out).toMatch(/^pause +failed +\d+\.\d s/m);
  expect(code).toBe(1);
});

test('the advice to expect a failure makes the test pass, and a skipped drill is not run', async () => {
  const args = ['run', '--drill', 'safe-mode', 'lose-host', '--skip', 'lose-host', '--topology', masters];
  const command = ['--', 'sh', '-c', WRITE];
  const first = await run(halab, [...args, ...command]);
  expect(first.code, first.out + first.err).toBe(1);
  const advice = /add: (.*)/.exec(first.out)[1].split(' ');
  const second = await run(halab, [...args, ...advice, '--json', ...command]);
  expect(JSON.parse(second.out)).toMatchObject({
    survived: false,
    passed: true,
    drills: [{ drill: 'safe-mode', outcome: 'failed', expectedToFail: true }],
    skipped: [],
    excluded: ['lose-host'],
  });
  expect(second.code).toBe(0);
});

test('a command that starts more slowly than a hold lasts is still tested against the hold', async () => {
  const file = join(dir, 'short-hold.yaml');
  const steps = '[{hold: safe-mode, for: 3s}]';
  writeFileSync(file, `{drill: short, title: t, lesson: l, steps: ${steps}, expect: [{failovers: {atMost: 0}}]}`);
  // The third run is the first of the drill.
  const { out } = await run(halab, argsOf(`[ $HALAB_RUN != 3 ] || sleep 3; ${WRITE}`, '--json').with(2, file));
  expect(JSON.parse(out).drills).toMatchObject([
    { outcome: 'failed', firstFailure: { output: expect.stringContaining('safe mode') }, warnings: [] },
  ]);
});

test('a drill leaves no listener on the signal, and one without its effect is inconclusive', async () => {
  const file = join(dir, 'harmless.yaml');
  const steps = '[{pause: jn3, for: 1s}]';
  writeFileSync(file, `{drill: harmless, title: t, lesson: l, steps: ${steps}, expect: [{failovers: {atLeast: 9}}]}`);
  const { signal } = new AbortController();
  const result = await testClient(['sh', '-c', WRITE], { drills: [file], topology: masters, env: process.env, signal });
  expect(result).toMatchObject({ passed: false, drills: [{ error: expect.stringContaining('did not take effect') }] });
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});

test('`halab haadmin` and `hdfs haadmin` print the same addresses inside `halab run`', async () => {
  const script = 'for command in halab hdfs; do $command haadmin -getAllServiceState | cut -d" " -f1; done';
  const { out } = await run(halab, ['run', '--topology', masters, '--', 'sh', '-c', script]);
  expect(out).toMatch(/^(127\.[\d.]+:\d+\n127\.[\d.]+:\d+\n)\1$/);
});

test('a command that hangs on a healthy lab times out, and the other drills are skipped', async () => {
  const { code, out } = await run(halab, argsOf('echo waiting; sleep 600', 'clients', '--timeout', '1'));
  expect(out).toMatch(/failed on a healthy lab.*\n {2}Run 1 timed out after .*\n {2}\| waiting\n/);
  expect(out).toMatch(/^pause +inconclusive.*\nkill-active +skipped$/m);
  expect(code).toBe(1);
});

test.each([
  ['SIGINT', [130, null]],
  ['SIGKILL', [null, 'SIGKILL']],
])('%s during a fault leaves no process and no lab', async (signal, exit) => {
  const file = join(dir, signal);
  // The third run is the first of the drill. Its child has no environment that could identify it.
  const script = `[ $HALAB_RUN -lt 3 ] || { env -i sleep 600 & echo "$! $HALAB_DIR" > '${file}'; wait; }`;
  const child = spawn(halab, argsOf(script), { stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  await expect.poll(() => existsSync(file) && readFileSync(file, 'utf8')).toMatch(/\n$/);
  const [, pid, labDir] = /^(\d+) (.*)/.exec(readFileSync(file, 'utf8'));
  expect(isRunning(pid)).toBe(true);
  expect(strayProcesses(labDir).length).toBeGreaterThan(10);
  child.kill(signal);
  expect(await once(child, 'exit')).toEqual(exit);
  await expect.poll(() => [isRunning(pid), strayProcesses(labDir), existsSync(labDir)]).toEqual([false, [], false]);
});

test.each([
  [['--drill', 'kill-activ'], 'did you mean kill-active?'],
  [['--drill', 'client'], 'did you mean clients?'],
  [['--drill', 'formatzk-missing'], 'needs a healthy lab'],
  [['--drill', 'clients', '--timeout', 'soon'], 'Expected a number of seconds'],
  [['--drill', 'clients', '--junit', join(dir, 'missing/report.xml')], '--junit'],
  [['--drill', 'clients', '--dir', join(dir, 'kept')], 'a single drill'],
  [['--drill', 'clients', '--topology', 'nowhere'], '--topology nowhere: no such'],
  [
    ['--drill', 'clients', '--skip', 'safemode'],
    '--skip safemode: not one of the selected drills; did you mean safe-mode?',
  ],
  [['--drill', 'no-active', '--expect-fail', 'safe-mode'], '--drill selects: no-active'],
  [['--drill', 'no-active', '--skip', 'no-active'], 'leaves no drill'],
  [['--json'], '--json requires --drill'],
])('usage error %$ exits with code 2', async (args, message) => {
  expect(await run(halab, ['run', ...args, '--', 'true'])).toEqual({
    code: 2,
    out: '',
    err: expect.stringContaining(message),
  });
});
