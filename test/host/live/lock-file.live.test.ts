/** A directory's lock is held exactly when a kernel lock would be: by a living process that has that file open. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { LANDLOCK_ABI, landlockAbi } from '../../../src/host/live/landlock.js';
import { takeLock } from '../../../src/host/live/lock-file.js';

const MODULE = JSON.stringify(new URL('../../../dist/host/live/lock-file.js', import.meta.url));
const HOLDERS = {
  halab: `await (await import(${MODULE})).takeLock(path, 'lock');`,
  // As Storage.tryLock.
  Apache: `fs.writeSync(fs.openSync(path, 'w'), process.pid + '@host');`,
};

const lockIn = (dir) => join(dir, 'in_use.lock');

function start(code, dir) {
  const program = `import fs from 'node:fs'; const path = process.argv[1];
    ${code} console.log(); process.stdin.resume();`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', program, lockIn(dir)]);
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

function newDirectory() {
  const dir = join(mkdtempSync(join(tmpdir(), 'lock-')), 'data');
  mkdirSync(dir);
  return dir;
}

const holderOf = (dir) =>
  takeLock(lockIn(dir), 'lock').then(
    (lock) => lock.release(),
    (error) => error.data.pid,
  );

test.each(Object.entries(HOLDERS))('a daemon of %s holds its own directory, and no copy', async (_name, code) => {
  const dir = newDirectory();
  const child = start(code, dir);
  await once(child.stdout, 'data');
  const text = readFileSync(lockIn(dir));
  expect(await holderOf(dir)).toBe(child.pid);

  cpSync(dir, `${dir}.copy`, { recursive: true, preserveTimestamps: true });
  expect(await holderOf(`${dir}.copy`)).toBeUndefined();

  renameSync(dir, `${dir}.moved`);
  child.kill('SIGSTOP');
  expect(await holderOf(`${dir}.moved`)).toBe(child.pid);

  // A backup is restored while the daemon is running.
  rmSync(`${dir}.moved`, { recursive: true });
  mkdirSync(dir);
  writeFileSync(lockIn(dir), text);
  expect(await holderOf(dir)).toBeUndefined();
});

test.each(['PID@host', 'PID@host \n', 'PID@host 1\n', 'PID@host - open\n', '0@host', '99999999999@host', ''])(
  'a file with %j holds nothing, although a process has that pid',
  async (text) => {
    const dir = newDirectory();
    const child = spawn('cat');
    onTestFinished(() => void child.kill());
    writeFileSync(lockIn(dir), text.replace('PID', child.pid));
    expect(await holderOf(dir)).toBeUndefined();
  },
);

const LANDLOCK = JSON.stringify(new URL('../../../dist/host/live/landlock.js', import.meta.url));

/** As `holderOf`, in a confined process, from which the kernel hides the open files of the others. */
async function confinedHolderOf(dir) {
  const code = `
    const { takeLock } = await import(${MODULE});
    (await import(${LANDLOCK})).restrictSelf(${landlockAbi()}, { paths: [${JSON.stringify(dir)}] });
    process.stdout.write(await takeLock(path, 'lock').then(() => 'nobody', (error) => String(error.data.pid)));
    process.exit(0);`;
  return textOf(start(code, dir).stdout);
}

test.runIf(landlockAbi() >= LANDLOCK_ABI.renames).each(Object.entries(HOLDERS))(
  'a confined process respects the lock of a daemon of %s until that has ended',
  async (name, code) => {
    const dir = newDirectory();
    const child = start(code, dir);
    await once(child.stdout, 'data');
    expect(await confinedHolderOf(dir)).toBe(String(child.pid));

    // Only halab's own file shows that it is a copy.
    cpSync(dir, `${dir}.copy`, { recursive: true });
    expect(await confinedHolderOf(`${dir}.copy`)).toBe(name === 'halab' ? 'nobody' : String(child.pid));

    child.kill('SIGKILL');
    await once(child, 'exit');
    expect(await confinedHolderOf(dir)).toBe('nobody');
  },
);

test('releasing a lock leaves that of a new directory in its place', async () => {
  const dir = newDirectory();
  const first = await takeLock(lockIn(dir), 'lock');
  rmSync(dir, { recursive: true });
  mkdirSync(dir);
  const second = await takeLock(lockIn(dir), 'lock');
  await first.release();
  expect(await holderOf(dir)).toBe(process.pid);
  await second.release();
  expect(existsSync(lockIn(dir))).toBe(false);
});

test('processes that compete for a lock never hold it together', async () => {
  const dir = newDirectory();
  const code = `
    const { takeLock } = await import(${MODULE});
    for (let held = 0; held < 100; ) {
      const lock = await takeLock(path, 'lock').catch(() => undefined);
      if (lock === undefined) continue;
      fs.mkdirSync(path + '.inside');
      fs.rmdirSync(path + '.inside');
      await lock.release();
      held++;
    }
    process.exit(0);`;
  const exits = await Promise.all([1, 2, 3].map(() => once(start(code, dir), 'exit')));
  expect(exits.map(([status]) => status)).toEqual([0, 0, 0]);
});
