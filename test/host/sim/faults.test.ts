/** What each fault of the lab's vocabulary does to streams, disks and clocks of the simulator, between processes. */
import { describe, expect, test } from 'vitest';
import type { Fault } from '../../../src/base/fault.js';
import type { AppendFile, Host, Stream } from '../../../src/host/host.js';
import { createWorld, type World } from '../../../src/host/sim/index.js';

/** Processes a1, a2 on m1 and b1, b2 on m2; each echoes at a port of its own. */
class Four {
  readonly world: World;
  readonly hosts = new Map<string, Host>();

  static readonly PLACES = { a1: ['m1', 1], a2: ['m1', 2], b1: ['m2', 1], b2: ['m2', 2] } as const;

  constructor(seed: number) {
    this.world = createWorld({ seed });
  }

  static async make(seed = 1): Promise<Four> {
    const four = new Four(seed);
    four.world.addMachine('m1', '127.0.0.1');
    four.world.addMachine('m2', '127.0.0.2');
    for (const [id, [machine, port]] of Object.entries(Four.PLACES)) {
      const { host } = four.world.machine(machine).enter(id);
      four.hosts.set(id, host);
      void host.net.listen({ host: '0.0.0.0', port }, (stream) => ({
        onData: (chunk) => stream.write(chunk),
        onClose: () => {},
      }));
    }
    await four.run(10);
    return four;
  }

  run(ms: number): Promise<unknown> {
    return this.world.run({ untilMs: this.world.nowMs + ms });
  }

  connect(from: keyof typeof Four.PLACES, to: keyof typeof Four.PLACES): { stream: Stream; notes: string[] } {
    const [machine, port] = Four.PLACES[to];
    const notes: string[] = [];
    const stream = this.hosts.get(from)!.net.connect(
      { host: machine, port },
      { timeoutMs: 3000 },
      {
        onOpen: () => notes.push('open'),
        onData: (chunk) => notes.push(chunk.toString()),
        onClose: (error) => notes.push(`closed ${(error as { code?: string } | undefined)?.code ?? 'in order'}`),
      },
    );
    return { stream, notes };
  }

  /** Which of these pairs do not answer a word of an open connection within 100 ms, while the fault is in force. */
  static async silent(fault: Fault, pairs: readonly (readonly [keyof typeof Four.PLACES, keyof typeof Four.PLACES])[]) {
    const four = await Four.make();
    const open = pairs.map(([from, to]) => ({ name: `${from}-${to}`, ...four.connect(from, to) }));
    await four.run(50);
    four.world.inflict(fault);
    for (const { stream } of open) stream.write(Buffer.from('x'));
    await four.run(100);
    return open.filter(({ notes }) => notes.join('') !== 'openx').map(({ name }) => name);
  }
}

const ALL = [
  ['a1', 'a2'],
  ['a1', 'b1'],
  ['a1', 'b2'],
  ['a2', 'b1'],
  ['a2', 'b2'],
] as const;

describe('cut', () => {
  test.each([100, 5000])('with a delay of %i ms: what is on its way is not overtaken', async (delayMs) => {
    const four = await Four.make();
    const { stream, notes } = four.connect('a1', 'b1');
    await four.run(50);
    const link = { from: ['m1'], to: ['m2'], oneWay: true };
    four.world.inflict({ type: 'delay', ...link, delayMs });
    four.world.inflict({ type: 'cut', ...link }, { forMs: 1.5 * delayMs });
    for (const letter of 'abcdefgh') {
      stream.write(Buffer.from(letter));
      await four.run(0.3 * delayMs);
    }
    await four.run(20_000);
    expect(notes.join('')).toBe('openabcdefgh');
  });

  test('between hosts, between roles, of everybody', async () => {
    const cut = (from: string, to: string, oneWay = false): Fault => ({ type: 'cut', from: [from], to: [to], oneWay });
    expect(await Four.silent(cut('m1', 'm2'), ALL)).toEqual(['a1-b1', 'a1-b2', 'a2-b1', 'a2-b2']);
    expect(await Four.silent(cut('a1', 'm2'), ALL)).toEqual(['a1-b1', 'a1-b2']);
    expect(await Four.silent(cut('a1', 'b2'), ALL)).toEqual(['a1-b2']);
    expect(await Four.silent(cut('a1', 'a2'), ALL)).toEqual(['a1-a2']);
    expect(await Four.silent(cut('b1', 'a2', true), ALL)).toEqual(['a2-b1']);
    expect(await Four.silent(cut('*', 'b1'), ALL)).toEqual(['a1-b1', 'a2-b1']);
  });

  test('one way: what is sent arrives, the answer waits until the fault is over', async () => {
    const four = await Four.make();
    const { stream, notes } = four.connect('a1', 'b1');
    await four.run(50);
    const fault = four.world.inflict({ type: 'cut', from: ['m2'], to: ['m1'], oneWay: true }, { forMs: 5000 });
    stream.write(Buffer.from('x'));
    expect(fault.untilMs! - fault.sinceMs).toBe(5000);
    await four.run(4900);
    expect(notes).toEqual(['open']);
    await four.run(2000);
    expect(notes).toEqual(['open', 'x']);
    expect(four.world.faults).toEqual([]);
  });

  test('a connect waits for its time-out', async () => {
    const four = await Four.make();
    four.world.inflict({ type: 'cut', from: ['a1'], to: ['b1'] });
    const { notes } = four.connect('a1', 'b1');
    const other = four.connect('a2', 'b1');
    await four.run(2900);
    expect([notes, other.notes]).toEqual([[], ['open']]);
    await four.run(200);
    expect(notes).toEqual(['closed CONNECT_TIMEOUT']);
  });
});

