/** A wipe moves the data that the user has supplied to the trash, and deletes the lab's own. */
import { existsSync, mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { bringDownAt } from '../../src/cluster/down.js';
import { copyRole, wipeRole } from '../../src/cluster/faults/role-data.js';
import { openOrMakeLab } from '../../src/cluster/open-or-make.js';
import { rolesOfPlan, type Lab } from '../../src/cluster/plan/plan.js';
import { halab } from '../tools/said.js';
import { LabFixture } from './lab-fixture.js';
import { put, Sandbox } from './sandbox-fixture.js';

const NAME_DIR = 'm1/root/hdfs/namenode';
const IMAGE = `${NAME_DIR}/current/fsimage_0000000000000000007`;
const ZOO_DIR = 'm3/root/zookeeper/data';
const LOG = `${ZOO_DIR}/version-2/log.1a`;

/** Its trash is in its home. */
function sandbox(): Sandbox {
  const box = new Sandbox();
  vi.stubEnv('HOME', box.home);
  vi.stubEnv('XDG_DATA_HOME', '');
  mkdirSync(join(box.home, '.Trash'));
  onTestFinished(() => void vi.unstubAllEnvs());
  return box;
}

const make = async (box: Sandbox): Promise<Lab> => (await openOrMakeLab(box.place, { topology: box.conf })).lab;
const roleOf = (lab: Lab, id: string) => rolesOfPlan(lab.plan).find((role) => role.id === id);
const putOld = (path: string): void => utimesSync(put(path), 1e9, 1e9);
const versionOf = (formattedMs: number): string => `storageType=NAME_NODE\nblockpoolID=BP-1-10.0.0.1-${formattedMs}\n`;

/** Returns what went to the trash, after checking that `files` are there. */
async function wipe(box: Sandbox, ...files: readonly string[]): Promise<readonly string[]> {
  const { trashed } = await bringDownAt(box.dir, { wipe: true });
  expect(existsSync(box.dir)).toBe(false);
  for (const file of files.map((name) => join(box.dir, name))) {
    const { from, to } = trashed.find((each) => file.startsWith(each.from)) ?? expect.unreachable(`${file} is lost`);
    expect(readFileSync(to + file.slice(from.length), 'utf8')).toBe('mine');
  }
  return trashed.map(({ from }) => relative(box.dir, from)).sort();
}

test('what a new lab found, and nothing that it has written beside that', async () => {
  const box = sandbox();
  for (const name of [IMAGE, LOG]) put(join(box.dir, name));
  await make(box);
  put(join(box.dir, 'm1/root/zookeeper/data/version-2/log.1'));
  await make(box);
  expect(await wipe(box, IMAGE, LOG)).toEqual([NAME_DIR, ZOO_DIR]);
});

test('the new files of a host that joins later', async () => {
  const box = sandbox();
  await make(box);
  const block = 'm4/root/hdfs/datanode/current/blk_1';
  put(join(box.dir, block));
  put(join(box.conf, 'workers'), 'm1\nm2\nm3\nm4\n');
  await make(box);
  expect(await wipe(box, block)).toEqual(['m4/root/hdfs/datanode']);
});

test.each([
  [IMAGE, NAME_DIR],
  [LOG, ZOO_DIR],
  ['m2/backup/current.old/edits_inprogress_1', 'm2/backup'],
  ['m2/tmp/fsimage_7', 'm2/tmp/fsimage_7'],
])('an older %s that was moved into an existing lab', async (file, moved) => {
  const box = sandbox();
  await make(box);
  putOld(join(box.dir, file));
  expect(await wipe(box, file)).toEqual([moved]);
});

test('new copies of an older namespace', async () => {
  const box = sandbox();
  await make(box);
  put(join(box.dir, IMAGE));
  put(join(box.dir, NAME_DIR, 'current/VERSION'), versionOf(1e12));
  put(join(box.dir, 'm2/root/hdfs/namenode/current/VERSION'), versionOf(Date.now()));
  expect(await wipe(box, IMAGE)).toEqual([NAME_DIR]);
});

test('all the data of a lab whose record is older, also after it has gained a host', async () => {
  const box = sandbox();
  await make(box);
  const record = join(box.dir, 'owned.json');
  const { version, paths } = JSON.parse(readFileSync(record, 'utf8'));
  writeFileSync(record, JSON.stringify({ version, paths }));
  put(join(box.conf, 'workers'), 'm1\nm2\nm3\nm4\n');
  await make(box);
  for (const name of [IMAGE, LOG]) put(join(box.dir, name));
  expect(await wipe(box, IMAGE, LOG)).toEqual([NAME_DIR, ZOO_DIR]);
});

test('the output says where it is', async () => {
  const box = sandbox();
  put(join(box.dir, IMAGE));
  await make(box);
  const { out } = await halab('down', '--wipe', '--dir', box.dir);
  const [, to] = new RegExp(`${NAME_DIR} -> (.*)`).exec(out);
  expect(existsSync(join(to, relative(NAME_DIR, IMAGE)))).toBe(true);
});

test.each([
  ['disk wipe', 'nn1', IMAGE, 'current/fsimage_0000000000000000007'],
  ['disk wipe', 'zk3', LOG, 'log.1a'],
  ['disk copy', 'nn1', IMAGE, 'current/fsimage_0000000000000000007'],
])('%s of %s', async (command, id, file, inTrash) => {
  const box = sandbox();
  put(join(box.dir, file));
  const lab = await make(box);
  put(join(box.dir, 'm2/root/hdfs/namenode/current/fsimage_1'));
  const notice = vi.fn();
  if (command === 'disk wipe') await wipeRole(lab, roleOf(lab, id), notice);
  else await copyRole(lab, roleOf(lab, 'nn2'), roleOf(lab, id), notice);
  expect(existsSync(join(box.dir, file))).toBe(false);
  expect(readFileSync(join(/, to (.*)/.exec(notice.mock.calls[0][0])[1], inTrash), 'utf8')).toBe('mine');
});

test('a lab that has run on its own data leaves the trash empty', async () => {
  const lab = new LabFixture();
  onTestFinished(() => lab.end());
  expect(await lab.halab('up', 'configs/fast')).toMatchObject({ code: 0 });
  expect(await lab.on('m1', 'echo data | hdfs dfs -put - /file')).toMatchObject({ code: 0 });
  const downed = JSON.parse((await lab.halab('down', '--wipe', '--json')).out);
  expect([downed.wiped, downed.trashed]).toEqual([true, undefined]);
});
