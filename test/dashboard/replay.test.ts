/** A recorded run at any of its moments, forwards and backwards. */
import { expect, test } from 'vitest';
import { durationText } from '../../src/base/duration.js';
import { renderFrame } from '../../src/dashboard/frame.js';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { initialState, VIEWS } from '../../src/dashboard/state.js';
import { renderAnimation, renderSvg } from '../../src/dashboard/svg.js';
import { lineWidth, plainText, span } from '../../src/dashboard/text.js';
import { hostile, killActive, killActiveSim, storm } from '../report/samples.js';

const frameOf = (source, width = 80, height = 24, view = 'Overview') =>
  renderFrame({ ...initialState(source.scene(), { width, height }), view });
const textOf = (source) => frameOf(source).map(plainText).join('\n');

test('shows the failover with the figure that halab show prints', () => {
  const source = new ReplaySource(killActive);
  expect(textOf(source)).toContain('● nn2 ACTIVE');
  source.play('end');
  expect(textOf(source)).toContain('● nn1 ACTIVE');
  expect(textOf(source)).toContain(
    `Failover nn2 → nn1   ${durationText(killActive.result.failovers[0].times.totalMs)}`,
  );
});

test('shows the outage that halab show prints', () => {
  for (const recorded of [killActive, killActiveSim]) {
    const client = { ...recorded.result.client, longestOutageAtMs: 0, longestOutageMs: 9870 };
    const source = new ReplaySource({ ...recorded, result: { ...recorded.result, client } });
    source.play('end');
    expect(textOf(source)).toContain('writer waited 9.87 s');
  }
});

test('the recording of a watched cluster has neither a drill verdict nor phases', () => {
  const source = new ReplaySource({
    ...killActive,
    result: { ...killActive.result, drill: 'watch-prod', plan: undefined },
  });
  source.play('end');
  expect(textOf(source)).toMatch(/Failover nn2 → nn1 +about \d s/);
  expect(textOf(source)).not.toMatch(/drill PASSED|›/);
});

test('an animation stores a line once and moves it', () => {
  const frames = ['ab', 'bc'].map((rows, index) => ({
    atMs: index * 250,
    lines: [...rows].map((text) => [span(text)]),
  }));
  const tracks = renderAnimation(frames, 1000, '').matchAll(/>(\w)<.*keyTimes="(.*)" values="(.*)"/g);
  expect([...tracks].map((match) => match.slice(1).join(' '))).toEqual([
    'a 0;0.2500 0,0;0,-90',
    'b 0;0.2500 0,18;0,0',
    'c 0;0.2500 0,-90;0,18',
  ]);
});

test('stepping backwards gives the same screens as stepping forwards', () => {
  const source = new ReplaySource(storm);
  const steps = (play) =>
    Array.from({ length: 25 }, () => {
      source.play(play);
      return textOf(source);
    });
  const forwards = steps('forward');
  expect(new Set(forwards).size).toBeGreaterThan(10);
  source.play('forward');
  expect(steps('back').reverse()).toEqual(forwards);
});

test('every view fills any size exactly, and user text stays text', () => {
  for (const recorded of [killActive, storm, hostile]) {
    const source = new ReplaySource(recorded);
    source.play('end');
    for (const view of VIEWS)
      for (const [width, height] of [
        [1, 1],
        [20, 5],
        [60, 15],
        [80, 24],
        [200, 50],
      ]) {
        const frame = frameOf(source, width, height, view);
        expect(frame.map(lineWidth)).toEqual(Array(height).fill(width));
        expect(frame.map(plainText).join('')).not.toMatch(/\p{Cc}/u);
      }
    expect(renderSvg(frameOf(source), '<script>')).not.toContain('<script');
  }
});

test('an incident from the logs of one host makes no claim about the other hosts', () => {
  const { startedAtMs } = killActive.result;
  const hosts = [{ name: 'namenode-01.rack-12.hadoop.example.com', roles: [{ id: 'nn1', kind: 'namenode' }] }];
  const source = new ReplaySource({
    result: { ...killActive.result, source: 'logs', title: 'nn1 stalled.', hosts, client: undefined, failovers: [] },
    entries: ['active', 'silent'].map((state, at) => ({
      kind: 'state',
      role: 'nn1',
      state,
      detail: '',
      wallMs: startedAtMs + at,
    })),
  });
  source.play('end');
  expect(textOf(source)).toMatch(
    /from logs.*\n.*unknown: logs[\s\S]*: nn1 stopped answering[\s\S]*Incident +nn1 stalled/,
  );
  expect(textOf(source)).not.toMatch(/No NameNode|No failover|drill |writes/);
  expect(plainText(frameOf(source, 80, 24, 'Journal')[3])).toContain('include no JournalNode');
});

test.each([
  [{ state: 'unfinished' }, {}, 'gone'],
  [{}, { interrupted: true }, 'gone'],
  [{}, {}, 'broken'],
])('the replay of a broken run with %j and %j ends as %s', (recording, result, verdict) => {
  const source = new ReplaySource({
    ...killActive,
    ...recording,
    result: { ...killActive.result, verdict: 'broken', ...result },
  });
  source.play('end');
  expect(source.scene().drill.verdict).toBe(verdict);
});
