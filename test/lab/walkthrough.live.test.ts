/** Follows the README's walkthrough in order, and checks what each command and key press claims to do. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { strayProcesses } from '../../src/cluster/process/strays.js';
import type { DrillResult } from '../../src/index.js';
import { type Ran, run } from '../cluster/lab-fixture.js';
import { readPage } from './pages.js';
import { commandsOf, createReader } from './reader.js';

const { clone, env, shell, labDir, json, roles, nameNodes, cleanUp } = createReader();
const tmux = (...args: string[]): Promise<Ran> => run('tmux', ['-L', 'walkthrough', '-f', '/dev/null', ...args], env);
const screen = async (): Promise<string> => (await tmux('capture-pane', '-p')).out;

/** The states of nn1 and nn2 when the NameNode that was active before is in `former`, and the other has taken over. */
const afterFailover = (before: readonly string[], former: string): string[] =>
  before.map((state) => (state === 'ACTIVE' ? former : 'ACTIVE'));

/** Performs a step as the README specifies it, and returns a command's output. */
type Perform = () => Promise<string>;
type Check = (perform: Perform) => Promise<void>;

const failsOverTo =
  (...states: string[]): Check =>
  async (perform) => {
    expect(await perform()).toContain('successful');
    expect(await nameNodes()).toEqual(states);
  };

const killsTheActiveOf =
  (lab: string, options = ''): Check =>
  async (perform) => {
    const before = await nameNodes(lab);
    await perform();
    expect(await nameNodes(lab)).toEqual(afterFailover(before, 'STANDBY'));
    const { verdict, failovers, client, repeat } = await json<DrillResult>('show', 'latest');
    expect(repeat).toBe(lab === 'book' ? 'halab kill-active' : `halab kill-active ${options} --name ${lab}`);
    expect({ verdict, lost: client?.lost }).toEqual({ verdict: 'passed', lost: [] });
    expect(failovers).toMatchObject([{ to: `nn${before.indexOf('STANDBY') + 1}` }]);
    expect(failovers[0].times.phases.fence).toBeGreaterThan(0);
  };

