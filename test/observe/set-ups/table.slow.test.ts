/** The table of table.ts in the simulator, which has no Kerberos: a digest ACL hides the znodes in that column. */
import { expect, test } from 'vitest';
import { rolesOf } from '../../../src/observe/cluster-state.js';
import { watchedLine } from '../../../src/readiness/text.js';
import { isExtended } from '../../extent.js';
import { DEFAULT_SHAPE, inCase } from '../../oracle/cases.js';
import { timeToWrite } from '../../oracle/takeover.js';
import { CLOSED_ELECTION, cacheMetrics, checkAt, restartWith, siteDirectory } from '../watched-sim.js';
import { AGE_MS, COLUMNS, ROWS, TAKEOVER_MS, expectTable, judge } from './table.js';

function cellsOf(row, isSecure, cacheMs) {
  const work = async ({ arena, pass, hdfs }) => {
    const before = await arena.observe();
    if (before.active !== 'nn1') await hdfs('haadmin -failover nn2 nn1');
    await pass(2000);
    const { host, port } = rolesOf(before).find(({ mode }) => mode === 'follower');
    if (row.settings) await restartWith(arena, 'nn2', row.settings);
    for (const step of row.steps) {
      const [verb, ...words] = String(step).split(' ');
      if (typeof step === 'object') await arena.inflict(step);
      else if (verb.startsWith('-')) await hdfs(`dfsadmin -fs hdfs://m2:9000 ${step}`);
      else await arena[verb](await arena.resolve(words));
    }
    void arena.command(['hdfs', 'dfs', '-mkdir', 'hdfs://m1:9000/during'], {});
    await pass(row.ageMs ?? AGE_MS);
    const settings = Object.fromEntries(arena.conf.settings());
    using _cache = cacheMetrics(arena, cacheMs);
    const cells = await Promise.all(
      COLUMNS.filter((column) => Boolean(column.isSecure) === isSecure).map(async ({ name, files, zoo, hides }) => ({
        name,
        hides,
        readiness: await checkAt(arena, siteDirectory(files?.(settings, `${host}:${port}`) ?? settings, zoo)),
      })),
    );
    const { active } = await arena.observe();
    if (active !== undefined) await arena.kill(await arena.resolve([active]));
    const works = (await timeToWrite(arena, TAKEOVER_MS)) < Infinity && (await hdfs('dfs -cat /stored-0')) === 'stored';
    return cells.map(({ name, hides, readiness }) => {
      const line = watchedLine(readiness, 80);
      const advisesWaiting = readiness.findings.some(({ transient }) => transient);
      const text = `${row.name}, ${name}: ${line}`;
      return { text, row, works, advisesWaiting, ...judge(row, hides, line, works) };
    });
  };
  return inCase(1, work, { shape: { ...DEFAULT_SHAPE, settings: isSecure ? CLOSED_ELECTION : {} } });
}

test.for(isExtended ? [10, 60] : [10])(
  'with a metrics cache of %i s, no verdict is wrong, and four in five faults are named',
  async (seconds) => {
    const cells = [];
    for (const row of ROWS)
      for (const isSecure of [false, true]) cells.push(...(await cellsOf(row, isSecure, seconds * 1000)));
    expectTable(cells);
    // None of the faults ends by itself.
    expect(cells.filter(({ advisesWaiting }) => advisesWaiting).map(({ text }) => text)).toEqual([]);
  },
);
