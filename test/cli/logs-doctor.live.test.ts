/** `halab logs` on stored logs, and the findings of `halab doctor`. */
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { diagnose, type Machine } from '../../src/cli/commands/doctor.js';
import { root } from '../cluster/lab-fixture.js';
import { halab } from '../tools/said.js';
import { stateHomeForFile } from './unstarted-lab.js';

const { makeLab } = stateHomeForFile();

test('logs are merged by time, selected, filtered and escaped', async () => {
  const { dir } = await makeLab();
  mkdirSync(join(dir, 'logs'), { recursive: true });
  writeFileSync(join(dir, 'logs/nn1.log'), '2026-01-02 10:00:01,000 WARN a\x1b[2J\n2026-01-02 10:00:03,000 INFO c\n');
  writeFileSync(join(dir, 'logs/nn2.log'), '2026-01-02 10:00:02,000 INFO b\n');
  const logs = async (...words: string[]) => (await halab('logs', '--dir', dir, ...words)).out;
  expect(await logs('namenode', '-n', '2')).toBe('10:00:02.000 nn2 INFO  b\n10:00:03.000 nn1 INFO  c\n');
  expect(await logs('nn1', '-n', '1', '--level', 'warn')).toBe('10:00:01.000 nn1 WARN  a\\u001b[2J\n');
  expect(JSON.parse(await logs('m2', '--json'))).toMatchObject({ role: 'nn2', level: 'info', text: 'b' });
  expect((await halab('logs', '--dir', dir, 'nn9')).code).toBe(2);
});

test('logs -f prints appended lines and new files once each, until it is interrupted', async () => {
  const { dir } = await makeLab({ name: 'followed' });
  mkdirSync(join(dir, 'logs'), { recursive: true });
  const log = (role, text) => appendFileSync(join(dir, `logs/${role}.log`), `2026-01-02 10:00:01,000 ${text}\n`);
  log('nn1', 'WARN old');
  const follower = execa(join(root, 'lab/bin/halab'), ['logs', 'namenode', '-f', '--level', 'warn', '--dir', dir], {
    reject: false,
  });
  onTestFinished(() => void follower.kill());
  const lines = follower[Symbol.asyncIterator]();
  expect((await lines.next()).value).toBe('10:00:01.000 nn1 WARN  old');
  log('jn1', 'WARN another role');
  log('nn1', 'INFO below the level');
  log('nn1', 'WARN appended');
  expect((await lines.next()).value).toBe('10:00:01.000 nn1 WARN  appended');
  log('nn2', 'ERROR new file');
  expect((await lines.next()).value).toBe('10:00:01.000 nn2 ERROR new file');
  follower.kill('SIGINT');
  expect((await lines.next()).done).toBe(true);
  expect((await follower).stderr).toBe('');
});

const healthy: Machine = {
  node: '26.9.0',
  loopback: 'all',
  openFiles: 1024,
  labs: [],
  term: 'xterm',
  size: { columns: 60, rows: 15 },
  unicode: true,
};

test('one loopback address is no problem, and doctor says where to find the ports', () => {
  expect(diagnose({ ...healthy, loopback: 'one' }).find(({ check }) => check === 'loopback')).toMatchObject({
    status: 'ok',
    message: expect.stringContaining('halab status'),
  });
});

test('doctor lists the Java of each release, and warns of releases that have none', () => {
  const [newer, older] = ['25', '17'].map((version) => ({ version, path: `/${version}/java`, hasCompiler: true }));
  const found = (installed) =>
    diagnose({ ...healthy, apache: { javas: { byDefault: newer, installed: () => installed }, maven: '/mvn' } })
      .filter(({ check }) => check === 'java')
      .map(({ status, message }) => `${status}: ${message}`);
  const first = 'ok: Java 25 (/25/java) runs Hadoop 3.4.3 and later, ZooKeeper, and the KDC';
  expect(found([newer, older])).toEqual([first, 'ok: Java 17 (/17/java) runs Hadoop before 3.4.3']);
  expect(found([newer])).toEqual([
    first,
    'warning: Hadoop before 3.4.3 needs a JDK 17 to 22, and none was found: the default Java, 25, is too new',
  ]);
});

test.each<[Partial<Machine>, string, string, string]>([
  [{ node: '20.19.0' }, 'node', 'error', 'Node 26'],
  [{ node: '25.9.0' }, 'node', 'error', 'Node 26'],
  [{ loopback: 'none' }, 'loopback', 'error', 'loopback interface'],
  [{ openFiles: 256 }, 'open-files', 'warning', 'ulimit -n'],
  [{ labs: [{ dir: '/a b', state: 'orphaned' }] }, 'labs', 'warning', "halab down --dir '/a b'"],
  [{ term: 'dumb' }, 'terminal', 'warning', '--lines'],
  [{ size: { columns: 59, rows: 50 } }, 'terminal', 'warning', '60x15'],
  [{ size: { columns: 200, rows: 14 } }, 'terminal', 'warning', '60x15'],
  [{ unicode: false, size: undefined }, 'terminal', 'warning', 'LANG=C.UTF-8'],
])('doctor reports only %j, with a remedy', (change, check, status, remedy) => {
  expect(diagnose({ ...healthy, ...change }).filter((finding) => finding.status !== 'ok')).toMatchObject([
    { check, status, remedy: expect.stringContaining(remedy) },
  ]);
});
