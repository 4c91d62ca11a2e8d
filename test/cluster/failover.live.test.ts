/** The active is killed under load: the other takes over, nothing acknowledged is lost, and the phases add up. */
import { spawn, type ChildProcess } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { RoundResult } from '../../src/drill/kill-active/rounds.js';
import type { Shown } from '../../src/campaign/recipes/shown.js';
import { LabFixture, root, run } from './lab-fixture.js';

const lab = new LabFixture();
afterAll(() => lab.end());

const up = async () => expect(await lab.halab('up')).toMatchObject({ code: 0 });

interface Report {
  readonly passed: number;
  readonly failed: number;
  readonly rounds: readonly RoundResult[];
}

test('lab/kill-active.sh', async () => {
  const { code, out, err } = await run(join(root, 'lab/kill-active.sh'), ['--dir', lab.dir, '--json', '--rounds', '2']);
  expect(code, err).toBe(0);
  const report = JSON.parse(out) as Report;
  expect(report).toMatchObject({ passed: 2, failed: 0 });
  for (const round of report.rounds) {
    expect(round).toMatchObject({
      fault: 'active',
      killed: [round.from],
      failedOver: true,
      missing: [],
      conflicts: [],
    });
    expect(round.acknowledged).toBeGreaterThan(0);
    const { totalMs, phases } = round.times!;
    expect(Object.values(phases).reduce<number>((sum, ms) => sum + (ms ?? 0), 0)).toBe(totalMs);
  }
  expect(report.rounds[0]!.to).toBe(report.rounds[1]!.from);
  const [newest] = JSON.parse((await lab.halab('runs', '--json')).out) as { longestOutageMs: number }[];
  expect(newest!.longestOutageMs).toBe(report.rounds[1]!.outageMs);
}, 240_000);

test('halab recipe: its clients are processes, and without a lab it says what to do', async () => {
  await up();
  const { code, out, err } = await lab.halab('recipe', 'lock', '--clients', '2', '--for', '2s', '--json');
  expect(code, err).toBe(0);
  const { broken, turns, said } = JSON.parse(out) as Shown;
  expect(broken).toEqual([]);
  expect(turns).toBeGreaterThan(0);
  expect(new Set(said.map(({ client }) => client))).toEqual(new Set(['c1', 'c2']));
  const nowhere = await run(join(root, 'lab/bin/halab'), ['recipe', 'lock', '--dir', join(lab.home, 'nowhere')]);
  expect([nowhere.code, nowhere.err]).toEqual([1, expect.stringContaining('add --sim')]);
});

// commands/live-and-simulated.live.test.ts has the target jn.
test('the leader of ZooKeeper is lost: the same NameNode goes on', async () => {
  await up();
  const { code, out, err } = await lab.halab('kill-active', '--target', 'zk-leader', '--json');
  expect(code, err).toBe(0);
  expect((JSON.parse(out) as Report).rounds[0]).toMatchObject({ failedOver: false, missing: [], conflicts: [] });
}, 240_000);

function dfs(...words: readonly string[]): ChildProcess {
  const line = ['hdfs', 'dfs', ...words].join(' ');
  return spawn(join(root, 'lab/bin/halab'), ['shell', '--dir', lab.dir, 'm1', '-c', line], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
}

test('hdfs dfs -put while the active NameNode and a DataNode are killed: the file is whole', async () => {
  await up();
  const piece = 1024 * 1024;
  const data = randomBytes(48 * piece);
  const put = dfs('-put', '-', '/through');
  for (let at = 0; at < data.length; at += piece) {
    if (!put.stdin!.write(data.subarray(at, at + piece))) await once(put.stdin!, 'drain');
    if (at === 16 * piece) expect((await lab.halab('kill', 'active')).code).toBe(0);
    if (at === 32 * piece) expect((await lab.halab('kill', 'dn2')).code).toBe(0);
  }
  put.stdin!.end();
  expect(await once(put, 'close')).toEqual([0, null]);
  const cat = dfs('-cat', '/through');
  const hash = createHash('sha1');
  for await (const chunk of cat.stdout!) hash.update(chunk as Buffer);
  expect(hash.digest('hex')).toBe(createHash('sha1').update(data).digest('hex'));
}, 240_000);
