/** The real dashboard in tmux, on a live lab. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { isSettled } from '../../src/observe/cluster-state.js';
import { LabFixture, masters, root, run } from '../cluster/lab-fixture.js';

const lab = new LabFixture();
const tmux = (...words) => run('tmux', ['-u', '-f', '/dev/null', '-S', join(lab.home, 'tmux'), ...words]);
const screen = async (...options) => (await tmux('capture-pane', '-p', ...options)).out;
const shows = (pattern) => expect.poll(screen, { timeout: 60_000, interval: 50 }).toMatch(pattern);
const press = (...keys) => tmux('send-keys', ...keys);
const settled = () => expect.poll(async () => isSettled(await lab.status()), { timeout: 60_000 }).toBe(true);

async function open(environment = '') {
  const clean = 'env -u NO_COLOR -u LC_ALL -u LC_CTYPE LANG=C.UTF-8 XDG_STATE_HOME="$2"';
  const line = `${clean} ${environment} "$0" dash --dir "$1"`;
  const command = ['sh', '-c', `${line}; echo "exit code $?"; cat`, join(root, 'lab/bin/halab'), lab.dir, lab.home];
  await tmux('respawn-pane', '-k', ...command);
  await shows(/nn\d ACTIVE/);
}

beforeAll(async () => {
  expect((await lab.halab('up', masters)).code).toBe(0);
  await tmux('new-session', '-d', '-x', '80', '-y', '24', 'cat');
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
  await tmux('kill-server');
  await lab.end();
});

test('every view, at four sizes', async () => {
  await open();
  const views = [/faults/, /zxid/i, /promised/i, /HEALTHY/i, /hadoop-ha/, /level: info/, /Enter runs one/];
  for (const [width, height] of [
    [60, 15],
    [120, 40],
    [200, 50],
    [80, 24],
  ]) {
    await tmux('resize-window', '-x', String(width), '-y', String(height));
    await shows(new RegExp(`^.*\\n.{${width - 6}}\\? help\\n(.*\\n){${height - 3}}.*q quit\\n$`));
    for (const [index, pattern] of views.entries()) {
      await press(String(index + 1));
      await shows(index === 0 && height < 24 ? /ROLE +HOST/ : pattern);
    }
    await press('1');
  }
}, 300_000);

test.each(['TERM=xterm-256color', 'TERM=tmux-256color', 'TERM=screen', 'TERM=xterm', 'NO_COLOR=1', 'LANG=C'])(
  'with %s',
  async (environment) => {
    await open(environment);
    await shows(environment === 'LANG=C' ? /\+ m1 -+\+/ : /┌ m1 ─+┐/);
    const coloured = await screen('-e');
    expect(coloured.includes('[32m')).toBe(environment !== 'NO_COLOR=1');
    expect(coloured).not.toContain('[30m');
    await press('q');
    await shows(/^exit code 0\n+$/);
  },
  120_000,
);

test('a kill, a graceful failover, the command line and the mouse', async () => {
  await open();
  await press('w');
  await shows(/[1-9]\d* writes\/s/);
  await press('a', 'k');
  await shows(/Press k again to run: halab kill nn\d/);
  await press('k');
  await shows(/0 lost[\s\S]*Failover nn\d → nn\d .*clients waited .*cause: nn\d killed/);
  await shows(`● ${(await lab.status()).active} ACTIVE`);
  await press('R', 'R');
  await shows(/✓ halab restart/);
  await settled();
  await shows(/nn\d +standby/);
  await press(':', 'stat', 'Tab');
  await shows(/:status/);
  await press('Enter');
  await shows(/HOST +ROLE/);
  await press('1', 'F', 'F');
  await shows(/cause: graceful failover/);
  await press('-l', '\u001b[<0;28;2M');
  await shows(/promised/i);
}, 300_000);

test('the overview names the timer that a failover waits for', async () => {
  await settled();
  await open();
  await press('a', 'p', 'p');
  await shows(/NO ACTIVE[\s\S]*to answer a health check: \d s left\n.* of 3 s \(ha\.health-monitor\.rpc-timeout\.ms\)/);
  await shows(/nn\d ACTIVE[\s\S]*cause: nn\d paused/);
  await repair();
  await press('a', 'f', 'Enter');
  await shows(/session of zkfc\d to expire: about \d s left\n.*ha\.zookeeper\.session-timeout\.ms/);
  await shows(/nn\d ACTIVE[\s\S]*nn\d still believes that it is active/);
  await repair();
}, 300_000);

test('the overview reports a lost JournalNode majority', async () => {
  await open();
  await lab.halab('kill', 'jn2', 'jn3');
  await shows(/JournalNode majority lost: writes are blocked until jn2, jn3 return/);
}, 120_000);
