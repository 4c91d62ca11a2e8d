/** The reachability model, tested against connections and round trips in the simulator's network. */
import { expect, test } from 'vitest';
import { FAULT_TYPES } from '../../src/base/fault-kinds/kinds.js';
import type { Fault } from '../../src/base/fault.js';
import { SeededRandom } from '../../src/base/prng.js';
import { reachOf, type LinkUse } from '../../src/base/reachability.js';
import type { Host } from '../../src/host/host.js';
import { createWorld } from '../../src/host/sim/index.js';

const TIMEOUT_MS = 10_000;
const MESSAGE = Buffer.alloc(1024);
const SEEDS = 250;

/** Each echoes at its port. */
const PROCESSES = [
  { id: 'a1', host: 'm1', port: 1 },
  { id: 'a2', host: 'm1', port: 2 },
  { id: 'b1', host: 'm2', port: 1 },
  { id: 'b2', host: 'm2', port: 2 },
];
const PARTIES = ['a1', 'a2', 'b1', 'b2', 'm1', 'm2', '*'];

function randomFault(random: SeededRandom): Fault {
  const pick = <T>(values: readonly T[]): T => values[random.below(values.length)];
  const [type, from, to] = [pick(FAULT_TYPES), [pick(PARTIES)], [pick(PARTIES)]];
  const oneWay = pick([true, false]);
  switch (type) {
    case 'cut':
      return { type, from, to, oneWay };
    case 'delay':
      return { type, from, to, oneWay, delayMs: pick([20, 400, 3000, 20_000]), jitterMs: pick([0, 50, 30_000]) };
    case 'loss':
      return { type, from, to, oneWay, chance: pick([0.02, 0.3, 0.95]) };
    case 'bandwidth':
      return { type, from, to, oneWay, bytesPerSecond: pick([50, 5000, 100_000]) };
    case 'refuse':
      return { type, from, to, ...pick([{}, { port: 1 }, { port: 2 }]) };
    case 'halfOpen':
    case 'unresolved':
      return { type, from, to };
    case 'slowDisk':
      return { type, on: to, delayMs: 60_000 };
    case 'clock':
      return { type, on: to, byMs: 60_000 };
    case 'hold':
      return { type, on: to, state: 'safe-mode' };
    default:
      return { type, on: to };
  }
}

/** A caller that reuses its connection, if it has one. */
class Caller {
  echoedBytes = 0;
  #stream;

  constructor(
    readonly host: Host,
    readonly to: (typeof PROCESSES)[number],
    readonly looksUp: boolean,
  ) {}

