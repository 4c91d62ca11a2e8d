/** The service managers of a lab host. The messages are those of systemd 252 and Supervisor 4.2. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { openLab } from '../../src/cluster/lab.js';
import { underLabLock } from '../../src/cluster/process/lab-lock.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { mockMachine } from './mock-machine.js';

const { lab, conf, env, shell, halab, calls } = mockMachine({ host: 'm3' });
const FENCE = 'shell(ssh $target_host sudo systemctl stop hadoop-hdfs-namenode || true)';
const WAIT = { timeout: 60_000 };
const stateOf = async (role) => rolesOf(await lab.status()).find(({ id }) => id === role).state;
const active = async () => (await lab.status()).active;

/** Each step is a line, its exit code and its output. */
async function expectSteps(...steps) {
  const { out } = await shell(`exec 2>&1\n${steps.map(([line]) => `${line}; echo "<$?>"`).join('\n')}`);
  const seen = [...out.matchAll(/(.*?)\n?<(\d+)>\n/gs)].map(([, text, code], at) => [steps[at][0], Number(code), text]);
  expect(seen).toEqual(
    steps.map(([line, code, text = '']) => [line, code, text instanceof RegExp ? expect.stringMatching(text) : text]),
  );
}

beforeAll(async () => {
  const settings = ['--set', `dfs.ha.fencing.methods=${FENCE}`, '--scripts', 'run'];
  // The machine's ssh is a script, which that option would let the lab call.
  rmSync(join(env.MOCKS, 'ssh'));
  expect((await halab('up', conf, '--profile', 'fast', ...settings)).code).toBe(0);
});
afterEach(() => expect(calls()).toEqual([]));

test('systemctl and service', () =>
  expectSteps(
    ['sudo systemctl stop hadoop-hdfs-journalnode', 0],
    ['/usr/bin/systemctl is-active journalnode', 3, 'inactive'],
    ['service journalnode status', 3, /Active: inactive \(dead\)/],
    ['systemctl -H root@m2 is-active -q journalnode', 0],
    ['ssh m3 sudo /etc/init.d/hadoop-hdfs-journalnode start', 0],
    ['[[ $(systemctl show -p MainPID --value journalnode) == $(pgrep -f JournalNode) ]]', 0],
    ['systemd-run -M m3 --wait /usr/sbin/runuser -u hdfs -- /bin/systemctl kill -s KILL journalnode', 0],
    ['systemctl is-failed journalnode', 0, 'failed'],
    ['systemctl restart journalnode.service && systemctl status journalnode', 0, /active \(running\)\n +Main PID: \d+/],
    ['systemctl stop namenode', 5, 'Failed to stop namenode.service: Unit namenode.service not loaded.'],
    ['systemctl status namenode', 4, 'Unit namenode.service could not be found.'],
    ['ssh m2 sudo systemctl stop sshd', 127, /a unit with a role's name/],
    [`ssh m2 'u=sshd; systemctl stop $u'`, 1, /refused.*not on m2/],
    ['ssh m2 service networking stop', 127, /halab net isolate m2/],
    ['ssh m2 shutdown -r +5', 127, /`reboot` act on the lab host at once/],
    ['ssh m2 systemctl stop --wait namenode', 127, /Without --wait, it acts/],
    ['ssh m2 iptables -F', 127, /halab net isolate m2/],
    ['ssh m2 kill -0 1', 1, /process 1 is your machine's/],
  ));

test('supervisorctl', () =>
  expectSteps(
    ['supervisorctl start journalnode', 0, 'journalnode: ERROR (already started)'],
    ['supervisorctl signal KILL journalnode', 0, 'journalnode: signalled'],
    ['supervisorctl status', 3, /^journalnode {22}EXITED\nzookeeper +RUNNING {3}pid \d+, uptime 0:\d\d:\d\d$/],
    ['supervisorctl pid journalnode', 7, '0'],
    ['supervisorctl start all', 0, 'journalnode: started'],
    ['supervisorctl restart hdfs:journalnode', 0, 'hdfs:journalnode: stopped\nhdfs:journalnode: started'],
    ['supervisorctl stop namenode', 1, 'namenode: ERROR (no such process)'],
    ['$MOCKS/supervisorctl stop nginx', 1, /refused/],
  ));

test('a rebooted host returns as the standby, and one that is off stays so', async () => {
  await expectSteps(['ssh m1 sudo reboot', 0]);
  await expect.poll(active, WAIT).toBe('nn2');
  await expect.poll(() => stateOf('zkfc1'), WAIT).toBe('running');
  await expectSteps(['ssh m1 sudo poweroff', 0], ['ssh m1 true', 255, /No route to host/]);
  expect(await stateOf('zk1')).toBe('stopped');
  await expectSteps(['halab start m1 > /dev/null && ssh m1 hostname', 0, 'm1']);
});

test("a fence stops a frozen NameNode, also while a command holds the lab's lock", async () => {
  await underLabLock(openLab({ dir: lab.dir }), {}, async () => {
    await halab('pause', 'nn2');
    await expect.poll(active, { timeout: 45_000 }).toBe('nn1');
  });
  expect(await stateOf('nn2')).toBe('dead');
});
