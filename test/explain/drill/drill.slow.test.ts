/** The drill of each incident recorded on Apache's cluster reproduces it in the simulator. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { reproduce } from '../../../src/api/reproduce.js';
import { runDrill } from '../../../src/api/run-drill.js';
import { reproducingDrill } from '../../../src/explain/drill/drill.js';
import { analyze, filesOf, recordings } from '../diagnosis/recorded.js';

const incidentOf = async (name) => (await analyze(filesOf(name))).incidents[0];

function simulate(drill) {
  const dir = mkdtempSync(join(tmpdir(), 'halab-incident-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, 'incident.yaml'), drill);
  return runDrill(join(dir, 'incident.yaml'), { sim: true });
}

test.each([
  'namenode-died',
  'namenode-stalled-tuned',
  'jvm-pause',
  'host-lost-tuned',
  'zkfc-lost',
  'zk-session-lost',
  'journal-timeout',
  'disk-full',
  'manual-failover',
  'safe-mode',
  'slow-catch-up',
])('%s fails over within a quarter or 2 s of the true duration', async (name) => {
  const { totalMs } = recordings.find((each) => each.name === name).truth;
  const { verdict, failovers } = await simulate(reproducingDrill(await incidentOf(name)));
  expect(verdict).toBe('passed');
  expect(Math.abs(failovers[0].times.totalMs - totalMs)).toBeLessThanOrEqual(Math.max(2000, totalMs / 4));
});

test('the drill of a frozen ZooKeeper leader waits for the session too', async () => {
  const { verdict, failovers } = await simulate(reproducingDrill(await incidentOf('zk-leader-frozen')));
  expect(verdict).toBe('passed');
  expect(failovers[0].times.phases.expire).toBeGreaterThan(15_000);
});

test.each([
  'fence-failed-host-lost',
  'journal-down',
  'journal-storage',
  'name-resolution',
  'edits-gap',
  'zk-auth',
  'no-zkfc',
  'promotion-failed',
])('%s leaves no active NameNode', async (name) => {
  expect(await simulate(reproducingDrill(await incidentOf(name)))).toMatchObject({ verdict: 'passed', failovers: [] });
});

test('a fallback fencing method prevents the incident, so its drill fails', async () => {
  const drill = reproducingDrill(await incidentOf('fence-failed-host-lost'));
  const { verdict, failovers } = await simulate(
    drill.replace('methods: sshfence', 'methods: "sshfence\\nshell(true)"'),
  );
  expect(verdict).toBe('failed');
  expect(failovers).toHaveLength(1);
});

test('a run is compared with the incident, and what differs is reported', async () => {
  const [incident] = (await explain(filesOf('namenode-died-tuned'))).incidents;
  const run = async (changes) => (await reproduce({ ...incident, ...changes })).reproduction;
  expect(await run({})).toMatchObject({ reproduced: true, outcome: 'reproduced', differences: [] });
  expect(await run({ durationMs: 50_000 })).toMatchObject({
    reproduced: false,
    outcome: 'not-reproduced',
    differences: [expect.stringContaining('the real failover took 50s')],
  });
  expect(await run({ to: incident.from })).toMatchObject({ outcome: 'not-reproduced' });
  expect(await run({ obstacle: 'fence-failed', obstacles: ['fence-failed'] })).toMatchObject({
    reproduced: false,
    outcome: 'partly-reproduced',
    differences: ['The repair that ended the real outage is not reproduced.'],
  });
});

test('a fencing command from the logs is not copied', async () => {
  const fencing = [{ method: 'shell', argument: '/opt/power-off.sh', succeeded: true, count: 1, durationMs: 3000 }];
  const drill = reproducingDrill({ ...(await incidentOf('namenode-died')), fencing });
  expect(drill).toContain('shell(sleep 3s; true)');
  expect(drill).not.toContain('power-off');
});

test('an undecided cause is refused', async () => {
  const incident = { ...(await incidentOf('namenode-died')), trigger: 'cannot-tell' };
  expect(() => reproducingDrill(incident)).toThrow('the logs do not decide the cause');
});
