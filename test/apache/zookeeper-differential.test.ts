/**
 * The same requests, made up by chance, to Apache's ZooKeeper and to ours: equal answers, codes, stats, zxids and watch
 * events, byte for byte but for times and sessions. Half-way and at the end the two change their directories, and each
 * must come to the other's digests. DIFFERENTIAL=50000 asks so many times, SEED=7 something else.
 */
import { afterAll, expect, test } from 'vitest';
import { eventually, stopAll } from './apache.js';
import { Exemptions } from './exemptions.js';
import { Side } from './zookeeper-differential/side.js';
import { RandomSteps, type RandomStep } from './zookeeper-differential/steps.js';
import type { Make } from './zookeeper-mixed/ensemble.js';
import { ZooServers } from './zookeeper-mixed/zoo-servers.js';

const CLIENTS = 3;
const PROPERTIES = ['zookeeper.extendedTypesEnabled=true', 'zookeeper.enforceQuota=true'];
/** What is empty now must be there later. */
const CONTAINERS_STAY = 'znode.container.checkIntervalMs=100000000';
/** Apache's server says yes where another client has such a watch, and gives children in the order of a hash. */
const NOT_COMPARED = /^(checkWatches|removeWatches|multiRead) /;
const WATCHES_AND_MULTI_READ = { reason: 'checkWatches, removeWatches and multiRead may differ', cap: 8 };

/** Java's table of names never shrinks: where a node once had more children, Apache's server names them otherwise. */
const MOST_OUT_OF_ORDER = 0.001;
const inOrder = (told: readonly string[]): string[] =>
  told.map((line) => line.replace(/\S+,\S+/, (names) => names.split(',').sort().join()));

const count = Number(process.env['DIFFERENTIAL'] ?? 1200);
const seed = Number(process.env['SEED'] ?? 1);

const started: ZooServers[] = [];
afterAll(async () => {
  for (const servers of started) await servers.stopAll();
  await stopAll();
});

/** One server, or an ensemble of three, all of one make at a time. */
class Contestant {
  readonly #servers = new ZooServers();
  readonly #sids: readonly number[];
  readonly side = new Side(this.#servers.host(1));
  make: Make;
  /** The last that the other make had of these directories. A digest covers times: only there can two be equal. */
  #digest = '';

  constructor(make: Make, size: number) {
    this.make = make;
    this.#sids = Array.from({ length: size }, (_, at) => at + 1);
    started.push(this.#servers);
  }

  async start(): Promise<void> {
    const sids = this.#sids.length === 1 ? [] : this.#sids;
    const options = {
      sids,
      flags: [...PROPERTIES, CONTAINERS_STAY],
      lines: ['admin.enableServer=false', 'maxSessionTimeout=3600000', '4lw.commands.whitelist=*'],
    };
    for (const sid of this.#sids) await this.#servers.start(sid, this.make, options);
    for (const sid of this.#sids) {
      await this.#zxid(sid);
      expect(await this.#servers.word(sid, 'mntr')).toMatch(/^zk_digest_mismatches_count\t0$/m);
    }
    expect(await this.#servers.word(1, 'hash')).toContain(this.#digest);
    this.#digest = '';
    // A server's zxid need not be one of the new epoch before its first transaction.
    await this.side.open(0);
  }

  async stop(): Promise<void> {
    this.side.end();
    for (const sid of this.#sids) await this.#servers.stop(sid);
  }

  async changeMake(): Promise<void> {
    const digests = (await this.#servers.word(1, 'hash')).match(/^\w+: \d+$/gm);
    this.#digest = digests!.at(-1)!;
    await this.stop();
    this.make = this.make === 'apache' ? 'ours' : 'apache';
  }

  #zxid(sid: number): Promise<bigint> {
    return eventually(`server ${sid} serves`, async () => {
      const zxid = /^Zxid: (\w+)/m.exec(await this.#servers.word(sid, 'srvr'))?.[1];
      return zxid === undefined ? undefined : BigInt(zxid);
    });
  }

  /** Rises with each election. */
  async epoch(): Promise<bigint> {
    return (await this.#zxid(1)) >> 32n;
  }
}

/** Both serve, and their zxids begin alike. */
async function start(contestants: readonly [Contestant, Contestant]): Promise<void> {
  await Promise.all(contestants.map((one) => one.start()));
  for (;;) {
    const [first, second] = (await Promise.all(contestants.map((one) => one.epoch()))) as [bigint, bigint];
    if (first === second) return;
    const behind = contestants[first < second ? 0 : 1];
    await behind.stop();
    await behind.start();
  }
}

test.each([1, 3])(
  'equal answers to whatever is asked, of %i server(s)',
  async (size) => {
    const contestants = [new Contestant('apache', size), new Contestant('ours', size)] as const;
    const steps = new RandomSteps(seed);
    const asked: string[] = [];
    const sides = contestants.map(({ side }) => side);
    const exemptions = new Exemptions(count);
    let outOfOrder = 0;
    for (let half = 0; half < 2; half++) {
      await start(contestants);
      for (let client = 1; client < CLIENTS; client++) for (const side of sides) await side.open(client);
      for (let left = count / 2; left > 0; left--) {
        const client = left % CLIENTS;
        const step = steps.next(client);
        asked.push(`${client}: ${step.name}`);
        const answers = await Promise.all(sides.map((side) => side.ask(client, step)));
        const asksNow = asked.slice(-30).join('\n');
        const told = `SEED=${seed}, request ${asked.length}; received: ${contestants[1].make}\n${asksNow}`;
        const differs = String(answers[1]) !== String(answers[0]);
        if (NOT_COMPARED.test(step.name)) {
          if (differs) exemptions.use(WATCHES_AND_MULTI_READ, told);
        } else {
          expect(inOrder(answers[1]!), told).toEqual(inOrder(answers[0]!));
          if (differs) outOfOrder++;
        }
        learn(steps, step, client, answers[0]!);
        for (let other = 0; other < CLIENTS; other++)
          if (sides.some((side) => side.isClosed(other))) for (const side of sides) await side.open(other);
      }
      for (const one of contestants) await one.changeMake();
    }
    expect(outOfOrder).toBeLessThanOrEqual(count * MOST_OUT_OF_ORDER);
    await Promise.all(contestants.map((one) => one.start()));
    for (const one of contestants) await one.stop();
  },
  3_600_000,
);

/** Names that a server has made are asked for later. */
function learn(steps: RandomSteps, step: RandomStep, client: number, told: readonly string[]): void {
  const answer = told.find((line) => line.startsWith(`${client} <`) && !line.includes('< ffffffff'))?.slice(4);
  if (answer === undefined || answer.slice(24, 32) !== '00000000') return;
  steps.lastZxid = BigInt(`0x${answer.slice(8, 24)}`);
  if (!step.name.startsWith('create')) return;
  const length = Number.parseInt(answer.slice(32, 40), 16);
  steps.learn(Buffer.from(answer.slice(40, 40 + 2 * length), 'hex').toString());
}
