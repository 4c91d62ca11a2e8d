/** Before DataNodes may delete blocks, evidence against that stops a script, and a lack of evidence needs --confirm. */
import { describe, expect, test } from 'vitest';
import { readRunbook } from '../../../src/runbook/file.js';
import { withoutPreconditions } from '../without-guards.js';
import { StubCluster, versionOf } from './stub-cluster.js';

type Change = (cluster: StubCluster) => void;
type Ran = ReturnType<StubCluster['follow']>;

/** Makes the calls that match `glob` print `text` too. */
const printing =
  (glob: string, text: string): Change =>
  (cluster) => {
    cluster.write('printed', text);
    cluster.hook('after', glob, 'cat "$CLUSTER/printed"');
  };

const breadcrumb =
  (id: string, year = 2000): Change =>
  (cluster) =>
    cluster.write('breadcrumb', `${id} Sat Jan 01 00:00:00 UTC ${year}\n`);

/** The question's evidence is indented, right above the command that confirms it. */
function expectQuestion({ code, out, all }: Ran, question: string, evidence: string): void {
  expect(code, all).toBe(4);
  expect(out.replaceAll('\n', ' ')).toContain(question);
  expect(/\?\n((?: {2}.*\n)+)To go on.* --confirm /.exec(out)?.[1]).toContain(evidence);
}

const confirm = (cluster: StubCluster, { host, out }: Ran): Ran =>
  cluster.follow(host, /--continue \S+ --confirm \d+/.exec(out)[0]);

describe('restore-formatted-journal --yes', () => {
  const ID = 'restore-formatted-journal';
  const COMPLETE = ['no further DataNode?', 'DATANODE_HOSTS: m1,m2,m3'] as const;

  function run(change: Change, words = '', values = {}, runbook: string | object = ID) {
    const cluster = new StubCluster(runbook, values);
    cluster.formatWithJournal();
    change(cluster);
    return { cluster, ran: cluster.follow('m1', `ACTIVE_ID=nn1 STANDBY_ID=nn2 ${words}`) };
  }

  const expectHeld = (cluster: StubCluster): void =>
    expect([cluster.read('safemode'), cluster.read('active')]).toEqual(['ON', 'none']);

  test('leaves safe mode only once the operator knows of no further DataNode', () => {
    const { cluster, ran: first } = run((it) => it.remove('breadcrumb'));
    const ran = confirm(cluster, first);
    expectQuestion(ran, ...COMPLETE);
    expectQuestion(cluster.follow(ran.host, '--continue last'), ...COMPLETE);
    expectHeld(cluster);
    expect([confirm(cluster, ran).code, cluster.read('safemode')]).toEqual([0, 'OFF']);
  });

  test('stops if the breadcrumb names the formatted NameNode', () => {
    const { cluster, ran } = run(breadcrumb('nn2'));
    expect(ran).toMatchObject({ code: 1, out: expect.stringContaining('ZooKeeper shows no later active') });
    expect(cluster.calls).toEqual([]);
  });

  const namingSecond =
    (path: string, text = ''): Change =>
    (cluster) => {
      breadcrumb('nn2')(cluster);
      cluster.write(`m2/name 1/current/${path}`, text);
    };

  test.each<[string, Change, string]>([
    ['is missing', (cluster) => cluster.remove('breadcrumb'), 'is missing, or cannot be read'],
    ['was written after the last edit', breadcrumb('nn1', 2100), 'is newer than the last edit of nn1'],
    ['has an id that begins like the right one', breadcrumb('nn11'), 'does not name nn1'],
    ['names a NameNode with edits since the format', namingSecond('edits_inprogress_1'), 'does not name nn1'],
  ])('asks before any change if the breadcrumb %s', (_, change, evidence) => {
    const { cluster, ran } = run(change);
    expectQuestion(ran, 'which NameNode was active before the format', evidence);
    expect(cluster.calls).toEqual([]);
  });

  const DEAD = String.raw`"DeadNodes" : "{\"d9:9866\":{\"lastContact\":7,\"xferaddr\":\"10.0.0.9:9866\"}}"`;
  const NONE_PENDING = `printf '"MillisSinceLastLoadedEdits" : %s\n"PendingDataNodeMessageCount" : 0,\n' $$`;
  const nonePending: Change = (cluster) => cluster.hook('after', '*=FSNamesystem', NONE_PENDING);
  const secondDisk: Change = (cluster) =>
    cluster.hook('before', "'hdfs getconf '*data.dir", '[[ $HOST != m2 ]] || printf /halab-unmounted,');

  test.each<[string, Change, string, object, string]>([
    ['lost', () => {}, 'LOST_HOSTS=m4', { DATANODE_HOSTS: 'm1,m2,m3,m4' }, 'm4'],
    ['dead and not listed', printing('*::DeadNodes', DEAD), '', {}, '10.0.0.9:9866'],
    ['live and not listed', nonePending, '', { DATANODE_HOSTS: 'm1' }, '192.0.2.3:9866'],
    ['without one of its disks', secondDisk, '', {}, 'm2:/halab-unmounted'],
  ])('asks separately about a DataNode that is %s', (_, change, words, values, evidence) => {
    const { cluster, ran } = run(change, words, values, withoutPreconditions(ID));
    expectQuestion(ran, 'May any newer blocks on them be deleted?', evidence);
    const next = confirm(cluster, ran);
    expect(next.code, next.all).toBe(4);
    expectHeld(cluster);
  });

  test('a NameNode that was elected but has only the old edits does not stop it', () => {
    const { runbook } = readRunbook(ID);
    const preconditions = runbook.preconditions.filter(({ text }) => text.startsWith("If ZooKeeper's breadcrumb"));
    const cluster = new StubCluster({ ...runbook, preconditions }, { BLOCK_POOL_ID: 'BP-1' });
    cluster.formatWithJournal();
    namingSecond('VERSION', versionOf(1))(cluster);
    const { out } = cluster.type('m2', `${cluster.script} --check ACTIVE_ID=nn1 STANDBY_ID=nn2`);
    expect(out).toContain('ok: ZooKeeper shows no later active NameNode');
  });
});

