/** Faults beside the trigger, in logs of Hadoop 3.3.6 and ZooKeeper 3.8.4. */
import { describe, expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { explanationMarkdown } from '../../../src/explain/output/markdown.js';
import { explanationText } from '../../../src/explain/output/text.js';
import { filesOf } from './recorded.js';

const lengthsOf = ({ phases }) => Object.fromEntries(phases.map(({ phase, durationMs }) => [phase, durationMs]));
const edited = (files, name, change) =>
  files.map((file) => (file.name === name ? { name, text: change(file.text) } : file));
const without = (files, expression) => files.map(({ name, text }) => ({ name, text: text.replace(expression, '') }));

describe('a frozen ZooKeeper leader and a killed active', () => {
  const files = filesOf('zk-leader-frozen');

  test('the wait lasts until the new leader expires the session, and that is the obstacle', async () => {
    const explanation = await explain(files);
    const [incident] = explanation.incidents;
    expect(explanation.incidents).toMatchObject([{ trigger: 'namenode-died', obstacles: ['zk-leader-lost'] }]);
    // zkfc1 yields at 13:08:44.502, zk2 ends the session at 13:09:04.705, and zkfc2 has the lock at 13:09:04.746.
    expect(lengthsOf(incident)).toMatchObject({ expire: 20_203, elect: 41 });
    expect(incident.unknownPhases).toBeUndefined();
    expect(explanationText(explanation)).toContain("What to change\n  - Check the old leader's log");
  });

  test.each([
    ['ZooKeeper', /^(nn|zkfc)/, ['expire', 'elect'], 'expire and elect: 20.2 s'],
    ['the new leader', /^(?!zk2)/, ['expire', 'elect'], 'expire and elect: 20.2 s'],
    ['the new active', /^(?!nn2)/, ['recover', 'catchUp'], 'recover and catch up: 1.08 s'],
    ['its ZKFC', /^(?!zkfc2)/, ['elect', 'fence', 'recover'], 'elect to recover: 1.77 s'],
  ])('without the log of %s, it says which phases it cannot tell apart', async (_, which, unknownPhases, sum) => {
    const explanation = await explain(filesOf('zk-leader-frozen', which));
    expect(explanation.incidents[0].unknownPhases).toEqual(unknownPhases);
    expect(explanationText(explanation)).toMatch(new RegExp(`^  ${unknownPhases[0]} +unknown`, 'm'));
    for (const report of [explanationText, explanationMarkdown]) expect(report(explanation)).toContain(sum);
  });

  test('what the old leader expires when it resumes has no effect', async () => {
    const stale = [
      'Expiring session 0x10000baa0a40002, timeout of 10000ms exceeded',
      'Submitting global closeSession request for session 0x10000baa0a40002',
    ].map((text) => `2027-01-04 13:09:04,730 [myid:] - INFO  [SessionTracker:o.a.z.s.ZooKeeperServer@643] - ${text}\n`);
    const [incident] = (await explain(edited(files, 'zk3.log', (text) => text + stale.join('')))).incidents;
    expect(lengthsOf(incident)).toMatchObject({ expire: 20_203, elect: 41 });
    expect(incident.obstacles).toEqual(['zk-leader-lost']);
  });

  test('an expiry without an election names no leader', async () => {
    const { incidents } = await explain(without(files, /^.* 13:08:53.*ELECTION TOOK.*\n/gm));
    expect(incidents[0].obstacles).not.toContain('zk-leader-lost');
  });
});

describe('two JournalNodes that are frozen for less than the timeout', () => {
  const files = filesOf('journal-majority-frozen');
  const causesIn = async (some) => (await explain(some)).problems.map(({ cause }) => cause);

  test('are one problem: a majority hung, and writes stopped', async () => {
    expect((await explain(files)).problems).toMatchObject([
      { cause: 'journal-stalled', summary: expect.stringMatching(/^A majority .* writes stopped for 14\.5 s\./) },
    ]);
  });

  test.each([
    ['a slow minority, for which nothing waits', /^.*Waited \d+ ms.*\n/gm],
    ['a log that ends during the wait', /^.*Took \d+ms to send[\s\S]*/m],
  ])('are not %s', async (_, expression) => {
    const causes = await causesIn(without(files, expression));
    expect(causes).toHaveLength(1);
    expect(causes).not.toContain('journal-stalled');
  });

  test('are not a pause of the NameNode itself', async () => {
    const pause =
      '2027-01-04 13:01:15,570 WARN org.apache.hadoop.util.JvmPauseMonitor: ' +
      'Detected pause in JVM or host machine (eg GC): pause of approximately 14000ms\n';
    const causes = await causesIn(edited(files, 'nn1.log', (text) => text + pause));
    expect(causes).toContain('jvm-pause');
    expect(causes).not.toContain('journal-stalled');
  });

  test('have the names of their files, if those are ids', async () => {
    const namesIn = async (some) =>
      (await explain(some)).daemons.flatMap(({ kind, displayName }) => (kind === 'journalnode' ? displayName : []));
    expect(await namesIn(filesOf('journal-majority-frozen', /jn[13]/))).toEqual(['jn1', 'jn3']);
    const alike = filesOf('journal-majority-frozen', /jn[12]/).map(({ name, text }) => ({
      name: `${name[2]}/jn1.log`,
      text,
    }));
    expect(await namesIn(alike)).toEqual(['jn@workstation#1', 'jn@workstation#2']);
  });
});
