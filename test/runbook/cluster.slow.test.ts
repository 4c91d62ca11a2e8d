/** `--cluster` on a simulated cluster. The generated runs compare its verdicts with the printed preconditions. */
import { expect, test } from 'vitest';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { PLAIN_STYLE } from '../../src/report/text-page.js';
import { commonVariables, givenValues, inspect } from '../../src/runbook/cluster/inspect.js';
import { inspectionText } from '../../src/runbook/cluster/text.js';
import { RUNBOOK_IDS, readRunbook } from '../../src/runbook/file.js';
import { watcherOf } from '../observe/watched-sim.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';

const EDITS = 'dfs.namenode.shared.edits.dir';

/** Resolves with a function that inspects a runbook on what one poll saw. nn1 is active before the steps. */
async function after(steps, { files, shape } = {}) {
  const view = {};
  const work = async ({ arena, pass, hdfs }) => {
    const { active } = await arena.observe();
    if (active !== 'nn1') await hdfs(`haadmin -failover ${active} nn1`);
    for (const step of steps) {
      const [verb, ...words] = step.split(' ');
      if (verb === 'hdfs') await hdfs(words.join(' '));
      else if (verb === 'wipe') await arena.wipe((await arena.resolve(words))[0]);
      else await arena[verb](await arena.resolve(words));
    }
    await pass(3000);
    const watcher = watcherOf(arena, files);
    const { target } = watcher;
    const state = await watcher.poll(5000).finally(() => watcher.close());
    Object.assign(view, { conf: configurationOf(Object.fromEntries(target.properties)), target, state });
  };
  await inCase(1, work, { shape: { ...DEFAULT_SHAPE, ...shape } });
  return (id, ...assignments) => {
    const { runbook } = readRunbook(id);
    const inspection = inspect(runbook, view, givenValues(id, commonVariables(runbook), assignments));
    const falseOnes = inspection.preconditions.filter(({ result }) => result === 'false');
    const text = inspectionText(runbook, inspection, PLAIN_STYLE);
    const page = inspectionText(runbook, inspection, PLAIN_STYLE, '--cluster conf');
    return { ...inspection, text, page, found: falseOnes.map(({ evidence }) => evidence).join(' | ') };
  };
}

