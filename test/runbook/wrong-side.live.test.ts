/**
 * Without any guard, each runbook that replaces storage is run against the side that has the data. It completes, every
 * image and segment still exists, and the directories that it lists have the data.
 */
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { asideIn } from './printed.js';
import { addResidentGetconf, RESIDENT_OPTIONS } from './resident-commands.js';
import { ScriptLab } from './script-lab.js';
import { withoutGuards } from './without-guards.js';

async function labWithData() {
  const lab = new ScriptLab();
  onTestFinished(() => lab.end());
  await lab.up({ 'dfs.namenode.name.dir': '/data/name,/disk2/name' }, ...RESIDENT_OPTIONS);
  await addResidentGetconf(lab.programs);
  await lab.well('m1', 'echo precious | hdfs dfs -put - /file && hdfs dfsadmin -rollEdits && hdfs dfs -mkdir /late');
  return lab;
}

/** The images and segments below a directory, as `NAME CONTENT`. An open segment can grow, and get another name. */
const filesIn = (lab, directory) =>
  readdirSync(join(lab.dir, directory), { recursive: true, encoding: 'utf8' }).flatMap((path) => {
    const [, name] = /(?:^|\/)(fsimage_\d+|edits_\d+-\d+|snapshot\.\w+)(\.aside-[^/]*)?$/.exec(path) ?? [];
    return name === undefined ? [] : `${name} ${readFileSync(join(lab.dir, directory, path), 'base64')}`;
  });

/** Resolves with a function that puts the listed directories back, which is safe here because no client writes. */
async function runMutant(lab, id, choices) {
  lab.writeMutant(withoutGuards(id));
  const before = ['m1', 'm2', 'm3'].map((host) => [host, filesIn(lab, host)]);
  let result = await lab.follow('m1', `bash ${id}.sh ${choices}`);
  if (result.code === 4) result = await lab.follow(result.host, `bash ${id}.sh ${/--confirm \d+/.exec(result.out)[0]}`);
  expect(result.code, result.all).toBe(0);
  rmSync(join(lab.home, `${id}.sh`));
  for (const [host, files] of before) expect(filesIn(lab, host), host).toEqual(expect.arrayContaining(files));
  return async () => {
    const listed = asideIn(result.out);
    const kindOf = (path) =>
      path.includes('/name/') ? 'namenode' : path.includes('version-2') ? 'zookeeper' : 'journalnode';
    const ids = rolesOf(await lab.status())
      .filter((role) => listed.some(([host, path]) => role.host === host && role.kind === kindOf(path)))
      .map((role) => role.id);
    await lab.halab('stop', ...ids);
    for (const [, path] of listed) {
      const now = path.replace(/\.aside-[^/]*$/, '');
      renameSync(now, `${path}.replaced`);
      renameSync(path, now);
    }
    await lab.halab('start', ...ids);
  };
}

const versionOf = (lab, host) => readFileSync(join(lab.dir, host, 'data/name/current/VERSION'), 'utf8');
const poolOf = (lab, host) => /blockpoolID=(.*)/.exec(versionOf(lab, host))[1];
const isActive = (lab, id) => expect.poll(async () => (await lab.status()).active).toBe(id);
const format = (lab, options = '') =>
  `hdfs namenode ${options} -format -force -clusterId ${/clusterID=(.*)/.exec(versionOf(lab, 'm1'))[1]}`;

async function expectData(lab) {
  await isActive(lab, 'nn1');
  await lab.halab('restart', 'datanode');
  await expect
    .poll(async () => (await lab.on('m1', 'hdfs dfs -test -d /late && hdfs dfs -cat /file')).out)
    .toBe('precious\n');
}

test('three runbooks rebuild the only NameNode that has the namespace', async () => {
  const lab = await labWithData();
  await lab.halab('stop', 'nn2', 'nn1');
  await lab.well('m2', `${format(lab)} && hdfs --daemon start namenode`);
  await isActive(lab, 'nn2');
  const contents = () => ['m1/data/name/current', 'm1/disk2/name/current'].map((dir) => filesIn(lab, dir));
  const [pool, before] = [poolOf(lab, 'm1'), contents()];
  for (const id of ['rebuild-standby', 'restore-formatted-namenode', 'repair-edits-gap']) {
    const goBack = await runMutant(lab, id, 'STANDBY_ID=nn1');
    expect(poolOf(lab, 'm1')).toBe(poolOf(lab, 'm2'));
    await goBack();
    expect([poolOf(lab, 'm1'), contents()]).toEqual([pool, before]);
  }
  await lab.write('restore-formatted-journal');
  const { code, all } = await lab.confirming('m1', 'bash restore-formatted-journal.sh ACTIVE_ID=nn1 STANDBY_ID=nn2');
  expect(code, all).toBe(0);
  await expectData(lab);
});

test('restore-formatted-journal replaces the journals and the other NameNode with an empty namespace', async () => {
  const lab = await labWithData();
  await lab.halab('stop', 'nn2');
  await lab.well('m2', format(lab, "-D 'dfs.namenode.shared.edits.dir=qjournal://m1:8485;m2:8485;m3:8485/other'"));
  const goBack = await runMutant(lab, 'restore-formatted-journal', 'ACTIVE_ID=nn2 STANDBY_ID=nn1');
  expect(poolOf(lab, 'm1')).toBe(poolOf(lab, 'm2'));
  await goBack();
  await lab.halab('stop', 'nn2');
  await expectData(lab);
});

test("a valid segment, a healthy journal and the only ZooKeeper server's data are replaced", async () => {
  const lab = await labWithData();
  const current = (host) => join(lab.dir, host, 'data/journal/small/current');
  const segment = readdirSync(current('m3')).findLast((name) => /^edits_\d+-/.test(name));
  const contentOn = (host) => readFileSync(join(current(host), segment), 'latin1');
  const valid = contentOn('m3');
  writeFileSync(join(current('m1'), segment), `${valid.slice(0, 30)}damaged${valid.slice(37)}`, 'latin1');
  for (const [id, choices] of [
    ['repair-corrupt-segment', `SEGMENT=${segment}`],
    ['replace-journal-disk', ''],
  ]) {
    const goBack = await runMutant(lab, id, `JN_HOST=m3 GOOD_JN_HOST=m1 ${choices}`);
    expect(contentOn('m3')).toContain('damaged');
    await goBack();
    expect(contentOn('m3')).toBe(valid);
  }

  const hasZnode = async () => (await lab.on('m3', 'zkCli.sh -server m3:2181 ls /')).out.includes('precious');
  await lab.well('m3', 'zkCli.sh -server m3:2181 create /precious');
  const goBack = await runMutant(lab, 'resync-zookeeper', 'ZK_HOST=m3');
  expect(await lab.well('m3', 'zkCli.sh -server m3:2181 ls /')).not.toContain('precious');
  await goBack();
  await expect.poll(hasZnode).toBe(true);
});
