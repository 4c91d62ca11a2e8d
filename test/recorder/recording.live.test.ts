import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Entry } from '../../src/recorder/entry.js';
import { readRecorded } from '../../src/report/recorded.js';
import { openRecording } from '../../src/recorder/recording.js';
import { findRun, listRuns, readRun, removeRun } from '../../src/recorder/runs.js';
import { operation, sampleMeta, summary } from './sample.js';

const top = mkdtempSync(join(tmpdir(), 'halab-runs-'));
afterAll(() => rmSync(top, { recursive: true, force: true }));
let count = 0;
const fresh = (): string => join(top, `runs${++count}`);

async function all(entries: AsyncIterable<Entry>): Promise<Entry[]> {
  const out: Entry[] = [];
  for await (const entry of entries) out.push(entry);
  return out;
}

/** A finished run with one entry. */
async function recorded(
  dir: string,
  drill = 'kill-active',
  entries: readonly Entry[] = [operation(5)],
): Promise<string> {
  const recording = await openRecording(dir, { ...sampleMeta, drill });
  for (const entry of entries) recording.append(entry);
  await recording.finish(summary(recording.id));
  await recording.close();
  return recording.id;
}

describe('a recording', () => {
  test('gives back what it was told, in the order of time', async () => {
    const dir = fresh();
    const recording = await openRecording(dir, { ...sampleMeta, seed: 42 }, { lab: '/lab' });
    expect(recording.id).toMatch(/^\d{8}-\d{6}-kill-active-s42$/);
    const late: Entry = { kind: 'event', wallMs: 30, role: 'nn2', event: { type: 'BecameActive', txid: 7n } };
    const early: Entry = { kind: 'action', wallMs: 10, role: 'drill', text: 'kill nn1', targets: ['nn1'] };
    recording.append(late);
    recording.append(early);
    recording.append(operation(20));
    await recording.finish(summary(recording.id));
    await recording.close();
    await recording.close();
    recording.append(operation(40));

    const run = readRun(dir, 'latest');
    expect(await all(run.entries())).toEqual([early, operation(20), late]);
    expect(run.state).toBe('finished');
    expect(run.file).toMatchObject({ lab: '/lab', entries: 3, result: summary(recording.id), omitted: { entries: 0 } });
    expect(run.file.trouble).toBeUndefined();
  });

  test('two that begin in one second have two names', async () => {
    const dir = fresh();
    const both = await Promise.all([openRecording(dir, sampleMeta), openRecording(dir, sampleMeta)]);
    expect(new Set(both.map(({ id }) => id)).size).toBe(2);
    await Promise.all(both.map((recording) => recording.close()));
  });

  test('while it goes on: listed with its steps and faults; its entries wait', async () => {
    const dir = fresh();
    const recording = await openRecording(dir, sampleMeta);
    const fault = { id: 'f1', fault: { type: 'cut', from: ['m1'], to: ['*'] }, sinceMs: 1 } as const;
    recording.append({ kind: 'step', wallMs: 1, role: 'drill', index: 0, phase: 'begun', text: 'cut m1' });
    recording.append({ kind: 'fault', wallMs: 1, role: 'drill', phase: 'begun', fault });
    await expect
      .poll(() => listRuns(dir).map((run) => ('file' in run ? [run.state, run.file.progress] : [])))
      .toEqual([['running', { steps: [{ index: 0, phase: 'begun', text: 'cut m1', wallMs: 1 }], faults: [fault] }]]);
    await expect(all(readRun(dir, 'latest').entries())).rejects.toMatchObject({
      code: 'LOCKED',
      message: expect.stringContaining(`in use by another process, ${process.pid}`),
      remedy: 'the run is still in progress; wait until it ends',
    });
    await expect(removeRun(dir, 'latest')).rejects.toMatchObject({ code: 'LOCKED' });
    recording.append({ kind: 'step', wallMs: 2, role: 'drill', index: 0, phase: 'done', text: 'cut m1' });
    recording.append({ kind: 'fault', wallMs: 2, role: 'drill', phase: 'ended', fault });
    await recording.close();
    const [run] = listRuns(dir);
    expect(run).toMatchObject({ file: { progress: { steps: [{ phase: 'done' }], faults: [] } } });
  });

  test('what it cannot begin is said, with the directory', async () => {
    const file = join(top, 'a-file');
    writeFileSync(file, '');
    await expect(openRecording(file, sampleMeta)).rejects.toMatchObject({
      code: 'DISK_FAILED',
      message: expect.stringContaining(file),
    });
  });

  test('a disk that takes no more is told once, and the run goes on', async () => {
    const dir = fresh();
    const told: string[] = [];
    const recording = await openRecording(dir, sampleMeta, { onTrouble: (message) => told.push(message) });
    // run.json cannot be replaced any more.
    mkdirSync(join(recording.dir, 'run.json.new'));
    for (const index of [0, 1, 2])
      recording.append({ kind: 'step', wallMs: index, role: 'drill', index, phase: 'done', text: 'x' });
    await recording.finish(summary(recording.id));
    await recording.close();
    expect(told).toEqual([expect.stringContaining('the run continues, but its recording is incomplete')]);
  });
});

