/** How a script asks, checks, and survives interruptions. */
import { readdirSync } from 'node:fs';
import { relative } from 'node:path';
import { expect, test } from 'vitest';
import { readRunbook } from '../../../src/runbook/file.js';
import { asideIn, reservedIn, startsIn, wayBackIn } from '../printed.js';
import { NAME_DIRS, StubCluster, versionOf } from './stub-cluster.js';

const withoutFiles = (calls) => calls.filter((call) => !/ (mv|scp)$/.test(call));
const codeIn = (out) => /--confirm (\d+)/.exec(out)[1];

/** For each runbook: its choices, and what has happened to the cluster. */
const PROBLEMS = {
  'rebuild-standby': ['STANDBY_ID=nn2', (cluster) => cluster.write('gap')],
  'rolling-restart': ['', () => {}],
  'replace-journal-disk': ['JN_HOST=m3', () => {}],
  'restore-formatted-journal': ['ACTIVE_ID=nn1 STANDBY_ID=nn2', (cluster) => cluster.formatWithJournal()],
};

/** Answers every question, and continues after every interruption. */
function complete(cluster, host, words) {
  let result = cluster.follow(host, words);
  let [interruptions, rounds] = [0, 0];
  while (result.code === 4 || result.code === null || result.out.includes('was interrupted')) {
    if (result.code !== 4) interruptions++;
    expect(++rounds, result.all).toBeLessThan(60);
    const answer = result.code === 4 ? `--confirm ${codeIn(result.out)}` : '';
    result = cluster.follow(result.host, `--continue last ${answer}`);
  }
  return { ...result, interruptions };
}

/** On each host, each change gets Ctrl-C before its first attempt, and SIGKILL after it first ends. */
const INTERRUPT = `
  case $call in scp*/etc/hosts*) ;;
  *' start '* | *' stop '* | *' -failover '* | *mode\\ [el]* | *' -save'* | *-nonInteractive | mv* | scp*)
    seen=$CLUSTER/seen-$when-$(echo "$HOST $call" | sed 's/unused-.*//; s/aside-.*//' | cksum)
    [[ -e $seen ]] || { : > "$seen"; kill -$([[ $when == before ]] && echo INT || echo KILL) -- "-$SCRIPT"; exit 1; } ;;
  esac`;

test.each(Object.keys(PROBLEMS))(
  '%s completes although each change is interrupted, and keeps the old contents',
  (id) => {
    const [words, cause] = PROBLEMS[id];
    const [cluster, undisturbed] = [new StubCluster(id), new StubCluster(id)];
    for (const each of [cluster, undisturbed]) cause(each);
    expect(complete(undisturbed, 'm2', words)).toMatchObject({ code: 0, interruptions: 0 });
    cluster.write('hook', INTERRUPT);
    const { code, out, interruptions } = complete(cluster, 'm2', words);
    expect(code, out).toBe(0);
    expect(interruptions).toBeGreaterThan(3);
    expect(new Set(withoutFiles(cluster.calls))).toEqual(new Set(withoutFiles(undisturbed.calls)));
    const restarts = (calls) => calls.filter((call) => / st(art|op) (namenode|zkfc)/.test(call));
    expect(restarts(cluster.calls)).toEqual(restarts(undisturbed.calls));
    expect(cluster.read('safemode')).toBe('OFF');
    const listed = asideIn(out).map(([, path]) => relative(cluster.root, path));
    const renamed = readdirSync(cluster.root, { recursive: true }).filter((path) => /aside-[^/]*$/.test(path));
    expect([listed.toSorted(), wayBackIn(out)]).toEqual([renamed.sort(), []]);
    const original = (path) => listed.find((each) => each.startsWith(path)) ?? path;
    for (const dir of NAME_DIRS) expect(cluster.read(`${original(`m2/${dir}/current`)}/fsimage_0`)).toBe('m2');
    if (id === 'restore-formatted-journal')
      expect(cluster.read(`${original('m3/journal/ns1/current')}/VERSION`)).toBe(versionOf(2).trim());
  },
);

