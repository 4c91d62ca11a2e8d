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
put(join(conf, 'workers'), '\ufeffw4.invalid\r\nhdfs@w5.invalid # rack 2\r\n192.0.2.7\r\n');
const YARN = {
  'yarn.resourcemanager.hostname.rm1': 'manager.invalid',
  'yarn.log.server.url': 'http://history.invalid/archive',
  'yarn.resourcemanager.nodes.exclude-path': put(join(lab.home, 'retired'), 'w6.invalid # see backup\n'),
  'yarn.nodemanager.local-dirs': '/data/backup',
};
const properties = Object.entries(YARN).map(([key, value]) => `<name>${key}</name>\n<value>${value}</value>`);
put(join(conf, 'yarn-site.xml'), `${properties.join('')}<!-- <name>a.host</name><value>backup</value> -->`);
put(join(conf, 'topology.data'), 'w7.invalid /backup\n');
put(join(conf, 'hadoop-metrics2.properties'), '*.sink.ganglia.servers=monitor.invalid\nqueue=backup\n');
for (const name of ['README.md', 'README-hosts', 'notes.txt']) put(join(conf, name), 'backup\nhost: backup\n');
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
  ...['history', 'w6', 'w7', 'monitor'].map((host) => `ssh ${host}.invalid`),
];
const OTHERS = ['ssh other.invalid', 'docker stop m10', 'kubectl -n hdfs get pods', 'kubectl logs m1', 'ssh backup'];
const all = [...NAMED, ...OTHERS].join(' && ');

test("unattended, only commands that name none of the files' hosts leave, also the second time", async () => {
  expect((await shell(`${all} && ${NAMED[0]} && $MOCKS/ssh w5 && sudo $MOCKS/docker rm a-m1`)).code).toBe(0);
  expect(calls()).toEqual(OTHERS);
});

test.for([[[]], [['--scripts', 'run']]])(
  'a command that leaves is announced every time, with %j',
  async ([options]) => {
    const line = 'halab: warning: remote command docker stop db runs on this machine; --scripts stub prevents this\n';
    expect((await shell('docker stop db; docker stop db', ...options)).err).toBe(line + line);
    expect([(await shell('docker stop db')).err, calls().length]).toEqual([line, 3]);
  },
);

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
  const { code } = await shell(`for p in sftp absent; do node '${root}/lab/run.cjs' lab-exit $p db.invalid; done`);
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
    await tmux.shows(`real cluster: ssh ${host}`);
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