test('delay, loss and bandwidth make it late and lose nothing', async () => {
  const tookMs = async (fault: Fault, bytes: number): Promise<number> => {
    const four = await Four.make();
    const { stream, notes } = four.connect('a1', 'b1');
    await four.run(50);
    four.world.inflict(fault);
    const from = four.world.nowMs;
    stream.write(Buffer.alloc(bytes, 'x'));
    await four.world.run({ untilMs: from + 100_000, until: () => notes.join('').length === 4 + bytes });
    return four.world.nowMs - from;
  };
  const between = { from: ['m1'], to: ['m2'], oneWay: true };
  expect(await tookMs({ type: 'delay', ...between, delayMs: 500 }, 10)).toBeCloseTo(501, -1);
  expect(await tookMs({ type: 'delay', ...between, oneWay: false, delayMs: 500 }, 10)).toBeCloseTo(1001, -1);
  expect(await tookMs({ type: 'bandwidth', ...between, bytesPerSecond: 1000 }, 5000)).toBeCloseTo(5000, -2);
  expect(await tookMs({ type: 'loss', ...between, chance: 0.9 }, 10)).toBeGreaterThan(200);
});

test('refuse: new connections, of those and to that port only; open ones stay', async () => {
  const four = await Four.make();
  const before = four.connect('a1', 'b1');
  await four.run(50);
  four.world.inflict({ type: 'refuse', from: ['a1'], to: ['m2'], port: 1 });
  const [refused, port, other] = [four.connect('a1', 'b1'), four.connect('a1', 'b2'), four.connect('a2', 'b1')];
  before.stream.write(Buffer.from('x'));
  await four.run(50);
  expect([refused, port, other, before].map(({ notes }) => notes.join(' '))).toEqual([
    'closed CONNECT_REFUSED',
    'open',
    'open',
    'open x',
  ]);
});

test('half-open: what is open is silent both ways, until the fault ends, then reset; new ones are fine', async () => {
  const four = await Four.make();
  const { stream, notes } = four.connect('a1', 'b1');
  const other = four.connect('a2', 'b1');
  await four.run(50);
  const first = four.world.inflict({ type: 'halfOpen', from: ['b1'], to: ['a1'] });
  for (const each of [stream, other.stream]) each.write(Buffer.from('x'));
  const fresh = four.connect('a1', 'b1');
  await four.run(60_000);
  fresh.stream.write(Buffer.from('y'));
  await four.run(100);
  expect([notes, other.notes, fresh.notes]).toEqual([['open'], ['open', 'x'], ['open', 'y']]);
  four.world.heal([first.id]);
  await four.run(100);
  expect(notes).toEqual(['open', 'closed CONNECTION_RESET']);
  // Nobody is told of a death meanwhile.
  const second = four.connect('a2', 'b2');
  await four.run(50);
  four.world.inflict({ type: 'halfOpen', from: ['*'], to: ['*'] }, { forMs: 1000 });
  four.world
    .machine('m2')
    .instances.find(({ id }) => id === 'b2')!
    .kill();
  await four.run(900);
  expect(second.notes).toEqual(['open']);
  await four.run(200);
  expect(second.notes).toEqual(['open', 'closed CONNECTION_RESET']);
});

