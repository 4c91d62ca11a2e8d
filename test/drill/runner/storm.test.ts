/** A storm with a seed, the drill that replays it, and the exits that fail it, on an arena without a cluster. */
import { expect, test } from 'vitest';
import { RANDOM_FAULT_KINDS } from '../../../src/base/random-fault.js';
import { parseDrill } from '../../../src/drill/file/drill.js';
import { runDrill } from '../../../src/drill/runner/run.js';
import { runStorm } from '../../../src/drill/runner/storm.js';
import { metaOf } from '../../../src/drill/runner/words.js';
import { junitXml } from '../../../src/report/junit.js';
import type { RunResult } from '../../../src/report/result.js';
import { plainReport } from '../../../src/report/text.js';
import { FakeArena, MAP } from './fake-arena.js';

const HEAD = 'drill: d\ntitle: t\nlesson: l\nworkload: none\n';
const TAIL = 'expect: [{state: {cluster: serving}, atEnd: true}]\n';
const drillOf = (storm: string, more = ''): string => `${HEAD}${more}steps:\n  - ${storm}\n${TAIL}`;
const EVERY_KIND = drillOf(`{storm: {every: 100ms, of: [${RANDOM_FAULT_KINDS.join(', ')}]}, for: 15s}`);

interface Run {
  readonly result: RunResult;
  /** Each request to the arena, with its time. */
  readonly asked: readonly string[];
}

async function run(text: string, seed?: number, arena = new FakeArena()): Promise<Run> {
  const drill = parseDrill(text, '/drills/d.yaml');
  const asked: string[] = [];
  arena.onAsked = (what) => asked.push(`${arena.clock.nowMs()} ${what}`);
  const meta = metaOf(drill, MAP, { mode: 'live', repeat: '', ...(seed !== undefined && { seed }) });
  const probeWrite = async () => ({ by: 'nn1', errors: [] });
  return { result: await arena.clock.until(runDrill(drill, arena, { user: 'hdfs', probeWrite, meta })), asked };
}

