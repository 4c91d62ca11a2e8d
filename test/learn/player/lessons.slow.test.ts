/** Every simulated lesson in the player: no text is cut, and stepping back restores the screen. */
import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { terminalText } from '../../../src/dashboard/terminal-text.js';
import { plainText } from '../../../src/dashboard/text.js';
import type { Lesson } from '../../../src/learn/format/lesson.js';
import { renderFrame } from '../../../src/learn/player/frame.js';
import { goTo } from '../../../src/learn/player/model.js';
import { branch } from '../../../src/learn/player/screen.js';
import type { PlayerState } from '../../../src/learn/player/state.js';
import { lessonLines } from '../../../src/learn/print/lesson.js';
import { openLesson, press, screenOf, simulatedIds, squeezed } from './driver.js';

const ROUNDS = Number(process.env.HALAB_WHAT_IF_ROUNDS ?? 1);

const pick = (items, number) => items[number % items.length];

function textsOf(slide, { closing }, language) {
  if (slide.kind === 'ending') return [closing.text[language], ...closing.commands];
  const texts = slide.kind === 'step' ? [slide.step.text] : [slide.question.prompt, ...slide.question.choices];
  return texts.map((text) => text[language]);
}

describe.each(simulatedIds.map((id, seed) => ({ id, seed })))('$id', ({ id, seed }) => {
  let lesson: Lesson;
  let start: PlayerState;
  beforeAll(async () => {
    ({ lesson, start } = await openLesson(id));
  });

  test.each(['en', 'zh'])('shows every text, the newest message and every node at 80x24 in %s', (language) => {
    const { slides, run } = start.track;
    let state = { ...start, language };
    for (const slide of slides) {
      const screen = screenOf(state);
      for (const text of textsOf(slide, run, language)) expect(squeezed(screen), screen).toContain(squeezed(text));
      for (const node of run.nodes) expect(screen).toMatch(new RegExp(`[┌├] ${node} `));
      const newest = slide.step.rows.at(-1);
      if (newest?.kind === 'message') expect(screen).toContain(newest.label);
      state = press(state, slide.kind === 'question' ? '1' : 'right');
    }
  });

  test('prints its narration in both languages, and in ASCII without unknown characters', () => {
    const { slides, run } = start.track;
    for (const language of ['en', 'zh']) {
      const printed = squeezed(lessonLines(run, language, 80).map(plainText).join(''));
      for (const slide of slides.filter(({ kind, step }) => kind !== 'step' || step.narrated))
        for (const text of textsOf(slide, run, language)) expect(printed).toContain(squeezed(text));
    }
    for (const line of lessonLines(run, 'en', 80))
      expect(terminalText(line, {}).split('?'), plainText(line)).toHaveLength(plainText(line).split('?').length);
  });

  test('stepping back through two random what-ifs restores every screen', { timeout: 120_000 * ROUNDS }, async () => {
    const intervention = fc.record({ kind: fc.nat(), target: fc.nat(), steps: fc.nat(6) });
    const walk = fc.property(fc.nat(), fc.tuple(intervention, intervention), async (position, interventions) => {
      let state = goTo(start, position % start.track.slides.length);
      const frames = [];
      for (const { kind, target, steps } of interventions) {
        frames.push(renderFrame(state));
        const open = press(state, 'w');
        const item = pick(open.menu.items, kind);
        state = await branch(lesson, open, item.targets ? pick(item.targets, target) : item);
        expect(screenOf(press(state, ']'))).toContain('✓ invariants hold');
        for (let left = steps; left > 0 && state.track.position < state.track.slides.length - 1; left--) {
          frames.push(renderFrame(state));
          state = press(state, 'right');
        }
      }
      expect(renderFrame(press(state, 'escape'))).toEqual(frames[0]);
      for (const frame of frames.toReversed()) {
        expect(renderFrame(state)).not.toEqual(frame);
        state = press(state, 'left');
        expect(renderFrame(state)).toEqual(frame);
      }
    });
    await fc.assert(walk, { seed, numRuns: ROUNDS, unbiased: true, endOnFailure: true });
  });
});
