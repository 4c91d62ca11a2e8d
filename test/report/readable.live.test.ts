/** Every kind of HTML report in Chromium, on a phone and on paper. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { PHASES } from '../../src/account/failover.js';
import { explain } from '../../src/api/explain.js';
import { outageListOf } from '../../src/dashboard/outage-list.js';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { explanationHtml } from '../../src/explain/output/html.js';
import { parseBudget } from '../../src/predict/budget.js';
import { predictionHtml } from '../../src/predict/output/html.js';
import { predict } from '../../src/predict/predict.js';
import { outagesHtml } from '../../src/report/html-outages.js';
import { htmlReport } from '../../src/report/html.js';
import { chromium, launch, openHtml } from '../browser.js';
import { directoryWith } from '../predict/files.js';
import { hostile, killActive } from './samples.js';

const LOGS = join(import.meta.dirname, '../explain/fixtures/namenode-stalled/logs');

async function explained(wanted = /./): Promise<string> {
  const files = readdirSync(LOGS).filter((name) => wanted.test(name));
  return explanationHtml(await explain(files.map((name) => join(LOGS, name))));
}

const PAGES: Readonly<Record<string, () => string | Promise<string>>> = {
  'a run': () => htmlReport(killActive.result, killActive.entries),
  'a failed run': () => htmlReport(hostile.result, hostile.entries),
  'explain': () => explained(),
  'outages': () => {
    const source = new ReplaySource({ ...killActive, notes: [] });
    source.seek(Infinity);
    return outagesHtml('lab', outageListOf(source.scene()));
  },
  'predict': async () => {
    const sample = { totalMs: 45_000, outageMs: 45_000, limitMs: 300_000, phases: { detect: 45_000 } };
    const begin = () => ({ run: async () => ({ sample }), end: () => {} });
    const options = { env: {}, failures: ['active-frozen', 'host-dark'], runs: 1, seed: 1, threads: 1, begin };
    return predictionHtml(await predict({ ...options, source: directoryWith({}), budget: parseBudget(['30s']) }));
  },
};

/** Words that are split between lines although they are short, and what reaches beyond the page. */
const DEFECTS = `(() => {
  const defects = [];
  const width = document.documentElement.clientWidth;
  const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
  for (let node; (node = walker.nextNode()); ) {
    if (node.parentElement.closest('svg') || !node.parentElement.checkVisibility()) continue;
    for (const { 0: word, index } of node.data.matchAll(/[^\\s-]+/g)) {
      const range = new Range();
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      const boxes = [...range.getClientRects()];
      if (/^[\\w.:]{1,16}$/.test(word) && new Set(boxes.map(({ top }) => top)).size > 1) defects.push('split: ' + word);
      if (boxes.some(({ right }) => right > width + 1)) defects.push('cut off: ' + word);
    }
  }
  return document.documentElement.scrollWidth > width ? [...defects, 'the page scrolls'] : defects;
})()`;

/** The labels in the picture of the last failover, and those that overlap a label or another phase's line. */
const PHASE_LABELS = `(() => {
  const spans = [...[...document.querySelectorAll('.spans')].at(-1).children];
  const boxOf = (span, name) => span.querySelector(name)?.getBBox();
  const touch = (a, b) => a && b && a.x < b.x + b.width && b.x < a.x + a.width &&
    a.y + 2.5 < b.y + b.height && b.y + 2.5 < a.y + a.height;
  const labelOf = (span) => span.querySelector('text')?.textContent;
  const crossed = spans.filter((span) => spans.some((other) =>
    other !== span && ['text', 'line'].some((name) => touch(boxOf(span, 'text'), boxOf(other, name)))));
  return { labels: spans.map(labelOf), crossed: crossed.map(labelOf) };
})()`;

describe.skipIf(chromium === undefined)('in Chromium (skipped where it is not installed)', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch();
    return () => browser.close();
  });

  async function show(html: string, width: number, media: 'screen' | 'print' = 'screen'): Promise<Page> {
    const page = await openHtml(browser, html, { viewport: { width, height: 844 } });
    onTestFinished(() => page.close());
    await page.emulateMedia({ media });
    return page;
  }
  /** A4 with margins of 2 cm. */
  const printed = (html: string): Promise<Page> => show(html, 642, 'print');

  test.each(Object.entries(PAGES))('%s: no word is split or cut off, on a phone or on paper', async (_, render) => {
    const html = await render();
    expect.soft(await (await show(html, 390)).evaluate(DEFECTS)).toEqual([]);
    const paper = await printed(html);
    expect.soft(await paper.evaluate(DEFECTS)).toEqual([]);
    const clipped = `[...document.querySelectorAll('figure, .scroll')].filter((it) => it.scrollWidth > it.clientWidth)`;
    expect.soft(await paper.evaluate(`${clipped}.length`)).toBe(0);
  });

  test.each([
    ['at the end', [65_000, 38, 221, 900, 300, 400, 20]],
    ['at the start', [1, 0, 2, 3, 0, 5, 60_000]],
    ['at both ends', [5, 5, 5, 60_000, 5, 0, 5]],
    ['throughout', [900, 1000, 1100, 1000, 900, 1000, 1100]],
    ['between two long ones', [30_000, 10, 10, 10, 10, 10, 9000]],
  ])('every phase has a label, with short phases %s', async (_, lengths) => {
    const phases = Object.fromEntries(PHASES.map((phase, index) => [phase, lengths[index]]));
    const totalMs = lengths.reduce((a, b) => a + b);
    const failovers = [{ ...killActive.result.failovers[0], beganMs: 0, times: { totalMs, phases } }];
    const page = await show(htmlReport({ ...killActive.result, durationMs: totalMs, failovers }, []), 1280);
    expect(await page.evaluate(PHASE_LABELS)).toEqual({
      labels: PHASES.map(() => expect.stringMatching(/^[a-z ]+ [\d.]+ m?s$/)),
      crossed: [],
    });
  });

  test('phases that the logs cannot tell apart share a label', async () => {
    const page = await show(await explained(/zkfc-m2|namenode/), 1280);
    const { labels } = await page.evaluate<{ labels: string[] }>(PHASE_LABELS);
    expect(labels.join()).toMatch(/^detect \+ expire[a-z +]* [\d.]+ s,.*fence .*,recover .*,catch up /);
  });

  test('a printout has the colours of the legend', async () => {
    const page = await printed(await explained());
    const keys = `[...document.querySelectorAll('.legend li')].map((key) => getComputedStyle(key, '::before'))`;
    expect(await page.evaluate(`${keys}.map((style) => style.printColorAdjust)`)).toEqual(Array(5).fill('exact'));
  });

  test('a printout has the lines of the merged log, which the screen folds', async () => {
    const html = await explained();
    const lines = `[...new Set([...document.querySelectorAll('details pre')].map((pre) => pre.checkVisibility()))]`;
    expect(await (await show(html, 1280)).evaluate(lines)).toEqual([false]);
    expect(await (await printed(html)).evaluate(lines)).toEqual([true]);
  });

  test('a printout says how many of the events it has', async () => {
    const page = await printed(htmlReport(killActive.result, killActive.entries));
    expect(await page.locator('.filter :visible').allInnerTexts()).toEqual([expect.stringMatching(/^\d+ of \d+$/)]);
  });
});
