/** Playing a lesson checks its assertions, so these tests fail when the code stops doing what a narration says. */
import stringWidth from 'string-width';
import { expect, test } from 'vitest';
import { PLAY_NAMES } from '../../../src/campaign/recipes/plays.js';
import { runLesson } from '../../../src/learn/engine/run.js';
import { findLesson, lessonSource } from '../../../src/learn/format/catalogue.js';
import { COURSE } from '../../../src/learn/format/course.js';
import { lessonNamed } from '../../../src/learn/player/course.js';
import { bundled, SIMULATED } from './lesson-fixture.js';

const HAN = /\p{Script=Han}/u;
/** Four lines of an 80-column terminal, after word wrapping. */
const MOST_COLUMNS = 280;
const lengths = new Map();

test.each(SIMULATED)('%s plays to its end in both languages', async (id) => {
  const lesson = await bundled(id);
  const run = await runLesson(lesson);
  lengths.set(id, run.steps.length);
  const questions = run.steps.flatMap(({ question }) => question?.prompt ?? []);
  expect(run.lesson).toMatchObject({ id, languages: ['en', 'zh'] });
  expect(run.steps.filter(({ narrated }) => narrated).map(({ text }) => text)).toEqual(
    lesson.steps.flatMap(({ say }) => say ?? []),
  );
  expect(questions).not.toEqual([]);
  for (const { en, zh } of [...run.steps.map(({ text }) => text), ...questions, run.closing.text]) {
    expect(en).not.toMatch(HAN);
    expect(zh).toMatch(HAN);
    for (const text of [en, zh]) expect(stringWidth(text), text).toBeLessThanOrEqual(MOST_COLUMNS);
  }
  expect(JSON.parse(JSON.stringify(run))).toEqual(run);
});

/** Users name lessons by number, and their saved progress counts steps. */
test('the released lessons keep their numbers, and have at least the steps that they had', async () => {
  const released = {
    znodes: 16,
    'sessions-watches': 15,
    'first-election': 16,
    'leader-crash': 13,
    broadcast: 14,
    quorum: 10,
    'sync-diff': 14,
    'sync-trunc': 12,
    'sync-snap': 10,
    locks: 14,
    journal: 19,
    zkfc: 16,
    fencing: 15,
    epochs: 14,
  };
  const numbered = [...Object.keys(released), 'build-it', 'zab', 'election-rounds'];
  expect(numbered.map((_, index) => lessonNamed(`${index + 1}`).id)).toEqual(numbered);
  for (const [id, steps] of Object.entries(released))
    expect(lengths.get(id) ?? (await runLesson(await bundled(id))).steps.length, id).toBeGreaterThanOrEqual(steps);
});

test('the course names every recipe', () => {
  const texts = COURSE.map((id) => lessonSource(findLesson(id).file)).join('');
  for (const name of PLAY_NAMES) expect(texts).toMatch(new RegExp(`(\`|halab recipe )${name}[\` \n]`));
});

test('a misspelled id gets a suggestion', () => {
  expect(() => findLesson('sync-dif')).toThrow('did you mean sync-diff?');
});
