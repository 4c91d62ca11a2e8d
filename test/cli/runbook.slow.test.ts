/** `halab runbook` without a lab: listing, printing, and what a rehearsal refuses. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { RUNBOOK_IDS } from '../../src/runbook/file.js';
import { SECTIONS } from '../../src/runbook/runbook.js';
import { directoryWith } from '../predict/files.js';
import { root } from '../tidy/sources.js';
import { halab } from '../tools/said.js';

const BOOK = join(root, 'configs/book');
const NS = 'dfs.namenode.shared.edits.dir';

test('lists every runbook, as a table and as JSON', async () => {
  const lines = (await halab('runbook')).out.trim().split('\n');
  expect(lines.map((line) => line.split(' ')[0])).toEqual(['RUNBOOK', ...RUNBOOK_IDS]);
  expect(JSON.parse((await halab('runbook', '--json')).out).map(({ id }) => id)).toEqual(RUNBOOK_IDS);
});

test('--full prints the commands of the JSON in their order, and explains each variable', async () => {
  const { out } = await halab('runbook', 'move-journalnode', '--full');
  const runbook = JSON.parse((await halab('runbook', 'move-journalnode', '--json')).out);
  const commands = SECTIONS.flatMap((section) => runbook[section]).flatMap(({ commands: all = [], condition }) => [
    ...all.filter(({ checksHost }) => checksHost),
    ...(condition === undefined ? [] : [{ command: condition }]),
    ...all.filter(({ checksHost }) => !checksHost),
  ]);
  const printed = out
    .slice(out.indexOf('\nPreconditions'))
    .split('\n')
    .filter((line) => /^ {6}(?!#|<property>|halab )/.test(line));
  expect(printed.map((line) => line.slice(6))).toEqual(commands.flatMap(({ command }) => command.split('\n')));
  expect(out).toContain(`<property><name>${NS}</name><value>$NEW_SHARED_EDITS</value></property>`);
  for (const [, name] of out.matchAll(/\$([A-Z_]+)/g)) expect(out).toMatch(new RegExp(`^  ${name}  `, 'm'));
});

test('--ansible writes a playbook, its hosts and the script', async () => {
  const dir = directoryWith();
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const read = (name) => readFileSync(join(dir, 'play', name), 'utf8');
  const words = ['runbook', 'rolling-restart', '--cluster', BOOK];
  expect(await halab(...words, '--ansible', join(dir, 'play'))).toMatchObject({ code: 0 });
  const { hosts, vars } = parse(read('inventory.yml')).runbook;
  expect([Object.keys(hosts).sort(), vars.ansible_become_user]).toEqual([['m1', 'm2', 'm3'], 'hdfs']);
  expect(read(vars.runbook_script).trim()).toBe((await halab(...words, '--script')).out.trim());
  expect(JSON.stringify(parse(read('playbook.yml')))).toContain('visit.yml');
  expect(JSON.stringify(parse(read('visit.yml')))).toContain('runbook_script');
});

test('--script writes a file again, but replaces none that differs', async () => {
  const dir = directoryWith();
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, 'a.sh');
  const write = () => halab('runbook', 'hand-over', '--cluster', dir, '--script', file);
  expect([(await write()).code, (await write()).code]).toEqual([0, 0]);
  expect(readFileSync(file, 'utf8')).toMatch(/^#!.*^NAMENODE_HOSTS=m1,m2$/ms);
  writeFileSync(file, 'edited');
  expect(await write()).toMatchObject({ code: 2, err: expect.stringContaining('exists, and has other contents') });
  expect(readFileSync(file, 'utf8')).toBe('edited');
});

test.each([
  [['rebuild-stanby'], 'unknown runbook rebuild-stanby; did you mean rebuild-standby?'],
  [['fencing'], 'did you mean unblock-fencing?'],
  [['../drills/kill-active'], 'unknown runbook'],
  [['--rehearse'], '--rehearse needs the id of a runbook'],
  [['hand-over', '/etc/hadoop/conf'], 'a configuration applies only to a rehearsal'],
  [['--cluster', '/etc/hadoop/conf'], '--cluster needs the id of a runbook'],
  [['hand-over', '--var', 'ACTIVE_ID=nn1'], '--var applies only to a real cluster'],
  [['hand-over', '--cluster', 'conf', '--rehearse'], 'cannot be used with'],
  [['hand-over', '--cluster', 'conf', 'ACTIVE_ID=nn1'], 'a variable needs the option --var'],
  [['hand-over', '--hadoop', '3.3.6'], '--hadoop applies only to a rehearsal'],
  [['hand-over', '--rehearse', join(root, 'configs/federation')], 'it has several nameservices'],
  [['hand-over', '--rehearse', join(root, 'configs/federation'), '--ns', 'x'], 'unknown nameservice x'],
  [['hand-over', '--script'], '--script applies only to a real cluster'],
  [['hand-over', '--downgrade'], '--downgrade does not apply to hand-over'],
  [['rebuild-standby', '--cluster', BOOK, '--ansible'], 'needs --var STANDBY_ID=...'],
  [['rebuild-standby', '--cluster', BOOK, '--script', '--var', 'NAME_DIRS=/n'], 'has no variable NAME_DIRS'],
  [['rebuild-standby', '--cluster', BOOK, '--script', '--var', 'STANDBY_ID=nn7'], 'does not have nn7'],
  [['rolling-upgrade', '--cluster', BOOK, '--script', '--var', 'DATANODE_HOSTS=a b'], '"a b" is not a plain name'],
  [['rolling-upgrade', '--cluster', BOOK, '--script', '--var', 'DATANODE_HOSTS='], 'no workers file names them'],
  [['rolling-upgrade', '--to', '3.4.3'], '--to applies only to a rehearsal'],
])('refuses %j', async (args, message) => {
  const { code, err } = await halab('runbook', ...args);
  expect(err).toContain(message);
  expect(code).not.toBe(0);
});

test.each([
  ['replace-journal-disk', { [NS]: 'qjournal://j1:8485/ns1' }, 'it has 1 JournalNode, so there is no majority'],
  ['rolling-restart', { [NS]: 'qjournal://j1:8485/ns1' }, 'it has 1 JournalNode, so there is no majority'],
  ['hand-over', { 'dfs.ha.automatic-failover.enabled': 'false' }, 'the rehearsal needs ZKFCs'],
  ['hand-over', { 'dfs.ha.namenodes.ns1': 'nn1', [NS]: null }, 'it has one NameNode'],
  ['hand-over', { [NS]: 'qjournal://j1:8485;j1:8486;j1:8487/ns1' }, 'j1 has more than one journalnode'],
])('%s does not fit %j', async (id, hadoop, reason) => {
  const dir = directoryWith({ hadoop });
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const { code, err } = await halab('runbook', id, '--rehearse', dir);
  expect(err).toContain(`runbook ${id} does not fit ${dir}: `);
  expect(err).toContain(reason);
  expect(code).not.toBe(0);
});
