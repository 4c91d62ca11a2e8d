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
  ['restore-formatted-journal', /copied \$dir/, 'changes NAME_DIRS without a copy of it'],
  ['restore-formatted-journal', /stop zkfc/, 'restores a namespace while a ZKFC may run'],
  ['restore-formatted-journal', /-safemode enter/, 'does not hold a restored namespace in safe mode'],
  ['restore-formatted-journal', /would be lost/, 'without the check no-newer-block'],
  ['restore-formatted-journal', /newer = 1/, 'without the check no-newer-image'],
  ['restore-formatted-journal', /LastBlockReport/, 'without the check reported'],
  ['restore-formatted-journal', /later = 1/, 'does not show why the storage is dispensable'],
  ['restore-formatted-journal', /^\{ grep -sFx/, 'without reading the breadcrumb'],
  ...['WAS_LAST_ACTIVE', 'UNSEEN_MAY_BE_LOST', 'NO_FURTHER_DATANODE'].map((name) => [
    'restore-formatted-journal',
    new RegExp(name),
    `without the confirmation ${name}`,
  ]),
  ['replace-journal-disk', /-rollEdits$/, 'does not show why the storage is dispensable'],
  ['resync-zookeeper', /zkCli/, 'does not show why the storage is dispensable'],
  ['rolling-restart', /conf-X/, 'changes CONF_DIR without a copy of it'],
  ...['rolling-restart', 'move-journalnode', 'replace-journal-disk', 'rolling-upgrade'].map((id) => [
    id,
    /NameJournalStatus/,
    'does not check the quorum',
  ]),
  ['replace-journal-disk', /^pgrep/, 'does not check that the journalnode is stopped'],
  ['rolling-upgrade', /Missing block|SoftwareVersion|fsimage_rollback/, 'discards data without fresh evidence'],
  ['rolling-restart', /^pgrep .*journalnode/, 'does not verify the stop of the journalnode'],
  ['rebuild-standby', /^pgrep .*namenode/, 'does not check that the namenode is stopped'],
  ['resync-zookeeper', /^pgrep/, 'does not check that the zookeeper is stopped'],
  ['resume-checkpoints', /-getServiceState/, 'does not check the HA state'],
  ['rebuild-standby', /^test "\$THIS_ID"/, 'does not check the host'],
  ['leave-safe-mode', /turned on manually/, 'does not check the host'],
  ['roll-back-upgrade', /copied \$dir/, 'changes NAME_DIRS without a copy of it'],
  ['roll-back-upgrade', /journal-X/, 'changes JOURNAL_DIR without a copy of it'],
  ['roll-back-upgrade', /DISCARD_WRITES/, 'discards writes without a confirmation'],
])('%s without %s %s', (id, pattern, rule) => {
  expect(violationsOf(without(id, pattern)).join('\n')).toContain(rule);
});

test.each(UPGRADE_IDS)('%s must mark its point of no return', (id) => {
  const { runbook } = readRunbook(id);
  const repair = runbook.repair.map(({ irreversible: _irreversible, ...step }) => step);
  expect(violationsOf({ ...runbook, repair })).toEqual([
    expect.stringContaining('is not marked as the one irreversible'),
  ]);
});

test.each([
  ['rebuild-standby', { fails: true }, 'takes a failure for evidence'],
  ['rebuild-standby', { changes: false }, 'changes something in a check'],
  ['rebuild-standby', { shows: undefined }, 'hides a change from the page'],
  ['rebuild-standby', { shows: 'hdfs --daemon stop journalnode' }, 'shows a command that it does not run'],
  ['resume-checkpoints', { always: false }, 'can leave writes blocked'],
  ['rebuild-standby', { setsAside: undefined }, 'moves storage without saying where to'],
  ['rolling-restart', { proves: undefined }, 'does not check the quorum'],
  ['rolling-upgrade', { discards: false }, 'is not marked as the one irreversible'],
  ['rolling-upgrade', { changes: true }, 'discards data without fresh evidence'],
])('%s with %j in each command %s', (id, fields, rule) => {
  const { runbook } = readRunbook(id);
  const repair = runbook.repair.map(({ commands, ...step }) => ({
    ...step,
    ...(commands && { commands: commands.map((each) => ({ ...each, ...fields })) }),
  }));
  expect(violationsOf({ ...runbook, repair }).join('\n')).toContain(rule);
});

test('a copy on another host does not count', () => {
  const { runbook } = readRunbook('restore-formatted-journal');
  const backup = runbook.backup.map((step) => ({ ...step, on: 'standby' }));
  expect(violationsOf({ ...runbook, backup }).join()).toContain('changes NAME_DIRS without a copy of it');
});

test('an impact must say that writes fail', () => {
  const { runbook } = readRunbook('repair-edits-gap');
  expect(violationsOf({ ...runbook, impact: 'Writes are blocked.' })).toEqual(['the impact omits that writes fail']);
});

test.each([
  'rm -rf "$NAME_DIR"',
  'find "$NAME_DIR" -delete',
  'mv "$BACKUP_DIR/a" "$NAME_DIR/b"',
  'ln -f "$BACKUP_DIR/a" "$NAME_DIR/b"',
  'cp -p "$BACKUP_DIR/a" "$NAME_DIR/b"',
  'scp -p "$GOOD_JN_HOST:$SEGMENT" "$JOURNAL_DIR/current/"',
  'echo > "$NAME_DIR/current/seen_txid"',
  'hdfs namenode -format',
  'hdfs dfs -rm -r "$NAME_DIR"',
  'hdfs dfsadmin -fs "$THIS_RPC" -safemode forceExit',
  'hdfs --daemon start namenode -format',
  'hdfs oev -v -i "$SEGMENT" -o "$SEGMENT"',
  'python3 -c "$KEY"',
  'echo "$(install /dev/null "$NAME_DIR/a")"',
  'ls | xargs "$KEY"',
  'curl -fsS -o "$NAME_DIR/a" "$THIS_HTTP"',
  'sed -i d "$NAME_DIR/a"',
  'sort -o "$NAME_DIR/a"',
  'ssh "$GOOD_JN_HOST" reboot',
  `awk 'BEGIN {print > "seen_txid"}'`,
  'hdfs namenode -bootstrapStandby',
  'hdfs namenode -bootstrapStandby -nonInteractive -force',
  'hdfs namenode -initializeSharedEdits -force',
  'hdfs haadmin -failover --forcefence a b',
])('no command, condition or line of a page may be %s', (text) => {
  const { runbook } = readRunbook('hand-over');
  const step = { title: 'Step', on: 'any', kind: 'commands' };
  for (const each of [
    { ...step, commands: [{ command: text }] },
    { ...step, commands: [{ command: 'true', shows: text }] },
    { ...step, commands: [{ command: 'true', done: text }] },
    { ...step, kind: 'conditional', condition: text, commands: [{ command: 'true' }] },
  ])
    expect(violationsOf({ ...runbook, repair: [each] }).join()).toContain('has a command that can erase');
});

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
