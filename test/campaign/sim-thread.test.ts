import { expect, test } from 'vitest';
import { runOnThreads, simThread } from '../../src/campaign/sim-thread.js';

/** The jobs that each thread ran. Every job takes the same time, and `fails` rejects. */
async function shares(groups, threads) {
  const all = [];
  const begin = () => {
    const own = [];
    all.push(own);
    const run = async (job) => {
      own.push(job);
      if (job === 'fails') throw new Error('gone');
    };
    return { run, end: () => {} };
  };
  const error = await runOnThreads(groups, threads, begin, () => {}).catch(({ message }) => message);
  await new Promise(setImmediate);
  return { all: all.map((own) => own.join('')), error };
}

test.each([
  [['abcde', 'X'], 2, ['abd', 'Xce']],
  [['ab', 'XY'], 1, ['abXY']],
  [['', 'XY'], 2, ['X', 'Y']],
  [['a', 'X'], 4, ['a', 'X']],
])('groups %j on %i threads are shared as %j', async (groups, threads, all) => {
  expect(await shares(groups, threads)).toEqual({ all, error: undefined });
});

test('a failure also ends the other group', async () => {
  const { all, error } = await shares([['fails'], 'X'.repeat(100)], 2);
  expect(error).toBe('gone');
  expect(all[1].length).toBeLessThan(10);
});

test('an idle thread runs its exit handlers, which save its compiled code', async () => {
  const program = `
    import { serveJobs } from '${new URL('../../dist/campaign/serve-jobs.js', import.meta.url)}';
    serveJobs(async (job) => void process.on('exit', () => job.fill(1)));`;
  const thread = simThread(new URL(`data:text/javascript,${encodeURIComponent(program)}`));
  const exited = new Uint8Array(new SharedArrayBuffer(1));
  await thread.run(exited);
  await thread.end();
  expect(exited[0]).toBe(1);
});
