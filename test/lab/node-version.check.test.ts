/** An unsupported Node is refused by every entry point, by the rule in package.json. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { nodeProblem } from '../../lab/node-version.cjs';

const root = join(import.meta.dirname, '../..');

test('versions before 26.9 are not supported', () => {
  const versions = ['8.17.0', '20.19.0', '24.1.0', '25.9.0', '26.8.2', '26.9.0', '26.10.0', '27.1.0'];
  expect(versions.filter((version) => nodeProblem(version) === undefined)).toEqual(['26.9.0', '26.10.0', '27.1.0']);
});

test.each(['README.md', 'CONTRIBUTING.md'])('%s states the same versions', (page) => {
  const required = /Install (.*?):/.exec(nodeProblem('18.0.0').remedy)[1];
  expect(readFileSync(join(root, page), 'utf8')).toContain(required);
});

const pretend = `data:text/javascript,Object.defineProperty(process, 'versions', { value: { node: '22.1.0' } })`;
const inLab = { cwd: root, env: { ...process.env, HALAB_NODE: process.execPath } };
const elsewhere = ['--import', `${pretend};process.execPath='/usr/bin/old-node'`];

test.each([
  [['lab/bin/hdfs', 'version'], 0, /^Hadoop/],
  [['lab/run.cjs', 'hadoop', 'version'], 0, /^Hadoop/],
  [['lab/bin/halab', 'no such command'], 2, /no such command/],
])("in a lab, an old Node hands %j to the lab's", (args, code, output) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [...elsewhere, ...args], inLab);
  expect([status, `${stdout}${stderr}`]).toEqual([code, expect.stringMatching(output)]);
});

test.each(['SIGINT', 'SIGTERM', 'SIGHUP'])("%s reaches the lab's Node, and ends both processes", async (signal) => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-node-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(
    join(dir, 'command.cjs'),
    `if (process.env.IS_CHILD) { console.log(process.pid); process.stdin.resume(); }
    else { process.env.IS_CHILD = '1'; require(process.argv[2])(process.execPath); }`,
  );
  const parent = spawn(process.execPath, [join(dir, 'command.cjs'), join(root, 'lab/other-node.cjs')]);
  const [pid] = await once(parent.stdout, 'data');
  parent.kill(signal);
  expect(await once(parent, 'exit')).toEqual([null, signal]);
  expect(() => process.kill(Number(pid), 0)).toThrow('ESRCH');
});

test.each([
  ['lab/bin/halab', 'doctor'],
  ['lab/bin/hdfs', 'version'],
  ['lab/bin/jps'],
  ['lab/run.mjs', 'hadoop', 'version'],
  ['lab/setup.mjs'],
  ['dist/bundle/index.js'],
])('%s refuses Node 22.1', (...args) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--import', pretend, ...args], { cwd: root });
  expect([status, `${stdout}`]).toEqual([1, '']);
  expect(`${stderr}`).toContain('halab: Node 22.1.0 is not supported');
});
