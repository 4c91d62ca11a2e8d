/**
 * The runbook scripts on ordinary hosts, which have nothing of halab: Apache's daemons under an hdfs user, sshd, sudo,
 * separate volumes and supervisors. The hosts are namespaces (see bed/), so these tests need root.
 */
import { afterAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { isExtended } from '../extent.js';
import { Cluster, NAME_DIRECTORIES } from './bed/cluster.js';
import type { Host } from './bed/host.js';
import { Operator, type Outcome } from './bed/operator.js';
import { SUPERVISORD, WATCHDOG } from './bed/supervisors.js';
import { Workstation } from './bed/workstation.js';

/** Declares a test that only `test:full` runs. */
const extendedTest = test.for(isExtended ? [[]] : []);

const JOURNAL = '/data/journal/bed/current';

let workstation: Workstation;
let cluster: Cluster | undefined;
let operator: Operator;

// The tests share one bed. A failed run can leave any damage, so the test after it gets a new one.
beforeEach(async ({ onTestFailed }) => {
  onTestFailed(async () => {
    const hosts = cluster?.hosts ?? [];
    cluster = undefined;
    for (const host of hosts) console.error(`The logs of ${host.name}:\n${await host.logTails()}`);
  });
  if (cluster !== undefined) return await operator.forgetRuns();
  await workstation?.end();
  workstation = await Workstation.start();
  cluster = await Cluster.create(workstation);
  operator = new Operator(workstation, cluster.hosts);
});

afterAll(() => workstation?.end());

const expectExit = ({ code, transcript }: Outcome, expected: number) => expect(code, transcript).toBe(expected);

async function expectAllRestarted(before: Record<string, number[]>) {
  for (const [daemon, pids] of Object.entries(await cluster.pids())) {
    expect(pids, daemon).toHaveLength(1);
    expect(pids, daemon).not.toEqual(before[daemon]);
  }
}

/** Runs the script, and then makes the cluster depend on the rebuilt NameNode. */
async function expectRebuild(standby: Host) {
  const before = await standby.pidsOf('namenode');
  await operator.distribute('rebuild-standby');
  await cluster.writer.expectNoFailedWrite(async () => {
    expectExit(await operator.follow(standby, `bash rebuild-standby.sh STANDBY_ID=${standby.nameNodeId}`), 0);
  });
  expect(await standby.pidsOf('namenode')).not.toEqual(before);
  for (const directory of NAME_DIRECTORIES) {
    const files = await standby.run('hdfs', `ls ${directory}/current`);
    expect(files, directory).toMatch(/^fsimage_\d+$/m);
    expect(files, directory).not.toContain('marker');
  }
  expect(await standby.run('root', 'stat -c %U /data/1/lost+found')).toBe('root\n');
  expect((await cluster.roles()).standby).toBe(standby);
  await cluster.expectAutomaticFailover();
}

test('rebuild-standby replaces populated name directories with no failed write', async () => {
  await cluster.reset();
  const { standby } = await cluster.roles();
  for (const directory of NAME_DIRECTORIES) await standby.run('hdfs', `touch ${directory}/current/marker`);
  await expectRebuild(standby);
});

extendedTest('rebuild-standby fills empty name directories with no failed write', async () => {
  await cluster.reset();
  const { standby } = await cluster.roles();
  await standby.kill('namenode');
  for (const directory of NAME_DIRECTORIES) await standby.run('hdfs', `rm -r ${directory}/current`);
  // An unrelated process has got the id in the stale pid file.
  const reuse = 'sleep infinity &> /dev/null < /dev/null & echo $! | tee /run/hadoop/hadoop-hdfs-namenode.pid';
  const pid = await standby.run('hdfs', reuse);
  await expectRebuild(standby);
  await standby.run('hdfs', `kill ${pid}`);
});

extendedTest('rebuild-standby --check refuses another user', async () => {
  await cluster.reset();
  const { standby } = await cluster.roles();
  const before = await cluster.pids();
  await operator.distribute('rebuild-standby');
  await standby.run('root', 'install -m 644 /home/hdfs/rebuild-standby.sh /tmp');
  for (const user of ['root', 'admin']) {
    const { code, out } = await standby.ssh(
      user,
      `bash /tmp/rebuild-standby.sh STANDBY_ID=${standby.nameNodeId} --check 2>&1`,
    );
    expect({ code, out }).toEqual({ code: 2, out: expect.stringContaining('as the user that runs the daemons') });
  }
  expect(await cluster.pids()).toEqual(before);
});

const replaceJournalDisk = (host: Host) =>
  host.run('root', 'umount /data/journal && mount -t tmpfs -o mode=755,uid=hdfs,gid=hdfs volume /data/journal');

extendedTest('replace-journal-disk copies a journal to a new disk with no failed write', async () => {
  await cluster.reset();
  const [first, second, affected] = cluster.hosts;
  await operator.distribute('replace-journal-disk');
  // A JournalNode that has just been started joins the quorum only at a roll.
  await first.run('hdfs', 'hdfs dfsadmin -rollEdits');
  await cluster.writer.expectNoFailedWrite(async () => {
    await affected.kill('journalnode');
    await affected.run('hdfs', 'rm -r /data/journal/bed && hdfs --daemon start journalnode');
    await affected.listensOn(8485);
    const line = `bash replace-journal-disk.sh JN_HOST=${affected.name}`;
    const outcome = await operator.follow(second, line, replaceJournalDisk);
    expectExit(outcome, 0);
    expect(outcome.transcript).toMatch(/^m3\S+\$ bash .* --confirm /m);
    // The quorum now needs the repaired JournalNode.
    await first.kill('journalnode');
  });
});

extendedTest('replace-journal-disk without an ssh key stops before it touches the JournalNode', async () => {
  await cluster.reset();
  const affected = cluster.hosts[2];
  const moveKeys = (from: string, to: string) =>
    Promise.all(cluster.hosts.map((host) => host.run('root', `mv ${from}/id_ed25519 ${to}`)));
  await moveKeys('/home/hdfs/.ssh', '/root');
  onTestFinished(() => moveKeys('/root', '/home/hdfs/.ssh'));
  const identifyJournal = () => affected.ssh('root', `stat -c %d:%i ${JOURNAL} ${JOURNAL}/VERSION`);
  const before = { pids: await cluster.pids(), journal: await identifyJournal() };
  await operator.distribute('replace-journal-disk');
  const line = `bash replace-journal-disk.sh JN_HOST=${affected.name}`;
  const outcome = await operator.follow(affected, line);
  expectExit(outcome, 1);
  expect(outcome.transcript).toContain('Permission denied');
  expect({ pids: await cluster.pids(), journal: await identifyJournal() }, outcome.transcript).toEqual(before);
});

extendedTest('rolling-restart by Ansible restarts every daemon with no failed write', async () => {
  await cluster.reset();
  const before = await cluster.pids();
  // A precondition fails on the last host, so the resumed run has to visit the others again.
  const pidFile = '/run/hadoop/hadoop-hdfs-journalnode.pid';
  await cluster.hosts[2].run('hdfs', `mv ${pidFile} ${pidFile}.away`);
  expectExit(await operator.play('rolling-restart'), 2);
  await cluster.hosts[2].run('hdfs', `mv ${pidFile}.away ${pidFile}`);
  await cluster.writer.expectNoFailedWrite(async () =>
    expectExit(await operator.play('rolling-restart', '-e', 'resume=true'), 0),
  );
  await expectAllRestarted(before);

  // The playbook does not begin a second run, and with resume=true it finds that the first is complete.
  const after = await cluster.pids();
  expectExit(await operator.play('rolling-restart'), 2);
  expect((await operator.play('rolling-restart', '-e', 'resume=true')).transcript).toContain('is complete.');
  expect(await cluster.pids()).toEqual(after);
});

extendedTest(
  'rolling-restart under supervisord needs its commands, and leaves automatic failover working',
  async () => {
    await cluster.reset(SUPERVISORD);
    const before = await cluster.pids();
    await operator.distribute('rolling-restart');
    const refused = await operator.follow(cluster.hosts[0], 'bash rolling-restart.sh');
    expectExit(refused, 1);
    expect(refused.transcript).toContain('Nothing has been changed');
    expect(refused.transcript).toContain('START_COMMAND');
    expect(await cluster.pids()).toEqual(before);

    const settings = `START_COMMAND='supervisorctl start "$daemon"' STOP_COMMAND='supervisorctl stop "$daemon"'`;
    await cluster.writer.expectNoFailedWrite(async () => {
      expectExit(await operator.follow(cluster.hosts[0], `bash rolling-restart.sh ${settings}`), 0);
    });
    await expectAllRestarted(before);
    await cluster.expectAutomaticFailover();
  },
);

extendedTest('rolling-restart under a watchdog leaves every ZKFC running, and automatic failover working', async () => {
  await cluster.reset(WATCHDOG);
  const { standby } = await cluster.roles();
  const before = await standby.pidsOf('namenode');
  await operator.distribute('rolling-restart');
  const { code, transcript } = await operator.follow(cluster.hosts[0], 'bash rolling-restart.sh');
  expect(code, transcript).toBeOneOf([0, 1]);
  // A run that stops before it has met the watchdog shows nothing.
  expect(await standby.pidsOf('namenode'), transcript).not.toEqual(before);
  for (const host of cluster.nameNodes) expect(await host.pidsOf('zkfc'), transcript).toHaveLength(1);
  await cluster.expectAutomaticFailover();
});
