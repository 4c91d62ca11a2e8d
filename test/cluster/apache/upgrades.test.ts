/** The rules of an upgrade, on labs whose name directories are written by hand. No process is started. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { openLab, saveLab, saveReleases, withStoredReleases } from '../../../src/cluster/lab.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { rolesOfPlan } from '../../../src/cluster/plan/plan.js';
import { writePidFile } from '../../../src/cluster/process/pid-file.js';
import { withRuntimes } from '../../../src/cluster/runtime/choose.js';
import { pidFile, stateDir } from '../../../src/cluster/state/state-dir.js';
import { changesOf, withChanges } from '../../../src/cluster/upgrade/changes.js';
import { checkChanges, moveRoles } from '../../../src/cluster/upgrade/move.js';
import { startArguments, upgradesOf } from '../../../src/cluster/upgrade/progress.js';
import { nameDirsOf } from '../../../src/cluster/upgrade/remember.js';
import { root } from '../lab-fixture.js';

const home = mkdtempSync(join(tmpdir(), 'halab-upgrades-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const STARTED = ['-rollingUpgrade', 'started'];
const [book, federation] = await Promise.all(['book', 'federation'].map((it) => draftPlan(join(root, 'configs', it))));

function labOn(runtimes = { hadoop: '3.3.6', zookeeper: '3.8.4' }, drafted = book) {
  const dir = mkdtempSync(join(home, 'lab-'));
  const draft = withRuntimes(drafted.draft, runtimes, {});
  const hosts = draft.hosts.map((host) => ({ ...host, address: '127.0.0.1', portShift: 0 }));
  saveLab({ dir, plan: { ...draft, hosts }, startedAt: undefined });
  const opened = openLab({ dir, name: undefined });
  const now = () => withStoredReleases(opened);
  const nameDirs = nameDirsOf(opened, () => drafted);
  const role = (id) => rolesOfPlan(now().plan).find((each) => each.id === id);
  const choice = (id, version) => ({ [role(id).kind === 'zookeeper' ? 'zookeeper' : 'hadoop']: version });
  return {
    dir,
    opened,
    now,
    role,
    choice,
    argumentsOf: (id) => startArguments(now(), role(id)),
    /** `segment` is the first txid of the last segment that it wrote as the active. */
    disk(id, { layout = -66, rollback, segment } = {}) {
      const current = join(dir, nameDirs[id][0], 'current');
      rmSync(current, { recursive: true, force: true });
      mkdirSync(current, { recursive: true });
      writeFileSync(join(current, 'VERSION'), `layoutVersion=${layout}\n`);
      const names = [rollback && `fsimage_rollback_000${rollback}`, segment && `edits_inprogress_000${segment}`];
      for (const name of ['fsimage_0000', ...names.filter(Boolean)]) writeFileSync(join(current, name), '');
    },
    /** Returns the reason of a refusal. */
    move(id, version) {
      const changes = changesOf(now(), [id], choice(id, version));
      try {
        checkChanges(now(), changes, nameDirs);
      } catch (error) {
        if (error.code !== 'UPGRADE_REFUSED') throw error;
        return error.data.reason;
      }
      saveReleases(withChanges(now(), changes, nameDirs));
      return 'moved';
    },
  };
}

/** The disks of nn1 and nn2 at each stage. nn1 is active unless nn2 has the later segment. */
const STAGES = {
  'not prepared': [{ segment: 1 }, {}],
  'image not uploaded': [{ segment: 4 }, { rollback: 3 }],
  'prepared': [{ segment: 4, rollback: 3 }, { rollback: 3 }],
  'prepared, standby bootstrapped again': [{ segment: 4, rollback: 3 }, {}],
  'prepared, after a failover': [
    { segment: 4, rollback: 3 },
    { segment: 6, rollback: 3 },
  ],
  'finalized': [{ segment: 9, layout: -67 }, { layout: -67 }],
  'finalized, standby behind': [
    { segment: 9, layout: -67 },
    { segment: 6, rollback: 3 },
  ],
  'finalized and prepared again': [
    { segment: 21, layout: -67, rollback: 20 },
    { layout: -67, rollback: 20 },
  ],
};

function reach(lab, stage) {
  for (const [index, disk] of STAGES[stage].entries()) lab.disk(`nn${index + 1}`, disk);
}

