/** Which commands reach the machine's ssh, docker and their relatives. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { eventsFile } from '../../src/cluster/state/state-dir.js';
import { root, run } from '../cluster/lab-fixture.js';
import { put } from '../cluster/sandbox-fixture.js';
import { Tmux } from '../tmux.js';
import { mockMachine } from './mock-machine.js';

const { lab, conf, home, env, shell, shellCommand, calls } = mockMachine();
beforeEach(() => rmSync(join(lab.dir, 'scripts.json'), { force: true }));

const LEAVING = [
  'ssh -tp 22 root@alias.invalid jps',
  'ssh 192.0.2.7 jps',
  'ssh completion bash',
  'scp a 192.0.2.7:',
  'rsync rsync://manager.invalid/a b',
  'sftp m2',
  'docker kill 3f2a9c1b7d4e',
  'docker build --push -t app .',
  'podman run image',
  'ipmitool -H bmc.invalid chassis power off',
  'fence_apc -v',
  'aws ec2 stop-instances',
  'gcloud compute instances stop a',
  'az vm stop',
  'virsh destroy a',
];
const READING = ['docker logs db', 'docker pull busybox', 'docker build -t app .', 'kubectl -n hdfs get pods'];
const all = [...LEAVING, ...READING].join(' && ');

test('without consent, only commands that read, build or pull leave, also the second time', async () => {
  const { code, err } = await shell(`${all} && ${LEAVING[0]} && $MOCKS/ssh w5 && sudo $MOCKS/docker rm db`);
  expect([code, calls()]).toEqual([0, READING]);
  expect(err.match(/stubbed, not run/g)).toHaveLength(LEAVING.length + 3);
});

test('a tool for power or a cloud needs consent however it is called', async () => {
  const tool = put(join(lab.home, 'sdk', 'doctl'), '#!/bin/sh\necho "ran $*"\n', 0o755);
  const lines = [
    `${tool} 1`,
    `PATH=${lab.home}/sdk:$PATH; doctl 2`,
    'timeout 60 doctl 3',
    'sudo doctl 4',
    'sh -c "doctl 5"',
    'echo action=off | fence_apc',
  ];
  expect([await shell(lines.join(' && ')), calls()]).toMatchObject([{ code: 0, out: '' }, []]);
  const { out } = await shell(lines.join(' && '), '--scripts', 'run');
  expect([out, calls()]).toEqual(['ran 1\nran 2\nran 3\nran 4\nran 5\n', ['fence_apc']]);
});

test('a command that leaves is announced every time', async () => {
  const line = 'halab: warning: remote command docker stop db runs on this machine; --scripts stub prevents this\n';
  expect((await shell('docker stop db; docker stop db', '--scripts', 'run')).err).toBe(line + line);
  expect([(await shell('docker stop db')).err, calls().length]).toEqual([line, 3]);
});

test('--scripts decides for all of them, except those that contact nothing', async () => {
  const local = ['docker --version', 'ssh -V', 'aws --version'];
  expect((await shell([...READING, ...local].join(' && '), '--scripts', 'stub')).code).toBe(0);
  expect(calls()).toEqual(local);
  await shell(all, '--scripts', 'run');
  expect(calls()).toEqual([...LEAVING, ...READING]);
});

test('a failure in a shell with restricted connections says how to lift the restriction', async () => {
  const failing = join(lab.home, 'failing');
  for (const name of ['kubectl', 'aws']) put(join(failing, name), '#!/bin/sh\nexit 3\n', 0o755);
  const confined = (line, ...options) => shell(`PATH=${failing}:$PATH; HALAB_TCP_CONFINED=1 ${line}`, ...options);
  expect(await confined('kubectl get pods')).toMatchObject({
    code: 3,
    err: expect.stringMatching(/cannot connect outside the lab. `--scripts run` allows that/),
  });
  expect((await confined('docker logs db')).err).not.toContain('cannot connect');
  expect((await confined('aws s3 ls', '--scripts', 'run')).err).toMatch(/opened without consent.*in a new one/);
  expect((await shell(`PATH=${failing}:$PATH; aws s3 ls`)).err).not.toContain('cannot connect');
  expect(calls()).toEqual(['docker logs db']);
});

test("the user's ssh script gets a lab host only with consent", async () => {
  expect([(await shell('ssh -qi key m2 hostname')).out, calls()]).toEqual(['m2\n', []]);
  expect([(await shell('ssh m2 hostname', '--scripts', 'run')).out, calls()]).toEqual(['', ['ssh m2 hostname']]);
});

/** Puts scripts with this text in a directory, and returns the command that adds it to the PATH. */
function withOwn(text, interpreter = 'sh') {
  const own = join(lab.home, 'own');
  rmSync(own, { recursive: true, force: true });
  for (const name of ['docker', 'hdfs', 'kubectl', 'scp', 'ssh'])
    put(join(own, name), `#!/bin/${interpreter}\nn=${name} own=${own}\n${text}\n`, 0o755);
  return `export PATH=${own}:$PATH`;
}

