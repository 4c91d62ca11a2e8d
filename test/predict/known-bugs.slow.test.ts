/** The known bugs in a prediction. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { predict } from '../../src/api/predict.js';
import { reviewText } from '../../src/cli/predict-text.js';
import { directoryWith } from './files.js';

const BUG = 'HDFS-16689';
const TAILING = { 'dfs.ha.tail-edits.in-progress': 'true' };
const exposed = directoryWith({ hadoop: TAILING });
const reviewed = (options: object, source = exposed) => predict(source, { runs: 0, ...options });
const idsOf = ({ knownBugs }: Awaited<ReturnType<typeof predict>>): string[] =>
  knownBugs.flatMap(({ bugs }) => bugs.map(({ id }) => id));

test('a bug is named only for a release, and changes nothing else', async () => {
  const [without, named] = [await reviewed({}), await reviewed({ hadoop: '3.3.6' })];
  expect(reviewText(named, 100, true)).toMatch(new RegExp(`^  ${BUG}: .*\\(outage; fixed in 3\\.4\\.0\\)$`, 'm'));
  expect(reviewText(without, 100, true)).not.toContain('Known bugs');
  expect({ ...named, knownBugs: [] }).toEqual(without);
});

test.each([
  ['a fixed release', '3.4.0', TAILING],
  ['the default', '3.3.6', {}],
  ['shared edits on NFS', '3.3.6', { ...TAILING, 'dfs.namenode.shared.edits.dir': 'file:///mnt/edits' }],
])('it is not named with %s', async (_, hadoop, values) => {
  expect(idsOf(await reviewed({ hadoop }, directoryWith({ hadoop: values })))).not.toContain(BUG);
});

test("a vendor's version of an unknown line gets the defaults of the next line", async () => {
  const { hadoop, knownBugs } = await reviewed({ hadoop: '3.0.0-cdh6.3.2' });
  expect([hadoop, knownBugs[0]?.basis]).toEqual(['3.1.4', 'vendor']);
});

test("ZooKeeper's release can be an installation, and must be a version otherwise", async () => {
  const jars = ['zookeeper-3.9.3.jar', 'zookeeper-jute-3.9.3.jar', 'logback-classic-1.2.jar'];
  const installation = directoryWith({ files: Object.fromEntries(jars.map((name) => [name, ''])) });
  const { knownBugs } = await reviewed({ zookeeper: installation });
  expect(knownBugs).toMatchObject([{ product: 'zookeeper', version: '3.9.3' }]);
  for (const zookeeper of ['latest', '3', '']) await expect(reviewed({ zookeeper })).rejects.toThrow('not a release');
});

test("a topology's release applies unless another is specified", async () => {
  const topology = join(exposed, 'topology.yaml');
  writeFileSync(topology, 'name: a\nhadoop: .\nhosts: {m1: [namenode], m2: [namenode]}\nruntimes: {hadoop: 3.3.6}\n');
  expect(idsOf(await reviewed({}, topology))).toContain(BUG);
  expect((await reviewed({ hadoop: 'halab' }, topology)).knownBugs).toEqual([]);
});
