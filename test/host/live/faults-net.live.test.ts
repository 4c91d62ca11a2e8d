/** Each network fault between hosts on loopback: what passes, when, and what either end sees of the other. */
import { createConnection } from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Fault } from '../../../src/base/fault.js';
import { SeededRandom } from '../../../src/base/prng.js';
import type { Listener } from '../../../src/host/host.js';
import { Breaking, endOf, until, type End } from './breaking.js';
import { nextNetwork } from '../../network.js';

const network = nextNetwork();
const lab = new Breaking();
// The accepting side is a role on m1; one client is a role on m2, one shares m1, one has no host.
const server = lab.host('nn1', 'm1', `${network}.1`);
const near = lab.host('zkfc1', 'm1', `${network}.1`);
const far = lab.host('zkfc2', 'm2', `${network}.2`);
const outsider = lab.host('probe');
const command = lab.host('zkcli');

const accepted: End[] = [];
const listener: Listener = await server.net.listen({ host: `${network}.1`, port: 0 }, (stream) => {
  let handler!: Parameters<typeof server.net.connect>[2];
  accepted.push(
    endOf((given) => {
      handler = given;
      return stream;
    }),
  );
  return handler;
});
lab.place('nn1', 'm1', listener.endpoint.host, listener.endpoint.port);

const dial = (from: typeof server, timeoutMs = 10_000): End =>
  endOf((handler) => from.net.connect(listener.endpoint, { timeoutMs }, handler));

/** The accepted end of a connection that comes from this port; one of an earlier test may be accepted only now. */
async function peerOf(localPort: () => number | undefined): Promise<End> {
  const find = (): End | undefined => accepted.findLast(({ stream }) => stream.remote.port === localPort());
  await until(() => find() !== undefined);
  return find()!;
}

/** Both ends of a new connection. */
async function pair(from = far): Promise<{ client: End; peer: End }> {
  const client = dial(from);
  await until(() => client.opened);
  return { client, peer: await peerOf(() => client.stream.local.port) };
}

const say = (end: End, text: string): void => end.stream.write(Buffer.from(text));
const pause = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));
/** So long nothing comes: far more than loopback takes. */
const SILENCE_MS = 150;

test('a cut holds both directions, in order; healed, all of it goes on', async () => {
  const { client, peer } = await pair();
  await lab.inForce({ type: 'cut', from: ['m1'], to: ['m2'] });
  say(client, 'ask ');
  say(peer, 'answer ');
  await pause(SILENCE_MS);
  say(client, 'again');
  expect([client.text, peer.text]).toEqual(['', '']);
  expect(client.stream.queuedBytes).toBe(9);
  await lab.inForce();
  await until(() => peer.text === 'ask again' && client.text === 'answer ');
  expect(client.stream.queuedBytes).toBe(0);
  // And it is an ordinary connection again.
  client.stream.end();
  await until(() => peer.over === 'end' && client.over === 'end');
});

test('a one-way cut holds one direction alone, and keeps new connections from coming to be', async () => {
  const { client, peer } = await pair();
  await lab.inForce({ type: 'cut', from: ['zkfc2'], to: ['nn1'], oneWay: true });
  say(client, 'ask');
  say(peer, 'answer');
  await until(() => client.text === 'answer');
  expect(peer.text).toBe('');
  const late = dial(far, 200);
  await until(() => late.over !== undefined);
  expect(late.over).toBe('CONNECT_TIMEOUT');
  await lab.inForce({ type: 'cut', from: ['nn1'], to: ['zkfc2'], oneWay: true });
  const unanswered = dial(far, 200);
  await until(() => unanswered.over !== undefined);
  expect(unanswered.over).toBe('CONNECT_TIMEOUT');
  await until(() => peer.text === 'ask');
  say(peer, '!');
  await pause(SILENCE_MS);
  expect(client.text).toBe('answer');
  await lab.inForce();
  await until(() => client.text === 'answer!');
  client.stream.destroy();
});

test('the end of a peer that cannot hear us is the end: nobody waits for our own to get through', async () => {
  for (const swapped of [false, true]) {
    const { client, peer } = await pair();
    const [deaf, mute, fault] = swapped
      ? ([client, peer, { from: ['m1'], to: ['m2'] }] as const)
      : ([peer, client, { from: ['m2'], to: ['m1'] }] as const);
    await lab.inForce({ type: 'cut', ...fault, oneWay: true });
    say(mute, 'unheard');
    deaf.stream.end();
    await until(() => mute.over !== undefined);
    expect([mute.over, deaf.text]).toEqual(['end', '']);
    await lab.inForce();
  }
});

test('a connect waits for the healing', async () => {
  await lab.inForce({ type: 'cut', from: ['nn1'], to: ['*'] });
  const ends = [dial(far), dial(near), dial(outsider)];
  await pause(SILENCE_MS);
  for (const end of ends) expect(end).toMatchObject({ opened: false, over: undefined });
  await lab.inForce();
  await until(() => ends.every(({ opened }) => opened));
  for (const { stream } of ends) stream.destroy();
});