test('a seed gives the same faults on a machine whose timers are late, and they do not drift', async () => {
  const text = drillOf('{storm: {every: 1s, of: [cut, refuse]}, for: 30s}');
  const slow = new FakeArena();
  const after = slow.clock.after.bind(slow.clock);
  slow.clock.after = (delayMs, callback) => after(delayMs + 300, callback);
  const [first, late, other] = [await run(text, 7), await run(text, 7, slow), await run(text, 8)];
  expect(first.asked.length).toBeGreaterThan(20);
  expect(late.result.replay).toBe(first.result.replay);
  expect(other.result.replay?.replace('seed: 8', 'seed: 7')).not.toBe(first.result.replay);
  const timeOf = ({ asked }: Run, index: number): number => Number(asked[index]?.split(' ')[0]);
  const lateness = slow.faults().map((_, index) => timeOf(late, index) - timeOf(first, index));
  expect(Math.max(...lateness)).toBe(300);
  expect(plainReport(first.result, [], { show: 'halab show d' })).toMatch(
    /\(live, seed 7,.*\nRepeat.*\nFaults +halab show d --drill FILE/,
  );
  expect(junitXml([first.result])).toContain('name="d (live)"');
});

test('the replay injects the same faults of every kind at the same times, and a line can be deleted', async () => {
  const [drawnIn, replayedIn] = [new FakeArena(), new FakeArena()];
  const drawn = await run(EVERY_KIND, 1, drawnIn);
  const replay = drawn.result.replay ?? '';
  const replayed = await run(replay, undefined, replayedIn);
  expect(replayed.asked).toEqual(drawn.asked);
  const rounded = (arena: FakeArena): unknown =>
    JSON.parse(JSON.stringify(arena.faults(), (key, value) => (key === 'chance' ? value.toFixed(4) : value)));
  expect(rounded(replayedIn)).toEqual(rounded(drawnIn));
  expect(replayed.result).toMatchObject({ verdict: 'passed' });
  expect(replayed.result.replay).toBeUndefined();

  const shorter = await run(replay.replace(/^ +- \{at: .*(kill|pause|powerLoss):.*\n/gm, ''));
  expect(shorter.asked).toEqual(
    drawn.asked.filter((line) => !/ (kill|start|pause|resume|losePower|restorePower|unsyncedLost) /.test(line)),
  );
});

test('the replay keeps the other steps and the settings, and finds its topology from any directory', async () => {
  const text =
    `${HEAD}topology: ../conf\nconfig: {hadoop: {fs.permissions.umask-mode: 022, a.dir: "x: y"}}\n` +
    'steps: [&s {storm: {every: 1s, of: pause}, for: 5s}, {name: crash, kill: zk1}, *s,' +
    ' {storm: {every: 9h}, for: 1s}]\n' +
    'expect: [{event: BecameActive, after: crash, never: true}]\n';
  const drawn = await run(text, 3);
  const replay = parseDrill(drawn.result.replay ?? '', '/elsewhere/replay.yaml');
  expect(replay.topology).toEqual({ kind: 'named', name: '/conf' });
  expect(replay.overrides).toEqual(parseDrill(text, 'd.yaml').overrides);
  expect(replay.steps.map(({ action }) => action.does)).toEqual(['storm', 'kill', 'storm', 'wait']);
  expect(replay.steps[0]?.action).not.toEqual(replay.steps[2]?.action);
  expect((await run(drawn.result.replay ?? '')).asked).toEqual(drawn.asked);
});

test('a listed storm restarts a role that exits, and the exit fails the run unless the drill expects it', async () => {
  const storm = drillOf('{storm: {faults: [{at: 1s, pause: standby, for: 1s}]}, for: 5s}');
  const exiting = (text: string): Promise<Run> => {
    const arena = new FakeArena();
    arena.in(3000, () => arena.end('nn2', 1, 'a new kind of error'));
    return run(text, undefined, arena);
  };
  const { result, asked } = await exiting(storm);
  expect(asked.slice(0, 3)).toEqual(['1000 pause nn2', '2000 resume nn2', '3700 start nn2']);
  expect(result).toMatchObject({ verdict: 'failed', violations: [{ check: 'AbortJustified', atMs: 3000 }] });
  const expected = storm.replace(TAIL, 'expect: [{ends: $standby, reason: new kind, within: 5s}]');
  expect((await exiting(expected)).result.verdict).toBe('passed');
  expect((await exiting(drillOf('{wait: 5s}'))).result.verdict).toBe('passed');
});

test('a role that exits at every start does not keep the storm from ending', async () => {
  const arena = new FakeArena();
  const exit = (): void => arena.end('nn2', 1, 'a gap in the edit log');
  let starts = 0;
  arena.start = async () => void (++starts < 100 && exit());
  arena.in(500, exit);
  const { result } = await run(drillOf('{storm: {faults: [{at: 0, pause: zk1, for: 2s}]}, for: 1s}'), undefined, arena);
  // The exits at 0.5, 1.2 and 1.9 s are followed by a restart, and so are three after the last fault.
  expect(starts).toBe(6);
  expect(result).toMatchObject({ verdict: 'failed', violations: [{ check: 'AbortJustified' }] });
});

test('after a power loss, a live storm starts the roles that were running, even if they were starting', async () => {
  const affected = [
    { id: 'zkfc1', changed: true },
    { id: 'nn1', changed: false },
  ];
  const arena = Object.assign(new FakeArena(), { kind: 'live', losePower: async () => affected });
  const storm = { does: 'storm', everyMs: 1, longestMs: 200, kinds: [] } as const;
  const plan = [{ atMs: 0, injection: { type: 'power', machine: 'm1', forMs: 100 } }] as const;
  await arena.clock.until(runStorm({ arena, storm, plan, forMs: 200, onAction() {}, onStrike() {} }));
  expect(arena.asked).toEqual(['restorePower m1', 'start zkfc1']);
});

test.each([
  ['{every: 0}', '"every" must not be 0'],
  ['{of: kill, faults: [{at: 0, kill: nn1, for: 1s}]}', 'of and faults are mutually exclusive'],
  ['{faults: [{at: 6s, kill: nn1, for: 1s}]}', 'a fault begins after the end of its storm'],
  ['{faults: [{at: 0, kill: nn1}]}', 'for is missing'],
  ['{faults: [{at: 0, pause: nn1, losesUnsynced: true, for: 1s}]}', '"losesUnsynced" requires kill'],
])('storm: %s is refused', (storm, message) => {
  expect(() => parseDrill(drillOf(`{storm: ${storm}, for: 5s}`), 'd.yaml')).toThrow(message);
});
