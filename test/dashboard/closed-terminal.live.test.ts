/** Closing the terminal undoes the dashboard's work, as quitting does. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { EventFiles } from '../../src/cluster/runtime/events.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { LabFixture, masters, root, run } from '../cluster/lab-fixture.js';
import { Tmux } from '../tmux.js';

const lab = new LabFixture();
const tmux = new Tmux(lab.home);
const pidFile = join(lab.home, 'command.pid');
const type = (line: string) => tmux.run('send-keys', '-l', `${line}\r`);
const stateOfJn3 = async () => rolesOf(await lab.status()).find(({ id }) => id === 'jn3').state;
const writerDirs = async () => (await lab.halab('hdfs', 'dfs', '-ls', '-C', '/')).out.match(/halab-writer/g) ?? [];

const SHELLS = {
  // The command gets a SIGHUP from the shell, and another when the shell exits.
  'an interactive shell': '',
  'no shell': 'exec ',
  // Only its failed writes show that the terminal is gone.
  'a shell that sends no SIGHUP': `exec sh -c 'trap : HUP; "$@"; :' sh `,
};

async function start(prefix: string) {
  const halab = join(root, 'lab/bin/halab');
  const variables = [`HOME=${lab.home}`, `XDG_STATE_HOME=${lab.home}`, `LAB=${lab.dir}`, `PID=${pidFile}`];
  await tmux.run('respawn-pane', '-k', 'env', ...variables, `PROGRAM=${halab}`, 'bash', '--norc');
  await type(`${prefix}sh -c 'echo $$ > "$PID"; exec "$PROGRAM" dash --dir "$LAB"'`);
}

/** Resolves when the command has exited. */
async function closeTerminal() {
  const pid = readFileSync(pidFile, 'utf8').trim();
  await tmux.open(['true']);
  await expect.poll(async () => (await run('ps', ['-o', 'stat=', '-p', pid])).out).toMatch(/^(Z|$)/);
}

beforeAll(async () => {
  expect((await lab.halab('up', masters)).code).toBe(0);
  await tmux.start();
});

afterEach(() => lab.halab('heal', '--wait', '0'));

afterAll(async () => {
  await tmux.end();
  await lab.end();
});

test.each(Object.entries(SHELLS))('under %s, the dashboard leaves no fault, file or session', async (_name, prefix) => {
  const before = await writerDirs();
  const events = new EventFiles(lab.dir);
  events.read();
  await start(prefix);
  await tmux.shows(/nn\d ACTIVE/);
  await tmux.press('w');
  await tmux.shows(/[1-9]\d* writes\/s/);
  await type(':pause jn3 --for 1h');
  await tmux.shows(/jn3 +\S+ paused/);
  await closeTerminal();
  expect(await writerDirs()).toEqual(before);
  expect(await stateOfJn3()).toBe('running');
  const sessions = new Map();
  const lastEvents = () => {
    for (const event of events.read())
      if (/^Session(Opened|Closed)$/.test(event.type)) sessions.set(event.session, event.type);
    return [...new Set(sessions.values())];
  };
  await expect.poll(lastEvents).toEqual(['SessionClosed']);
});