/** One check per step. A key is a command, or the keys to press in the dashboard. */
const CHECKS: Readonly<Record<string, Check>> = {
  'npm start': async (perform) => {
    await perform();
    await expect.poll(screen).toMatch(/Overview[\s\S]*m1[\s\S]*m2[\s\S]*m3[\s\S]*ACTIVE/);
    expect((await roles()).map(({ state }) => state)).toEqual(Array(13).fill('running'));
    const txid = async (): Promise<number> => Number((await roles()).find((role) => role.haState === 'ACTIVE')?.txid);
    await expect.poll(txid).toBeGreaterThan((await txid()) + 20);
  },
  '`a` `k` `k`': async (perform) => {
    const before = await nameNodes();
    await perform();
    await expect.poll(() => nameNodes()).toEqual(afterFailover(before, 'dead'));
    await expect.poll(screen).toMatch(/Failover nn\d → nn\d/);
  },
  '`R` `R`': async (perform) => {
    const before = await nameNodes();
    await perform();
    await expect.poll(() => nameNodes()).toEqual(before.map((state) => (state === 'dead' ? 'STANDBY' : state)));
  },
  '`?`': async (perform) => {
    expect(await screen()).not.toMatch(/graceful/i);
    await perform();
    await expect.poll(screen).toMatch(/Terms on this screen[\s\S]*A ZKFC checks/);
    await expect.poll(() => tmux('send-keys', 'Down', 'Down', 'Down').then(screen)).toMatch(/Fail over gracefully/);
  },
  '`Esc`': async (perform) => {
    await perform();
    await expect.poll(screen).toMatch(/Failover nn\d → nn\d/);
  },
  '`q`': async (perform) => {
    await perform();
    await expect.poll(screen).toContain('exit code 0');
    expect((await nameNodes()).sort()).toEqual(['ACTIVE', 'STANDBY']);
  },
  'export PATH="$PWD/lab/bin:$PATH"': async (perform) => {
    await perform();
    const commands = ['halab', 'hdfs', 'zkCli.sh'];
    const { out } = await shell(`command -v ${commands.join(' ')}`);
    expect(out.trim().split('\n')).toEqual(commands.map((name) => join(clone, 'lab/bin', name)));
  },
  'halab status': async (perform) => {
    const out = await perform();
    for (const { id } of await roles()) expect(out).toMatch(new RegExp(`\\b${id}\\b`));
  },
  'hdfs haadmin -getAllServiceState': async (perform) => {
    const states = (await perform()).toUpperCase().match(/ACTIVE|STANDBY/g);
    expect(states).toEqual(await nameNodes());
  },
  'hdfs haadmin -failover nn1 nn2': failsOverTo('STANDBY', 'ACTIVE'),
  'hdfs haadmin -failover nn2 nn1': failsOverTo('ACTIVE', 'STANDBY'),
  'hdfs dfs -put README.md /': async (perform) => {
    await perform();
    expect((await shell('hdfs dfs -cat /README.md')).out).toBe(readPage('README.md'));
  },
  'halab check --wait 30': async (perform) => {
    expect(await perform()).toMatch(/^READY: nn2 can take over$/m);
  },
  'halab kill-active': killsTheActiveOf('book'),
  'hdfs dfs -ls /': async (perform) => {
    expect(await perform()).toMatch(/ \/README\.md$/m);
  },
  'halab show --html report.html': async (perform) => {
    await perform();
    expect(readFileSync(join(clone, 'report.html'), 'utf8')).toMatch(/kill-active[\s\S]*<svg/);
  },
  'halab down': async (perform) => {
    await perform();
    expect(strayProcesses(labDir('book'))).toEqual([]);
    expect(existsSync(join(labDir('book'), 'm1/root/hdfs/namenode/current/VERSION'))).toBe(true);
  },
  'halab predict configs/book': async (perform) => {
    expect(await perform()).toMatch(/^active-frozen .*dfs\.ha\.fencing\.methods/ms);
    expect(strayProcesses(labDir('book'))).toEqual([]);
  },
  'halab up configs/book --name mine': async (perform) => {
    await perform();
    expect((await nameNodes('mine')).sort()).toEqual(['ACTIVE', 'STANDBY']);
  },
  'halab kill-active --name mine --with lab/examples/kill-namenode.sh': killsTheActiveOf(
    'mine',
    '--with lab/examples/kill-namenode.sh',
  ),
  'halab down --name mine --wipe': async (perform) => {
    await perform();
    expect(strayProcesses(labDir('mine'))).toEqual([]);
    expect([existsSync(labDir('mine')), existsSync(labDir('book'))]).toEqual([false, true]);
  },
};

/** The commands of the walkthrough without their comments, and the first cells of its table of keys, in order. */
function stepsOf(readme: string): string[] {
  const [, walkthrough = ''] = /^## Walkthrough\n(.*?)^## /ms.exec(readme) ?? [];
  return [...walkthrough.matchAll(/^```\w*\n(.*?)^```$|^\| (`.*?`) \|/gms)].flatMap(([, block, keys]) =>
    keys === undefined ? commandsOf(block).map(({ command }) => command) : keys,
  );
}

async function perform(step: string): Promise<string> {
  const keys = step.match(/(?<=`)[^` ]+(?=`)/g)?.map((key) => (key === 'Esc' ? 'Escape' : key));
  const { code, out, err } = await (keys !== undefined
    ? tmux('send-keys', ...keys)
    : step === 'npm start'
      ? tmux('new-session', '-d', '-x', '80', '-y', '24', '-c', clone, `${step}; echo "exit code $?"; cat`)
      : shell(step));
  expect(code, `${step}\n${out}${err}`).toBe(0);
  return out;
}

afterAll(async () => {
  await tmux('kill-server');
  await cleanUp();
});

const steps = stepsOf(readPage('README.md'));

test('every step of the walkthrough has a check, and every check a step', () => {
  expect(steps).toEqual(Object.keys(CHECKS));
});

test('every step of the walkthrough does what the README says', async () => {
  for (const step of steps) await CHECKS[step](() => perform(step));
});