describe.each(Object.keys(STAGES))('%s', (stage) => {
  const [isOpen, isFinalized] = [stage.startsWith('prepared'), stage.startsWith('finalized')];

  function expectedOf(from, to) {
    const step = Number(to[2]) - Number(from[2]);
    const mayGoUp = isOpen || stage.endsWith('prepared again') || (isFinalized && to.startsWith('3.4'));
    return (step > 0 ? !mayGoUp && 'unprepared' : step < 0 && !isOpen && 'finalized') || 'moved';
  }

  /** The roles were moved to `from` while an upgrade was prepared, as was nn1 if it has been finalized. */
  function labAt(from, ids) {
    const lab = labOn();
    reach(lab, 'prepared');
    if (isFinalized) lab.move('nn1', '3.4.3');
    for (const id of ids) expect(lab.move(id, from)).toBe('moved');
    reach(lab, stage);
    return lab;
  }

  describe.each(isOpen || isFinalized ? ['3.3.6', '3.4.3'] : ['3.3.6'])('from %s', (from) => {
    const targets = ['3.3.5', '3.3.6', '3.4.2', '3.4.3', '3.5.0'];

    test('each kind of role moves as the rules say', () => {
      const ids = ['nn2', 'zkfc2', 'jn1', 'dn3'];
      const lab = labAt(from, ids);
      const before = lab.now();
      for (const to of targets) {
        const expected = expectedOf(from, to);
        for (const id of ids) {
          expect(lab.move(id, to), `${id} to ${to}`).toBe(expected);
          expect(lab.role(id).runtime).toEqual({ version: expected === 'moved' ? to : from });
          if (isOpen) expect(lab.argumentsOf(id), to).toEqual(id === 'nn2' && to > '3.3.6' ? STARTED : []);
        }
        saveLab(before);
      }
    });

    test('a refusal changes nothing, whether the role is running or not', async () => {
      const lab = labAt(from, ['nn2', 'dn3']);
      const stored = readFileSync(stateDir(lab.dir).labFile, 'utf8');
      writePidFile(pidFile(lab.dir, 'nn2'), process.pid);
      for (const to of targets.filter((each) => expectedOf(from, each) !== 'moved').slice(-1))
        for (const id of ['nn2', 'dn3'])
          await expect(moveRoles(lab.opened, [lab.role(id)], { hadoop: to })).rejects.toMatchObject({
            code: 'UPGRADE_REFUSED',
            data: { reason: expectedOf(from, to) },
          });
      expect(readFileSync(stateDir(lab.dir).labFile, 'utf8')).toBe(stored);
    });
  });

  test('a ZooKeeper server moves in both directions', () => {
    const lab = labOn();
    reach(lab, stage);
    expect(lab.move('zk1', '3.9.7')).toBe('moved');
    expect(upgradesOf(lab.now())).toEqual([
      { product: 'zookeeper', from: '3.8.4', to: '3.9.7', moved: ['zk1'], remaining: ['zk2', 'zk3'] },
    ]);
    for (const id of ['zk2', 'zk3']) lab.move(id, '3.9.7');
    expect(upgradesOf(lab.now())).toEqual([]);
    expect(lab.move('zk1', '3.8.4')).toBe('moved');
  });
});

test.each([
  ['prepared, standby bootstrapped again', STARTED, STARTED, 1],
  ['prepared, after a failover', STARTED, STARTED, 1],
  ['finalized, standby behind', [], STARTED, 0],
  ['finalized', [], [], 0],
  ['finalized and prepared again', [], [], 0],
])('%s: the moved NameNodes start with %j and %j', (stage, first, second, upgrades) => {
  const lab = labOn();
  reach(lab, 'prepared');
  for (const id of ['nn1', 'nn2']) lab.move(id, '3.4.3');
  reach(lab, stage);
  expect([lab.argumentsOf('nn1'), lab.argumentsOf('nn2')]).toEqual([first, second]);
  expect(upgradesOf(lab.now())).toHaveLength(upgrades);
});

test('a moved NameNode keeps the option if it missed a finalization by an active of the old release', () => {
  const lab = labOn();
  reach(lab, 'prepared');
  lab.move('nn2', '3.4.3');
  lab.disk('nn1', { segment: 9 });
  expect(lab.argumentsOf('nn2')).toEqual(STARTED);
});

test('a downgrade goes no further back than the release from which the upgrade began', () => {
  const lab = labOn({ hadoop: '3.4.3' });
  reach(lab, 'prepared');
  expect(lab.move('nn2', '3.3.6')).toBe('older');
  expect(lab.move('nn2', '3.5.0')).toBe('moved');
  expect(lab.move('nn2', '3.3.6')).toBe('older');
  expect(lab.move('nn2', '3.4.3')).toBe('moved');
});

test('a role of several nameservices needs an upgrade in each', async () => {
  const lab = labOn({ hadoop: '3.3.6' }, federation);
  const roles = rolesOfPlan(lab.opened.plan);
  const [first, second] = [lab.opened.plan.nameservice, lab.opened.plan.others[0].nameservice];
  const nameNodesOf = (name) => roles.filter((it) => it.kind === 'namenode' && it.nameservices[0] === name);
  for (const { id } of nameNodesOf(first)) lab.disk(id, { rollback: 3 });
  for (const { id } of nameNodesOf(second)) lab.disk(id);
  expect(lab.move(nameNodesOf(first)[0].id, '3.4.3')).toBe('moved');
  expect(lab.move(nameNodesOf(second)[0].id, '3.4.3')).toBe('unprepared');
  const dataNode = roles.find(({ kind }) => kind === 'datanode');
  await expect(moveRoles(lab.opened, [dataNode], { hadoop: '3.4.3' })).rejects.toMatchObject({
    remedy: expect.stringContaining(`dfsadmin -fs hdfs://${second} -rollingUpgrade prepare`),
  });
});

test.each([
  [['nn2', 'dn1'], { hadoop: '3.3.5' }, "dn1 is one of halab's own roles, which cannot be upgraded"],
  [['zk1'], { zookeeper: '3.9.7' }, "zk1 is one of halab's own roles"],
  [['nn2'], { zookeeper: '3.9.7' }, '--zookeeper does not apply to nn2'],
  [['nn2'], { hadoop: 'halab' }, '--hadoop needs a version or a directory'],
  [['nn2'], { hadoop: '' }, '--hadoop needs a version or a directory'],
  [['nn2'], { hadoop: '9.9.9' }, 'Hadoop 9.9.9 is not supported'],
  [['nn2'], { hadoop: join(home, 'missing') }, 'no such directory'],
  [['nn2'], { hadoop: '3.4.3' }, 'no NameNode is formatted'],
])('%j with %j is refused', async (ids, choices, message) => {
  const lab = labOn({ hadoop: '3.3.6', datanode: 'halab' });
  await expect(moveRoles(lab.opened, ids.map(lab.role), choices)).rejects.toThrow(message);
  expect(openLab(lab).plan).toEqual(lab.opened.plan);
});