describe('a process that was killed', () => {
  test('leaves an unfinished run that can be read', async () => {
    const dir = fresh();
    const built = new URL('../../dist/recorder/recording.js', import.meta.url).href;
    const program = `
      const { openRecording } = await import(${JSON.stringify(built)});
      const recording = await openRecording(${JSON.stringify(dir)}, ${JSON.stringify(sampleMeta)});
      recording.append(${JSON.stringify(operation(1))});
      recording.append({ kind: 'step', wallMs: 2, role: 'drill', index: 0, phase: 'begun', text: 'kill active' });
      setInterval(() => {}, 1000);`;
    const child = spawn(process.execPath, ['--input-type=module', '-e', program], { stdio: 'inherit' });
    await expect.poll(() => listRuns(dir).map((run) => 'file' in run && run.file.progress.steps.length)).toEqual([1]);
    expect(listRuns(dir)[0]!.state).toBe('running');
    child.kill('SIGKILL');
    await once(child, 'exit');
    const run = readRun(dir, 'latest');
    expect(run.state).toBe('unfinished');
    expect((await all(run.entries())).map(({ kind }) => kind)).toEqual(['operation', 'step']);
  });
});

describe('which run is meant', () => {
  test('by id, beginning, drill, latest; else what to do', async () => {
    const dir = fresh();
    expect(() => findRun(dir, 'latest')).toThrow(/no run "latest"/);
    const one = await recorded(dir, 'kill-active');
    const two = await recorded(dir, 'kill-zkfc');
    expect(findRun(dir, one).id).toBe(one);
    expect(findRun(dir, 'kill-active').id).toBe(one);
    expect(findRun(dir, 'latest').id).toBe(two);
    expect(findRun(dir, two.slice(0, -1)).id).toBe(two);
    expect(() => findRun(dir, '2')).toThrow(/2 runs start with "2"/);
    expect(() => findRun(dir, '')).toThrow(/no run ""/);
    expect(() => findRun(dir, '../x')).toThrow(/no run/);
    expect(await removeRun(dir, one)).toBe(one);
    expect(listRuns(dir).map(({ id }) => id)).toEqual([two]);
  });
});

describe('a damaged recording', () => {
  test('is told by its name with the remedy, and harms no other', async () => {
    const dir = fresh();
    const whole = await recorded(dir, 'whole');
    const headless = await recorded(dir, 'headless');
    rmSync(join(dir, headless, 'entries', 'CURRENT'));
    const emptied = await recorded(dir, 'emptied');
    rmSync(join(dir, emptied, 'entries'), { recursive: true });
    const torn = await recorded(dir, 'torn');
    writeFileSync(join(dir, torn, 'run.json'), readFileSync(join(dir, torn, 'run.json'), 'utf8').slice(0, 40));
    const later = await recorded(dir, 'later');
    writeFileSync(join(dir, later, 'run.json'), '{"format":"x"}');

    for (const id of [headless, emptied]) {
      await expect(all(readRun(dir, id).entries()), id).rejects.toMatchObject({
        code: 'CORRUPT',
        message: expect.stringContaining(id),
        remedy: expect.stringContaining(`rm -r ${join(dir, id)}`),
      });
    }
    expect(() => readRun(dir, torn)).toThrow(/run.json: damaged recording: /);
    expect(() => readRun(dir, later)).toThrow(/format x is not a known recording format/);
    expect(await all(readRun(dir, whole).entries())).toHaveLength(1);
    expect(Object.fromEntries(listRuns(dir).map((run) => [run.id, run.state]))).toEqual({
      [whole]: 'finished',
      [headless]: 'finished',
      [emptied]: 'finished',
      [torn]: 'damaged',
      [later]: 'damaged',
    });
  });

  test.each<[string, (path: string, bytes: Buffer) => void]>([
    ['zeroed', (path, bytes) => writeFileSync(path, Buffer.alloc(bytes.length))],
    ['cut in half', (path, bytes) => writeFileSync(path, bytes.subarray(0, bytes.length >> 1))],
    ['emptied', (path) => writeFileSync(path, '')],
    ['garbage', (path) => writeFileSync(path, 'garbage\n')],
    ['missing', () => {}],
    ['unreadable', (path) => symlinkSync(path, path)],
    ['a directory', (path) => mkdirSync(path)],
  ])('is read whole or is named, whichever of its files is %s', async (_, replace) => {
    const intact = fresh();
    const id = await recorded(intact, 'drill', [operation(5), operation(6), operation(7)]);
    const names = readdirSync(join(intact, id, 'entries')).map((name) => join('entries', name));
    for (const name of ['run.json', ...names]) {
      const dir = fresh();
      cpSync(intact, dir, { recursive: true });
      const path = join(dir, id, name);
      const bytes = readFileSync(path);
      rmSync(path);
      replace(path, bytes);
      const outcome = await readRecorded(dir, 'latest').then(
        ({ entries, damage }) => (entries.length === 3 ? 'whole' : damage.map((each) => each.path).join()),
        (error) => error.message,
      );
      expect(outcome, name).toMatch(new RegExp(`^whole$|${id}`));
    }
  });
});