test('rebuild-standby visits two other hosts at most, and enters safe mode only after a gap', () => {
  const cluster = new StubCluster('rebuild-standby');
  const { code, out, visits } = cluster.follow('m2', 'STANDBY_ID=nn2');
  expect(code, out).toBe(0);
  expect(visits.map(([host]) => host)).toEqual(['m2', 'm1', 'm2']);
  expect(withoutFiles(cluster.calls)).toEqual(['m2 stop namenode', 'm2 bootstrap', 'm2 start namenode']);
  expect(cluster.read('m2/name 1/current/fsimage_0')).toBe('m1');
  expect(cluster.list('m2/name 1')).toEqual(['current', expect.stringMatching(/^current\.aside-\d/)]);

  cluster.write('gap');
  cluster.hook('before', '*-saveNamespace', 'exit 1');
  expect(cluster.follow('m2', '--again STANDBY_ID=nn2').code).toBe(1);
  expect(cluster.calls.slice(-2)).toEqual(['m2 safemode enter', 'm2 safemode leave']);
});

test.each([
  ['at once', 'm2'],
  ['after the run has completed', 'm1'],
])('the way back of a run that has stopped between its renames, pasted twice %s', (when, image) => {
  const cluster = new StubCluster('rebuild-standby');
  cluster.hook('before', 'mv*incoming/current*', 'exit 1');
  const [[host, lines]] = wayBackIn(cluster.follow('m2', 'STANDBY_ID=nn2').out);
  cluster.remove('hook');
  if (when !== 'at once') expect(cluster.follow('m2', '--continue last').code).toBe(0);
  for (const _ of [1, 2]) cluster.type(host, lines);
  for (const dir of NAME_DIRS) expect(cluster.read(`m2/${dir}/current/fsimage_0`)).toBe(image);
});

test('what hadoop-env.sh prints is not taken for an answer, and a daemon that is down gets no stop', () => {
  const cluster = new StubCluster('rebuild-standby');
  cluster.hook('before', 'hdfs*', 'echo Using JAVA_HOME=/opt/java; echo');
  cluster.remove('m2/run/namenode');
  const { code, all } = cluster.follow('m2', 'STANDBY_ID=nn2');
  expect([code, withoutFiles(cluster.calls)], all).toEqual([0, ['m2 bootstrap', 'm2 start namenode']]);
});

test('an old word repeats nothing, and a damaged one is refused', () => {
  const cluster = new StubCluster('rolling-restart');
  const { code, visits } = cluster.follow('m3');
  expect(code).toBe(0);
  const { calls } = cluster;
  for (const [host, line] of visits.slice(1)) expect([2, 3]).toContain(cluster.type(host, `${line} --yes`).code);
  expect(cluster.calls).toEqual(calls);
  const [host, line] = visits[1];
  for (const damaged of [line.slice(0, -9), line.replace('nn1', 'nn2'), `${cluster.script} --continue ../lock`])
    expect(cluster.type(host, damaged)).toMatchObject({ code: 2, out: expect.stringContaining('incomplete') });
});

test('--check stores no run, names the other hosts, and fails with the precondition', () => {
  const cluster = new StubCluster('rebuild-standby');
  const checked = cluster.type('m1', `${cluster.script} STANDBY_ID=nn2 --check`);
  const [, line] = /^Also run on m2: (.*)/m.exec(checked.out);
  expect(cluster.type('m2', line)).toMatchObject({ code: 0, out: expect.stringContaining('ok: nn2 has no other') });
  cluster.format('m2', 2);
  expect(cluster.type('m2', line)).toMatchObject({ code: 1, out: expect.stringContaining('FAILED: nn2 has no other') });
  expect([cluster.calls, cluster.list('m2/.runbook/rebuild-standby-ns1')]).toEqual([[], []]);
});