  call(): void {
    this.echoedBytes = 0;
    const handler = {
      onOpen: () => this.#stream.write(MESSAGE),
      onData: (chunk: Buffer) => (this.echoedBytes += chunk.length),
      onClose: () => {},
    };
    if (this.#stream !== undefined) this.#stream.write(MESSAGE);
    else this.#stream = this.host.net.connect(this.to, { timeoutMs: TIMEOUT_MS, lookUp: this.looksUp }, handler);
  }
}

/** Resolves with the model's answer and the real outcome for every pair of processes and every kind of caller. */
async function trialsOf(seed: number, model: typeof reachOf) {
  const random = new SeededRandom(seed);
  const world = createWorld({ seed });
  const pass = (ms: number): Promise<unknown> => world.run({ untilMs: world.nowMs + ms });
  world.addMachine('m1', '127.0.0.1');
  world.addMachine('m2', '127.0.0.2');
  const start = ({ id, host }) => ({ id, host, startedMs: world.wallMs(), own: world.machine(host).enter(id) });
  const old = PROCESSES.map(start);
  for (const [index, { port }] of PROCESSES.entries())
    void old[index].own.host.net.listen({ host: '0.0.0.0', port }, (stream) => ({
      onData: (chunk) => stream.write(chunk),
      onClose: () => {},
    }));
  await pass(10);
  const callersOf = (processes: typeof old, uses: readonly LinkUse[]) =>
    processes.flatMap((from) =>
      PROCESSES.filter(({ id }) => id !== from.id).flatMap((to) =>
        uses.map((use) => ({ from, to, use, caller: new Caller(from.own.host, to, use.looksUp === true) })),
      ),
    );
  // The model is not told whether a caller without `isNew` has a connection.
  const unsure = [{}, { looksUp: true }];
  const connected = callersOf(old, unsure);
  for (const { caller } of connected) caller.call();
  await pass(100);
  for (let left = 1 + random.below(4); left > 0; left--) world.inflict(randomFault(random));
  await pass(100);
  const late = start({ id: 'late', host: 'm1' });
  const all = [
    ...connected,
    ...callersOf([...old, late], [...unsure, { isNew: true }, { isNew: true, looksUp: true }]),
  ];
  const nowMs = world.wallMs();
  for (const { caller } of all) caller.call();
  await pass(TIMEOUT_MS);
  return all.map(({ from, to, use, caller }) => {
    const neighbours = [...old, late].filter(({ host }) => host === to.host);
    const peer = { id: from.id, host: from.host, uptimeMs: nowMs - from.startedMs };
    return {
      answer: model(world.faults, peer, to, { ...use, ports: [to.port], timeoutMs: TIMEOUT_MS, neighbours, nowMs }),
      works: caller.echoedBytes === MESSAGE.length,
      describe: () => `seed ${seed}: ${from.id} to ${to.id} ${JSON.stringify([use, world.faults])}`,
    };
  });
}

const isWrong = ({ answer, works }): boolean => answer === (works ? 'no' : 'yes');

test('a link that certainly works echoes in time, and one that certainly fails does not', async () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const trials = await trialsOf(seed, reachOf);
    expect(trials.find(isWrong)?.describe()).toBeUndefined();
    for (const { answer, works } of trials) seen.add(`${answer}, ${works ? 'works' : 'fails'}`);
  }
  expect([...seen].sort()).toEqual(['maybe, fails', 'maybe, works', 'no, fails', 'yes, works']);
});

const ignoring =
  (type: Fault['type']): typeof reachOf =>
  (faults, ...rest) =>
    reachOf(
      faults.filter(({ fault }) => fault.type !== type),
      ...rest,
    );

test.each<[string, typeof reachOf]>([
  ...(['cut', 'delay', 'loss', 'bandwidth', 'refuse', 'halfOpen', 'unresolved'] as const).map(
    (type): [string, typeof reachOf] => [`ignores ${type}`, ignoring(type)],
  ),
  ['forgets open connections', (faults, from, to, use) => reachOf(faults, from, to, { ...use, isNew: true })],
  ['ignores the port', (faults, from, to, use) => reachOf(faults, from, to, { ...use, ports: [1, 2] })],
  ['ignores when a process started', (faults, { id, host }, to, use) => reachOf(faults, { id, host }, to, use)],
])('the comparison rejects a model that %s', async (_, model) => {
  let isCaught = false;
  for (let seed = 1; seed <= SEEDS && !isCaught; seed++) isCaught = (await trialsOf(seed, model)).some(isWrong);
  expect(isCaught).toBe(true);
});

test('loss and latency are uncertain only beyond what retransmission and the timeout absorb', () => {
  const reachUnder = (...faults: object[]): string =>
    reachOf(
      faults.map((fault) => ({ id: 'f', sinceMs: 0, fault: { from: ['m1'], to: ['m2'], ...fault } as Fault })),
      PROCESSES[0],
      PROCESSES[2],
      { timeoutMs: TIMEOUT_MS },
    );
  const [loss, delay] = [
    { type: 'loss', chance: 0.04 },
    { type: 'delay', delayMs: 400 },
  ];
  expect([reachUnder(loss, delay), reachUnder(loss, loss), reachUnder(delay, delay)]).toEqual([
    'yes',
    'maybe',
    'maybe',
  ]);
});
