/** `halab bugs` without a run. test/apache/bugs.test.ts reproduces a bug. */
import { expect, test } from 'vitest';
import { bugIds } from '../../src/bugs/catalogue.js';
import { halab } from '../tools/said.js';

test('lists the most harmful bugs first', async () => {
  const { out } = await halab('bugs');
  expect(out).toMatch(/^BUG .*\nHDFS-17164 .*\nmkdirs-not-synced .*\nZOOKEEPER-4925 /);
  for (const id of bugIds()) expect(out.split(id)).toHaveLength(2);
  const json = JSON.parse((await halab('bugs', '--json')).out);
  expect(json.map(({ id }) => id)).toEqual(bugIds());
  expect(json.find(({ id }) => id === 'HDFS-17164')).toMatchObject({ harm: 'data-loss', scope: 'rolling-upgrade' });
});

test('the bugs that a release lacks come last', async () => {
  const { out } = await halab('bugs', '--hadoop', '3.4.1');
  expect(out).not.toMatch(/ fixed .* affected /s);
  expect(out).toMatch(/^HDFS-16836 .* fixed /m);
});

test('lists every bug on one line, and marks our own', async () => {
  const { code, out } = await halab('bugs');
  expect(code).toBe(0);
  for (const id of bugIds()) expect(out).toMatch(new RegExp(`^${id} `, 'm'));
  expect(out).toMatch(/^HDFS-16689 +3\.4\.0 +If a JournalNode lags during a failover, the standby aborts$/m);
  expect(out).toMatch(/^mkdirs-not-synced +- .* \*$/m);
});

test.each([
  ['3.3.6', 'affected'],
  ['3.4.1', 'fixed'],
  ['3.3.6-amzn-3', 'unknown'],
])('with --hadoop %s, HDFS-16689 is %s', async (version, status) => {
  const { out } = await halab('bugs', '--hadoop', version);
  expect(out).toMatch(new RegExp(`^HDFS-16689 +3.4.0 +${status} `, 'm'));
  expect(out).not.toContain('ZOOKEEPER');
  expect(out.includes('vendors backport fixes')).toBe(status === 'unknown');
  const json = JSON.parse((await halab('bugs', 'hdfs-16689', '--hadoop', version, '--json')).out);
  expect(json).toMatchObject({ id: 'HDFS-16689', release: version, status, fixed: ['3.4.0 and later'] });
  const page = (await halab('bugs', 'HDFS-16689', '--hadoop', version)).out;
  expect(page).toMatch(new RegExp(`^Yours {7}Hadoop ${version}: ${status}`, 'm'));
});

test('describes a bug, with a workaround only if it has a tested one', async () => {
  const { out } = await halab('bugs', 'HDFS-16689');
  expect(out).toMatch(/^Exposed by +dfs.ha.tail-edits.in-progress is true, and JournalNodes$/m);
  expect(out).toMatch(/^Workaround +Set dfs.ha.tail-edits/m);
  expect(out).toContain('reproduces it on 3.3.6, but not on 3.4.0 or with the workaround');
  expect((await halab('bugs', 'mkdirs-not-synced')).out).toMatch(/No fix is known.*Workaround +None has been tested/s);
});

test.each(['HDFS-16689', 'rollback-inside-segment'])('the workaround of %s warns about observers', async (id) => {
  const text = (await halab('bugs', id)).out.replace(/\s+/g, ' ');
  expect(text).toMatch(/first move clients off observer reads.* Cost .*observers wait until the next edit log roll/);
});

test.each([
  ['16689', 'did you mean HDFS-16689?'],
  ['--reproduce', '--reproduce needs the id of a bug'],
  ['HDFS-16689 --workaround', '--workaround applies only to a run'],
  ['mkdirs-not-synced --reproduce --workaround', 'has no tested workaround'],
  ['HDFS-16689 --reproduce --hadoop halab', "not of halab's own roles"],
  ['HDFS-16689 --reproduce --hadoop 2.7.3', 'Hadoop 2.7.3 is not supported'],
  ['--hadoop 3.3', 'is not a full version'],
  ['--zookeeper /no/such/place', 'no such directory'],
])('bugs %s is refused', async (words, message) => {
  expect(await halab('bugs', ...words.split(' '))).toMatchObject({ code: 2, err: expect.stringContaining(message) });
});
