/** The Outages view, and the list that is read from a lab's files. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { FaultHistory, recordFaultChange, recordLabBoundary } from '../../src/cluster/state/fault-history.js';
import { foldInput } from '../../src/dashboard/history/in-order.js';
import { ClusterSource } from '../../src/dashboard/sources/cluster.js';
import { KeptOutages } from '../../src/dashboard/sources/kept-outages.js';
import { readLabOutages } from '../../src/dashboard/sources/lab-outages.js';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { summarizedEvents } from '../../src/host/live/event-summary.js';
import { summarize } from '../../src/host/live/summary.js';
import { outageRecords } from '../../src/report/outages.js';
import * as the from '../account/sequences.js';
import { watcherOf } from '../observe/watched-sim.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';
import { killActive } from '../report/samples.js';
import { acknowledged, after as folded, historyOf } from './history/histories.js';
import { Keyboard } from './keyboard.js';
import { labFiles } from './lab-files.js';

test("the view lists a recording's outage, and Enter opens it", () => {
  const source = new ReplaySource(killActive);
  source.seek(Infinity);
  const keyboard = new Keyboard(source.scene());
  keyboard.press('8');
  expect(keyboard.text).toMatch(
    /8 Outages +\? help\n 1 outage .*\n START .*\n>\S+ +[\d.]+ m?s +nn2 → nn1 +nn2 killed\n/,
  );
  keyboard.press('enter');
  expect(keyboard.text).toMatch(
    /Duration .* measured by the writer[\s\S]*Failover nn2 → nn1[\s\S]*zkfc1 took the lock/,
  );
});

test('the view reports a failed read of the earlier events, and claims nothing about them', () => {
  const earlier = { untilMs: 0, error: 'permission denied' };
  const keyboard = new Keyboard({ ...new ReplaySource(killActive).scene(), earlier });
  keyboard.press('8');
  expect(keyboard.text).toContain('Earlier outages are unknown: permission denied');
  expect(keyboard.text).not.toMatch(/No outage|no longer kept|Reading/);
});

test('a watched cluster gets a row for each outage that its polls show', () =>
  inCase(
    1,
    async ({ arena, pass }) => {
      const source = new ClusterSource(watcherOf(arena), 2000);
      const after = async (action) => {
        await action;
        for (let polls = 0; polls < 3; polls++) await source.poll().then(() => pass(2000));
      };
      const safeMode = (verb) => arena.command(['hdfs', 'dfsadmin', '-safemode', verb]);
      await after();
      await after(safeMode('enter'));
      await after(safeMode('leave'));
      await after(arena.kill(await arena.resolve(['active'])));
      const keyboard = new Keyboard({ ...source.scene('Outages'), nowMs: arena.clock.wallMs() });
      keyboard.press('7');
      expect(keyboard.text).toMatch(
        /derived from polls[\s\S]*~\d+ s +nn\d → nn\d +nn1 stopped answering\n.* ~\d+ s .* safe mode\n/,
      );
    },
    { shape: DEFAULT_SHAPE },
  ));

describe("a lab's files", () => {
  function newLab() {
    const files = labFiles();
    files.write(the.takeover(100, 1, 7n));
    return files;
  }

  function at(wallMs, action) {
    vi.useFakeTimers({ now: wallMs, toFake: ['Date'] });
    try {
      return action();
    } finally {
      vi.useRealTimers();
    }
  }

  const isolation = (sinceMs, untilMs) => ({ id: 'f1', fault: the.cut('nn1'), sinceMs, untilMs });
  const changesOf = (records) => records.map(({ phase = 'stop', wallMs }) => `${phase} ${wallMs}`);

  test.each([
    ['a heal', ['begun 1000', 'ended 3000'], (lab) => recordFaultChange(lab, [isolation(1000)], [])],
    ['a stop', ['begun 1000', 'ended 3000', 'stop 3000'], (lab) => recordLabBoundary(lab, 'down')],
    ['an earlier release', ['begun 1000', 'ended 9000'], () => {}],
    [
      'a torn line',
      ['begun 1000', 'ended 9000'],
      ({ dir }) => appendFileSync(join(dir, 'events/faults.jsonl'), '{"k\nnull\n'),
    ],
  ])('after %s, a fault has the history %j', (_, expected, end) => {
    const { lab } = newLab();
    recordFaultChange(lab, [], [isolation(1000)]);
    at(3000, () => end(lab));
    expect(changesOf(at(9000, () => new FaultHistory(lab, 'all').read([])))).toEqual(expected);
  });

  test('a fault is reported once, whether its record or the faults in force show it first, and ends on time', () => {
    const { lab } = newLab();
    const [history, first, second] = [new FaultHistory(lab, 'recent'), isolation(1000, 2500), isolation(3000)];
    const read = (wallMs, ...inForce) => changesOf(at(wallMs, () => history.read(inForce)));
    recordFaultChange(lab, [], [first]);
    expect([read(1001), read(1002, first), read(2900)]).toEqual([['begun 1000'], [], ['ended 2500']]);
    expect([read(3001, second), read(3002, second), read(4000)]).toEqual([['begun 3000'], [], ['ended 4000']]);
  });

  test('have the outage of a fault that was healed, and none for a stop of the lab', async () => {
    const { lab, write, listed } = newLab();
    recordFaultChange(lab, [], [isolation(1000, 4000)]);
    at(5000, () => recordLabBoundary(lab, 'down'));
    write(the.stopped(5010, 'nn1'), the.started(9000, 'nn1'), the.takeover(9100, 1, 9n), the.paused(12_000, 'nn1'));
    at(15_000, () => recordLabBoundary(lab, 'up'));
    expect(await listed()).toEqual(['1000 nn1 nn1 isolated', '12000 null nn1 paused']);
  });

  test.each(['events', 'events/nn2.ndjson', 'events/nn1.ndjson.1', 'events/faults.jsonl', 'logs/nn2.log'])(
    'are reported if %s cannot be read',
    async (name) => {
      const { lab } = newLab();
      const path = join(lab.dir, name);
      mappedRoles(lab.plan).find(({ id }) => id === 'nn2').runtime = { version: '3.3.6' };
      mkdirSync(dirname(path), { recursive: true });
      rmSync(path, { recursive: true, force: true });
      // Unlike a file without permissions, a link to itself is also unreadable for root.
      symlinkSync(path, path);
      expect((await readLabOutages(lab, [])).damage).toContainEqual(
        expect.objectContaining({ path, kind: 'unreadable' }),
      );
    },
  );

  const ROLES = ['zkfc1', 'zkfc2', 'nn1', 'nn2', 'jn1', 'zk1'];
  const stops = (wallMs, roles = ROLES) => roles.map((role, index) => the.stopped(wallMs + 20 * index, role));
  const starts = (wallMs) => ROLES.map((role) => the.started(wallMs, role));

  test.each([
    ['alone', [stops(5000)], []],
    ['after an outage', [the.frozen(1000, 2000, 'nn1'), stops(5000)], ['1000 nn1 nn1 paused']],
    ['with a dead role', [the.killed(1000, 'nn2'), stops(5000, ROLES.toSpliced(3, 1))], []],
    ['during an outage', [the.killed(1000, 'nn1'), stops(5000, ROLES.toSpliced(2, 1))], ['1000 null nn1 killed']],
    ['long after a stop', [stops(1000, ['nn1']), stops(60_000, ROLES.toSpliced(2, 1))], ['1000 null nn1 stopped']],
    ['before a start', [stops(5000), starts(9000), the.takeover(9100, 1, 9n)], []],
    ['of all roles but one', [stops(5000, ROLES.slice(0, -1))], ['5040 null zkfc1 stopped and nn1 stopped']],
  ])("have no outage for an earlier release's down, which left no record: %s", async (_, entries, expected) => {
    const { write, listed } = labFiles();
    write(starts(0), the.takeover(100, 1, 7n), entries);
    expect((await listed()).map((each) => each.split(' ', 2))).toEqual(expected.map((each) => each.split(' ', 2)));
  });

  test('have no outage that lasts if no process is left', async () => {
    const { lab, write } = newLab();
    write(the.killed(1000, 'nn1'));
    expect(outageRecords(await readLabOutages({ ...lab, startedAt: 0 }, []))).toMatchObject([
      { isOver: true, to: null },
    ]);
  });

  test("keep a dashboard's measurement and the signals that only it has seen", async () => {
    const { lab, write } = newLab();
    const [kept, takeover] = [new KeptOutages(lab, 500, expect.unreachable), the.takeover(3000, 2, 8n)];
    write(the.event(1400, 'zkfc1', 'HealthChanged', { to: 'SERVICE_NOT_RESPONDING' }), takeover);
    const promoted = folded(historyOf(), acknowledged(990, 'nn1'), the.gone(1000, 'nn1'), takeover);
    for (const history of [promoted, promoted, folded(promoted, acknowledged(3500, 'nn2'))]) kept.keep(history);
    expect(kept.read().map(({ durationFrom }) => durationFrom)).toEqual(['events', 'writer']);
    expect(outageRecords(await readLabOutages(lab, []))).toMatchObject([
      { startMs: 990, durationMs: 2510, durationFrom: 'writer', cause: 'nn1 died', failoverCause: 'nn1 died' },
    ]);
  });

  test('list more outages than a dashboard holds, which says how many it has dropped', async () => {
    const { write, listed } = newLab();
    const pauses = Array.from({ length: 10_003 }, (_, index) => 1000 * (index + 1));
    const entries = pauses.flatMap((wallMs) => the.frozen(wallMs, wallMs + 100, 'nn1'));
    write(entries);
    expect(await listed()).toEqual(pauses.map((wallMs) => `${wallMs} nn1 nn1 paused`));
    const history = historyOf();
    const services = new Map([['ns', entries.reduce(foldInput, history.services.get('ns'))]]);
    const keyboard = new Keyboard({ history: { ...history, services }, nowMs: 2e7, logs: [] });
    keyboard.press('8');
    expect(keyboard.text).toMatch(/10000 outages[\s\S]*dropped 3 earlier outages/);
  });

  test.each<[string, (files: ReturnType<typeof newLab>, cache: string) => void]>([
    ['nothing', () => {}],
    ['a rotation', ({ fileOf }) => renameSync(fileOf('lab'), `${fileOf('lab')}.1`)],
    ['the loss of a file', ({ fileOf }) => rmSync(fileOf('lab'))],
    ['damage to the checkpoint', (_, cache) => writeFileSync(cache, readFileSync(cache).fill(7, 9000, 9100))],
  ])('give the same list from a checkpoint as from the start, after %s', async (_, change) => {
    const files = newLab();
    const { lab, write, listed } = files;
    const cache = join(lab.dir, 'events/outages.cache');
    const pauses = (fromMs) => [0, 1, 2].map((at) => the.frozen(fromMs + 1000 * at, fromMs + 1000 * at + 900, 'nn1'));
    const routine = Array.from({ length: 10_000 }, (_, index) => the.event(200 + index, 'zk1', 'SessionOpened'));
    // The checkpoint is made 10 s before the present, during an outage and a fault.
    write(
      routine,
      Array.from({ length: 30 }, (_, index) => pauses(3000 * (index + 1))),
    );
    recordFaultChange(lab, [], [isolation(60_200, 61_500)]);
    const first = await at(70_500, listed);
    expect(existsSync(cache)).toBe(true);
    expect(await listed()).toEqual(first);
    change(files, cache);
    write(pauses(100_000));
    const continued = outageRecords(await readLabOutages(lab, []));
    rmSync(cache);
    expect(continued).toEqual(outageRecords(await readLabOutages(lab, [])));
  });

  test('list nothing from before a rotation, and still know the active NameNode', async () => {
    const { lab, fileOf, write, listed } = newLab();
    const checkpoints = Array.from({ length: 1000 }, (_, index) => the.event(3000 + index, 'nn1', 'CheckpointSaved'));
    write(the.frozen(1000, 2000, 'nn1'), checkpoints);
    expect(await listed()).toEqual(['1000 nn1 nn1 paused']);
    summarize(summarizedEvents(fileOf('nn1')));
    rmSync(fileOf('nn1'));
    write(the.event(5000, 'nn1', 'CheckpointSaved'), the.frozen(6000, 7000, 'nn1'));
    expect(await listed()).toEqual(['6000 nn1 nn1 paused']);
    expect((await readLabOutages(lab, [])).sinceMs).toBe(5000);
  });
});
