/** The course page in headless Chromium. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { parseDocument, visit } from 'yaml';
import { runLesson } from '../../../src/learn/engine/run.js';
import { whatIfChoices, withWhatIf } from '../../../src/learn/engine/what-if.js';
import { findLesson, listLessons, loadLesson } from '../../../src/learn/format/catalogue.js';
import { coursePage } from '../../../src/learn/page/page.js';
import { rowTitle } from '../../../src/learn/player/labels.js';
import { chromium, consoleOf, launch, openHtml } from '../../browser.js';
import { DESKTOP, go, PHONE, press, shows, textOf } from './browsing.js';
import { playgroundTests } from './playground.js';

const course = await coursePage(listLessons(), 'en');

describe.skipIf(chromium === undefined)('in a browser', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch();
    return () => browser.close();
  });

  /** The page is closed after the test, because its playground would keep running. */
  async function show(look, fragment = '', html = course) {
    const page = await openHtml(browser, html, look, fragment);
    onTestFinished(() => page.close());
    return page;
  }

  describe('the playground', () => playgroundTests(show));

  test('a lesson by keyboard and mouse', async () => {
    const page = await show(DESKTOP);
    await press(page, 'Tab', 'Enter');
    await shows(page, 'h1:focus', 'step by step');
    await shows(page, '.lessons', /^0 · failover.*1 · znodes/s);
    await press(page, 'Tab', 'Enter');
    await shows(page, 'h1', listLessons()[0].title.en);
    await go(page, 'sync-trunc');
    const first = await textOf(page, 'main');
    const step = `document.querySelector('[name=forward]').click(); document.getAnimations().length`;
    expect(await page.evaluate(step)).toBeGreaterThan(0);
    await page.keyboard.press('ArrowLeft');
    expect(await textOf(page, 'main')).toBe(first);
    for (const name of ['speed', 'speed', 'play']) await page.click(`[name=${name}]`);
    await shows(page, '.narration', /^Predict/);
    await page.click('[name=play]');
    await page.click('.choices button');
    await shows(page, '.narration', /^(✓ Correct|✕ Not quite)/);
    await page.keyboard.press('Enter');
    await shows(page, 'dialog[open]', /zk\d/);
    await press(page, 'Escape', 'End');
    await shows(page, '.narration', /Lesson complete · Correct predictions: [01] of/);
    await page.keyboard.press('Enter');
    await shows(page, 'h1', findLesson('sync-snap').title.en);
    await page.click('header a');
    await shows(page, 'main', /sync-trunc ✓ completed/);
    expect(await consoleOf(page)).toEqual([]);
    expect(await page.evaluate(`performance.getEntriesByType('resource').length`)).toBe(0);
  });

  test('a phone breaks no command inside an option', async () => {
    const page = await show(PHONE);
    await go(page, 'failover');
    const linesOfOption = `(() => {
      const walker = document.createTreeWalker(document.querySelector('section pre'), NodeFilter.SHOW_TEXT);
      while (!walker.nextNode().data.includes('-getAll'));
      const range = new Range();
      range.setStart(walker.currentNode, walker.currentNode.data.indexOf('-getAll'));
      range.setEnd(walker.currentNode, walker.currentNode.length);
      return range.getClientRects().length;
    })()`;
    expect(await page.evaluate(linesOfOption)).toBe(1);
  });

  test("every lesson's diagram and controls fit a phone, in both languages", async () => {
    const page = await show(PHONE);
    const outside = `[...document.querySelectorAll('svg text, button, pre, p')].filter((each) => {
      const { left, right, bottom } = each.getBoundingClientRect();
      return left < 0 || right > innerWidth || (each.matches('.controls *') && bottom > innerHeight);
    }).map((each) => each.textContent)`;
    for (const { id, kind } of listLessons()) {
      await go(page, id);
      await page.keyboard.press('End');
      const ofGuide = id === 'repair' ? ['Your task', '你的任务'] : ['Common mistakes', '常见错误'];
      for (const expected of kind === 'live' ? ofGuide : ['Lesson complete', '本课结束']) {
        expect(await textOf(page, 'main')).toContain(expected);
        expect(await page.evaluate(outside), id).toEqual([]);
        await page.keyboard.press('l');
      }
    }
    expect(await consoleOf(page)).toEqual([]);
  });

  test("every simulated lesson offers the engine's what-ifs, which end as they do in Node", async () => {
    const page = await show(DESKTOP);
    const labels = page.locator('dialog[open] .choices button');
    const lessons = listLessons().filter(({ kind }) => kind !== 'live');
    for (const [index, info] of lessons.entries()) {
      const lesson = await loadLesson(info);
      const run = await runLesson(lesson);
      const step = Math.floor(run.steps.length / 2);
      const choices = whatIfChoices(run, step);
      await go(page, `${info.id}/${step + 1}`);
      await page.keyboard.press('w');
      const offered = await labels.allTextContents();
      expect(offered.toSorted()).toEqual(choices.map(({ label }) => label.en).toSorted());

      // The lessons take turns at the kinds of what-if.
      const kinds = [...new Set(choices.map(({ whatIf }) => whatIf.type))];
      const { whatIf, label } = choices.find((each) => each.whatIf.type === kinds[index % kinds.length]);
      // The button may be in a collapsed group.
      await labels.nth(offered.indexOf(label.en)).dispatchEvent('click');
      const { steps } = await runLesson(lesson, withWhatIf(run, whatIf));
      await shows(page, '.branch', label.en);
      await page.keyboard.press('End');
      expect(await textOf(page, '.narration p'), info.id).toBe(steps.at(-1).text.en.replaceAll('`', ''));
      expect(await textOf(page, '.timeline')).toContain(`step ${steps.length}/${steps.length}`);
      expect(await page.locator('.row title').allTextContents()).toEqual(
        steps.flatMap(({ rows }) => rows.map((row) => rowTitle(row, 'en'))),
      );
    }
    expect(await consoleOf(page)).toEqual([]);
  });

  test('what-ifs stack, and are undone by stepping back or by Esc', async () => {
    const page = await show(DESKTOP);
    await go(page, 'broadcast');
    const before = await textOf(page, 'main');
    await press(page, 'w', 'Enter', 'Tab', 'Enter');
    await shows(page, '.branch', /^What if: /);
    const first = await textOf(page, 'main');
    await press(page, 'w', 'Enter', 'Tab', 'Tab', 'Enter');
    await shows(page, '.branch', /^What if \(2\): /);
    await page.keyboard.press('ArrowLeft');
    expect(await textOf(page, 'main')).toBe(first);
    await press(page, 'End', 'Escape');
    expect(await textOf(page, 'main')).toBe(before);
  });

  test("markup in a teacher's lesson stays text", async () => {
    const markup = '</script><!--<i>&amp;</i>';
    const lesson = parseDocument(readFileSync(findLesson('sync-diff').file, 'utf8'));
    visit(lesson, { Map: (_, map) => void (map.has('en') && map.set('en', markup)) });
    const file = join(mkdtempSync(join(tmpdir(), 'halab-learn-')), 'mine.yaml');
    writeFileSync(file, String(lesson));
    const page = await show(DESKTOP, '', await coursePage([findLesson(file)], 'en'));
    await page.click('.lessons a');
    await shows(page, '.narration', markup);
    expect(await textOf(page, 'h1')).toBe(markup);
    expect(await consoleOf(page)).toEqual([]);
  });
});