describe('leave-safe-mode --yes', () => {
  function run(id: string, pending: number, active = 'nn1') {
    const cluster = new StubCluster('leave-safe-mode');
    cluster.write('safemode', 'ON');
    cluster.write('active', active);
    printing('curl*', `"Safemode" : "It was turned on manually"\n"PendingDeletionBlocks" : ${pending},\n`)(cluster);
    return { cluster, ran: cluster.follow('m1', `AFFECTED_ID=${id}`) };
  }

  test.each([
    ['nn1', 0],
    ['nn2', 3],
  ])('needs no answer for %s with %i blocks to delete while nn1 is active', (id, pending) => {
    const { cluster, ran } = run(id, pending);
    expect([ran.code, cluster.read('safemode')], ran.all).toEqual([0, 'OFF']);
  });

  test.each([
    ['blocks wait for their deletion', 3, 'nn1'],
    ['no NameNode is active', 0, 'none'],
  ])('asks if %s', (evidence, pending, active) => {
    const { cluster, ran } = run('nn1', pending, active);
    expectQuestion(ran, 'its namespace is the newest', evidence);
    expect(cluster.calls).toEqual([]);
    expect([confirm(cluster, ran).code, cluster.read('safemode')]).toEqual([0, 'OFF']);
  });
});

describe('roll-back-upgrade --yes', () => {
  const { runbook } = readRunbook('roll-back-upgrade');
  const asks = (step: object): boolean => JSON.stringify(step).includes('UNSEEN_WILL_ROLL_BACK');
  const [lost] = runbook.repair.filter(asks);
  const only = {
    ...runbook,
    preconditions: runbook.preconditions.filter(asks),
    backup: [],
    repair: [{ ...lost, title: 'Ask' }],
    check: [],
  };

  function run(change: Change, words = ''): Ran {
    const cluster = new StubCluster(only, { DATANODE_HOSTS: 'm1,m2,m3,m4' });
    change(cluster);
    return cluster.follow('m1', `OLD_VERSION=3.3.6 ACTIVE_ID=nn1 ${words}`);
  }

  const dead = (name: string): Change => printing("*'-report -dead'", `Name: ${name}\n`);

  test('does not ask about a dead DataNode that it will visit', () => {
    expect(run(dead('192.0.2.3:9866 (dn3)')).code).toBe(0);
  });

  test.each<[string, Change, string]>([
    ['10.0.0.9:9866 (d9)', dead('10.0.0.9:9866 (d9)'), ''],
    ['no NameNode is active to list them', (cluster) => cluster.write('active', 'none'), ''],
    ['m4', () => {}, 'LOST_HOSTS=m4'],
  ])('asks about %s', (evidence, change, words) => {
    expectQuestion(run(change, words), 'cannot roll these DataNodes back', evidence);
  });

  test('asks about lost hosts before the point of no return', () => {
    expect(runbook.repair.indexOf(lost)).toBe(runbook.repair.findIndex(({ irreversible }) => irreversible) - 1);
  });
});
