/** The playground's controls do what they show, and report it where it can be read. In headless Chromium. */
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { findLesson } from '../../../src/learn/format/catalogue.js';
import { coursePage } from '../../../src/learn/page/page.js';
import { chromium, launch, openHtml } from '../../browser.js';
import { choose, click, DESKTOP, go, PHONE, POLL, press, settled, shows, textOf } from './browsing.js';

const course = await coursePage([findLesson('sync-trunc')], 'en');
const PAUSED = '#playground?version=2&seed=1&at=2000';

/** The point of the screen at that share of a link's line. */
const pointOn = (page: Page, id: string, part: number) =>
  page.locator(`[data-id=${id}] .wire`).evaluate((wire: SVGPathElement, share) => {
    const { x, y } = wire.getPointAtLength(wire.getTotalLength() * share).matrixTransform(wire.getScreenCTM());
    return [x, y] as const;
  }, part);

/** Whether all of the result's text is on the screen, and none of it is cut off or covered. */
const isResultReadable = (page: Page) =>
  page.locator('.result').evaluate((result) => {
    const range = document.createRange();
    range.selectNodeContents(result);
    const { left, top, right, bottom } = range.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) => result.contains(document.elementFromPoint((left + right) / 2, y)));
  });

const stateOf = (page: Page) =>
  Promise.all(['.actions', '.clock', '.digest', '.picture'].map((selector) => textOf(page, selector)));