test('an irreversible step reads its evidence afresh, and needs --confirm in each invocation', () => {
  const { runbook } = readRunbook('rolling-upgrade', { downgrade: true });
  const repair = runbook.repair.filter(({ irreversible }) => irreversible);
  const cluster = new StubCluster(
    { ...runbook, preconditions: [], backup: [], repair, check: [] },
    { OLD_VERSION: '3' },
  );
  const asked = cluster.follow('m1');
  expect(asked, asked.all).toMatchObject({ code: 4, out: expect.stringContaining('cannot be undone') });
  const confirm = `--confirm ${codeIn(asked.out)}`;
  expect(cluster.follow('m1', '--confirm 1').code).toBe(4);
  cluster.write('missing', '3');
  expect(cluster.follow('m1', confirm)).toMatchObject({ code: 1, out: expect.stringContaining('no block is missing') });
  cluster.write('missing', '0');
  cluster.hook('before', '*finalize', 'kill -9 -- "-$SCRIPT"');
  expect(cluster.follow('m1', confirm).code).toBe(null);
  cluster.remove('hook');
  expect(cluster.follow('m1', '--continue last').code).toBe(4);
  expect(cluster.calls).toEqual([]);
  expect(cluster.follow('m1', confirm).code).toBe(0);
  expect(cluster.calls).toEqual(['m1 finalize']);
});

test('the cluster is compared again after an answer that the script has waited for', () => {
  const cluster = new StubCluster('hand-over');
  // The log has the question before the script reads the answer.
  const failOver = `grep -q 'Type yes' "$HOME/.runbook/hand-over.log" && echo nn2 > "$CLUSTER/active"`;
  cluster.hook('before', 'curl*', failOver);
  const [, line] = /^ +(bash .*)/m.exec(cluster.type('m1', cluster.script).out);
  const { code, out } = cluster.type('m2', `${line} --pause`, 'yes\n'.repeat(20));
  expect({ code, out }).toEqual({ code: 1, out: expect.stringContaining('nn1 is standby, but was active') });
  expect(cluster.calls).toEqual([]);
});

test("rolling-restart waits for the operator's change, also without KEY", () => {
  const cluster = new StubCluster('rolling-restart');
  const { host, out } = cluster.follow('m1', '', '--porcelain');
  const second = cluster.follow(host, `--confirm ${/@ask begin (\d+)/.exec(out)[1]}`, '');
  expect(second).toMatchObject({ code: 4, out: expect.stringContaining('Is that done on every host?') });
  expect(cluster.calls).toEqual([]);
});

test.each([
  // A login works, but the server has no SFTP subsystem, which scp uses since OpenSSH 9.
  ['replace-journal-disk', 'JN_HOST=m3', 'scp from m1 works', (cluster) => cluster.hook('before', 'scp*', 'exit 255')],
  ['rebuild-standby', 'STANDBY_ID=nn2', 'there is room for an image', (cluster) => cluster.write('free', '102400')],
  [
    'free-journal-disks',
    '',
    'BACKUP_DIR has room',
    (cluster) => {
      cluster.write('m2/journal/ns1/current/edits_1-2', 'x'.repeat(2_000_000));
      cluster.write('free', '104000');
    },
  ],
  [
    'rolling-restart',
    '',
    'the daemons can be stopped.*a supervisor manages',
    (cluster) => cluster.write('m3/run/journalnode', '77'),
  ],
  [
    'rolling-restart',
    '',
    'the daemons can be stopped.*a supervisor manages',
    (cluster) => cluster.hook('after', 'systemctl*', 'echo MainPID=4242'),
  ],
  [
    'rolling-restart',
    '',
    'the daemons can be stopped.*no pid file',
    (cluster) => cluster.hook('before', "*'status namenode'", 'exit 1'),
  ],
  ['rolling-restart', '', 'no block is missing', (cluster) => cluster.write('missing', '1')],
  ['rolling-restart', 'MISSING_BLOCKS=1', 'no block is missing', (cluster) => cluster.write('missing', '2')],
])('%s %s finds out before the first change whether %s', (id, words, check, change) => {
  const cluster = new StubCluster(id);
  change(cluster);
  const { code, out } = cluster.follow('m1', words);
  expect({ code, out }).toEqual({
    code: 1,
    out: expect.stringMatching(new RegExp(`confirmed: ${check}.*Nothing has been`, 's')),
  });
  expect(cluster.calls).toEqual([]);
  expect(['m1', 'm2', 'm3'].filter((host) => cluster.has(`${host}/runbook-backup`))).toEqual([]);
});