test('a cut between hosts parts nobody who shares one; one that names a role does', async () => {
  const { client, peer } = await pair(near);
  await lab.inForce({ type: 'cut', from: ['m1'], to: ['*'] });
  say(client, 'a');
  await until(() => peer.text === 'a');
  await lab.inForce({ type: 'cut', from: ['zkfc1'], to: ['nn1'] });
  say(client, 'b');
  await pause(SILENCE_MS);
  expect(peer.text).toBe('a');
  await lab.inForce();
  await until(() => peer.text === 'ab');
  client.stream.destroy();
});

test.each(['destroy', 'end'] as const)('during a cut, %s is over for the one and unheard by the other', async (how) => {
  for (const swapped of [false, true]) {
    const { client, peer } = await pair();
    const [one, other] = swapped ? [peer, client] : [client, peer];
    await lab.inForce({ type: 'cut', from: ['m1'], to: ['m2'] });
    say(one, 'last words');
    one.stream[how]();
    if (how === 'destroy') await until(() => one.over === 'end');
    await pause(SILENCE_MS);
    expect(other).toMatchObject({ text: '', over: undefined });
    await lab.inForce();
    await until(() => other.over !== undefined && one.over === 'end');
    expect(other.text).toBe(how === 'end' ? 'last words' : '');
  }
});

test.each([
  ['an end', 'destroy'],
  ['a reset', 'resetAndDestroy'],
] as const)(
  '%s of a peer that dies during a cut, and knew of none, is heard only after the healing',
  async (_, how) => {
    const raw = createConnection({ ...listener.endpoint, localAddress: `${network}.2` });
    lab.place('zkfc2', 'm2', `${network}.2`, 1);
    const peer = await peerOf(() => raw.localPort);
    await lab.inForce({ type: 'cut', from: ['m2'], to: ['*'] });
    await new Promise<void>((sent) => raw.write('out of the dark', () => sent()));
    await pause(20);
    raw[how]();
    await pause(SILENCE_MS);
    expect(peer).toMatchObject({ text: '', over: undefined });
    await lab.inForce();
    await until(() => peer.over !== undefined);
  },
);

test('delay: both ways, a connect as well, order kept; no more of it once healed', async () => {
  await lab.inForce({ type: 'delay', from: ['m2'], to: ['m1'], delayMs: 100, jitterMs: 50 });
  const begun = performance.now();
  const { client, peer } = await pair();
  expect(performance.now() - begun).toBeGreaterThan(195);
  const asked = performance.now();
  for (let i = 0; i < 20; i++) {
    say(client, `${i},`);
    await pause(2);
  }
  await until(() => peer.text.endsWith('19,'));
  expect(peer.text).toBe(Array.from({ length: 20 }, (_, i) => `${i},`).join(''));
  expect(performance.now() - asked).toBeGreaterThan(100);
  say(client, 'x');
  await lab.inForce();
  await until(() => peer.text.endsWith('x'));
  client.stream.destroy();
});

test('loss stalls a stream and loses nothing; bandwidth lets it trickle', async () => {
  const { client, peer } = await pair();
  await lab.inForce({ type: 'loss', from: ['m2'], to: ['m1'], chance: 0.999_999 });
  const late = dial(far);
  for (const letter of 'abc') {
    say(client, letter);
    await pause(SILENCE_MS / 3);
  }
  expect(peer.text).toBe('');
  expect(late).toMatchObject({ opened: false, over: undefined });
  await lab.inForce();
  await until(() => peer.text === 'abc');
  // A connect that was late goes on with it.
  await until(() => late.opened, 2000);
  late.stream.destroy();

  await lab.inForce({ type: 'bandwidth', from: ['m1'], to: ['m2'], bytesPerSecond: 10_000 });
  peer.text = '';
  const slow = performance.now();
  say(client, 'y'.repeat(5000));
  await until(() => peer.text.length > 0);
  expect(peer.text.length).toBeLessThan(5000);
  await until(() => peer.text.length === 5000);
  expect(performance.now() - slow).toBeGreaterThan(400);
  // Healed in the middle, the rest comes at once.
  peer.text = '';
  say(peer, 'z'.repeat(1_000_000));
  await until(() => client.text.length > 0);
  await lab.inForce();
  await until(() => client.text.length === 1_000_000);
  client.stream.destroy();
});

test('refused: new connections only, and those of clients that know of no fault', async () => {
  const { client, peer } = await pair();
  const { port } = listener.endpoint;
  await lab.inForce({ type: 'refuse', from: ['*'], to: ['nn1'], port });
  const refused = dial(far);
  await until(() => refused.over !== undefined);
  expect(refused).toMatchObject({ opened: false, over: 'CONNECT_REFUSED' });
  say(client, 'still there');
  await until(() => peer.text === 'still there');
  await lab.inForce({ type: 'refuse', from: ['*'], to: ['nn1'], port: port + 1 });
  const other = dial(far);
  await until(() => other.opened);
  for (const { stream } of [client, other]) stream.destroy();
});

