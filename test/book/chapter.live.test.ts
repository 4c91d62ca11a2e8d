/**
 * The chapter on HDFS high availability, typed in its order into shells of m1, m2 and m3, from an empty directory:
 * nothing is started by anything else. chapter.txt holds each line that is printed, as the book has them: what a
 * command writes, then, marked with `!`, what goes to standard error. Process ids, times and addresses are left out.
 */
import { userInfo } from 'node:os';
import { afterAll, expect, test } from 'vitest';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { LabFixture } from '../cluster/lab-fixture.js';

const lab = new LabFixture();
afterAll(() => lab.end());

let transcript = '';

/** What differs from run to run, or from machine to machine. */
function plain(text: string): string {
  return text
    .replace(` ${userInfo().username} supergroup`, ' USER supergroup')
    .replaceAll(`/hadoop-${userInfo().username}-`, '/hadoop-USER-')
    .replace(/127\.\d+\.\d+\.\d+/g, 'ADDRESS')
    .replace(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}/gm, 'TIME')
    .replace(/\d{4}-\d\d-\d\d \d\d:\d\d/g, 'TIME')
    .replace(/\bprocess \d+/g, 'process ID')
    .replace(/^\d+(?= \w+$)/gm, 'ID')
    .replace(/\S*\/halab-test-\S+ state/g, 'LAB')
    .replace(/Using config: .*/g, 'Using config: zoo.cfg');
}

/** Types a line, and writes down what came of it. `sorted`: what comes in no order of its own. */
async function type(host: string, line: string, { sorted }: { readonly sorted?: 'lines' } = {}): Promise<string> {
  const { code, out, err } = await lab.on(host, line);
  const lines = plain(out).split('\n').slice(0, -1);
  const errors = plain(err).split('\n').slice(0, -1);
  if (sorted === 'lines') lines.sort();
  transcript += [
    `[${host}]$ ${line}`,
    ...lines,
    ...errors.map((text) => `! ${text}`),
    ...(code === 0 ? [] : [`= ${code}`]),
  ]
    .map((text) => `${text}\n`)
    .join('');
  return out;
}

/** Waits for something that the reader of a book has long passed when he types on. */
async function until(host: string, line: string, match: RegExp): Promise<void> {
  await expect.poll(async () => (await lab.on(host, line)).out, { timeout: 90_000, interval: 300 }).toMatch(match);
}

const heading = (text: string): void => void (transcript += `\n# ${text}\n\n`);

test('each line is printed as in the book', async () => {
  const hosts = ['m1', 'm2', 'm3'];
  heading('ZooKeeper: server 2 leads, since it has the larger number of the first two; 3 comes later and follows');
  await type('m1', 'zkServer.sh start');
  await type('m2', 'zkServer.sh start');
  await until('m2', 'zkServer.sh status', /Mode: leader/);
  await type('m3', 'zkServer.sh start');
  await until('m1', 'zkServer.sh status', /Mode: follower/);
  await until('m3', 'zkServer.sh status', /Mode: follower/);
  for (const host of hosts) await type(host, 'zkServer.sh status');
  for (const host of hosts) await type(host, 'jps', { sorted: 'lines' });

  heading('the JournalNodes, then the first NameNode, then the second from it');
  for (const host of hosts) await type(host, 'hdfs --daemon start journalnode');
  await type('m1', 'hdfs namenode -format 2>/dev/null');
  await type('m1', 'hdfs --daemon start namenode');
  await type('m2', 'hdfs namenode -bootstrapStandby 2>/dev/null');
  await type('m1', 'hdfs zkfc -formatZK 2>/dev/null');
  await type('m3', 'zkCli.sh ls /hadoop-ha 2>/dev/null | tail -1');

  heading('everything else');
  await type('m1', 'hdfs --daemon stop namenode');
  await type('m1', 'start-dfs.sh');
  for (const host of hosts) await type(host, 'jps', { sorted: 'lines' });
  await until('m1', 'hdfs haadmin -getAllServiceState', /active[^]*standby|standby[^]*active/);
  // Which of the two it is depends on whose ZKFC was first: the book goes on with nn1.
  if (/^standby/.test((await lab.on('m1', 'hdfs haadmin -getServiceState nn1')).out))
    expect((await lab.on('m1', 'hdfs haadmin -failover nn2 nn1')).code).toBe(0);
  await type('m1', 'hdfs haadmin -getServiceState nn1');
  await type('m1', 'hdfs haadmin -getServiceState nn2');
  await type('m3', 'zkCli.sh ls /hadoop-ha/hdfs-cluster 2>/dev/null | tail -1');
  // The standby must know the DataNodes too, or it has no block locations when it takes over.
  const liveAt = async () => rolesOf(await lab.status()).flatMap((role) => role.liveAt ?? []);
  await expect.poll(liveAt, { timeout: 90_000, interval: 300 }).toHaveLength(6);
  await type('m1', 'hdfs dfs -mkdir /input');
  await type('m1', 'echo hello | hdfs dfs -put - /input/words');
  await type('m1', 'hdfs dfs -ls /input');

  heading('the active NameNode is killed: the other takes over, and the file is there');
  await type('m1', "kill -9 $(jps | grep ' NameNode' | cut -d' ' -f1)");
  await until('m1', 'hdfs haadmin -getServiceState nn2', /active/);
  await type('m1', 'hdfs haadmin -getServiceState nn2');
  await type('m1', 'hdfs haadmin -getServiceState nn1');
  await type('m2', 'hdfs dfs -cat /input/words');

  heading('it comes back as the standby');
  await type('m1', 'hdfs --daemon start namenode');
  await until('m1', 'hdfs haadmin -getServiceState nn1', /standby/);
  await type('m1', 'hdfs haadmin -getAllServiceState');

  heading('the end, and a second start');
  await type('m1', 'stop-dfs.sh');
  for (const host of hosts) await type(host, 'jps', { sorted: 'lines' });
  await type('m1', 'start-dfs.sh');
  await until('m1', 'hdfs haadmin -getAllServiceState', /active[^]*standby|standby[^]*active/);
  await until('m2', 'hdfs dfs -cat /input/words', /hello/);
  await type('m1', 'stop-dfs.sh');
  for (const host of hosts) await type(host, 'zkServer.sh stop');
  await type('m1', 'zkServer.sh status');
  await type('m1', 'jps', { sorted: 'lines' });
  await expect(transcript.trimStart()).toMatchFileSnapshot('chapter.txt');
}, 300_000);
