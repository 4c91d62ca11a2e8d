/**
 * Each of the six kinds of failure on Apache's cluster and on a lab, at the same time and with the same timers: a lab
 * takes no longer than Apache's, and as long as `halab predict` says. `test/bench/failover.bench.ts` is the same with
 * many rounds and figures.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ApacheCluster } from './apache-cluster.js';
import { KINDS, type Kind } from './breakage.js';
import { LabCluster } from './lab-cluster.js';
import { bothRounds } from './pair.js';
import { root, run } from '../cluster/lab-fixture.js';
import { stopAll } from '../apache/apache.js';

const apache = new ApacheCluster();
const ours = new LabCluster();
let predicted: readonly Predicted[];

beforeAll(async () => {
  const predicting = predict();
  await apache.up();
  await ours.up();
  predicted = await predicting;
});

afterAll(async () => {
  await apache.down();
  await ours.down();
  await stopAll();
});

/** What lies between two rounds of the same cluster. A lost session: a ping's interval and a tick, for each of them. */
const SPREAD_MS: Readonly<Record<Kind, number>> = {
  active: 500,
  graceful: 500,
  'zk-leader': 500,
  zkfc: 5500,
  host: 5500,
  frozen: 2000,
};

/** A client of ZooKeeper that finds no leader waits up to a second before it goes round again: Apache's and ours. */
const pauseMs = (kind: Kind): number => (kind === 'zk-leader' ? 1000 : 0);

/** What a prediction calls it. */
const FAILURES: Readonly<Record<Kind, string>> = {
  active: 'active-killed',
  graceful: 'graceful-failover',
  'zk-leader': 'zookeeper-leader-killed',
  zkfc: 'zkfc-killed',
  host: 'host-killed',
  frozen: 'active-frozen',
};

interface Predicted {
  readonly failure: string;
  readonly outcome: { readonly total: { readonly least: number; readonly most: number } };
}

async function predict(): Promise<readonly Predicted[]> {
  const args = ['predict', join(root, 'configs/book'), '--json', '--runs', '8', '--jobs', '1', '--failure'];
  const { code, out, err } = await run(join(root, 'lab/bin/halab'), [...args, ...Object.values(FAILURES)]);
  expect(code, err).toBe(0);
  return (JSON.parse(out) as { predicted: readonly Predicted[] }).predicted;
}

/** By Apache's cluster and by the prediction: within 20 % or half a second, or as late as Apache's is as well. */
function limitsMs(kind: Kind, apacheMs: number): { readonly least: number; readonly most: number } {
  const { least, most } = predicted.find(({ failure }) => failure === FAILURES[kind])!.outcome.total;
  return {
    least: Math.min(0.8 * least, least - 500),
    most: Math.min(
      1.25 * apacheMs + SPREAD_MS[kind] + pauseMs(kind),
      Math.max(1.2 * most, most + 500 + pauseMs(kind), 1.25 * apacheMs),
    ),
  };
}

/** What else the machine does makes a failover longer, never shorter: the shortest of so many rounds counts. */
const ROUNDS = 5;

/**
 * ha.health-monitor.rpc-timeout.ms, less the pause between two checks. Who takes over from a frozen NameNode sooner has
 * met another failure meanwhile, such as a session that a starved JVM lost: that round says nothing.
 */
const FROZEN_LEAST_MS = 44_000;

test.each(KINDS)('%s', async (kind) => {
  let apacheMs = Infinity;
  let oursMs = Infinity;
  for (let round = 1; round <= ROUNDS; round++) {
    const pair = await bothRounds({ apache, ours }, kind, false);
    if (kind === 'frozen' && pair.apacheMs < FROZEN_LEAST_MS) continue;
    apacheMs = Math.min(apacheMs, pair.apacheMs);
    oursMs = Math.min(oursMs, pair.oursMs);
    if (oursMs <= limitsMs(kind, apacheMs).most) break;
  }
  expect(apacheMs, "a round that counts, of Apache's").toBeLessThan(Infinity);
  const { least, most } = limitsMs(kind, apacheMs);
  console.log(`${kind}: Apache's ${apacheMs} ms, ours ${oursMs} ms, of ${Math.round(least)} to ${Math.round(most)}`);
  expect(oursMs).toBeLessThanOrEqual(most);
  expect(oursMs).toBeGreaterThanOrEqual(least);
  if (kind !== 'frozen') return;
  // The 20 s between the health check's 45 and the graceful fence's 5, by Apache's own word.
  const said = ['zkfc1', 'zkfc2'].map((id) => apache.output(id)).join('');
  expect(said).toContain("Can't get local NN thread dump");
});
