/** Drills on the simulated cluster: they see what happens there, they can fail, and a seed repeats a run. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { simCommand } from '../../../src/api/sim-commands.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { writeClusterFiles } from '../../../src/cluster/cluster-files.js';
import { parseDrill } from '../../../src/drill/file/drill.js';
import type { RunResult } from '../../../src/report/result.js';
import { runSimulated } from '../../../src/drill/runner/simulated.js';

const dir = mkdtempSync(join(tmpdir(), 'halab-test-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));
let count = 0;

async function run(body: string, seed = 3): Promise<RunResult> {
  const drill = parseDrill(`drill: d\ntitle: t\nlesson: l\n${body}`, join(dir, 'd.yaml'));
  const drafted = await draftPlan(writeClusterFiles(drill, join(dir, String(++count))));
  return runSimulated(drill, { drafted, seed, repeat: '', runCommand: simCommand });
}

const KILL = `steps:
  - {name: blow, at: 500ms, kill: active, for: 2s}
  - {after: {state: {cluster: settled}}, run: {command: hdfs haadmin -getServiceState $standby, stdout: active}}
expect:
  - {event: BecameActive, role: $standby, within: 2s}
`;

test('a failover, a command, and nothing lost; the same seed gives the same run', async () => {
  const first = await run(KILL);
  expect(first).toMatchObject({ verdict: 'passed', mode: 'sim', seed: 3, client: { lost: [], failed: 0 } });
  expect(first.failovers).toHaveLength(1);
  expect(first.explanation[0]).toMatch(/^At 50\d ms: kill active for 2 s/);
  expect(await run(KILL)).toEqual(first);
});

test('what does not come fails the drill, with what was seen instead', async () => {
  const result = await run(
    'config: {hadoop: {dfs.ha.fencing.methods: shell(/bin/false)}}\n' +
      'steps:\n  - {at: 500ms, kill: active}\n' +
      'expect:\n  - {state: {$standby: active}, within: 2s}\n  - {outage: {atMost: 1s}}\n' +
      '  - {event: FencingFailed, where: {target: $active}, within: 2s}\n',
  );
  expect(result.verdict).toBe('failed');
  expect(result.expectations.map(({ held }) => held)).toEqual([false, false, true]);
  expect(result.expectations[0]!.detail).toMatch(/is standby/);
  expect(result.explanation.join(' ')).toMatch(/No other NameNode can become active until nn\d is fenced/);
});

test('hundreds of files that were given up are all recovered in the time that the judgement has', async () => {
  const result = await run(
    'workload: {files: {every: 20ms}}\nsteps:\n  - {kill: datanode, for: 4s}\n' +
      'expect:\n  - {outage: {atLeast: 3s}, of: files}\n',
  );
  expect(result).toMatchObject({ verdict: 'passed', client: { lost: [] } });
  expect(result.client!.failed).toBeGreaterThan(150);
});

test('a role that ends while it is started breaks the drill, unless the drill expects it to end', async () => {
  const steps = 'steps:\n  - {stop: nn2}\n  - {wipe: nn2}\n  - {name: back, start: nn2}\n';
  const expecting = (what: string) => run(`${steps}expect:\n  - {${what}, after: back, within: 2s}\n`);
  expect(await expecting('state: {nn1: active}')).toMatchObject({ verdict: 'broken' });
  expect(await expecting('ends: nn1')).toMatchObject({ verdict: 'broken' });
  expect(await expecting('ends: nn2, code: 1')).toMatchObject({ steps: [{}, {}, { doneMs: expect.any(Number) }] });
  expect(await expecting('ends: nn2, code: 7')).toMatchObject({ expectations: [{ held: false }] });
});

test('a hard-wired client is told so', async () => {
  const result = await run(
    'workload: {hdfs: {client: $standby, every: 200ms}}\nsteps:\n  - {wait: 500ms}\n' +
      'expect:\n  - {error: /standby/i, within: 1s, after: start}\n',
  );
  // It cannot even begin.
  expect(result).toMatchObject({ verdict: 'broken', error: expect.stringMatching(/standby/) });
});

test('in another size, with keys set and taken out, from bare machines', async () => {
  const result = await run(
    'topology: {nameNodes: 3, zookeepers: 1, journalNodes: 1}\nbegin: bare\n' +
      'config: {unset: dfs.ha.fencing.methods, zoo: {tickTime: 300}}\n' +
      'steps:\n  - {start: zookeeper}\n  - {start: journalnode}\n' +
      '  - {run: {command: hdfs namenode -format -nonInteractive, on: m1}}\n  - {name: last, start: nn1}\n' +
      '  - {run: {command: hdfs zkfc -formatZK -nonInteractive, on: m1}}\n' +
      '  - {start: zkfc1, fails: fencing method}\n' +
      'expect:\n  - {state: {nn1: standby, nn3: down}, within: 2s, after: last}\n',
  );
  expect(result.steps.flatMap(({ error }) => error ?? [])).toEqual([]);
  expect(result).toMatchObject({ verdict: 'passed', client: undefined });
});

test('a storm strikes by chance and by seed, and nothing acknowledged is lost', async () => {
  const storm =
    'steps:\n  - {storm: {every: 700ms, longest: 3s}, at: 500ms, for: 12s}\nexpect:\n  - acknowledged: {atLeast: 10}\n';
  const first = await run(storm, 4);
  expect(first).toMatchObject({ verdict: 'passed', client: { lost: [] }, violations: [] });
  // It was no calm.
  expect(first.client!.longestOutageMs).toBeGreaterThan(500);
  expect(await run(storm, 4)).toEqual(first);
  expect((await run(storm, 5)).client).not.toEqual(first.client);
});

test.each([
  ['bridge', /^link cut: /],
  ['unresolved', /^DNS failure: /],
  ['unsyncedLost', /^kill .* \(losing unsynced data\)/],
  ['clock', /clock/],
])('a storm can draw %s, as campaigns do', async (kind, description) => {
  const storm = `{storm: {every: 500ms, longest: 1s, of: ${kind}}, for: 2s}`;
  const text = `drill: d\ntitle: t\nlesson: l\nsteps:\n  - ${storm}\n`;
  const drill = parseDrill(`${text}expect:\n  - acknowledged: {atLeast: 1}\n`, join(dir, 'd.yaml'));
  const drafted = await draftPlan(writeClusterFiles(drill, join(dir, String(++count))));
  const actions = [];
  const record = (entry) => entry.kind === 'action' && actions.push(entry.text);
  const result = await runSimulated(drill, { drafted, seed: 1, repeat: '', runCommand: simCommand, record });
  expect(result).toMatchObject({ verdict: 'passed', client: { lost: [] } });
  expect(actions).toContainEqual(expect.stringMatching(description));
});

test('client is a target of network faults and of expire, but not of a power loss', async () => {
  const result = await run(`workload: {hdfs: {every: 50ms}, ensemble: {every: 50ms}}
steps:
  - {at: 200ms, net: {isolate: client}, for: 1s}
  - {name: expiry, at: 2s, expire: client}
  - {at: 3s, powerLoss: client, fails: not a process or a host}
expect:
  - {outage: {atLeast: 1s}}
  - {event: SessionOpened, after: expiry, within: 2s}
  - {failovers: {atMost: 0}}
`);
  expect(result).toMatchObject({ verdict: 'passed', client: { lost: [] } });
});
