/** A lab overwrites and deletes only what it created or was given. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync, chmodSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ownedPaths } from '../../src/cluster/directory/ownership.js';
import { bringDownAt } from '../../src/cluster/down.js';
import { openOrMakeLab } from '../../src/cluster/open-or-make.js';
import { rolesOfPlan } from '../../src/cluster/plan/plan.js';
import { knownLabs } from '../../src/cluster/registry.js';
import { wipeRole } from '../../src/cluster/faults/role-data.js';
import { put, Sandbox } from './sandbox-fixture.js';

const make = async (box) => (await openOrMakeLab(box.place, { topology: box.conf })).lab;
const wipe = (box) => bringDownAt(box.dir, { wipe: true });
const filesIn = (dir) =>
  readdirSync(dir, { recursive: true })
    .filter((name) => statSync(join(dir, name)).isFile())
    .sort();
const IMAGE = 'm1/root/hdfs/namenode/current/fsimage_0000000000000000007';

describe('a new lab', () => {
  test.each([
    'logs/namenode.log',
    'hosts',
    'conf/m1/zoo.cfg',
    'runs/notes.txt',
    '.profile',
    'm1/zoo.cfg',
    'm1/backup/current/VERSION',
    'm1/root/hdfs/namenode/notes.txt',
    'm3/root/hdfs/namenode/current/VERSION',
  ])('refuses a directory with %s and changes nothing', async (name) => {
    const box = new Sandbox();
    put(join(box.dir, name));
    await expect(make(box)).rejects.toThrow(`contains files that are not part of a lab, such as ${name.split('/')[0]}`);
    expect(await wipe(box)).toMatchObject({ wiped: false });
    expect(filesIn(box.dir)).toEqual([name]);
  });

  test('takes copied metadata and recordings, and a wipe leaves nothing in its directory', async () => {
    const box = new Sandbox();
    for (const name of [IMAGE, 'm3/root/zookeeper/data/version-2/log.1', 'runs/1-a/run.json']) put(join(box.dir, name));
    await make(box);
    expect(existsSync(join(box.dir, IMAGE))).toBe(true);
    await wipe(box);
    expect(existsSync(box.dir)).toBe(false);
  });

  test('refuses a link to the original metadata', async () => {
    const box = new Sandbox();
    put(join(box.home, 'original/current/VERSION'));
    mkdirSync(join(box.dir, 'm1/root/hdfs'), { recursive: true });
    symlinkSync(join(box.home, 'original'), join(box.dir, 'm1/root/hdfs/namenode'));
    await expect(make(box)).rejects.toThrow('m1/root/hdfs/namenode is a symbolic link');
  });

  test('refuses a directory that users share', async () => {
    const box = new Sandbox();
    mkdirSync(box.dir);
    chmodSync(box.dir, 0o1777);
    await expect(make(box)).rejects.toThrow('is shared between users');
  });

  test('is private, and is listed until it is wiped', async () => {
    const box = new Sandbox();
    await make(box);
    expect(statSync(box.dir).mode & 0o777).toBe(0o700);
    expect(knownLabs()).toContainEqual({ dir: box.dir, processes: 0 });
    await wipe(box);
    expect(knownLabs().map(({ dir }) => dir)).not.toContain(box.dir);
  });
});

describe('an existing lab', () => {
  test('keeps what the user has added beside it, whatever its name', async () => {
    const box = new Sandbox();
    await make(box);
    const added = ['conf/m1/zoo.cfg', 'drill/mine.yaml', 'm4/notes', 'runs/notes.txt'];
    for (const name of added) put(join(box.dir, name));
    expect(await wipe(box)).toMatchObject({ kept: ['conf', 'drill', 'm4', 'runs'] });
    expect(filesIn(box.dir)).toEqual(added);
  });

  test("does not take the user's directory for a host that joins", async () => {
    const box = new Sandbox();
    await make(box);
    put(join(box.dir, 'm4/notes'));
    put(join(box.conf, 'workers'), 'm1\nm2\nm3\nm4\n');
    await expect(make(box)).rejects.toThrow('such as m4/notes');
  });

  test('follows no link out of the lab', async () => {
    const box = new Sandbox();
    const lab = await make(box);
    put(join(box.home, 'disk/hdfs/datanode/block'));
    put(join(box.home, 'other/m1/file'));
    rmSync(join(box.dir, 'm1/root'), { recursive: true });
    symlinkSync(join(box.home, 'disk'), join(box.dir, 'm1/root'));
    rmSync(join(box.dir, 'homes'), { recursive: true });
    symlinkSync(join(box.home, 'other'), join(box.dir, 'homes'));
    const before = box.outside();
    const dataNode = rolesOfPlan(lab.plan).find(({ id }) => id === 'dn1');
    await expect(wipeRole(lab, dataNode)).rejects.toThrow('links to a place outside');
    await wipe(box);
    expect(box.outside()).toEqual(before);
  });

  test('ignores recorded paths outside its directory', async () => {
    const box = new Sandbox();
    await make(box);
    put(join(box.dir, 'owned.json'), JSON.stringify({ version: 1, paths: ['../conf', '..', '.', ''] }));
    // The wipe checks each path again, which would hide a mistake here.
    expect(ownedPaths(box.dir)).toEqual([]);
    const before = box.outside();
    await wipe(box);
    expect(box.outside()).toEqual(before);
    expect(existsSync(join(box.dir, 'lab.json'))).toBe(true);
  });

  test.each(['lab.json', 'owned.json'])('with a newer %s is neither opened nor wiped', async (name) => {
    const box = new Sandbox();
    await make(box);
    const file = join(box.dir, name);
    put(file, readFileSync(file, 'utf8').replace('"version": 1', `"version": ${name === 'lab.json' ? 5 : 2}`));
    const before = filesIn(box.dir);
    for (const action of [make, wipe]) await expect(action(box)).rejects.toMatchObject({ code: 'NEWER_FORMAT' });
    expect(filesIn(box.dir)).toEqual(before);
  });

  test.each([false, true])("without a record keeps the user's files among its own (reopened: %s)", async (reopen) => {
    const box = new Sandbox();
    await make(box);
    rmSync(join(box.dir, 'owned.json'));
    const users = ['conf/m1/zoo.cfg', 'logs/namenode-prod.log', 'm1/zoo.cfg', 'm2/root/notes'];
    for (const name of [...users, IMAGE, 'logs/nn1.log', 'm2/root/zookeeper/data/myid']) put(join(box.dir, name));
    if (reopen) await make(box);
    await wipe(box);
    expect(filesIn(box.dir)).toEqual(users);
  });
});

describe('a name that cannot be a file name', () => {
  test.each([
    ['ha.zookeeper.quorum', 'm1:2181,a`id`:2181', '"a`id`" is not a valid host name'],
    ['ha.zookeeper.quorum', 'm1:2181,-oProxy:2181', '"-oProxy" is not a valid host name'],
    ['ha.zookeeper.quorum', 'm1:2181,m2:2181,hosts:2181', `"hosts" is the name of one of the lab's own files`],
  ])('is refused with file, line and key: %s=%s', async (key, value, problem) => {
    const box = new Sandbox();
    box.set(key, value);
    const { message } = await make(box).catch((error) => error);
    expect(message.replace(/line \d+/, 'line N')).toBe(`${box.conf}/hdfs-site.xml: line N: ${key}: ${problem}`);
    expect(existsSync(box.dir)).toBe(false);
  });

  test('is refused as an id, in zoo.cfg and in workers', async () => {
    const [ids, zoo, workers] = [new Sandbox(), new Sandbox(), new Sandbox()];
    ids.edit('hdfs-site.xml', (text) => text.replaceAll('nn2', '../nn2'));
    await expect(make(ids)).rejects.toThrow(/line \d+: dfs.ha.namenodes.hdfs-cluster: "..\/nn2" cannot be part of/);
    zoo.edit('zoo.cfg', (text) => `server.4=..:2888:3888\n${text}`);
    await expect(make(zoo)).rejects.toThrow('zoo.cfg: line 1: server.4: ".."');
    put(join(workers.conf, 'workers'), 'm1\n..\n');
    await expect(make(workers)).rejects.toThrow('workers: line 2: ".."');
  });
});
