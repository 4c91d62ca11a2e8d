/**
 * SNAP, DIFF and TRUNC between a server of Apache's and one of ours, both ways, with a large tree. Each is timed from
 * the learner's start until it serves; then all three have to show the same tree. Ours run in this process.
 *
 *   NODES=1000000 npx vitest run --config test/bench/vitest.config.ts large-sync
 */
import { afterEach, expect, test } from 'vitest';
import { CreateMode } from '../../src/wire/zookeeper/client/modes.js';
import { OPEN_ACL_UNSAFE } from '../../src/wire/zookeeper/data/acl.js';
import { Op } from '../../src/wire/zookeeper/op.js';
import { MixedEnsemble, type Make } from '../apache/zookeeper-mixed/ensemble.js';

const nodes = Number(process.env['NODES'] ?? 1_000_000);
const IN_A_MULTI = 1000;
const data = Buffer.alloc(100, 'v');

let ensemble: MixedEnsemble;
afterEach(() => ensemble.stopAll());

async function fill(): Promise<void> {
  const client = await ensemble.client(1);
  for (let parent = 0; parent < nodes / IN_A_MULTI; parent++) {
    const paths = Array.from({ length: IN_A_MULTI }, (_, at) => (at === 0 ? `/${parent}` : `/${parent}/${at}`));
    const requests = paths.map((path) => ({ path, data, acl: OPEN_ACL_UNSAFE, flags: CreateMode.PERSISTENT }));
    await client.multi(requests.map((request) => ({ op: Op.create, request })));
  }
  await client.close();
}

async function write(sid: number, times: number): Promise<void> {
  const client = await ensemble.client(sid);
  for (let n = 0; n < times; n++) await client.setData('/0', Buffer.from(String(n)));
  await client.close();
}

/** Server 2 learns. With each write behind that, every server holds its tree's digest against the leader's. */
async function learns(mode: string): Promise<string> {
  const beginMs = performance.now();
  await ensemble.start(2);
  await ensemble.serving(1, 2, 3);
  const tookMs = Math.round(performance.now() - beginMs);
  expect(ensemble.lastSynchronization(2)).toBe(mode);
  await write(2, 3);
  await ensemble.settled(1, 2, 3);
  for (const sid of [1, 2, 3]) {
    const numbers = (await ensemble.word(sid, 'mntr'))!;
    expect(numbers).toMatch(new RegExp(`^zk_znode_count\\t${nodes + 5}$`, 'm'));
    expect(numbers).toMatch(/^zk_digest_mismatches_count\t0$/m);
  }
  expect(ensemble.complaints()).toEqual([]);
  return `${mode} ${tookMs} ms`;
}

test.each<[Make, Make]>([
  ['apache', 'ours'],
  ['ours', 'apache'],
])('a learner (%s) of a leader (%s)', async (learner, leader) => {
  ensemble = new MixedEnsemble([leader, learner, leader], { tickMs: 4000, asShipped: true });
  await ensemble.start(1, 3);
  await ensemble.serving(1, 3);
  await fill();
  const took = [await learns('SNAP')];

  await ensemble.stop(2);
  await write(1, 200);
  took.push(await learns('DIFF'));

  // Server 2 leads with one follower. That one goes, and 2 logs proposals that nobody else sees.
  await ensemble.stop(3);
  expect(await ensemble.serving(1, 2)).toBe(2);
  // The session must not end before 2 is back: with a transaction of the next epoch, Apache's leader sends a snapshot.
  const client = await ensemble.session(80_000, 2);
  await ensemble.settled(1, 2);
  await ensemble.stop(1);
  for (let n = 0; n < 5; n++) void client.create(`/lost-${n}`, null).catch(() => undefined);
  await ensemble.hasOutstanding(2, 5);
  await ensemble.stop(2);
  await ensemble.start(1, 3);
  expect(await ensemble.serving(1, 3)).toBe(1);
  took.push(await learns('TRUNC'));
  console.log(`${nodes} nodes, ${learner} learns from ${leader}: ${took.join(', ')}`);
});