test('on a healthy cluster, it refuses only the runbooks for trouble that it can see to be absent', async () => {
  const look = await after([]);
  expect(RUNBOOK_IDS.filter((id) => !look(id).mayProceed)).toEqual(['unblock-fencing', 'leave-safe-mode']);
  const { values, valuesByHost, unset, text, page } = look('rebuild-standby');
  expect(page).toMatch(/none is false.*--cluster conf --script.*# On nn2\n.*"hdfs:\/\/m1:9000" -safemode enter/s);
  expect(values).toMatchObject({ ACTIVE_ID: 'nn1', STANDBY_ID: 'nn2', ACTIVE_RPC: 'm1:9000', OBSERVER_IDS: '' });
  expect(valuesByHost.m2).toMatchObject({ THIS_ID: 'nn2', THIS_RPC: 'm2:9000' });
  expect(unset).toEqual(['NEEDS_IMAGE', 'RUN_ID', 'BLOCK_POOL_ID']);
  expect(text).toMatch(/^Verified on .*nn1 on m1 is active.*^Not verified.*one more image leaves.*^Procedure$/ms);
  expect(text).toContain('On the host of nn2 (m2): Stop the NameNode');
  expect(text).toContain('# Set these yourself: NEEDS_IMAGE, RUN_ID, BLOCK_POOL_ID');
});

test.for([
  [['kill zkfc2'], 'hand-over', [], 'zkfc2 on m2 is down'],
  [['kill nn2'], 'rolling-restart', [], 'nn2 on m2 is down'],
  [['kill nn1 nn2'], 'rebuild-standby', [], 'nn1 on m1 is down; nn2 on m2 is down'],
  [[], 'rebuild-standby', ['ACTIVE_ID=nn2'], 'nn2 on m2 is standby'],
  [['hdfs dfsadmin -safemode enter'], 'resume-checkpoints', [], 'nn1 on m1 is in safe mode'],
  [['kill jn3'], 'replace-journal-disk', ['JN_HOST=m1'], 'jn3 on m3 is down'],
  [['kill jn3', 'wipe jn3', 'start jn3'], 'rolling-restart', [], 'jn3 on m3 is not formatted'],
  [['kill zk1 zk2'], 'reset-election', [], 'zk3 on m3 has no leader'],
  [[], 'reset-election', ['ACTIVE_ID=nn2'], 'nn1 on m1 is active'],
])('after %j, %s with %j is not printed', async ([steps, id, assignments, evidence]) => {
  const { mayProceed, found, text } = (await after(steps))(id, ...assignments);
  expect({ mayProceed, found }).toEqual({ mayProceed: false, found: expect.stringContaining(evidence) });
  expect(text).toContain(evidence);
  expect(text).not.toMatch(/hdfs (haadmin|--daemon|namenode)|Procedure/);
});

test('it finds the affected JournalNode, and the list of a move', async () => {
  const look = await after(['kill jn2', 'hdfs dfs -mkdir /a']);
  expect(look('move-journalnode', 'NEW_HOST=m9')).toMatchObject({
    mayProceed: true,
    values: { JN_HOST: 'm2', GOOD_JN_HOST: 'm1', NEW_SHARED_EDITS: expect.stringContaining('m1:8485;m9:8485;m3:8485') },
    hosts: { 'other-journalnodes': ['m1', 'm3'], 'new': ['m9'] },
  });
});

test('it leaves unset what only the operator knows, and what a client configuration lacks', async () => {
  const look = await after([], { shape: { nameNodes: 3 }, files: { 'dfs.namenode.name.dir': undefined } });
  expect(look('rebuild-standby').unset).toEqual(expect.arrayContaining(['STANDBY_ID', 'NAME_DIR', 'NAME_DIRS']));
  expect(look('replace-journal-disk').unset).toContain('JN_HOST');
  expect(look('repair-corrupt-segment').unset).toContain('GOOD_JN_HOST');
  expect(look('hand-over').values.STANDBY_ID).toBe('nn2');
});

test('it leaves the confirmation of a rollback to the operator', async () => {
  const { unset, text } = (await after([]))('roll-back-upgrade', 'OLD_VERSION=3.3.6');
  expect(unset).toContain('DISCARD_WRITES');
  expect(text).toContain('On the host of nn1 (m1): This step cannot be undone.');
});

test('a frozen daemon makes a precondition unknown, not false', async () => {
  const { mayProceed, text } = (await after(['pause nn2']))('hand-over');
  expect(mayProceed).toBe(true);
  expect(text).toMatch(/^Not verified.*nn2 on m2 could not be read/ms);
});

test.for([
  ['unblock-fencing', { [EDITS]: 'file:///mnt/filer/edits' }, 'the shared edits are file:///mnt/filer/edits'],
  ['rolling-restart', { [EDITS]: 'qjournal://m1:8485/hdfs-cluster' }, 'there are 1'],
  ['rolling-restart', { 'dfs.nameservices': 'hdfs-cluster,b', [`${EDITS}.b`]: 'qjournal://m3/b' }, 'also serve b'],
  ['rolling-upgrade', { 'dfs.ha.tail-edits.in-progress': 'true' }, 'dfs.ha.tail-edits.in-progress is true'],
  ['roll-back-upgrade', { 'dfs.nameservices': 'hdfs-cluster,b' }, 'the cluster has hdfs-cluster,b'],
])('%s is refused by the files alone: %j', async ([id, files, evidence]) => {
  expect((await after([], { files }))(id).found).toContain(evidence);
});

test.for([
  ['[SSD]file://m1/data/dn/,/other', '/data/jn/', '/data/dn', '/data/jn/hdfs-cluster'],
  // Neither daemon would start with these.
  ['data/dn', 'file://m1/data/jn', undefined, undefined],
  ['file:data/dn', 'data/jn', undefined, undefined],
])('the directories %s and %s are read as the daemons read them', async ([data, edits, DATA_DIR, JOURNAL_DIR]) => {
  const look = await after([], { files: { 'dfs.datanode.data.dir': data, 'dfs.journalnode.edits.dir': edits } });
  const values = Object.assign({}, ...RUNBOOK_IDS.map((id) => look(id).values));
  expect([values.DATA_DIR, values.JOURNAL_DIR]).toEqual([DATA_DIR, JOURNAL_DIR]);
});

const METHODS = 'dfs.ha.fencing.methods';

test.for([
  [{ '.hdfs-cluster.nn1': 'sshfence', '.hdfs-cluster.nn2': 'shell(/bin/false)' }, 'sshfence'],
  [{ '.hdfs-cluster': 'sshfence', '.hdfs-cluster.nn2': 'shell(/bin/false)' }, 'sshfence'],
  [{ '': 'sshfence', '.hdfs-cluster.nn2': 'shell(/bin/false)' }, 'shell(/bin/false)'],
])("of the methods %j, unblock-fencing extends those with which nn2's ZKFC fences nn1", async ([bySuffix, used]) => {
  const files = Object.fromEntries(Object.entries(bySuffix).map(([suffix, value]) => [METHODS + suffix, value]));
  const look = await after([], { files });
  expect(look('unblock-fencing', 'ACTIVE_ID=nn1').values.FENCING_METHODS).toBe(used);
});

test.for([
  [['nn1', 'nn2'], 'true', 'it is set for nn1 on m1'],
  [['nn1'], 'unknown', 'it is not set for nn2 on m2'],
])('with fencing methods only for %j, that fencing is configured is %s', async ([ids, result, evidence]) => {
  const own = ids.map((id) => [`${METHODS}.hdfs-cluster.${id}`, 'sshfence']);
  const look = await after([], { files: Object.fromEntries([[METHODS, ''], ...own]) });
  expect(look('enable-automatic-failover').preconditions).toContainEqual(
    expect.objectContaining({ result, evidence: expect.stringContaining(evidence) }),
  );
});

test('white space in a list of JournalNodes hides none of them', async () => {
  const files = {
    'dfs.nameservices': 'hdfs-cluster,b',
    [`${EDITS}.hdfs-cluster`]: 'qjournal://m1:8485; m2; m3:8485/hdfs-cluster',
    [`${EDITS}.b`]: 'qjournal://x1; m3:8485/b',
  };
  const look = await after([], { files });
  expect(look('rolling-restart').found).toContain('also serve b');
  const { values } = look('move-journalnode', 'JN_HOST=m2', 'NEW_HOST=m9');
  expect(values.NEW_SHARED_EDITS).toBe('qjournal://m1:8485;m9:8485;m3:8485/hdfs-cluster');
});

test('values reach the shell quoted, and wrong ones are refused', async () => {
  const look = await after([]);
  expect(look('rolling-restart', "BACKUP_DIR=/a b'$(x)").text).toContain("BACKUP_DIR='/a b'\\''$(x)'");
  expect(() => look('hand-over', 'BACKUPDIR=/b')).toThrow('did you mean BACKUP_DIR?');
  expect(() => look('hand-over', 'BACKUP_DIR')).toThrow('expected NAME=VALUE');
  expect(() => look('hand-over', 'ACTIVE_ID=nn7')).toThrow('the configuration does not have nn7');
});