test('a mock that a script adds to the PATH gets commands for the lab only with consent', async () => {
  const lines = ['docker exec m2 hostname', 'ssh m2 hostname', 'scp .bashrc m2:', 'kubectl delete pod m2'];
  const script = `${withOwn('echo "mock $n $*"')}; ${lines.join('; ')}`;
  for (const options of [[], ['--scripts', 'stub']]) {
    const { out, err } = await shell(script, ...options);
    expect([out, err.match(/^\w+(?=: using the lab's .*\/own\/.*--scripts run` allows it$)/gm)]).toEqual([
      'm2\nm2\n',
      ['docker', 'ssh', 'scp', 'kubectl'],
    ]);
  }
  const { out, err } = await shell(script, '--scripts', 'run');
  expect([out, calls()]).toEqual([lines.map((line) => `mock ${line}\n`).join(''), []]);
  expect(err.match(/\/own\/\w+ runs on this machine/g)).toHaveLength(4);
  expect(readFileSync(eventsFile(lab.dir, 'lab'), 'utf8')).toContain('/own/docker exec m2 hostname');
});

test('the same holds for hdfs, unless a profile has added its directory', async () => {
  const path = withOwn('echo "mock $n"');
  const line = 'hdfs getconf -namenodes';
  put(join(home, '.profile'), path);
  expect(await shell(`${path}; ${line}`, '--scripts', 'stub')).toMatchObject({
    out: 'm1 m2\n',
    err: expect.stringContaining("using the lab's hdfs"),
  });
  expect((await shell(`(${path}; ${line}); . ~/.profile; ${line}`, '--scripts', 'run')).out).toBe('mock hdfs\nm1 m2\n');
});

test('a docker script that was in the PATH at the start gets none', async () => {
  const { out, err } = await shell('halab shell m3 -c "docker exec m2 hostname"', '--scripts', 'run');
  expect([out, err, calls()]).toEqual(['m2\n', '', []]);
});

test.for([
  ['the next in the PATH', `PATH=\${PATH#*$own:}; exec $n "$@"`],
  ['its name without its directory', `PATH=\${PATH%%$own:*}\${PATH#*$own:}; exec $n "$@"`],
  ['the second of its name', 'exec "$(bash -pc "type -ap $n" | sed -n 2p)" "$@"'],
])("a wrapper that calls %s reaches the lab's program", async ([, handOver]) => {
  for (const interpreter of ['sh', 'bash']) {
    const path = withOwn(`[ -z "$SEEN" ] || exit 9; export SEEN=1; echo wrapped; ${handOver}`, interpreter);
    const line = `${path}; docker exec m2 hostname; ssh m3 hostname; scp .bashrc m2: && echo copied`;
    const { out } = await shell(line, '--scripts', 'run');
    expect([out, calls()], interpreter).toEqual(['wrapped\nm2\nwrapped\nm3\nwrapped\ncopied\n', []]);
  }
});

test('a fence script that a command runs may delete a pod, with consent', async () => {
  const fence = `node '${root}/dist/bundle/lab-fence.js' bash -c 'kubectl delete pod hdfs-m1'`;
  expect([(await shell(fence)).code, calls()]).toEqual([0, []]);
  await shell(`${fence}; kubectl delete pod other`, '--scripts', 'run');
  expect(calls()).toEqual(['kubectl delete pod hdfs-m1']);
});

test('a program that the machine lacks is not recorded as having left', async () => {
  const { code } = await shell(
    `for p in sftp absent; do node '${root}/lab/run.cjs' lab-exit $p db.invalid; done`,
    '--scripts',
    'run',
  );
  const recorded = readFileSync(eventsFile(lab.dir, 'lab'), 'utf8').match(/\w+ db\.invalid/g);
  expect([code, calls(), recorded]).toEqual([127, ['sftp db.invalid'], ['sftp db.invalid']]);
});

test('nothing leaves without the lab, or if the question cannot be asked', async () => {
  const { err } = await shell('env -u HALAB_DIR docker stop db || HALAB_ASK="0 closed" ssh other.invalid');
  expect([err, calls()]).toEqual([expect.stringMatching(/docker: refused.*ssh: cannot ask/s), []]);
});

async function terminal(command) {
  // The server of the previous test may still have its socket.
  const tmux = new Tmux(mkdtempSync(join(lab.home, 't')));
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
    await tmux.shows(`remote command ssh ${host}`);
    await tmux.press(answer, 'Enter');
  }
  await tmux.shows('exit code 0');
  expect(calls()).toEqual(['ssh w4', 'ssh w4']);
});