describe.skipIf(chromium === undefined)('in a browser', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch();
    return () => browser.close();
  });

  async function open(fragment: string, look: BrowserContextOptions = DESKTOP): Promise<Page> {
    const page = await openHtml(
      browser,
      course,
      { ...look, permissions: ['clipboard-read', 'clipboard-write'] },
      fragment,
    );
    onTestFinished(() => page.close());
    await settled(page);
    return page;
  }

  test.for([
    ['a desktop', DESKTOP],
    ['a phone', PHONE],
  ] as const)('on %s, a click cuts the link that is seen there, and a second one repairs it', async ([, look]) => {
    const page = await open(PAUSED, look);
    await page.locator('.picture').scrollIntoViewIfNeeded();
    const hovered = () => expect.poll(() => page.getAttribute('.link:hover', 'data-id'), POLL);
    // The first three cross a fainter link there. The last is faint, and a stronger one starts beside it.
    const session = await page.getAttribute('.link.session', 'data-id');
    for (const [id, part] of [
      ['nn1-jn2', 0.5],
      ['nn1-jn3', 0.25],
      [session, 0.5],
      ['nn2-jn1', 0.8],
    ] as const) {
      const point = await pointOn(page, id, part);
      for (const cut of [[id], []]) {
        await page.mouse.click(...point);
        await settled(page);
        const ids = () => page.locator('.link.bad').evaluateAll((links) => links.map((link) => link.dataset.id));
        expect(await ids()).toEqual(cut);
      }
      await hovered().toBe(id);
    }
    await page.mouse.move(...(await pointOn(page, 'nn1-jn2', 0.5)));
    await press(page, 'l', 'l');
    await hovered().toBe('nn1-jn2');
  });

  test('a click on a countdown does not cut the link behind it', async () => {
    const page = await open('#playground?version=2&do=2000+pause+active&at=5000');
    const { x, y, width, height } = await page.locator('.countdown .frame').boundingBox();
    const before = await stateOf(page);
    for (let left = x + 4; left < x + width; left += 12) await page.mouse.click(left, y + height / 2);
    await settled(page);
    expect(await stateOf(page)).toEqual(before);
  });

  test("a refused action changes nothing, and is explained in the page's language", async () => {
    const page = await open('#playground?version=2&do=2000+kill+nn1&do=2000+kill+zk-leader&do=3000+heal&at=2010');
    const before = await stateOf(page);
    for (const [name, en, zh] of [
      ['kill', 'No NameNode answers as the active one.', '没有 NameNode 以活动状态应答。'],
      ['isolate', 'No NameNode answers as the active one.', '没有 NameNode 以活动状态应答。'],
      ['killLeader', 'No ZooKeeper server answers as the leader.', '没有 ZooKeeper 服务器以 leader 身份应答。'],
      ['failover', 'A graceful failover needs', '优雅故障转移需要'],
    ]) {
      await click(page, `[name=${name}]`);
      expect(await stateOf(page), name).toEqual(before);
      for (const text of [en, zh]) {
        expect(await textOf(page, '.result')).toContain(text);
        expect(await isResultReadable(page), text).toBe(true);
        await press(page, 'l');
      }
    }
    // This one is refused only when it is performed.
    await page.fill('[name=command]', 'kill nn1');
    await click(page, '[name=run]');
    await shows(page, '.screen', 'nn1: not running');
    await expect.poll(() => stateOf(page), POLL).toEqual(before);
  });

  test.for([
    ['a desktop', { viewport: { width: 1280, height: 600 } }],
    ['a phone', PHONE],
  ] as const)('on %s, a result can be read from wherever its control is', async ([, look]) => {
    const page = await open('#playground?version=2&do=2000+net+cut+zkfc1+zkfc2&at=2500', look);
    await page.locator('[name=link]').evaluate((link) => link.scrollIntoView({ block: 'center' }));
    await page.click('[name=link]');
    await shows(page, '.result', 'is copied');
    expect(await isResultReadable(page)).toBe(true);
    // Hadoop's own message takes several lines.
    await choose(page, 'speed', Infinity);
    await page.click('[name=failover]');
    await page.click('[name=toggle]');
    await shows(page, '.result', /^✕.*haadmin -failover nn1 nn2/s);
    expect(await isResultReadable(page)).toBe(true);
  });

  test('a copied link has the same fingerprint, however time was stopped', async () => {
    const [page, other] = [await open(PAUSED), await open(PAUSED)];
    const playAndPause = async () => {
      const before = await textOf(page, '.clock');
      await click(page, '[name=toggle]');
      await expect.poll(() => textOf(page, '.clock'), POLL).not.toBe(before);
      await click(page, '[name=toggle]');
    };
    for (const stop of [
      () => click(page, '[name=kill]', '[name=skip]'),
      () => click(page, '[name=back]'),
      () => click(page, '[name=forward]'),
      playAndPause,
    ]) {
      await page.bringToFront();
      await stop();
      await page.click('[name=link]');
      await shows(page, '.result', 'is copied');
      const link: string = await page.evaluate('navigator.clipboard.readText()');
      await go(other, new URL(link).hash);
      await settled(other);
      expect(await stateOf(other), link).toEqual(await stateOf(page));
    }
  });

  test('a click on a lesson is followed even if the address is due for an update', async () => {
    const page = await open(PAUSED);
    await page.evaluate(`{
      const { setTimeout } = window;
      window.due = [];
      window.setTimeout = (run, ms) => (ms > 0 ? due.push(run) : setTimeout(run));
    }; 0`);
    await click(page, '[name=toggle]');
    await expect.poll(() => page.evaluate('due.length'), POLL).toBeGreaterThan(0);
    // The timers fire between the click and its hashchange event.
    await page.evaluate(`new Promise((done) => {
      onhashchange = () => done();
      document.querySelector('.lessons a').click();
      for (const run of due) run();
    })`);
    expect(await page.evaluate('location.hash')).toMatch(/^#sync-trunc/);
    expect(await textOf(page, 'header h1')).toBe(findLesson('sync-trunc').title.en);
  });

  test('the panel names a frozen ZooKeeper leader beside a kill, and the epoch of a resumed active', async () => {
    const page = await open('#playground?version=2&do=2000+pause+zk-leader&do=2100+kill+nn1&at=6000');
    expect(await textOf(page, '.phases')).toMatch(/nn1 was killed.*Delay zk\d/);
    await go(
      page,
      '#playground?version=2&checkTimeout=2000&dumpTimeout=0&do=2000+pause+nn1&do=15000+resume+nn1&at=20000',
    );
    await settled(page);
    expect(await textOf(page, '[data-id=nn1]')).toContain('down');
    expect(await textOf(page, '.phases .warning')).toMatch(/nn1.*epoch/);
  });
});
