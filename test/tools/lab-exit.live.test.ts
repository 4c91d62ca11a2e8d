/** Which commands reach the machine's ssh, docker and their relatives. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { eventsFile } from '../../src/cluster/state/state-dir.js';
import { root, run } from '../cluster/lab-fixture.js';
import { put } from '../cluster/sandbox-fixture.js';
import { Tmux } from '../tmux.js';
import { mockMachine } from './mock-machine.js';

const { lab, conf, home, env, shell, shellCommand, calls } = mockMachine();
put(join(conf, 'workers'), '\ufeffw4.invalid\r\nhdfs@w5.invalid # rack 2\r\n192.0.2.7\r\n');
put(join(conf, 'yarn-site.xml'), '<value>manager.invalid</value>');
beforeEach(() => rmSync(join(lab.dir, 'scripts.json'), { force: true }));

const NAMED = [
  'ssh -tp 22 root@W5 jps',
  'ssh -J w4.invalid other.invalid',
  'ssh m2.prod.invalid jps',
  'ssh manager',
  'scp a 192.0.2.7:',
  'rsync rsync://manager.invalid/a b',
  'sftp m2',
  'docker stop hadoop-m1',
  'docker service scale stack_m1=0',
  'podman run --volumes-from=w5-data image',
  'kubectl logs hdfs-m1-0',
];
const OTHERS = ['ssh other.invalid', 'docker stop m10', 'kubectl -n hdfs get pods'];
const all = [...NAMED, ...OTHERS].join(' && ');

test("unattended, only commands that name none of the files' hosts leave, also the second time", async () => {
  expect((await shell(`${all} && ${NAMED[0]} && $MOCKS/ssh w5 && sudo $MOCKS/docker rm a-m1`)).code).toBe(0);
  expect(calls()).toEqual(OTHERS);
});

test('--scripts decides for all of them, except those that contact nothing', async () => {
  expect((await shell(`${OTHERS.join(' && ')} && docker --version`, '--scripts', 'stub')).code).toBe(0);
  expect(calls()).toEqual(['docker --version']);
  await shell(all, '--scripts', 'run');
  expect(calls()).toEqual([...NAMED, ...OTHERS]);
});

test("the user's ssh script gets a lab host only with consent", async () => {
  expect([(await shell('ssh -qi key m2 hostname')).out, calls()]).toEqual(['m2\n', []]);
  expect([(await shell('ssh m2 hostname', '--scripts', 'run')).out, calls()]).toEqual(['', ['ssh m2 hostname']]);
});

test('a fence script that a command runs may delete a pod, with consent', async () => {
  const fence = `node '${root}/dist/bundle/lab-fence.js' bash -c 'kubectl delete pod hdfs-m1'`;
  expect([(await shell(fence)).code, calls()]).toEqual([0, []]);
  await shell(`${fence}; kubectl delete pod other`, '--scripts', 'run');
  expect(calls()).toEqual(['kubectl delete pod hdfs-m1']);
});

test('a program that the machine lacks is not recorded as having left', async () => {
  const { code } = await shell(`for p in sftp absent; do node '${root}/lab/run.cjs' lab-exit $p db.invalid; done`);
  const recorded = readFileSync(eventsFile(lab.dir, 'lab'), 'utf8').match(/\w+ db\.invalid/g);
  expect([code, calls(), recorded]).toEqual([127, ['sftp db.invalid'], ['sftp db.invalid']]);
});

test('nothing leaves without the lab, or if the question cannot be asked', async () => {
  const { err } = await shell('env -u HALAB_DIR docker stop db || HALAB_ASK="0 closed" ssh other.invalid');
  expect([err, calls()]).toEqual([expect.stringMatching(/docker: refused.*ssh: cannot ask/s), []]);
});

async function terminal(command) {
  const tmux = new Tmux(lab.home);
  await tmux.start(120, 70);
  onTestFinished(() => tmux.end());
  await tmux.open(
    command,
    Object.entries(env).map((entry) => entry.join('=')),
  );
  return tmux;
}

test('in a terminal, a command with redirections asks too, and a yes covers only its host', async () => {
  const tmux = await terminal([...shellCommand, '-c', 'for h in w4 w4 w5; do echo | ssh $h 2> /dev/null; done']);
  for (const [host, answer] of [
    ['w4', 'run'],
    ['w5', 'stub'],
  ]) {
    await tmux.shows(`real cluster: ssh ${host}`);
    await tmux.press(answer, 'Enter');
  }
  await tmux.shows('exit code 0');
  expect(calls()).toEqual(['ssh w4', 'ssh w4']);
});

test("a login starts where scp has put its copy, and its rm loses none of the machine's files", async () => {
  const notes = put(join(home, 'notes'));
  const tmux = await terminal([...shellCommand, '-c', 'cd && scp notes m2: && ssh m2']);
  await tmux.shows(/are your machine's.*@m2/s);
  await tmux.press('rm notes && cat ~/notes && rm ~/notes; exit', 'Enter');
  await tmux.shows('exit code 0');
  expect([notes, join(lab.dir, 'm2', notes), join(home, '.local/share/Trash/files/notes')].map(existsSync)).toEqual([
    false,
    false,
    true,
  ]);
});

test('--with asks, and every report of a round that passed lists what left', { timeout: 300_000 }, async () => {
  expect((await lab.halab('up', conf)).code).toBe(0);
  const [halab] = shellCommand;
  put(join(home, 'old'));
  const line = 'docker login -p $((6 * 7)); ssh w5 "<b>"; docker top m1; rm -r ~/old; halab kill active';
  const tmux = await terminal([halab, 'kill-active', '--dir', lab.dir, '--timeout', '200', '--with', line]);
  await tmux.shows('remote command docker login');
  await tmux.press('run', 'Enter');
  await tmux.shows('real cluster: ssh w5');
  await tmux.press('Enter');
  await tmux.shows(/PASSED.*Left lab +docker login -p \*\*\*\nStubbed +ssh w5 '<b>'/s);
  await tmux.shows(/Refused +docker top m1\nTrash +rm moved.*exit code 0/s);
  expect(calls()).toEqual(['docker login -p 42']);
  for (const format of ['html', 'junit', 'markdown']) {
    expect((await lab.halab('show', `--${format}`, join(home, format))).code).toBe(0);
    expect(readFileSync(join(home, format), 'utf8')).toMatch(/Stubbed: ssh w5 \S*(&lt;|\\<)b/);
  }
  const again = 'ssh w4; ssh w4; halab kill active';
  const { out } = await run(halab, ['kill-active', '--dir', lab.dir, '--json', '--with', again], env);
  expect(JSON.parse(out).rounds).toMatchObject([
    { passed: true, outside: [{ command: 'ssh w4', outcome: 'stubbed', count: 2 }] },
  ]);
});
