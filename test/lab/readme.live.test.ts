/** Runs each command of the README that is outside the walkthrough and needs no Java. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { run } from '../cluster/lab-fixture.js';
import { readPage } from './pages.js';
import { createReader } from './reader.js';

const { clone, env, shell, cleanUp } = createReader();
const tmux = (...args) => run('tmux', ['-L', 'readme', '-f', '/dev/null', ...args], env);
const screen = async () => (await tmux('capture-pane', '-p')).out;

const [, table] = /^## What else it does\n(.*?)^## /ms.exec(readPage('README.md'));
const PROJECT = 'lab/examples/compose';
const USERS_FILES = '/etc/hadoop/conf';

/** The cluster of the reader is a running lab. Runbooks contact nothing, and need files with the names of hosts. */
const typed = (command) => command.replace(USERS_FILES, command.includes('runbook') ? 'configs/book' : 'cluster');

const prints = (pattern) => async (command) => {
  const { code, out, err } = await shell(typed(command));
  expect(code, `${out}${err}`).toBe(0);
  expect(`${out}${err}`).toMatch(pattern);
};

const shows =
  (pattern, leaving = ['q']) =>
  async (command) => {
    const line = `PATH="$PWD/lab/bin:$PATH"; ${typed(command)}; echo "exit code $?"; cat`;
    await tmux('new-session', '-d', '-x', '100', '-y', '30', '-c', clone, line);
    await expect.poll(screen).toMatch(pattern);
    await tmux('send-keys', ...leaving);
    await expect.poll(screen).toContain('exit code 0');
    await tmux('kill-session');
  };

const IN_TABLE = {
  'halab up --blank --name blank': (command) =>
    prints(/halab shell m1 --name blank/)(`${command} && halab down --name blank --wipe`),
  'halab learn --html course.html': async (command) => {
    await prints(/course\.html/)(command);
    expect(readFileSync(join(clone, 'course.html'), 'utf8')).toMatch(/playground/i);
  },
  'halab learn failover': shows(/haadmin -getAllServiceState\n\[.*@m1\]/, ['quit', 'Enter']),
  'halab dash --sim': shows(/ACTIVE/),
  'halab drill run zombie-wakes --sim': prints(/^PASSED/m),
  [`halab up ${PROJECT} --name compose && halab shell --name compose -- ${PROJECT}/test-failover.sh`]: (command) =>
    prints(/^PASSED/m)(`${command} && halab down --name compose --wipe`),
  'halab run -- pytest': (command) =>
    prints(/ \/made$/m)(command.replace('pytest', "sh -c 'hdfs dfs -mkdir /made && hdfs dfs -ls /'")),
  'halab bugs --hadoop 3.3.6': prints(/HDFS-16689/),
  [`halab check --cluster ${USERS_FILES}`]: async (command) => {
    await prints(/^READY: nn2 can take over/m)(command);
    await shows(/nn1 +● ACTIVE/)(command.replace('check', 'dash'));
  },
  'halab explain test/explain/fixtures/namenode-stalled/logs': prints(/nn\d/),
  [`halab runbook rebuild-standby --rehearse ${USERS_FILES}`]: prints(/PASSED/),
  'halab doctor': prints(/^ok +Node/m),
};

const IN_TEXT = {
  'lab/kill-active.sh': prints(/PASSED/),
};

afterAll(async () => {
  await tmux('kill-server');
  await cleanUp();
});

test('every command has a check', () => {
  const commands = [...table.matchAll(/\| `(.*)` \|$/gm)].map(([, command]) => command);
  expect(commands.filter((command) => !/^halab up --(hadoop|kerberos)/.test(command))).toEqual(Object.keys(IN_TABLE));
  for (const command of Object.keys(IN_TEXT)) expect(readPage('README.md')).toContain(`\`${command}\``);
});

test('a lab takes the place of the real cluster', async () => {
  await shell('export PATH="$PWD/lab/bin:$PATH"');
  await prints(/READY/)('halab up --set dfs.ha.tail-edits.period=1s && halab conf cluster && halab check --wait 60');
});

test.each(Object.entries({ ...IN_TABLE, ...IN_TEXT }))('%s', (command, check) => check(command));