test("a supervisor's commands and MISSING_BLOCKS let rolling-restart go on, and a stop prints those commands", () => {
  const own = (verb) => `hdfs --daemon ${verb} "$daemon"`;
  const cluster = new StubCluster('rolling-restart', { START_COMMAND: own('start'), STOP_COMMAND: own('stop') });
  cluster.write('m2/run/namenode', '77');
  cluster.write('missing', '1');
  cluster.hook('before', "*'start namenode'", 'exit 1');
  const { code, out } = cluster.follow('m1', 'MISSING_BLOCKS=1');
  expect(code, out).toBe(1);
  cluster.remove('hook');
  for (const [host, line] of startsIn(out)) cluster.type(host, line);
  expect(cluster.calls.slice(-4)).toEqual(['m2 stop zkfc', 'm2 stop namenode', 'm2 start namenode', 'm2 start zkfc']);
});

test('if a watchdog brings the NameNode back, the script starts the ZKFC again', () => {
  const cluster = new StubCluster('rolling-restart');
  cluster.hook('after', "*'stop namenode'", 'echo 1 > "$own/run/namenode"');
  const { code, out } = cluster.follow('m1');
  expect({ code, out }).toEqual({ code: 1, out: expect.stringContaining('If a supervisor restarts it') });
  expect([cluster.calls.at(-1), startsIn(out)]).toEqual(['m2 start zkfc', []]);
  cluster.remove('hook');
  expect(cluster.follow('m2', '--continue last').code).toBe(0);
});

test('a JournalNode is not stopped once another one has died', () => {
  const cluster = new StubCluster('rolling-restart');
  cluster.hook('after', "*'start journalnode'", 'rm "$CLUSTER/hook" "$CLUSTER/m3/run/journalnode"');
  const { code, out } = cluster.follow('m3');
  expect({ code, out }).toEqual({ code: 1, out: expect.stringContaining('other JournalNodes are a majority') });
  expect(cluster.calls.filter((call) => call.includes('stop'))).toHaveLength(1);
});

test('a daemon that only the runbook may start gets no command', () => {
  const [words, cause] = PROBLEMS['restore-formatted-journal'];
  const cluster = new StubCluster('restore-formatted-journal');
  cause(cluster);
  cluster.hook('before', '*-initializeSharedEdits*', 'exit 1');
  const { out } = cluster.follow('m1', words);
  expect(out).not.toContain('To start without the script');
  expect(reservedIn(out).map(String).sort()).toEqual(['m1,namenode', 'm1,zkfc', 'm2,namenode', 'm2,zkfc']);
  expect([
    asideIn(out)
      .map(([host]) => host)
      .sort(),
    wayBackIn(out),
  ]).toEqual([['m1', 'm2', 'm3'], []]);
});

test('unblock-fencing waits for the fallback, and neither prints nor keeps the present methods', () => {
  const cluster = new StubCluster('unblock-fencing');
  cluster.remove('m1/run/namenode');
  const waiting = cluster.follow('m2', 'ACTIVE_ID=nn1');
  expect(waiting.out).toContain('shell(/bin/true), as the last line of dfs.ha.fencing.methods');
  cluster.write('fencing', `${cluster.read('fencing')}\n  shell(/bin/true)\n`);
  const { all } = cluster.follow('m2', '--continue last');
  expect(cluster.calls).toContain('m2 start zkfc');
  expect(waiting.all + all + cluster.type('m2', 'grep -r "" m2/.runbook').out).not.toContain('Hunter2');
});

test('unblock-fencing waits for the fallback in the methods of the NameNode that is to be fenced', () => {
  const cluster = new StubCluster('unblock-fencing');
  cluster.remove('m1/run/namenode');
  cluster.write('dfs.ha.fencing.methods.ns1.nn1', 'sshfence\n');
  cluster.write('dfs.ha.fencing.methods.ns1.nn2', 'sshfence\nshell(/bin/true)\n');
  expect(cluster.follow('m2', 'ACTIVE_ID=nn1').out).toContain('of dfs.ha.fencing.methods for nn1');
  expect(cluster.calls).not.toContain('m2 start zkfc');
  cluster.write('dfs.ha.fencing.methods.ns1.nn1', 'sshfence\nshell(/bin/true)\n');
  cluster.follow('m2', '--continue last');
  expect(cluster.calls).toContain('m2 start zkfc');
});
