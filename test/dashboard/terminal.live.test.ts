/** The real dashboard in tmux, on a live lab. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { durationText } from '../../src/base/duration.js';
import { EventFiles } from '../../src/cluster/runtime/events.js';
import { BINDINGS } from '../../src/dashboard/keys.js';
import { isSettled, rolesOf } from '../../src/observe/cluster-state.js';
import { openRecording } from '../../src/recorder/recording.js';
import { LabFixture, masters, root } from '../cluster/lab-fixture.js';
import { killActive } from '../report/samples.js';
import { Tmux } from '../tmux.js';

const lab = new LabFixture();
const tmux = new Tmux(lab.home);
const shows = (pattern) => tmux.shows(pattern);
const press = (...keys) => tmux.press(...keys);
const settled = () => expect.poll(async () => isSettled(await lab.status()), { timeout: 60_000 }).toBe(true);

async function open(variables = []) {
  await tmux.open(
    [join(root, 'lab/bin/halab'), 'dash', '--dir', lab.dir],
    [`XDG_STATE_HOME=${lab.home}`, ...variables],
  );
  await shows(/nn\d ACTIVE/);
}

beforeAll(async () => {
  expect((await lab.halab('up', masters)).code).toBe(0);
  await tmux.start();
  const recording = await openRecording(join(lab.home, 'halab/runs'), killActive.result);
  for (const entry of killActive.entries) recording.append(entry);
  await recording.finish(killActive.result);
  await recording.close();
}, 300_000);

/** Kills the selected NameNode first. If it were only released, it would abort at some time after the repair. */
async function repair() {
  await press('k', 'k');
  await shows(/✓ halab kill/);
  await press('h');
  await shows(/✓ halab heal/);
  await settled();
}

afterAll(async () => {
  await tmux.end();
  await lab.end();
});

test('every view, at four sizes', async () => {
  await open();
  const views = [/Timeline/, /zxid/i, /promised/i, /HEALTHY/i, /hadoop-ha/, /level: info/, /Enter runs one/];
  for (const [width, height] of [
    [60, 15],
    [120, 40],
    [200, 50],
    [80, 24],
  ]) {
    await tmux.resize(width, height);
    await shows(new RegExp(`^.*\\nReadiness.*\\n(?=.{${width}}\\n).*\\?( help)?\\n(.*\\n){${height - 4}}.*q quit\\n$`));
    for (const [index, pattern] of views.entries()) {
      await press(String(index + 1));
      await shows(index === 0 && height < 24 ? /3 hosts/ : pattern);
    }
    await press('1');
  }
}, 300_000);

test.each(['TERM=xterm-256color', 'TERM=tmux-256color', 'TERM=screen', 'TERM=xterm', 'NO_COLOR=1', 'LANG=C'])(
  'with %s',
  async (environment) => {
    await open([environment]);
    await shows(environment === 'LANG=C' ? /\+ m1 -+\+/ : /┌ m1 ─+┐/);
    const coloured = await tmux.screen('-e');
    expect(coloured.includes('[32m')).toBe(environment !== 'NO_COLOR=1');
    expect(coloured).not.toContain('[30m');
    await press('q');
    await shows(/^exit code 0\n+$/);
  },
  120_000,
);

