/** zkServer-initialize.sh: what it makes, and what it leaves alone. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { main } from '../../src/tools/zookeeper/zk-initialize.js';
import { saidBy } from './said.js';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'halab-initialize-'));
  writeFileSync(join(home, 'zoo.cfg'), `dataDir=${home}/data\ndataLogDir=${home}/log\n`);
  vi.stubEnv('ZOOCFGDIR', home);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true, force: true });
});

test('makes what a new server needs; what is there goes only by --force', async () => {
  expect(await saidBy(() => main(['--myid=3']))).toMatchObject({ code: 0, out: 'Using myid of 3\n' });
  expect(readdirSync(join(home, 'data')).sort()).toEqual(['initialize', 'myid', 'version-2']);
  expect(readdirSync(join(home, 'log'))).toEqual(['version-2']);
  writeFileSync(join(home, 'data/version-2/snapshot.0'), '');
  const refused = await saidBy(() => main(['--myid', '4']));
  expect([refused.code, refused.out]).toEqual([
    1,
    expect.stringMatching(/^ZooKeeper data directory already exists at/),
  ]);
  expect(readFileSync(join(home, 'data/myid'), 'utf8')).toBe('3\n');
  const { code, out } = await saidBy(() => main(['--force']));
  expect([code, out]).toEqual([0, expect.stringMatching(/^Force enabled.*\nNo myid provided/)]);
  expect(readdirSync(join(home, 'data')).sort()).toEqual(['initialize', 'version-2']);
  expect(existsSync(join(home, 'data/version-2/snapshot.0'))).toBe(false);
});

test('without ZOOCFGDIR, conf/zoo.cfg is the one', async () => {
  mkdirSync(join(home, 'conf'));
  writeFileSync(join(home, 'conf/zoo.cfg'), `dataDir=${home}/here\n`);
  vi.stubEnv('ZOOCFGDIR', undefined);
  vi.spyOn(process, 'cwd').mockReturnValue(home);
  expect(await saidBy(() => main(['--myid=3']))).toMatchObject({ code: 0 });
  expect(existsSync(join(home, 'here/myid'))).toBe(true);
  vi.mocked(process.cwd).mockRestore();
});

test.each([
  [['--nonsense'], /^Unknown option: --nonsense\nusage:/],
  [['--help'], /^usage:/],
  [['--configfile=/nowhere/zoo.cfg'], /^Unable to find config file at \/nowhere\/zoo\.cfg/],
])('%j makes nothing', async (argv, text) => {
  const { code, out } = await saidBy(() => main(argv));
  expect([code, out]).toEqual([1, expect.stringMatching(text)]);
  expect(readdirSync(home)).toEqual(['zoo.cfg']);
});
