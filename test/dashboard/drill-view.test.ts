import { describe, expect, test } from 'vitest';
import { drillLines, drillViewOf, stepsOf, type DrillView } from '../../src/dashboard/drill-view.js';
import { lineWidth, plainText } from '../../src/dashboard/text.js';
import type { RunFile } from '../../src/recorder/run-file.js';
import { sampleMeta, summary } from '../recorder/sample.js';

const plan = ['cut m1', 'wait 5 s', 'kill active', 'heal'];
const step = (index: number, phase: 'begun' | 'done' | 'failed', text = plan[index]!) => ({ index, phase, text });
const view = (more: Partial<DrillView> = {}): DrillView => ({
  title: 'The host goes dark',
  steps: stepsOf(plan, [step(0, 'done'), step(1, 'begun', 'wait 5 s, then go on')]),
  verdict: undefined,
  ...more,
});
const text = (drill: DrillView, rows: number, width = 60): string[] =>
  drillLines(drill, width, rows).map((line) => plainText(line).trimEnd());

const file: RunFile = {
  format: 1,
  id: '20261125-160000-kill-active',
  recordedAtMs: 0,
  meta: { ...sampleMeta, plan },
  writer: { pid: 1 },
  progress: { steps: [{ ...step(0, 'begun'), wallMs: 1 }], faults: [] },
};

describe('a drill on the screen', () => {
  test('its steps: done, going on, to come', () => {
    expect(text(view(), 5)).toEqual([
      'drill step 2 of 4  The host goes dark',
      ' + cut m1',
      ' > wait 5 s, then go on',
      ' . kill active',
      ' . heal',
    ]);
  });

  test('with less room: those around the one that goes on; with one line, that one', () => {
    expect(text(view(), 3)).toEqual(['drill step 2 of 4  The host goes dark', ' + cut m1', ' > wait 5 s, then go on']);
    expect(text(view(), 1, 70)).toEqual(['drill step 2 of 4  The host goes dark: wait 5 s, then go on']);
    expect(text(view(), 0)).toEqual([]);
    for (const rows of [1, 2, 3, 9]) for (const line of drillLines(view(), 20, rows)) expect(lineWidth(line)).toBe(20);
  });

  test('its verdict; a process that ended before its run', () => {
    expect(text(view({ verdict: 'passed' }), 1)).toEqual(['drill PASSED  The host goes dark']);
    expect(drillViewOf(file, true)).toMatchObject({ verdict: undefined, steps: { length: 4 } });
    expect(drillViewOf(file, false).verdict).toBe('gone');
    expect(drillViewOf({ ...file, result: summary(file.id, 'failed') }, false).verdict).toBe('failed');
    expect(text(drillViewOf({ ...file, progress: { steps: [], faults: [] }, meta: sampleMeta }, true), 1)).toEqual([
      'drill starting  The active NameNode is killed',
    ]);
  });
});
