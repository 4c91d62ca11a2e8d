/** Evidence does not outlive a wait, and a restored namespace is held until the cluster agrees with it. */
import { describe, expect, test } from 'vitest';
import { withoutPreconditions } from '../without-guards.js';
import { StubCluster, versionOf } from './stub-cluster.js';

const refusal = (text) => ({ code: 1, out: expect.stringContaining(text) });

describe('a run that has changed nothing', () => {
  /** hand-over checks the ZKFCs only in its preconditions, first on m1. */
  const breakFirstHost = (cluster) => cluster.remove('m1/run/zkfc');

  /** Moves the clock on by an hour once `condition` holds. */
  function delay(cluster, condition) {
    const text = `if [[ $1 == +%s ]] && ${condition}; then set -- -d '+1 hour' +%s; fi`;
    cluster.write('bin/date', `#!/bin/bash\n${text}\nexec /bin/date "$@"\n`);
    cluster.type('m1', 'chmod +x bin/date');
  }

  test.each(['--yes', '--continue last --yes', 'the word'])('checks every host again after %s', (words) => {
    const cluster = new StubCluster('hand-over');
    const { host, visits } = cluster.follow('m1', '', '');
    const typed = words.replace('the word', `${visits.at(-1)[1].replace(cluster.script, '')} --yes`);
    breakFirstHost(cluster);
    expect(cluster.follow(host, typed, '')).toMatchObject(refusal('the ZKFC runs'));
    expect(cluster.calls).toEqual([]);
  });

  test('does not ask again after that', () => {
    const cluster = new StubCluster('hand-over');
    const { host } = cluster.follow('m1', '', '');
    expect(cluster.follow(host, '--continue last --yes', '').code).toBe(0);
    expect(cluster.calls).toEqual(['m1 failover']);
  });

  test.each([
    ['on the way to the next host', 'true', '--yes'],
    ['at the question', '[[ -e $CLUSTER/answered ]]', '--pause'],
  ])('checks every host again after an hour %s', (_, condition, option) => {
    const cluster = new StubCluster('hand-over');
    const [, line] = /^ +(bash .*)/m.exec(cluster.type('m1', cluster.script).out);
    cluster.hook(
      'before',
      'curl*',
      '! grep -q "answer: yes" "$HOME/.runbook/hand-over.log" || : > "$CLUSTER/answered"',
    );
    delay(cluster, condition);
    const { code, out } = cluster.type('m2', `${line} ${option}`, 'yes\n'.repeat(40));
    expect({ code, out }).toEqual({ code: 3, out: expect.stringMatching(/preconditions again.*Next, on m1/s) });
    expect(cluster.calls).toEqual([]);
  });

  test('keeps each consent through the repetitions', () => {
    const runbook = withoutPreconditions('hand-over');
    const asking = (on, consent) => ({ text: 'Ask.', on, kind: 'commands', commands: [{ command: 'true', consent }] });
    const preconditions = [asking('active', 'APPENDED_ARE_SAVED'), asking('any', 'DISCARD_WRITES')];
    const cluster = new StubCluster({ ...runbook, preconditions });
    let result = cluster.follow('m2');
    for (const _ of preconditions)
      result = cluster.follow(result.host, /--continue \S+ --confirm \d+/.exec(result.out)[0]);
    expect(result.code, result.all).toBe(0);
  });
});

describe('storage is set aside only on evidence of the same invocation', () => {
  test.each([
    ['fsimage_900', '', 'is not behind this NameNode'],
    ['edits_inprogress_900', '', 'is not behind this NameNode'],
    ['VERSION', versionOf(2), 'has no other namespace'],
  ])('%s arrives in a name directory while the script is dead', (file, text, check) => {
    const cluster = new StubCluster('rebuild-standby');
    cluster.hook('before', 'mv*aside*', 'kill -9 -- "-$SCRIPT"');
    cluster.follow('m2', 'STANDBY_ID=nn2');
    cluster.remove('hook');
    cluster.write(`m2/name2/current/${file}`, text);
    expect(cluster.follow('m2', '--continue last')).toMatchObject(refusal(check));
    expect(cluster.calls).not.toContain('m2 mv');
  });

  test('a newer image arrives while --pause waits before the rename', () => {
    const cluster = new StubCluster(withoutPreconditions('rebuild-standby'), { BLOCK_POOL_ID: 'BP-1' });
    const waited =
      'grep -q "Press Enter to run: echo.*" <(grep -A 99 "ok: the NameNode is stopped" "$HOME"/.runbook/*.log)';
    cluster.hook('before', '*-rollEdits', `! ${waited} || : > "$own/name2/current/fsimage_900"`);
    const result = cluster.type('m2', `${cluster.script} STANDBY_ID=nn2 --yes --pause`, '\n'.repeat(60));
    expect(result).toMatchObject(refusal('is not behind this NameNode'));
    expect(cluster.calls).not.toContain('m2 mv');
  });

  test('a journal takes edits after its JournalNode was stopped', () => {
    const cluster = new StubCluster(withoutPreconditions('restore-formatted-journal'));
    cluster.formatWithJournal();
    cluster.hook('before', 'mv*aside*', 'exit 1');
    const { host } = cluster.follow('m1', 'ACTIVE_ID=nn1 STANDBY_ID=nn2');
    cluster.remove('hook');
    cluster.write(`${host}/journal/ns1/current/VERSION`, versionOf(1));
    cluster.write(`${host}/journal/ns1/current/edits_inprogress_1`, '<TXID>1</TXID>\n<TXID>2</TXID>');
    expect(cluster.follow(host, '--continue last')).toMatchObject(refusal('the journal has no edit that nn1 lacks'));
    expect(cluster.calls).not.toContain(`${host} mv`);
  });
});

describe('restore-formatted-journal with an outdated NameNode', () => {
  const CASES = [
    ['1 blocks would be lost', (cluster) => cluster.write('m3/data/current/BP-1/current/rbw/blk_2_1002.meta')],
    [
      'no other NameNode has a newer image',
      (cluster) => {
        cluster.write('m2/name2/current/VERSION', versionOf(1));
        cluster.write('m2/name2/current/fsimage_2');
      },
    ],
  ];

  function run(runbook, change, values) {
    const cluster = new StubCluster(runbook, values);
    cluster.formatWithJournal();
    change(cluster);
    return { cluster, result: cluster.follow('m1', 'ACTIVE_ID=nn1 STANDBY_ID=nn2') };
  }

  test.each(CASES)('changes nothing: %s', (text, change) => {
    const { cluster, result } = run('restore-formatted-journal', change);
    expect([result, cluster.calls]).toMatchObject([refusal(text), []]);
  });

  const pending = `printf '"MillisSinceLastLoadedEdits" : %s\n"PendingDataNodeMessageCount" : 2,\n' $$`;

  test.each([
    ...CASES.map((each) => [...each, {}]),
    ['no unlisted DataNode', (cluster) => cluster.hook('after', '*=FSNamesystem', pending), { DATANODE_HOSTS: 'm1' }],
  ])('without preconditions, leaves a standby in safe mode and no ZKFC: %s', (text, change, values) => {
    const { cluster, result } = run(withoutPreconditions('restore-formatted-journal'), change, values);
    expect(result).toMatchObject(refusal(text));
    expect(cluster.follow(result.host, '--continue last')).toMatchObject(refusal(text));
    expect([cluster.read('safemode'), cluster.read('active')]).toEqual(['ON', 'none']);
    expect(['m1', 'm2'].filter((host) => cluster.has(`${host}/run/zkfc`))).toEqual([]);
  });
});
