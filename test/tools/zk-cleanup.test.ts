/** zkCleanup.sh on a directory as a server leaves it. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { main } from '../../src/tools/zookeeper/zk-cleanup.js';
import { saidBy } from './said.js';

let home: string;
const WHOLE = Buffer.from([0, 0, 0, 0, 0, 0, 0, 1, 0x2f]);

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'halab-cleanup-'));
  writeFileSync(join(home, 'zoo.cfg'), `dataDir=${home}/data\ndataLogDir=${home}/log\n`);
  for (const directory of ['data/version-2', 'log/version-2']) mkdirSync(join(home, directory), { recursive: true });
  for (const zxid of ['0', '5', '9', 'c', 'f', '10'])
    writeFileSync(join(home, `data/version-2/snapshot.${zxid}`), zxid === 'f' ? 'cut short' : WHOLE);
  for (const zxid of ['1', '7', 'a', 'd', '11']) writeFileSync(join(home, `log/version-2/log.${zxid}`), 'ZKLG');
  vi.stubEnv('ZOOCFGDIR', home);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true, force: true });
});

test('keeps the newest whole snapshots, and the log behind the oldest of them', async () => {
  const { code, out, err } = await saidBy(() => main(['-n', '3']));
  expect([code, err]).toEqual([0, '']);
  expect(out.split('\n').map((line) => line.replace(/^Removing file: \w+ \d+, \d+, [\d:]+ [AP]M\t/, ''))).toEqual([
    `${home}/log/version-2/log.1`,
    `${home}/data/version-2/snapshot.0`,
    `${home}/data/version-2/snapshot.5`,
    '',
  ]);
  expect(readdirSync(join(home, 'log/version-2')).sort()).toEqual(['log.11', 'log.7', 'log.a', 'log.d']);
  expect(readdirSync(join(home, 'data/version-2')).length).toBe(4);
});

// ZOOKEEPER-4985
test('takes its directories from another zoo.cfg, or from the command line', async () => {
  vi.stubEnv('ZOOCFGDIR', join(home, 'nowhere'));
  for (const place of [[], ['--config', join(home, 'nothing')], [`${home}/log`, `${home}/data`, `${home}/data`]])
    expect((await saidBy(() => main([...place, '-n', '3']))).code).toBe(1);
  expect((await saidBy(() => main([`${home}/log`, `${home}/data`, '-n', '4']))).code).toBe(0);
  expect(readdirSync(join(home, 'data/version-2')).length).toBe(5);
  expect((await saidBy(() => main(['--config', home, '-n', '3']))).code).toBe(0);
  expect(readdirSync(join(home, 'data/version-2')).length).toBe(4);
});

test.each<[string[], RegExp]>([
  [[], /^Usage:/],
  [['-n'], /^Usage:/],
  [['3'], /^Usage:/],
  [['-n', '2'], /^count should be greater than or equal to 3\nUsage:/],
  [['-n', 'x'], /^'x' can not be parsed to integer\.\nUsage:/],
])('zkCleanup.sh %j takes nothing away', async (argv, text) => {
  const { code, out } = await saidBy(() => main(argv));
  expect(code).toBe(1);
  expect(out).toMatch(text);
  expect(readdirSync(join(home, 'log/version-2')).length).toBe(5);
});
