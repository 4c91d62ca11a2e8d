/** Action items say what to change and why, and a pause near an incident is mentioned. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { CATALOGUE } from '../../../src/conditions/catalogue.js';
import type { ConditionTable } from '../../../src/conditions/condition.js';
import type { Explanation, Setting } from '../../../src/explain/output/explanation.js';
import { explanationHtml } from '../../../src/explain/output/html.js';
import { explanationMarkdown } from '../../../src/explain/output/markdown.js';
import { explanationText } from '../../../src/explain/output/text.js';
import { CAUSE_CONDITIONS, VARIANT_CONDITIONS } from '../../../src/logs/problems/advice.js';

const FIXTURES = join(import.meta.dirname, '../fixtures');

/** `added` has a line for the log whose name contains its key. */
function explainFixture(name: string, added: Readonly<Record<string, string>> = {}): Promise<Explanation> {
  const directory = join(FIXTURES, name, 'logs');
  return explain(
    readdirSync(directory).map((file) => {
      const records = readFileSync(join(directory, file), 'utf8').split(/^(?=\d{4}-)/m);
      for (const [part, line] of Object.entries(added))
        if (file.includes(part)) records.splice(records.findLastIndex((each) => each < line) + 1, 0, `${line}\n`);
      return { name: file, text: records.join('') };
    }),
  );
}

const itemsOf = (explanation: Explanation): string[] =>
  explanationMarkdown(explanation)
    .split('\n')
    .flatMap((line) => /^- \[ \] (.*)/.exec(line.replaceAll('\\', ''))?.[1] ?? []);

const withSettings = (explanation: Explanation, settings: readonly Setting[]): Explanation => ({
  ...explanation,
  incidents: explanation.incidents.map((incident) => ({ ...incident, settings })),
});

describe('action items', () => {
  test('every key of a condition that explain can report has exactly one full sentence', async () => {
    const explanation = await explain({ name: 'stdin', text: 'ls: User: hive is not allowed to impersonate bob' });
    const refs = [...Object.values(CAUSE_CONDITIONS), ...Object.values(VARIANT_CONDITIONS)];
    const ids = new Set([...refs.map((ref) => ref.replace(/\/.*/, '')), 'stale-keytab', 'security-refused']);
    for (const [id, entry] of Object.entries(CATALOGUE as ConditionTable).filter(([each]) => ids.has(each)))
      for (const { remedies, keys = entry.keys } of [entry, ...Object.values(entry.variants ?? {})]) {
        const condition = { id, variant: null, name: id, consequence: '', remedies, keys };
        const problems = explanation.problems.map((problem) => ({ ...problem, condition, remedies, keys }));
        const items = itemsOf({ ...explanation, problems });
        for (const key of keys) expect.soft(items.join(' '), id).toContain(key);
        expect.soft(items.join(' '), id).not.toMatch(/\breview\b/i);
        expect.soft(items.length, id).toBeLessThanOrEqual(remedies.length + keys.length);
      }
  });

  test('the same timer is to be lowered or raised, depending on the cause', async () => {
    const about = async (name: string) =>
      itemsOf(await explainFixture(name)).filter((it) => /session-timeout/.test(it));
    expect(await about('zkfc-lost')).toEqual([expect.stringMatching(/lower ha\.zookeeper.*lock .* is released/)]);
    expect(await about('zk-session-lost')).toEqual([expect.stringMatching(/raise ha\.zookeeper.*keeps its lock/)]);
  });

  test('an item has the current value, and does not recommend what is already set', async () => {
    const explanation = await explainFixture('namenode-stalled');
    const setting = (key: string, value: string | null): Setting => ({
      key,
      value,
      valueMs: null,
      file: value && '/etc/hdfs-site.xml',
      line: 7,
    });
    const lifeline = 'dfs.namenode.lifeline.rpc-address';
    const itemsWith = (...settings: Setting[]): string => itemsOf(withSettings(explanation, settings)).join('\n');
    expect(itemsWith(setting('ha.health-monitor.rpc-timeout.ms', '9000'))).toMatch(
      /^Lower ha\.health-monitor\S+ to replace .* Now: \S+ = 9000 \(hdfs-site\.xml:7\)\.$/m,
    );
    expect(itemsWith(setting(lifeline, null))).toMatch(/their own port.*lifeline\S+ is not set/);
    expect(itemsWith(setting(lifeline, 'm1:8050'))).not.toContain('lifeline');
  });

  test('a key that a remedy names gets no second item', async () => {
    const items = itemsOf(await explainFixture('fence-failed-fuser'));
    expect(items.filter((item) => item.includes('dfs.ha.fencing.methods'))).toEqual([expect.stringMatching(/^End /)]);
  });
});

describe('a pause that is not the trigger', () => {
  // The incident lasts from 04:38:59 to 04:40:05.
  const pause = (time: string, ms: number): string =>
    `2026-12-28 ${time},000 INFO org.apache.hadoop.util.JvmPauseMonitor: Detected pause in JVM or host machine ` +
    `(eg GC): pause of approximately ${ms}ms`;

  test.each([
    ['namenode-m1', '04:39:20', 'nn1 logged a pause of 9.7 s during the incident'],
    ['namenode-m1', '04:38:57', 'nn1 logged a pause of 9.7 s shortly before the incident'],
    ['namenode-m2', '04:40:03', 'nn@m2 logged a pause of 9.7 s during the incident'],
    ['zookeeper-m3', '04:39:40', 'zk@m3 logged a pause of 9.7 s during the incident'],
    ['namenode-m1', '04:40:09', 'nn1 logged a pause of 9.7 s during the incident'],
  ])('is in every report: %s at %s', async (log, time, note) => {
    const explanation = await explainFixture('namenode-stalled', { [log]: pause(time, 9700) });
    expect(explanation.incidents).toMatchObject([{ trigger: 'namenode-stalled' }]);
    expect(explanation.incidents[0]?.evidence.filter(({ message }) => message === 'pause')).toHaveLength(1);
    for (const render of [explanationText, explanationMarkdown, explanationHtml])
      expect(render(explanation).replaceAll('\\', '')).toContain(
        `${note} (${log.replace(/^name/, 'hadoop-hdfs-name')}.log:`,
      );
  });

  test.each(['04:38:00', '04:41:00'])('is left out at %s, outside the incident', async (time) => {
    const explanation = await explainFixture('namenode-stalled', { 'namenode-m2': pause(time, 9700) });
    expect(explanationText(explanation)).not.toContain('logged a pause');
  });

  test('the pause that is the trigger is not repeated', async () => {
    expect(explanationText(await explainFixture('jvm-pause'))).not.toContain('logged a pause');
  });
});
