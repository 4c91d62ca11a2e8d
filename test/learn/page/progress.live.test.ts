/** The course page keeps a reader's answers and places, in headless Chromium. */
import type { Browser, Page } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { runLesson } from '../../../src/learn/engine/run.js';
import { findLesson, loadLesson } from '../../../src/learn/format/catalogue.js';
import { coursePage } from '../../../src/learn/page/page.js';
import { chromium, consoleOf, launch, openHtml } from '../../browser.js';
import { DESKTOP, follow, go, press, shows, textOf } from './browsing.js';

const course = await coursePage(
  ['sync-trunc', 'build-it'].map((id) => findLesson(id)),
  'en',
);
const { steps } = await runLesson(await loadLesson(findLesson('sync-trunc')));
const questions = steps.flatMap(({ question }, index) => (question ? { ...question, index } : []));

describe.skipIf(chromium === undefined)('in a browser', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch();
    return () => browser.close();
  });

  async function show(fragment: string): Promise<Page> {
    const page = await openHtml(browser, course, DESKTOP, fragment);
    onTestFinished(() => page.close());
    return page;
  }

  async function reopen(page: Page, id: string): Promise<void> {
    await follow(page, 'header a');
    await follow(page, `.lessons [href="#${id}"]`);
  }

  /** The question precedes the step at `index`. */
  async function answer(page: Page, { index, answer: right }: (typeof questions)[number]): Promise<void> {
    await go(page, `sync-trunc/${index}`);
    await press(page, 'ArrowRight', String(right + 1));
  }

  test('answers count across a reload and the list, until the lesson is restarted', async () => {
    const page = await show('#sync-trunc');
    for (const question of questions) {
      await answer(page, question);
      await page.reload();
      expect(await textOf(page, '.narration h2')).toMatch(/^✓ Correct/);
      await reopen(page, 'sync-trunc');
    }
    await press(page, 'End');
    expect(await textOf(page, '.narration h2')).toContain('Correct predictions: 2 of 2');
    await press(page, 'r');
    await page.reload();
    await press(page, 'End');
    expect(await textOf(page, '.narration h2')).toBe('✓ Lesson complete');
    expect(await consoleOf(page)).toEqual([]);
  });

  test('a step, a question and the ending are shown again, but a link to a step opens that step', async () => {
    const page = await show(`#sync-trunc/${questions[0].index}`);
    for (const [keys, kind] of [
      [[], 'step'],
      [['ArrowRight'], 'question'],
      [['End'], 'ending'],
    ] as const) {
      await press(page, ...keys);
      const before = await textOf(page, `main:has(.narration.${kind})`);
      expect(before).not.toBe('');
      await reopen(page, 'sync-trunc');
      expect(await textOf(page, 'main')).toBe(before);
      await page.reload();
      expect(await textOf(page, 'main')).toBe(before);
    }
    await go(page, 'sync-trunc/3');
    await press(page, 'w', 'Enter', 'Tab', 'Enter');
    await shows(page, '.branch', /^What if/);
    await press(page, 'End');
    await follow(page, 'header a');
    expect(await textOf(page, '.lessons')).toContain(`step 3/${steps.length}`);
  });

  test("a live lesson's guide is shown again at the section that was being read", async () => {
    const page = await show('#build-it');
    const top = () => page.evaluate(`document.querySelectorAll('.guide section')[3].getBoundingClientRect().top`);
    await page.evaluate(`new Promise((done) => {
      addEventListener('scroll', () => done());
      document.querySelectorAll('.guide section')[3].scrollIntoView();
    })`);
    const before = await top();
    await reopen(page, 'build-it');
    expect(await top()).toBe(before);
    await page.reload();
    expect(await top()).toBe(before);
    await press(page, 'l');
    expect(await top()).toBeCloseTo(before, -1);
  });

  test('a change of language keeps the place on the home page', async () => {
    const page = await show('#/lessons');
    await page.evaluate('scrollTo(0, 700)');
    await press(page, 'l');
    expect(await page.evaluate('scrollY')).toBe(700);
  });

  test('what earlier releases stored is read, and damaged or outdated progress is not', async () => {
    const page = await show('#sync-trunc');
    await answer(page, questions[0]);
    const key = 'halab-learn-1:progress:sync-trunc';
    const stored: string = await page.evaluate(`localStorage.getItem('${key}')`);
    expect(stored).toContain(JSON.stringify(questions[0].prompt.en));
    const reworded = stored.replace(JSON.stringify(questions[0].prompt.en), '"Another question?"');
    const shorter = JSON.stringify({ ...JSON.parse(reworded), steps: steps.length - 1 });
    for (const value of [shorter, '{', 'null', `{"steps":${steps.length},"place":"999","answers":{"7":null}}`]) {
      await go(page, '/lessons');
      await page.evaluate((pair) => localStorage.setItem(...pair), [key, value] as const);
      await follow(page, '.lessons [href="#sync-trunc"]');
      expect(await textOf(page, '.timeline'), value).toContain('step 1/');
      await press(page, 'End');
      expect(await textOf(page, '.narration h2'), value).toBe('✓ Lesson complete');
    }
    await go(page, '/lessons');
    await page.evaluate(`localStorage.clear();
      localStorage.setItem('halab-learn-1:language', 'zh');
      localStorage.setItem('halab-learn-1:completed:sync-trunc', 'yes');`);
    await page.reload();
    expect(await textOf(page, '.lessons')).toContain('sync-trunc ✓ 已完成');
    expect(await consoleOf(page)).toEqual([]);
  });

  test('without local storage, the place lasts for the visit', async () => {
    const page = await show('#sync-trunc');
    await page.evaluate(`Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); }; 0`);
    await press(page, 'ArrowRight', 'ArrowRight');
    await reopen(page, 'sync-trunc');
    expect(await textOf(page, '.timeline')).toContain('step 3/');
  });

  test('a step that is taken just after a click on a link does not undo the click', async () => {
    const page = await show('#sync-trunc/2');
    // Playback's timer can fire between the click and its hashchange event.
    await page.evaluate(`new Promise((done) => {
      onhashchange = () => done();
      for (const css of ['header a', '[name=forward]']) document.querySelector(css).click();
    })`);
    expect(await page.evaluate('location.hash')).toBe('#/lessons');
    expect(await textOf(page, '.lessons')).toContain('sync-trunc');
  });
});
