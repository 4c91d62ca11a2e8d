/** A drill that is saved from a simulation gives the same outcome with other seeds, and on a live lab. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { parseDrill } from '../../../src/drill/file/drill.js';
import { runDrill } from '../../../src/index.js';
import { LabFixture, masters, root, run as runProgram } from '../../cluster/lab-fixture.js';
import { anyCommand, open, perform, play, wait } from './session.js';

const lab = new LabFixture();
afterAll(() => lab.end());

const halab = (words, lines = []) =>
  runProgram(join(root, 'lab/bin/halab'), words, { XDG_STATE_HOME: lab.home }, lines.join('\n'));

test('a drill has the actions up to the present, expects what was seen, and reports what it leaves out', async () => {
  const source = await open({ profile: 'fast' });
  expect(() => source.drill({ name: 'd' })).toThrow('There is no action to save yet.');
  await perform(source, [3000, 'kill nn9', 'kill active', 2000, 'net unresolve m3 --from nn1', 'kill zk-leader', 1500]);
  await perform(source, ['start zk3', 'writer start', 'hdfs dfs -ls $HOME', 1500, 'kill jn1']);
  await play(source, 'back');
  const { text, notes } = source.drill({ name: 'd', profile: 'fast' });
  expect(notes).toEqual([expect.stringMatching(/cannot express the command .*HOME/), expect.stringMatching(/writer/)]);
  for (const note of notes) expect(text).toContain(`# ${note}`);
  const { steps, expectations } = parseDrill(text, 'd.yaml');
  expect(steps).toMatchObject([
    { when: { atMs: 2000 }, action: { does: 'kill', targets: ['nn1'] } },
    {
      when: { claim: { event: 'BecameActive', role: 'nn2' } },
      action: { does: 'fault', fault: { type: 'unresolved', from: ['nn1'], to: ['m3'] } },
    },
    { action: { does: 'kill', targets: ['zk-leader'] }, as: 'zk3' },
    { when: { plusMs: 1501 }, action: { does: 'start', targets: ['$zk3'] } },
  ]);
  expect(expectations).toMatchObject([
    { claim: { event: 'BecameActive', role: 'nn2' }, after: 'step-1', timing: { holds: 'within' } },
    { claim: { event: 'BecameActive' }, after: 'step-4', timing: { holds: 'never' } },
    {
      claim: {
        states: [
          { target: 'nn1', is: 'down' },
          { target: 'nn2', is: 'active' },
        ],
      },
    },
  ]);
});

test('a drill saved from random actions passes with another seed', async () => {
  const file = join(lab.home, 'random.yaml');
  const steps = fc.array(fc.tuple(anyCommand, fc.constantFrom(8000, 12_000)), { minLength: 1, maxLength: 3 });
  const property = fc.property(steps, async (actions) => {
    const source = await open({ profile: 'fast' });
    for (const [command, pauseMs] of [[['kill', 'dn3'], 100], ...actions]) {
      void source.run(command);
      await source.arrived();
      await wait(source, pauseMs);
    }
    const { text } = source.drill({ name: 'random', profile: 'fast' });
    writeFileSync(file, text);
    const { verdict, error, expectations } = await runDrill(file, { sim: true, seed: 2 });
    expect(verdict, `${text}${error} ${JSON.stringify(expectations.filter(({ held }) => !held))}`).toBe('passed');
  });
  await fc.assert(property, { numRuns: Number(process.env.SIM_DASH_RUNS ?? 2), seed: 1, endOnFailure: true });
}, 600_000);

test('a saved drill has the same failovers on a live lab', async () => {
  const file = join(lab.home, 'my drill.yaml');
  const lines = ['kill active', 'goto +1s', 'start nn1', 'goto +3s', 'haadmin -failover nn2 nn1', 'goto +2s'];
  lines.push('pause active', 'goto +6s', `save '${file}'`);
  const simulated = await halab(['dash', '--sim', masters], lines);
  expect(simulated).toMatchObject({ code: 0, out: expect.stringContaining('Run it live: halab drill run') });
  const promoted = [...simulated.out.matchAll(/(nn\d) +STANDBY -> ACTIVE/g)].map(([, role]) => role);
  expect(promoted).toEqual(['nn2', 'nn1', 'nn2']);

  const live = await runDrill(file, { env: { ...process.env, XDG_STATE_HOME: lab.home } });
  expect(live.expectations.filter(({ held }) => !held)).toEqual([]);
  expect(live).toMatchObject({ mode: 'live', verdict: 'passed' });
  expect(live.failovers.map(({ to }) => to)).toEqual(promoted);

  // The expectations can fail: without its fault, the drill does.
  const text = readFileSync(file, 'utf8');
  writeFileSync(file, text.replace('pause: [nn1]', 'pause: [jn1]'));
  expect((await runDrill(file, { sim: true })).verdict).toBe('failed');
}, 600_000);

test('a shaped cluster is saved with its files, and no file is overwritten', async () => {
  const file = join(lab.home, 'shaped.yaml');
  const shape = ['--namenodes', '3', '--datanodes', '0', '--set', 'ipc.client.connect.retry.interval=3000'];
  const saved = await halab(
    ['dash', '--sim', ...shape],
    ['kill active', 'goto +9s', `save ${file}`, 'kill jn1', `save ${file}`],
  );
  expect(saved).toMatchObject({ code: 1, err: expect.stringContaining(`${file} already exists`) });
  expect(readFileSync(file, 'utf8')).not.toContain('jn1');
  expect(existsSync(join(lab.home, 'shaped-cluster/topology.yaml'))).toBe(true);
  const result = await runDrill(file, { sim: true, seed: 5 });
  expect(result.verdict).toBe('passed');
  expect(result.hosts.flatMap(({ roles }) => roles.filter(({ kind }) => kind === 'namenode'))).toHaveLength(3);
  expect(result.failovers[0].times.totalMs).toBeGreaterThan(3000);
}, 600_000);

test('with manual failover, the drill first promotes a NameNode', async () => {
  const file = join(lab.home, 'manual.yaml');
  const lines = [
    'writer start',
    'kill active',
    'haadmin -transitionToActive --forceactive nn2',
    'goto +2s',
    `save ${file}`,
  ];
  const saved = await halab(['dash', '--sim', masters, '--manual-failover'], lines);
  expect(saved).toMatchObject({ code: 0, out: expect.stringContaining('cannot express a writer') });
  const { verdict, error, failovers } = await runDrill(file, { sim: true });
  expect({ verdict, error }).toEqual({ verdict: 'passed', error: undefined });
  expect(failovers.at(-1)).toMatchObject({ from: 'nn1', to: 'nn2' });
}, 600_000);
