/** The Outages view, and the list that is read from a lab's files. */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { narrowed } from '../../src/base/event-json.js';
import { FaultHistory, recordFaultChange, recordLabBoundary } from '../../src/cluster/state/fault-history.js';
import { ClusterSource } from '../../src/dashboard/sources/cluster.js';
import { readLabOutages } from '../../src/dashboard/sources/lab-outages.js';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { outageRecords } from '../../src/report/outages.js';
import * as the from '../account/sequences.js';
import { watcherOf } from '../observe/watched-sim.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';
import { killActive } from '../report/samples.js';
import { Keyboard } from './keyboard.js';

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
    const dir = mkdtempSync(join(tmpdir(), 'halab-outages-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    mkdirSync(join(dir, 'events'));
    const lab = { dir, plan: the.mapOf() };
    const fileOf = (role) => join(dir, 'events', `${role}.ndjson`);
    const write = (...entries) => {
      for (const { event, role, wallMs } of entries.flat(Infinity))
        appendFileSync(fileOf(role), `${JSON.stringify({ wallMs, role, ...event }, narrowed)}\n`);
    };
    const listed = async () =>
      outageRecords(await readLabOutages(lab, [])).map((it) => `${it.startMs} ${it.to} ${it.cause}`);
    write(the.takeover(100, 1, 7n));
    return { lab, fileOf, write, listed };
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
    'give an error, and no list, if %s cannot be read',
    async (name) => {
      const { lab, listed } = newLab();
      const path = join(lab.dir, name);
      mappedRoles(lab.plan).find(({ id }) => id === 'nn2').runtime = { version: '3.3.6' };
      mkdirSync(dirname(path), { recursive: true });
      rmSync(path, { recursive: true, force: true });
      // Unlike a file without permissions, a link to itself is also unreadable for root.
      symlinkSync(path, path);
      await expect(listed()).rejects.toThrow(`${path}: `);
    },
  );

  test('list nothing from before a rotation, and still know the active NameNode', async () => {
    const { lab, fileOf, write, listed } = newLab();
    const checkpoints = Array.from({ length: 1000 }, (_, index) => the.event(3000 + index, 'nn1', 'CheckpointSaved'));
    write(the.frozen(1000, 2000, 'nn1'), checkpoints);
    expect(await listed()).toEqual(['1000 nn1 nn1 paused']);
    rmSync(fileOf('nn1'));
    write(the.event(5000, 'nn1', 'CheckpointSaved'), the.frozen(6000, 7000, 'nn1'));
    expect(await listed()).toEqual(['6000 nn1 nn1 paused']);
    expect((await readLabOutages(lab, [])).sinceMs).toBe(5000);
  });
});
