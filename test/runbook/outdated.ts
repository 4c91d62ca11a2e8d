/** restore-formatted-journal without its preconditions, with a NameNode that has an older state of the namespace. */
import { readdirSync, readFileSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { orElse } from '../../src/base/or-else.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { readRunbook } from '../../src/runbook/file.js';
import { addResidentGetconf, RESIDENT_OPTIONS } from './resident-commands.js';
import { ScriptLab } from './script-lab.js';
import { withoutPreconditions } from './without-guards.js';

const ID = 'restore-formatted-journal';
const LINE = `bash ${ID}.sh ACTIVE_ID=nn1 STANDBY_ID=nn2`;
const LATER_FILES = 20;
const POLL = { interval: 300, timeout: 120_000 };

export async function labWithFile(options = [], workers = ['m3']) {
  const lab = Object.assign(new ScriptLab(), { workers });
  onTestFinished(() => lab.end());
  await lab.up({}, ...RESIDENT_OPTIONS, ...options);
  await addResidentGetconf(lab.programs);
  await lab.well('m3', 'echo early | hdfs dfs -put - /early');
  lab.writeMutant(withoutPreconditions(ID));
  return lab;
}

/** The blocks and images, as `HOST NAME CONTENT`. */
const storedIn = (lab) =>
  ['m1', 'm2', 'm3'].flatMap((host) =>
    readdirSync(join(lab.dir, host, 'data'), { recursive: true })
      .filter((path) => /\/(blk|fsimage)_\d+$/.test(path))
      .flatMap((path) =>
        orElse(() => `${host} ${basename(path)} ${readFileSync(join(lab.dir, host, 'data', path), 'latin1')}`, []),
      ),
  );

const reaches = (lab, id, facts) =>
  expect.poll(async () => rolesOf(await lab.status()).find((role) => role.id === id), POLL).toMatchObject(facts);

/** nn1 crashes, and nn2 takes writes. */
async function outdateFirst(lab) {
  await lab.halab('kill', 'nn1');
  await reaches(lab, 'nn2', { haState: 'ACTIVE', safeMode: false });
  const files = `mkdir later && for n in $(seq ${LATER_FILES}); do echo later > "later/$n"; done`;
  expect(await lab.type('m3', `${files} && hdfs dfs -put later /`)).toMatchObject({ code: 0 });
}

/** A restarted DataNode obeys any active NameNode. A deleted file's block shows when it has carried out deletions. */
async function expectNoLoss(lab, before) {
  await reaches(lab, 'nn2', { haState: 'ACTIVE', safeMode: false });
  // With so few blocks, safe mode can end before the DataNode has registered.
  await reaches(lab, 'dn1', { reportedAt: ['nn2'] });
  await lab.well('m3', 'echo doomed | hdfs dfs -put - /doomed');
  await lab.halab('restart', 'datanode');
  const read = async () => (await lab.on('m3', "hdfs dfs -cat /early '/later/*'")).out;
  await expect.poll(read, POLL).toBe(`early\n${'later\n'.repeat(LATER_FILES)}`);
  await lab.well('m3', 'hdfs dfsadmin -triggerBlockReport m3:9867 && hdfs dfs -rm -skipTrash /doomed');
  await expect.poll(() => storedIn(lab).filter((each) => each.endsWith('doomed\n')), POLL).toEqual([]);
  expect(storedIn(lab)).toEqual(expect.arrayContaining(before));
}

/** nn2's host comes up without its volume, and a start script formats. */
export async function expectOlderStateIsHeld(lab) {
  await outdateFirst(lab);
  // Without an image of its own, the volume would lack the edits that nn1 wrote.
  await lab.well(
    'm2',
    'for option in "-safemode enter" -saveNamespace; do hdfs dfsadmin -fs hdfs://m2:8020 $option; done',
  );
  await lab.halab('kill', 'nn2');
  const [current, volume, formatted] = ['name/current', 'volume', 'formatted'].map((it) =>
    join(lab.dir, 'm2/data', it),
  );
  renameSync(current, volume);
  await lab.well('m2', 'hdfs namenode -format -force');
  const before = storedIn(lab);

  const { code, out, all } = await lab.follow('m1', LINE);
  expect({ code, out }, all).toEqual({ code: 1, out: expect.stringContaining(`${LATER_FILES} blocks would be lost`) });
  await reaches(lab, 'nn1', { haState: 'STANDBY', safeModeReason: 'manual' });
  for (const id of ['zkfc1', 'zkfc2']) await reaches(lab, id, { answers: false });

  // Safe mode also holds if an operator starts the ZKFC after all.
  await lab.halab('start', 'zkfc1');
  await reaches(lab, 'nn1', { haState: 'ACTIVE' });
  await lab.halab('restart', 'datanode');
  await lab.well('m3', 'hdfs dfsadmin -triggerBlockReport m3:9867');
  expect((await lab.on('m3', 'hdfs dfs -mkdir hdfs://m1:8020/further')).err).toContain('safe mode');

  // The operator finds the volume.
  await lab.halab('stop', 'nn1');
  renameSync(current, formatted);
  renameSync(volume, current);
  await lab.well('m2', 'hdfs namenode -initializeSharedEdits -force');
  await lab.halab('start', 'nn2', 'zkfc2');
  await expectNoLoss(lab, before);
}

/** The lab has two DataNodes. The script knows only the one that was down while nn2 took writes. */
export async function expectUnlistedDataNodeIsHeard(lab) {
  const dataNodes = rolesOf(await lab.status()).filter(({ kind }) => kind === 'datanode');
  const listed = dataNodes.find(({ host }) => !storedIn(lab).some((each) => each.startsWith(`${host} blk_`)));
  await lab.halab('stop', listed.id);
  lab.writeMutant(withoutPreconditions(ID), { DATANODE_HOSTS: listed.host });
  await outdateFirst(lab);
  await lab.halab('kill', 'nn2');
  await lab.well('m2', 'hdfs namenode -format -force');
  const { code, out, all } = await lab.follow('m1', LINE);
  const evidence = expect.stringContaining(`"PendingDataNodeMessageCount" : ${LATER_FILES}`);
  expect({ code, out }, all).toEqual({ code: 1, out: evidence });
}

/** No NameNode or DataNode that the script visits has the newer blocks, so only the breadcrumb shows them. */
export async function expectBreadcrumbIsRead(lab: ScriptLab): Promise<void> {
  lab.writeMutant(readRunbook(ID).runbook);
  const checked = async (): Promise<string> => (await lab.type('m1', `${LINE} --check`)).out;
  const healthy = await checked();
  expect(healthy).toContain('ok: its local edits are complete');
  expect(healthy).not.toContain('ActiveBreadCrumb');
  await lab.halab('kill', 'nn1');
  await reaches(lab, 'nn2', { haState: 'ACTIVE' });
  expect(await checked()).toContain('does not name nn1');
  await lab.halab('kill', 'nn2');
  await lab.well('m2', 'hdfs namenode -format -force');
  const { code, out, all } = await lab.follow('m1', LINE);
  const refusal = /ZooKeeper shows no later\sactive\sNameNode.*Nothing has been changed/s;
  expect({ code, out }, all).toEqual({ code: 1, out: expect.stringMatching(refusal) });
}

export async function expectRepairByHandIsKept(lab) {
  await lab.halab('stop', 'nn2', 'nn1');
  await lab.well('m2', 'hdfs namenode -format -force');
  const asked = await lab.follow('m1', LINE, { suffix: '' });
  const [answer] = /bash .* --yes/.exec(asked.out);
  await lab.well('m1', 'hdfs namenode -initializeSharedEdits -force && hdfs --daemon start namenode');
  await reaches(lab, 'nn1', { haState: 'ACTIVE' });
  await lab.well('m2', 'hdfs namenode -bootstrapStandby -force && hdfs --daemon start namenode');
  await outdateFirst(lab);
  const before = storedIn(lab);

  const refusal = (text) => ({ code: 1, out: expect.stringContaining(text) });
  expect(await lab.follow(asked.host, answer)).toMatchObject(refusal('nn2 is active, but none was'));
  // With no NameNode running, only the journal shows the repair.
  await lab.halab('stop', 'nn2');
  expect(await lab.follow(asked.host, answer)).toMatchObject(refusal('the journal has no edit that nn1 lacks'));
  await lab.halab('start', 'nn2', 'zkfc2');
  await expectNoLoss(lab, before);
}