describe('disks', () => {
  /** Runs in virtual time. */
  async function settled<T>(four: Four, work: Promise<T>): Promise<T | { code: unknown; ms: number }> {
    const from = four.world.nowMs;
    let result: T | { code: unknown; ms: number } | undefined;
    work.then(
      (value) => (result = value),
      (error: { code?: unknown }) => (result = { code: error.code, ms: four.world.nowMs - from }),
    );
    await four.world.run({ untilMs: from + 60_000, until: () => result !== undefined });
    return result!;
  }
  const write = (four: Four, id: string): Promise<unknown> =>
    settled(
      four,
      four.hosts
        .get(id)!
        .disk.writeFile(`/${id}`, Buffer.from('x'))
        .then(() => 'written'),
    );

  test('full and read-only, of one role or of a host', async () => {
    const four = await Four.make();
    four.world.inflict({ type: 'fullDisk', on: ['a1'] });
    four.world.inflict({ type: 'readOnlyDisk', on: ['m2'] });
    expect(await write(four, 'a1')).toMatchObject({ code: 'DISK_FULL' });
    expect(await write(four, 'a2')).toBe('written');
    for (const id of ['b1', 'b2']) expect(await write(four, id)).toMatchObject({ code: 'DISK_FAILED' });
    const { disk } = four.hosts.get('b1')!;
    expect(
      await settled(
        four,
        disk.readFile('/none').then(() => 'read'),
      ),
    ).toBe('read');
    expect(await settled(four, disk.remove('/none'))).toMatchObject({ code: 'DISK_FAILED' });
    four.world.heal();
    for (const id of ['a1', 'b1']) expect(await write(four, id)).toBe('written');
  });

  test('a failing sync: the bytes are there, and nobody may rely on them', async () => {
    const four = await Four.make();
    const { disk } = four.hosts.get('a1')!;
    const file = (await settled(four, disk.openAppend('/log'))) as AppendFile;
    four.world.inflict({ type: 'failingSync', on: ['a1'] });
    file.append(Buffer.from('abc'));
    expect(await settled(four, file.sync())).toMatchObject({ code: 'DISK_FAILED' });
    expect((await settled(four, file.read(0, 9)))!.toString()).toBe('abc');
    expect(await write(four, 'a1')).toMatchObject({ code: 'DISK_FAILED' });
    four.world.heal();
    // A log that has lost a page: for good.
    expect(await settled(four, file.sync())).toMatchObject({ code: 'DISK_FAILED' });
    four.world.machine('m1').powerOff();
    four.world.machine('m1').powerOn();
    const { host } = four.world.machine('m1').enter('a1');
    expect(((await settled(four, host.disk.readFile('/log'))) as Buffer).length).toBeLessThanOrEqual(3);
  });

  test('slow', async () => {
    const four = await Four.make();
    four.world.inflict({ type: 'slowDisk', on: ['m1'], delayMs: 400 });
    const from = four.world.nowMs;
    await write(four, 'a1');
    expect(four.world.nowMs - from).toBeGreaterThan(400);
  });

  test('what is not synced is gone when the process is killed', async () => {
    const kept = new Set<string>();
    for (let seed = 0; seed < 40; seed++) {
      for (const lossy of [false, true]) {
        const four = await Four.make(seed);
        const { disk } = four.hosts.get('a1')!;
        const file = (await settled(four, disk.openAppend('/log'))) as AppendFile;
        file.append(Buffer.from('0123'));
        await settled(four, file.sync());
        file.append(Buffer.from('4567'));
        await four.run(5);
        if (lossy) four.world.inflict({ type: 'unsyncedLost', on: ['a1'] });
        four.world
          .machine('m1')
          .instances.find(({ id }) => id === 'a1')!
          .kill();
        const { host } = four.world.machine('m1').enter('again');
        const left = ((await settled(four, host.disk.readFile('/log'))) as Buffer).toString();
        expect(left.startsWith('0123')).toBe(true);
        if (lossy) kept.add(left);
        else expect(left).toBe('01234567');
      }
    }
    expect([...kept].some((left) => left.length < 8)).toBe(true);
  });
});

test('a clock that is off: wall time alone, of those named, until it is healed', async () => {
  const four = await Four.make();
  const [a1, a2] = [four.hosts.get('a1')!.clock, four.hosts.get('a2')!.clock];
  const before = a1.nowMs();
  const fault = four.world.inflict({ type: 'clock', on: ['a1'], byMs: -3_600_000 });
  expect([a1.wallMs() - a2.wallMs(), a1.nowMs() - before]).toEqual([-3_600_000, 0]);
  four.world.heal([fault.id]);
  expect(a1.wallMs()).toBe(a2.wallMs());
});

test('who looks on is told of each beginning and end', async () => {
  const four = await Four.make();
  const seen: string[] = [];
  four.world.observe({ onFault: ({ phase, fault }) => seen.push(`${fault.id} ${fault.fault.type} ${phase}`) });
  four.world.inflict({ type: 'slowDisk', on: ['m1'], delayMs: 1 }, { forMs: 100 });
  four.world.inflict({ type: 'fullDisk', on: ['m1'] });
  await four.run(200);
  four.world.heal();
  four.world.heal(['f1']);
  expect(seen).toEqual(['f1 slowDisk begun', 'f2 fullDisk begun', 'f1 slowDisk ended', 'f2 fullDisk ended']);
});
