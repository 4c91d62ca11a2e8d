/** The rules of the format reject a runbook from which one safeguard is taken. */
import { expect, test } from 'vitest';
import { RUNBOOK_IDS, readRunbook } from '../../src/runbook/file.js';
import { violationsOf } from '../../src/runbook/rules.js';
import { SECTIONS } from '../../src/runbook/runbook.js';
import { expand, expandCommand, variablesIn } from '../../src/runbook/vocabulary.js';
import { UPGRADE_IDS } from './clusters.js';
import { RELEASED } from './generated/released.js';

function without(id, pattern) {
  const { runbook } = readRunbook(id);
  const kept = ({ commands, ...step }) => ({
    ...step,
    ...(commands && { commands: commands.filter(({ command }) => !pattern.test(command)) }),
  });
  return { ...runbook, ...Object.fromEntries(SECTIONS.map((section) => [section, runbook[section].map(kept)])) };
}

test.each([
  ['rebuild-standby', /copied \$dir/, 'erases NAME_DIRS without a copy of it'],
  ['restore-formatted-journal', /journal-X/, 'erases JOURNAL_DIR without a copy of it'],
  ['repair-corrupt-segment', /journal-X/, 'erases JOURNAL_DIR without a copy of it'],
  ['replace-journal-disk', /damaged-X/, 'erases JOURNAL_DIR without a copy of it'],
  ['rolling-restart', /conf-X/, 'erases CONF_DIR without a copy of it'],
  ['rolling-restart', /^pgrep .*journalnode/, 'does not verify the stop of the journalnode'],
  ['rebuild-standby', /^pgrep .*namenode/, 'does not check that the namenode is stopped'],
  ['resync-zookeeper', /^pgrep/, 'does not check that the zookeeper is stopped'],
  ['resume-checkpoints', /-getServiceState/, 'does not check the HA state'],
  ['rebuild-standby', /^test "\$THIS_ID"/, 'does not check the host'],
  ['leave-safe-mode', /turned on manually/, 'does not check the host'],
  ['roll-back-upgrade', /copied \$dir/, 'erases NAME_DIRS without a copy of it'],
  ['roll-back-upgrade', /journal-X/, 'erases JOURNAL_DIR without a copy of it'],
  ['roll-back-upgrade', /DISCARD_WRITES/, 'discards writes without a confirmation'],
])('%s without %s %s', (id, pattern, rule) => {
  expect(violationsOf(without(id, pattern)).join('\n')).toContain(rule);
});

test.each(UPGRADE_IDS)('%s must mark its point of no return', (id) => {
  const { runbook } = readRunbook(id);
  const repair = runbook.repair.map(({ irreversible: _irreversible, ...step }) => step);
  expect(violationsOf({ ...runbook, repair })).toEqual([expect.stringContaining('is not marked as irreversible')]);
});

test.each([
  ['rebuild-standby', { fails: true }, 'takes a failure for evidence'],
  ['rebuild-standby', { changes: false }, 'changes something in a check'],
  ['rebuild-standby', { shows: undefined }, 'hides a change from the page'],
  ['rebuild-standby', { shows: 'hdfs --daemon stop journalnode' }, 'shows a command that it does not run'],
  ['resume-checkpoints', { always: false }, 'can leave writes blocked'],
])('%s with %j in each command %s', (id, fields, rule) => {
  const { runbook } = readRunbook(id);
  const repair = runbook.repair.map(({ commands, ...step }) => ({
    ...step,
    ...(commands && { commands: commands.map((each) => ({ ...each, ...fields })) }),
  }));
  expect(violationsOf({ ...runbook, repair }).join('\n')).toContain(rule);
});

test('a copy on another host does not count', () => {
  const { runbook } = readRunbook('rebuild-standby');
  const backup = runbook.backup.map((step) => ({ ...step, on: 'active' }));
  expect(violationsOf({ ...runbook, backup }).join()).toContain('erases NAME_DIRS without a copy of it');
});

test.each(['rm -rf "$NAME_DIR"', 'hdfs namenode -format', 'hdfs haadmin -failover --forcefence a b'])(
  'no runbook may have %s',
  (command) => {
    const { runbook } = readRunbook('hand-over');
    const repair = [{ on: 'any', kind: 'commands', commands: [{ command, shows: command, changes: true }] }];
    expect(violationsOf({ ...runbook, repair })).toEqual([expect.stringContaining('no runbook may have')]);
  },
);

test('every runbook of 0.4.0 that stops a daemon breaks a rule', () => {
  const stopping = RUNBOOK_IDS.filter((id) => / stop\b/.test(JSON.stringify(RELEASED[id])));
  expect(stopping).toHaveLength(15);
  for (const id of stopping)
    expect(violationsOf({ ...readRunbook(id).runbook, ...RELEASED[id] }).join(), id).toContain('verify the stop');
});

test('variables are found and expanded with and without braces', () => {
  const text = ['$NAME_DIR', '{THIS_RPC%:*}', '{JOURNAL_DIR%/}/x', '{KEY}_1', '{copy}'].join(' $');
  expect(variablesIn(text)).toEqual(['NAME_DIR', 'THIS_RPC', 'JOURNAL_DIR', 'KEY']);
  const values = { NAME_DIR: '/n', THIS_RPC: 'm1:8020', JOURNAL_DIR: '/j/', KEY: 'k' };
  expect(expand(text, (name) => values[name])).toBe(['/n m1 /j/x k_1 ', '{copy}'].join('$'));
  expect(expandCommand('ls "$NAME_DIR"', () => '/a "$(b)`')).toBe('ls "/a \\"\\$(b)\\`"');
});