test('half-open: what is open stays silent, new ones are fine, the end resets the silent ones', async () => {
  const { client, peer } = await pair();
  await lab.inForce({ type: 'halfOpen', from: ['m2'], to: ['m1'], forMs: 600 });
  say(client, 'anybody?');
  say(peer, 'hello?');
  const fresh = await pair();
  say(fresh.client, 'fine');
  await until(() => fresh.peer.text === 'fine');
  expect([client, peer]).toMatchObject([
    { text: '', over: undefined },
    { text: '', over: undefined },
  ]);
  await until(() => client.over !== undefined && peer.over !== undefined);
  expect([client.over, peer.over]).toEqual(['CONNECTION_RESET', 'CONNECTION_RESET']);
  expect(fresh.client.over).toBeUndefined();
  fresh.client.stream.destroy();
});

describe('the party client', () => {
  async function thirdParty() {
    const socket = createConnection(listener.endpoint).on('error', () => {});
    onTestFinished(() => void socket.destroy());
    return { socket, peer: await peerOf(() => socket.localPort) };
  }

  test("a cut holds a third party's open connection and halab's own client, but no role or probe", async () => {
    const [{ socket, peer }, own, role, probe] = [
      await thirdParty(),
      await pair(command),
      await pair(),
      await pair(outsider),
    ];
    expect([own, probe].map((each) => each.peer.stream.remote.host)).toEqual(['127.0.0.1', '127.0.0.1']);
    await lab.inForce({ type: 'cut', from: ['client'], to: ['nn1'] });
    socket.write('x');
    for (const { client } of [own, role, probe]) say(client, 'x');
    await until(() => role.peer.text === 'x' && probe.peer.text === 'x');
    await pause(SILENCE_MS);
    expect([peer.text, own.peer.text]).toEqual(['', '']);
    await lab.inForce();
    await until(() => peer.text === 'x' && own.peer.text === 'x');
    for (const { client } of [own, role, probe]) client.stream.destroy();
  });

  test.each(['client', '*'])('the server delays a third party for a fault against %s', async (party) => {
    const { socket, peer } = await thirdParty();
    await lab.inForce({ type: 'delay', from: [party], to: ['nn1'], delayMs: 300 });
    const sentMs = performance.now();
    socket.write('x');
    await until(() => peer.text === 'x');
    expect(performance.now() - sentMs).toBeGreaterThanOrEqual(300);
  });

  test("the server leaves the delay of halab's own client to that client", async () => {
    const { client, peer } = await pair(command);
    await lab.inForce({ type: 'delay', from: ['client'], to: ['nn1'], delayMs: 300 });
    expect([client.stream.isCarrying, peer.stream.isCarrying]).toEqual([true, false]);
    client.stream.destroy();
  });
});

test('a fault ends by itself', async () => {
  const { client, peer } = await pair();
  await lab.inForce({ type: 'cut', from: ['m2'], to: ['*'], forMs: 300 });
  const begun = performance.now();
  say(client, 'late');
  await until(() => peer.text === 'late');
  expect(performance.now() - begun).toBeGreaterThan(200);
  client.stream.destroy();
});

test.each([1, 2, 3])('seed %i: whatever comes and goes, every byte arrives once and in order', async (seed) => {
  const random = new SeededRandom(seed);
  const { client, peer } = await pair();
  const said = { client: '', peer: '' };
  const some = (): Fault => {
    const between = { from: ['m2'], to: random.below(2) === 0 ? ['m1'] : ['nn1'], oneWay: random.below(2) === 0 };
    const turned = random.below(2) === 0 ? between : { ...between, from: between.to, to: between.from };
    return (
      [
        { type: 'cut', ...turned },
        { type: 'delay', ...turned, delayMs: random.below(50), jitterMs: 1 + random.below(50) },
        { type: 'loss', ...turned, chance: random.unit() * 0.9 + 0.01 },
        { type: 'bandwidth', ...turned, bytesPerSecond: 100 + random.below(100_000) },
      ] as const
    )[random.below(4)]!;
  };
  for (let step = 0; step < 40; step++) {
    await lab.inForce(...Array.from({ length: random.below(3) }, some));
    for (const [end, name] of [
      [client, 'client'],
      [peer, 'peer'],
    ] as const) {
      const text = `${name}${step};`.repeat(1 + random.below(50) ** 2);
      said[name] += text;
      say(end, text);
      if (random.below(8) === 0) {
        end.stream.pause();
        setTimeout(() => end.stream.resume(), random.below(20));
      }
    }
    await pause(random.below(12));
  }
  await lab.inForce();
  await until(() => peer.text.length >= said.client.length && client.text.length >= said.peer.length);
  expect([peer.text === said.client, client.text === said.peer]).toEqual([true, true]);
  client.stream.end();
  await until(() => peer.over === 'end' && client.over === 'end');
});

test('a delayed close does not keep the process alive', async () => {
  const { client } = await pair();
  await lab.inForce({ type: 'delay', from: ['m1'], to: ['m2'], delayMs: 60_000 });
  const timers = (): number => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length;
  const before = timers();
  client.stream.destroy();
  expect(timers()).toBe(before);
  await lab.inForce();
});
