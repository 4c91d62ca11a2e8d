/** The first thing that a visitor of the playground does, in headless Chromium. page.live.test.ts has the rest. */
import { expect, onTestFinished, test } from 'vitest';
import { listLessons } from '../../../src/learn/format/catalogue.js';
import { coursePage } from '../../../src/learn/page/page.js';
import { chromium, consoleOf, launch, openHtml } from '../../browser.js';
import { DESKTOP, POLL, settled, shows } from './browsing.js';

test.skipIf(chromium === undefined)(
  'one click kills the active NameNode, and the standby takes the lock with a new epoch',
  async () => {
    const browser = await launch();
    onTestFinished(() => browser.close());
    const page = await openHtml(browser, await coursePage(listLessons(), 'en'), DESKTOP);
    await settled(page);
    await shows(page, '.status', /^nn1 is the active NameNode/);
    await shows(page, '[data-id=jn1]', 'JN epoch 1');
    await shows(page, '[data-id=zk1]', 'ZK epoch 1');
    await shows(page, '[data-id=client]', 'writing, to nn1');
    await page.click('[name=kill]');
    // These phases take milliseconds.
    await shows(page, '.phases .current', /Elect The lock is free/);
    await shows(page, '.phases .current', /Recover The JournalNodes must grant nn2/);
    await shows(page, '.status', /^nn2 is the active NameNode/);
    await shows(page, '.screen', /Failover nn1 → nn2/);
    await shows(page, '.phases', /^Failover nn1 → nn2.*nn1 was killed.*This page's client waited/);
    await shows(page, '.call.good[data-to=nn2]', 'writes');
    await shows(page, '.locked', 'zkfc2');
    await shows(page, '[data-id=jn1]', 'epoch 2');
    await expect.poll(() => page.locator('.message').count(), POLL).toBeGreaterThan(0);
    await expect
      .poll(() => page.evaluate('location.hash'), POLL)
      .toMatch(/^#playground\?version=2&seed=1&do=\d+\+kill\+active$/);
    await page.setViewportSize({ width: 390, height: 600 });
    const pause = await page.locator('[name=toggle]').boundingBox();
    expect(pause.y + pause.height).toBeLessThan(600);
    expect(await consoleOf(page)).toEqual([]);
    const urls = (await page.requests()).map((request) => request.url());
    expect(urls[0]).toMatch(/^file:/);
    expect(urls.filter((url) => !/^(file|blob|data):/.test(url))).toEqual([]);
  },
);