test("in a terminal, a yes to the user's own script is remembered", async () => {
  const line = `${withOwn('echo "mock $*"')}; docker stop m2; docker stop m3`;
  const tmux = await terminal([...shellCommand, '-c', line]);
  await tmux.shows("the lab's docker runs instead");
  await tmux.press('run', 'Enter');
  await tmux.shows(/mock stop m2.*mock stop m3.*exit code 0/s);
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
  await tmux.shows('remote command ssh w5');
  await tmux.press('Enter');
  await tmux.shows(/PASSED.*Not tested.*--scripts.*Left lab +docker login -p <redacted>\nStubbed +ssh w5 <redacted>/s);
  await tmux.shows(/Refused +docker .*\nTrash +rm moved.*exit code 0/s);
  expect(calls()).toEqual(['docker login -p 42']);
  for (const format of ['html', 'junit', 'markdown']) {
    expect((await lab.halab('show', `--${format}`, join(home, format))).code).toBe(0);
    expect(readFileSync(join(home, format), 'utf8')).toMatch(/Stubbed: ssh w5 \S*(&lt;|\\<)redacted/);
  }
  const again = 'ssh w4; ssh w4; halab kill active';
  const { out } = await run(halab, ['kill-active', '--dir', lab.dir, '--json', '--with', again], env);
  expect(JSON.parse(out).rounds).toMatchObject([
    {
      passed: true,
      outside: expect.arrayContaining([{ command: 'ssh w4', outcome: 'stubbed', count: 2 }]),
      notTested: expect.arrayContaining([{ what: 'ssh w4', remedy: expect.stringContaining('add --scripts run') }]),
    },
  ]);
  const advised = ['kill-active', '--dir', lab.dir, '--json', '--with', 'virsh destroy a; halab kill active'];
  const { out: tested } = await run(halab, [...advised, '--scripts', 'run'], env);
  expect([JSON.parse(tested).notTested, calls()]).toEqual([undefined, expect.arrayContaining(['virsh destroy a'])]);
});