test('a recording in a newer format is refused as newer, and retention leaves it alone', async () => {
  const dir = fresh();
  const newer = await recorded(dir, 'a');
  writeFileSync(join(dir, newer, 'run.json'), '{"format":2}');
  expect(() => readRun(dir, newer)).toThrow(expect.objectContaining({ code: 'NEWER_FORMAT' }));
  const last = await openRecording(dir, { ...sampleMeta, drill: 'b' }, { retention: { runs: 1, bytes: 1 } });
  await last.close();
  expect(Object.fromEntries(listRuns(dir).map((run) => [run.id, run.state]))).toEqual({
    [newer]: 'newer',
    [last.id]: 'unfinished',
  });
});

test('concurrent readers all get every entry, and leave the recording unchanged', async () => {
  const dir = fresh();
  const id = await recorded(dir, 'shared');
  const files = () => readdirSync(join(dir, id, 'entries')).sort();
  const before = files();
  const read = await Promise.all([1, 2, 3, 4].map(() => readRecorded(dir, id)));
  expect(read.map(({ entries, notes }) => [entries.length, notes])).toEqual(Array(4).fill([1, []]));
  expect(files()).toEqual(before);
});

test('a run that is removed before its entries are read is an error, not a damaged recording', async () => {
  const dir = fresh();
  const run = readRun(dir, await recorded(dir, 'gone'));
  await removeRun(dir, 'gone');
  await expect(all(run.entries())).rejects.toMatchObject({ code: 'NOT_FOUND' });
});

test('recordings are private to their owner', async () => {
  const dir = join(fresh(), 'runs');
  const id = await recorded(dir, 'private');
  expect([dir, join(dir, id)].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o700]);
});

describe('retention', () => {
  test('the oldest go first, never one that is written, never what is not ours', async () => {
    const dir = fresh();
    const busy = await openRecording(dir, { ...sampleMeta, drill: 'busy' });
    mkdirSync(join(dir, 'notes'));
    const ids: string[] = [];
    for (const drill of ['a', 'b', 'c']) ids.push(await recorded(dir, drill));
    const last = await openRecording(dir, { ...sampleMeta, drill: 'last' }, { retention: { runs: 3, bytes: 1e9 } });
    expect(listRuns(dir).map(({ id }) => id)).toEqual([last.id, ids[2], busy.id]);
    await last.close();
    await busy.close();
    expect(existsSync(join(dir, 'notes'))).toBe(true);

    const big = await openRecording(dir, sampleMeta, { retention: { runs: 50, bytes: 1 } });
    expect(listRuns(dir).map(({ id }) => id)).toEqual([big.id]);
    await big.close();
  });

  test('a run that failed outlasts those that passed after it, unless there are too many of its kind', async () => {
    const dir = fresh();
    const ids: string[] = [];
    for (const [index, verdict] of (['failed', 'broken', 'failed', 'passed', 'passed'] as const).entries()) {
      const recording = await openRecording(dir, { ...sampleMeta, drill: `d${index}` });
      await recording.finish({ ...summary(recording.id), verdict });
      await recording.close();
      ids.push(recording.id);
    }
    const last = await openRecording(dir, sampleMeta, { retention: { runs: 4, bytes: 1e9 } });
    expect(listRuns(dir).map(({ id }) => id)).toEqual([last.id, ids[4], ids[2], ids[1]]);
    await last.close();
  });

  test('what a writer left behind that died at its beginning goes after an hour', async () => {
    const dir = fresh();
    for (const id of ['20200101-000000-old', '20200101-000000-new']) mkdirSync(join(dir, id), { recursive: true });
    utimesSync(join(dir, '20200101-000000-old'), 1e9, 1e9);
    await recorded(dir);
    expect(readdirSync(dir).filter((name) => name.startsWith('2020'))).toEqual(['20200101-000000-new']);
  });
});
