/** The player's keys and screens. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import stringWidth from 'string-width';
import { expect, test } from 'vitest';
import { renderSvg } from '../../../src/dashboard/svg.js';
import { plainText } from '../../../src/dashboard/text.js';
import { renderFrame } from '../../../src/learn/player/frame.js';
import { BINDINGS } from '../../../src/learn/player/keys.js';
import { goTo, isAdvancing, update } from '../../../src/learn/player/model.js';
import { initialState, slideOf } from '../../../src/learn/player/state.js';
import { diagramHeader, rowLines } from '../../../src/learn/player/views/diagram.js';
import { openLesson, press, screenOf } from './driver.js';

const { start } = await openLesson('sync-trunc');
const { slides, run } = start.track;
const at = (matches) => goTo(start, slides.findIndex(matches));
const question = at(({ kind }) => kind === 'question');
const trunc = at(({ step }) => step.rows.at(-1)?.type === 'TRUNC');

test('the diagram shows direction and fate, and keeps its lifelines aligned beside Chinese', () => {
  const nodes = ['zk1', 'zk2', 'zk3'].map((id) => ({ id, role: '', status: id === 'zk3' ? 'down' : 'up' }));
  const canvas = { width: 36, language: 'zh', step: { nodes } };
  const rows = [
    { kind: 'message', from: 'zk1', to: 'zk2', label: 'ACK', fate: 'delivered' },
    { kind: 'message', from: 'zk2', to: 'zk1', label: 'COMMIT 0x5001', fate: 'delivered' },
    { kind: 'message', from: 'zk1', to: 'zk3', label: 'PING', fate: 'lost' },
    { kind: 'event', nodes: ['zk1'], label: { zh: '当选' } },
    { kind: 'fault', nodes: ['zk3'], label: { zh: '崩溃' } },
  ];
  const lines = [diagramHeader(canvas), ...rows.flatMap((row) => rowLines(canvas, row, false))];
  expect(lines.map((line) => plainText(line).trimEnd())).toEqual([
    'zk1             zk2             zk3',
    ' ├──── ACK ─────▶│               ┊',
    ' │ COMMIT 0x5001 │               ┊',
    ' │◀──────────────┤               ┊',
    ' ├╌╌╌╌╌╌╌╌ PING (丢失) ╌╌╌╌╌╌╌╌╌✕┊',
    ' ◆ 当选          │               ┊',
    ' │               │          崩溃 !',
  ]);
});

test('a question can be answered correctly, answered wrongly or skipped', () => {
  const { answer } = slideOf(question.track).question;
  const right = press(question, ...Array(answer).fill('down'), 'enter');
  const wrong = press(question, answer === 0 ? '2' : '1');
  expect(screenOf(right)).toContain('✓ Correct');
  expect(screenOf(wrong)).toContain('✕ Not quite');
  expect(screenOf(press(question, 'right'))).toContain('Answer: ');
  expect(screenOf(press(question, '9'))).toBe(screenOf(question));
  expect(screenOf(press(right, ']'))).toContain('Correct predictions: 1 of');
  expect(screenOf(press(wrong, ']'))).toContain('Correct predictions: 0 of');
  expect(screenOf(press(right, 'r', ']'))).not.toContain('Correct predictions');
});

test("playback draws a step's rows one at a time", () => {
  const position = slides.findIndex(({ step }, index) => index > 0 && step.rows.length > 2);
  let state = press(goTo(start, position - 1), 'space');
  const screens = new Set();
  for (; state.track.position === position; state = update(state, { type: 'tick' }).state) screens.add(screenOf(state));
  expect(screens.size).toBe(slides[position].step.rows.length);
});

test('playback waits at a question and continues after the answer', () => {
  let state = press(start, 'space');
  while (isAdvancing(state)) state = update(state, { type: 'tick' }).state;
  expect(state.track.position).toBe(question.track.position);
  expect(isAdvancing(press(state, '1'))).toBe(true);
  expect(isAdvancing(press(state, '1', 'space'))).toBe(false);
});

test("Enter shows a message's fields, and so does a click on an earlier message", () => {
  const page = /TRUNC · zk\d → zk\d[\s\S]*zxid +0x500000002/;
  expect(screenOf(press(trunc, 'enter'))).toMatch(page);
  expect(screenOf(press(trunc, 'enter', 'enter'))).toBe(screenOf(trunc));
  const later = press(trunc, 'right', 'right');
  const { hit } = renderFrame(later)
    .flat()
    .find(({ text, hit }) => hit?.select && text.includes('TRUNC 0x'));
  expect(screenOf(update(later, { type: 'click', hit }).state)).toMatch(page);
});

test('a violated invariant is reported', () => {
  const violated = { ...run, branchStep: 0, violations: [{ check: 'one-leader', message: 'two leaders' }] };
  const { state } = update(start, { type: 'branched', run: violated, label: { en: 'Crash zk1' } });
  expect(screenOf(state)).toContain('✕ invariant violations: 1 · Crash zk1');
});

test('a text that exceeds the screen can be read to its end, and its control characters are escaped', () => {
  const text = { en: `\u001b[2J${'word '.repeat(400)}finally` };
  const state = initialState({ ...run, steps: [{ ...run.steps[0], text }] }, start);
  expect(screenOf(state)).toContain('Press Enter to read the rest.');
  expect(screenOf(state)).not.toContain('\u001b');
  expect(screenOf(press(state, 'enter', 'pagedown', 'pagedown'))).toContain('finally');
});

test('after any keys, the frame fills a terminal of any size exactly', async () => {
  const keys = fc.array(fc.constantFrom(...Object.values(BINDINGS).flatMap((binding) => binding.keys)));
  const sizes = fc.record({ width: fc.integer({ min: 1, max: 160 }), height: fc.integer({ min: 1, max: 40 }) });
  const fills = fc.property(keys, sizes, fc.constantFrom('en', 'zh'), (pressed, size, language) => {
    const rows = screenOf(press({ ...trunc, size, language }, ...pressed)).split('\n');
    expect(rows.map((row) => stringWidth(row))).toEqual(Array(size.height).fill(size.width));
  });
  await fc.assert(fills, { seed: 1, numRuns: 60 });
});

test('the manual and the help page list every key', () => {
  const manual = readFileSync(new URL('../../../lab/guide/learn.md', import.meta.url), 'utf8');
  for (const { label, help } of Object.values(BINDINGS)) {
    expect(manual).toContain(`| \`${label}\` | ${help.en} |`);
    expect(screenOf(press(start, 'l', '?'))).toContain(help.zh);
  }
});

test("the README's picture is current (run this file with -u to regenerate it)", async () => {
  const { step, index } = slideOf(trunc.track);
  const answers = { [index]: step.question?.answer };
  const frame = renderFrame({ ...trunc, answers, size: { width: 110, height: 30 } });
  await expect(renderSvg(frame, 'halab learn sync-trunc')).toMatchFileSnapshot('../../../lab/images/lesson.svg');
});