/** For each action, in the order in which they run: keys, and what the screen then shows. Each starts from the last. */
const LIVE = {
  move: ['end', />zk3/, 'up', />jn3/, 'home', />nn1/, 'down', />zkfc1/],
  column: ['right', />zkfc2/, 'right', />jn3/, 'left', />jn2/],
  enter: ['enter', /jn2: JournalNode on m2/],
  back: ['escape', /┌ m1/],
  help: ['?', /Terms on this screen.*\n m1 +A host/, 'pagedown', /Act on the lab/, '?', /┌ m1/],
  readiness: ['c', /will HDFS come back[\s\S]*Requirements\n yes +Detect/, 'end', /Not verified/, 'c', /┌ m1/],
  allEvents: ['d', /showing all events/],
  scroll: ['pageup pageup', /10 events back/, 'pagedown', / 5 events back/, 'd', /\n\nk kill/],
  filter: ['/ promised enter', /Events.*\n(.*promised epoch.*\n)+\n*filter: promised/, 'escape', /\n\nk kill/],
  view: [
    '2',
    /Servers/,
    '3',
    /Segments/,
    '4',
    /Failover controllers/,
    '5',
    /hadoop-ha/,
    '7',
    /Recordings/,
    '8',
    /No outage has occurred/,
    'tab',
    /┌ m1/,
    'S-tab',
    /No outage has occurred/,
    '1',
    /┌ m1/,
    '6',
    /following/,
  ],
  wrap: ['W', /\n {20,}\S[\s\S]*following +wrapped/, 'W', /following +↑/],
  source: ['s', /help\n((.\S* +zk1 .*)?\n){3}[\s\S]*role: zk1/],
  level: ['l', /^(?![\s\S]* INFO )[\s\S]*level: warn/, '1', /┌ m1/],
  log: ['l', /level: warn +role: jn2/, 'l l', /jn2 +INFO/, 'escape', />jn2/],
  pause: ['p p', /jn2 +░ paused[\s\S]*✓ halab pause jn2\n.*r resume/],
  resume: ['r', /jn2 +JN epoch[\s\S]*✓ halab resume jn2/],
  fault: ['f', /Faults for jn2/, 'down enter', /▼ isolated \d+ s[\s\S]*✓ halab net isolate jn2/],
  heal: ['h', /jn2 +JN epoch[\s\S]*✓ halab heal/],
  next: [
    'k k',
    /:start jn2[\s\S]*✓ halab kill/,
    'n',
    /again to run: halab start jn2/,
    'n',
    /jn2 +JN epoch[\s\S]*✓ halab start jn2/,
  ],
  command: [': stat tab', /:status/, 'enter', /HOST +ROLE/, '1', /┌ m1/],
  writer: ['w', /[1-9]\d* writes\/s/],
  active: ['a', />nn\d +● ACTIVE/],
  kill: ['k', /Press k again to run: halab kill nn\d/, 'k', / 0 lost[\s\S]*writer waited [\s\S]*cause: nn\d killed/],
  restart: ['R R', /nn\d +standby[\s\S]*health check passed.*\n✓ halab restart/],
  failover: [
    'F F',
    /writer waited[\s\S]*cause: graceful failover[\s\S]*✓ halab haadmin/,
    '8',
    /graceful failover\n[\s\S]* nn\d killed\n/,
    '1',
    /┌ m1/,
  ],
  // No shell could continue this dashboard, so the system does not stop it.
  suspend: ['C-z', /\? suspended/],
  quit: ['C-c', /^exit code 0/, () => open(), 'q', /^exit code 0/],
  shell: [() => open([`HOME=${lab.home}`]), 'end !', /@m3 .*\][$#]/, 'C-d', />zk3[\s\S]*The shell on m3 exited\./],
};

const REPLAY = {
  jump: [']', /drill PASSED/, '[', /● nn2 ACTIVE[\s\S]*paused/],
  seek: ['right', /nn2 +✕ dead/, 'left', /● nn2 ACTIVE/],
  speed: ['+', / 2x/, '- - - -', / 0\.125x/],
  toggle: ['space', /125x +Esc/, 'space', /125x +paused/],
};

async function perform(steps) {
  for (const step of steps) {
    if (typeof step === 'string') await press(...step.split(' '));
    else await (step instanceof RegExp ? shows(step) : step());
  }
}

// sim/terminal.live.test.ts presses the keys that only a simulation has.
test.each(Object.entries(BINDINGS).filter(([, { scope }]) => scope !== 'sim'))(
  'every key of the action %s is pressed below',
  (action, { keys, scope }) => {
    const steps = (scope === 'replay' ? REPLAY : LIVE)[action];
    expect(steps.flatMap((step) => (typeof step === 'string' ? step.split(' ') : []))).toEqual(
      expect.arrayContaining(keys),
    );
  },
);

test('the keys of a live lab', async () => {
  await open();
  await perform(Object.values(LIVE).flat());
}, 600_000);

test('under npm, the dashboard survives Ctrl-Z, and signals and resizing in a lab shell', async () => {
  const type = (line) => tmux.run('send-keys', '-l', `${line}\r`);
  const modes = () => tmux.run('display', '-p', '#{alternate_on}#{mouse_any_flag}#{cursor_flag}');
  const frame = (width, height) =>
    new RegExp(`^halab.*\\n.*\\n.{${width - 4}}help\\n(.*\\n){${height - 4}}.*q quit\\n$`);
  // tmux may pass a new size to the terminal only after a delay.
  const resize = async (width, height) => {
    await tmux.resize(width, height);
    await type(`until [ "$(stty size)" = '${height} ${width}' ]; do :; done; echo resized to ${width}`);
    await shows(new RegExp(`^resized to ${width}$`, 'm'));
  };
  await settled();
  await tmux.open(
    ['bash', '--norc'],
    [`XDG_STATE_HOME=${lab.home}`, `HOME=${lab.home}`, `ROOT=${root}`, `LAB=${lab.dir}`, 'PS1=outer> '],
  );
  await type('npm start --ignore-scripts --no-update-notifier --prefix "$ROOT" -- --dir "$LAB"');
  await shows(/[1-9]\d* writes\/s.*\nReadiness +ready/);
  await type(':net delay jn3 zk3 1ms');
  await shows(/fault f\d+[\s\S]*✓ halab net delay/);
  const events = new EventFiles(lab.dir);
  events.read();
  await perform(['C-z', /Stopped[\s\S]*outer>\s*$/]);
  // Otherwise the expiry of the dashboard's own session would be listed as a main event.
  await expect.poll(() => events.read().map(({ type }) => type), { timeout: 5000 }).toContain('SessionClosed');
  expect(await modes()).toBe('001\n');
  expect((await lab.halab('heal', '--wait', '0')).code).toBe(0);
  const { active } = await lab.status();
  const round = await lab.halab('kill-active', '--json');
  expect(round.code).toBe(0);
  const { durationMs } = JSON.parse(round.out).rounds[0].outages.find(({ to }) => to !== active);
  await resize(100, 30);
  await type('fg');
  await perform([frame(100, 30), /[1-9]\d* writes\/s +0 lost[\s\S]*cause: nn\d killed[\s\S]*writes .*\?/]);
  expect(await tmux.screen()).toContain(`Failover ${active} →`);
  // The dashboard's own writer was stopped with it, so the figure is that of kill-active.
  expect(await tmux.screen()).toContain(`writer waited ${durationText(durationMs)}`);
  // The fault ended before the failover, and so is not among the latest events.
  expect(await tmux.screen()).not.toContain('ended:');
  expect(await modes()).toBe('110\n');

  await perform(['home !', /@m1 .*\][$#]/]);
  await type(`clear; sh -c 'echo on $HALAB_HOST; exec cat'`);
  await perform([/^on m1/, 'C-z', /Stopped.*\n.*@m1/, 'C-c', /\^C\n.*@m1/]);
  await resize(80, 24);
  // A shell that is killed cannot give the terminal back.
  await type('kill -9 %1 $$');
  await perform([frame(80, 24), /exited with code 137/, 'q', /is still running[\s\S]*outer>/]);
  expect(await modes()).toBe('001\n');
}, 300_000);

test('the keys of a recording, which the Drills view opens', async () => {
  await open();
  await perform(['7', />\d+-\d+-kill-active/, 'enter', /^replay/, ...Object.values(REPLAY).flat(), 'escape', /^halab/]);
}, 300_000);

test('typed commands run at once in the dashboard, and quitting undoes a timed fault', async () => {
  const stateOf = async (id) => rolesOf(await lab.status()).find((role) => role.id === id).state;
  const type = (line) => tmux.run('send-keys', '-l', `:${line}\r`);
  await open();
  await type('pause jn3 --for 1h');
  await shows(/jn3 +░ paused/);
  await press('C-z');
  await shows('Cannot suspend while a command runs: halab pause jn3');
  // This command's output and exit code are not those of the one that is still waiting.
  await type('kill nn9');
  await shows(/unknown target nn9/);
  expect(await tmux.screen()).not.toContain('waiting for');
  await press('escape');
  await shows(/┌ m1/);
  await type('kill --bogus nn1');
  await shows(/unknown option '--bogus'/);
  // Over a slow connection, Esc and the next keys arrive together.
  await tmux.run('send-keys', '-l', '\u001b:run -- true\r');
  await shows(/Run halab run in a shell/);
  await type('hdfs getconf -confKey fs.defaultFS');
  await shows(/✓ halab hdfs getconf.*: hdfs:\/\/hdfs-cluster/);
  expect(await stateOf('jn3')).toBe('paused');
  await press('q');
  await shows(/^exit code 0\n+$/);
  expect(await stateOf('jn3')).toBe('running');
}, 300_000);

test('quitting names the directory that the writer could not delete, with a command that deletes it', async () => {
  const left = async () => (await lab.halab('hdfs', 'dfs', '-ls', '-C', '/')).out.match(/\/halab-writer\S+/g) ?? [];
  await settled();
  await open();
  await press('w');
  await shows(/[1-9]\d* writes\/s/);
  expect((await lab.halab('hold', 'safe-mode')).code).toBe(0);
  await press('q');
  await shows(/exit code 0/);
  const [, command, path] = /serves again: halab (hdfs .* (\S+))\n/.exec(await tmux.screen('-J'));
  expect((await lab.halab('heal')).code).toBe(0);
  expect(await left()).toContain(path);
  await promisify(execFile)('sh', ['-c', `"$0" ${command}`, join(root, 'lab/bin/halab')], {
    env: { ...process.env, XDG_STATE_HOME: lab.home },
  });
  expect(await left()).not.toContain(path);
}, 300_000);

test('the Drills view runs a drill and shows its recording', async () => {
  await open();
  await press('7', '/', 'kill-zk-leader', 'enter');
  await shows(/>kill-zk-leader/);
  await press('enter');
  await shows(/^replay[\s\S]*drill (PASSED|FAILED)/);
  await press('q');
  await shows(/^exit code 0\n+$/);
}, 300_000);

test('the mouse', async () => {
  await open();
  await shows(`● ${(await lab.status()).active} ACTIVE`);
  await tmux.click('jn3');
  await tmux.click('>jn3');
  await shows(/jn3: JournalNode on m3/);
  await tmux.click('? help');
  await shows(/Terms on this screen/);
  await tmux.wheel('down');
  await shows(/↑ 3 more/);
}, 120_000);

test('the overview names the timer that a failover waits for', async () => {
  await settled();
  await open();
  await press('a', 'p', 'p');
  await shows(
    /NOT ANSWERING[\s\S]*to answer a health check: \d s left\n.* of 3 s \(ha\.health-monitor\.rpc-timeout\.ms\)/,
  );
  await shows(/nn\d ACTIVE[\s\S]*cause: nn\d paused/);
  await repair();
  await press('a', 'f', 'Enter');
  await shows(/session of zkfc\d to expire: about \d s left\n.*ha\.zookeeper\.session-timeout\.ms/);
  await shows(/▒ nn\d STALE +● nn\d ACTIVE/);
  await repair();
}, 300_000);

test('the overview reports signals from outside, and a lost JournalNode majority', async () => {
  await open();
  const pids = Object.fromEntries(rolesOf(await lab.status()).map(({ id, pid }) => [id, pid]));
  // A probe would change the card as well, but only the watch on the processes lists an event.
  process.kill(pids.jn2, 'SIGSTOP');
  await shows(/lab +jn2 paused/);
  process.kill(pids.jn2, 'SIGKILL');
  await shows(/lab +jn2 is down/);
  process.kill(pids.jn3, 'SIGKILL');
  await shows(/no JournalNode quorum \(jn2, jn3 are down\)/);
}, 120_000);
