/**
 * Sessions that do not wait for their answers. Each works on a node of its own, so every answer is known beforehand: a
 * read sees all that its session asked for before it, and nothing that it asked for behind it. Nothing breaks here, so
 * every request is answered. The storms cannot ask for that: there a lost answer looks like a lost connection.
 */
import { expect, test } from 'vitest';
import type { LabError } from '../../src/base/errors.js';
import { THROTTLE_DEFAULTS } from '../../src/config/throttle-config.js';
import { sleep, type Host } from '../../src/host/host.js';
import { CreateMode } from '../../src/wire/zookeeper/client/modes.js';
import { READ_ACL_UNSAFE } from '../../src/wire/zookeeper/data/acl.js';
import { Op } from '../../src/wire/zookeeper/op.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { SimulatedEnsemble, type EnsembleOptions } from './simulated-ensemble.js';

const SEEDS = Number(process.env['PIPELINE_SEEDS'] ?? 3);
const TIGHT = { ...THROTTLE_DEFAULTS.requestThrottle, outstandingLimit: 12, maxRequests: 5 };
const ENSEMBLES: Record<string, EnsembleOptions> = {
  'three voters and an observer': { observers: 1 },
  'five voters': { voters: 5 },
  'one voter': { voters: 1, observers: 1 },
  'a standalone server': { voters: 1, config: { mode: 'standalone' } },
  'local sessions': { observers: 1, config: { localSessions: 'upgraded' } },
  'delayed syncs': { observers: 1, config: { flush: { delayMs: 9, pollMs: 3, batchTxns: 20 } } },
  'early refusals': { observers: 1, config: { eagerAclCheck: true } },
  'tight throttles': { observers: 1, config: { requestThrottle: TIGHT, localSessions: 'upgraded' } },
};

/** What is right of a session's node once all that was asked for is done. */
interface Model {
  readonly path: string;
  version: number;
  children: number;
}

/** Asks, and says what the answer has to be. */
type Ask = (client: ZooKeeperClient, model: Model) => readonly [answer: Promise<unknown>, right: unknown];

const versionOf = ({ version }: { readonly version: number }): number => version;
const ASKS: Record<string, Ask> = {
  sync: (client, { path }) => [client.sync(path), undefined],
  set: (client, model) => [client.setData(model.path, null, model.version).then(versionOf), ++model.version],
  get: (client, { path, version }) => [client.getData(path).then(({ stat }) => stat.version), version],
  list: (client, { path, children }) => [client.getChildren(path).then((all) => all.children.length), children],
  'stale set': (client, { path, version }) => [client.setData(path, null, version + 1), 'BadVersion'],
  'forbidden set': (client, { path }) => [client.setData(`${path}-closed`, null), 'NoAuth'],
  ephemeral: (client, model) => {
    const path = `${model.path}/${model.children++}`;
    return [client.create(path, null, { mode: CreateMode.EPHEMERAL }), path];
  },
  multi: (client, model) => {
    const set = { op: Op.setData, request: { path: model.path, data: null, version: -1 } } as const;
    model.version += 2;
    return [client.multi([set, set]).then(({ length }) => length), 2];
  },
};

/** Gives back what was answered wrongly. */
async function session(host: Host, sid: number, path: string): Promise<string[]> {
  const { random, clock } = host;
  const client = new ZooKeeperClient(host, { connectString: `m${sid}:2181`, sessionTimeoutMs: 10_000 });
  await client.connected(10_000);
  await client.create(path, null);
  await client.create(`${path}-closed`, null, { acl: READ_ACL_UNSAFE });
  const model = { path, version: 0, children: 0 };
  const asks = Object.entries(ASKS);
  const wrong: string[] = [];
  const answers: Promise<void>[] = [];
  for (let n = 0; n < 120; n++) {
    const [name, ask] = asks[random.below(asks.length)]!;
    const [answer, right] = ask(client, model);
    const judge = (got: unknown): void => {
      if (got !== right) wrong.push(`${path}, request ${n} (${name}): ${String(got)}, not ${String(right)}`);
    };
    answers.push(answer.then(judge, (error: LabError) => judge(error.code)));
    if (random.below(6) === 0) await sleep(clock, 4 * random.unit());
    if (random.below(20) === 0) await answers[n];
  }
  await Promise.all([...answers, client.close()]);
  return wrong;
}

test.each(Object.entries(ENSEMBLES))('%s: every request is answered, as of its place', async (_, options) => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const ensemble = new SimulatedEnsemble(seed, options);
    const { sids, world } = ensemble;
    ensemble.launch(...sids);
    await ensemble.pass(3000);
    // A server whose disk lags hears of a commit before it has logged the proposal.
    world.inflict({ type: 'slowDisk', on: [`m${1 + (seed % sids.length)}`], delayMs: 3 * (seed % 3) });
    const wrong: string[] = [];
    await ensemble.process(async (host) => {
      const sessions = [...sids, ...sids].map((sid, at) => session(host, sid, `/s${at}-at-${sid}`));
      wrong.push(...(await Promise.all(sessions)).flat());
    });
    expect([...wrong, ...ensemble.violations, ...ensemble.exits].slice(0, 5), `seed ${seed}`).toEqual([]);
  }
});
