import { expect, test } from 'vitest';
import { sleep, type AppendFile, type Host } from '../../../src/host/host.js';
import { createWorld, type World } from '../../../src/host/sim/index.js';

const text = (value: string): Buffer => Buffer.from(value);

/** Runs `main` as a process of the world's one machine and gives what it returns. */
async function asProcess<T>(world: World, main: (host: Host) => Promise<T>): Promise<T> {
  let result: { value: T } | undefined;
  let failure: unknown;
  world.machine('m1').launch('role', async (host) => {
    try {
      result = { value: await main(host) };
    } catch (error) {
      failure = error;
    }
  });
  await world.run({ until: () => result !== undefined || failure !== undefined });
  if (result === undefined) throw failure;
  return result.value;
}

function oneMachine(seed: number): World {
  const world = createWorld({ seed });
  world.addMachine('m1', '127.0.0.1');
  return world;
}

const power = (world: World): void => {
  world.machine('m1').powerOff();
  world.machine('m1').powerOn();
};
const kill = (world: World): void => {
  for (const instance of world.machine('m1').instances) instance.kill();
};

test('files, directories and locks', async () => {
  const world = oneMachine(1);
  await asProcess(world, async ({ disk }) => {
    await disk.writeFile('/a/VERSION', text('one'));
    await disk.writeFile('/a/VERSION', text('two'));
    expect(await disk.list('/a')).toEqual(['VERSION']);
    await disk.makeDirectory('/b');
    await disk.rename('/a', '/b/c');
    expect((await disk.readFile('/b/c/VERSION'))?.toString()).toBe('two');
    expect((await disk.readRange('/b/c/VERSION', 1, 9)).toString()).toBe('wo');
    await expect(disk.readRange('/a/VERSION', 0, 1)).rejects.toMatchObject({ code: 'NOT_FOUND' });
    expect(await disk.stat('/b/c/VERSION')).toEqual({ kind: 'file', size: 3 });
    expect(await disk.stat('/a')).toBeUndefined();
    await disk.lock('/b/in_use.lock');
    await expect(disk.lock('/b/in_use.lock')).rejects.toMatchObject({ code: 'LOCKED' });
  });
  kill(world);
  await asProcess(world, async ({ disk }) => {
    await (await disk.lock('/b/in_use.lock')).release();
    await disk.remove('/b');
    expect(await disk.list('/b')).toBeUndefined();
  });
});

test(
  'kill -9 loses nothing that was written; a power loss keeps the synced part and a part of the rest, ' +
    'from the front',
  async () => {
    const losses = new Set<number>();
    for (let seed = 1; seed <= 60; seed++) {
      const world = oneMachine(seed);
      let file!: AppendFile;
      await asProcess(world, async ({ disk, clock }) => {
        file = await disk.openAppend('/edits');
        file.append(text('0123456789'));
        await file.sync();
        file.append(text('abcdefghij'));
        await sleep(clock, 5);
      });
      kill(world);
      await asProcess(world, async ({ disk }) => {
        expect((await disk.readFile('/edits'))?.toString()).toBe('0123456789abcdefghij');
      });
      power(world);
      await asProcess(world, async ({ disk }) => {
        const left = (await disk.readFile('/edits'))!.toString();
        expect('0123456789abcdefghij'.startsWith(left)).toBe(true);
        expect(left.length).toBeGreaterThanOrEqual(10);
        losses.add(left.length);
      });
      power(world);
      await asProcess(world, async ({ disk }) => {
        expect(losses.has((await disk.readFile('/edits'))!.length)).toBe(true);
      });
    }
    expect(losses.size).toBeGreaterThan(5);
  },
);

test('a power loss in the middle leaves the old file or the new one', async () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= 40; seed++) {
    const world = oneMachine(seed);
    await asProcess(world, ({ disk }) => disk.writeFile('/f', text('old')));
    world.machine('m1').launch('writer', ({ disk }) => disk.writeFile('/f', text('new')));
    await world.run({ untilMs: world.nowMs + 0.5 + seed / 8 });
    power(world);
    seen.add((await asProcess(world, ({ disk }) => disk.readFile('/f')))!.toString());
  }
  expect([...seen].sort()).toEqual(['new', 'old']);
});

test('whoever is killed while it takes a lock holds nothing', async () => {
  for (let seed = 1; seed <= 30; seed++) {
    const world = oneMachine(seed);
    world.machine('m1').launch('role', async ({ disk }) => {
      await disk.lock('/in_use.lock');
    });
    await world.run({ untilMs: 1 + seed / 8 });
    kill(world);
    await world.run({ untilMs: 100 });
    await asProcess(world, async ({ disk }) => {
      await (await disk.lock('/in_use.lock')).release();
    });
  }
});

test('a full disk fails what is written, for good where a log is concerned', async () => {
  const world = oneMachine(1);
  await asProcess(world, async ({ disk }) => {
    const file = await disk.openAppend('/edits');
    file.append(text('abc'));
    await file.sync();
    const full = world.inflict({ type: 'fullDisk', on: ['m1'] });
    file.append(text('defghijkl'));
    await expect(file.sync()).rejects.toMatchObject({ code: 'DISK_FULL' });
    await expect(disk.writeFile('/f', text('x'))).rejects.toMatchObject({ code: 'DISK_FULL' });
    world.heal([full.id]);
    world.inflict({ type: 'slowDisk', on: ['m1'], delayMs: 300 });
    await expect(file.sync()).rejects.toMatchObject({ code: 'DISK_FULL' });
    expect((await disk.readFile('/edits'))!.toString()).toMatch(/^abcd?e?f?g?h?i?j?k?l?$/);
  });
});

test('what was lost with a failed write is never said to be there', async () => {
  const world = oneMachine(1);
  await asProcess(world, async ({ disk }) => {
    const file = await disk.openAppend('/blk_1');
    const full = world.inflict({ type: 'fullDisk', on: ['m1'] });
    file.append(text('abc'));
    const settled = [file.settle(), file.settle()];
    for (const each of settled) await expect(each).rejects.toMatchObject({ code: 'DISK_FULL' });
    world.heal([full.id]);
    await expect(file.settle()).rejects.toMatchObject({ code: 'DISK_FULL' });
  });
});
