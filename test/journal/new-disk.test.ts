/** A JournalNode whose disk was replaced: what the writer's warning tells to do is enough. */
import { expect, test } from 'vitest';
import { finalizedSegments } from '../../src/campaign/journal-nodes.js';
import type { Disk } from '../../src/host/host.js';
import { NameNodePair } from '../namenode/name-node-pair.js';

test('with VERSION of another node it takes part again, and fetches all that it lacks', async () => {
  const pair = new NameNodePair(8, { 'dfs.journalnode.sync.interval': '500', 'dfs.ha.log-roll.period': '1s' });
  await pair.up();
  await pair.pass(4000);
  const on = async <T>(machine: string, work: (disk: Disk) => Promise<T>): Promise<T> => {
    const results: T[] = [];
    pair.world.machine(machine).launch('hand', (host) => void work(host.disk).then((result) => results.push(result)));
    while (results.length === 0) await pair.pass(10);
    return results[0]!;
  };
  pair.cluster.kill('jn3');
  await on('m3', (disk) => disk.remove('/journal/ns1'));
  pair.cluster.start('jn3');
  await pair.pass(3000);
  const version = (await on('m1', (disk) => disk.readFile('/journal/ns1/current/VERSION')))!;
  pair.cluster.kill('jn3');
  await on('m3', async (disk) => {
    await disk.makeDirectory('/journal/ns1/current');
    await disk.writeFile('/journal/ns1/current/VERSION', version);
  });
  pair.cluster.start('jn3');
  await pair.pass(5000);
  pair.stopWriting();
  await pair.pass(5000);
  const segments = finalizedSegments({ world: pair.world } as never, '/journal/ns1');
  expect(segments.get('jn3')!.size).toBeGreaterThan(3);
  expect([...segments.get('jn3')!].sort()).toEqual([...segments.get('jn1')!].sort());
});
