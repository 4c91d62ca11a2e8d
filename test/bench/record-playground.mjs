// Records lab/images/playground.webp: the course page in Chromium, during the failover from a frozen NameNode.
//   node lab/setup.mjs && node test/bench/record-playground.mjs
import { fileURLToPath } from 'node:url';
import { listLessons } from '../../dist/learn/format/catalogue.js';
import { coursePage } from '../../dist/learn/page/page.js';
import { launch, openHtml } from '../browser.ts';

const SCENE = '#playground?version=2&seed=1&do=3000+pause+active&at=70500';

const browser = await launch();
try {
  const html = await coursePage(listLessons(), 'en');
  const page = await openHtml(browser, html, { viewport: { width: 1600, height: 900 } }, SCENE);
  await page.locator('.playground[aria-busy=false]').waitFor();
  const path = fileURLToPath(new URL('../../lab/images/playground.webp', import.meta.url));
  await page.screenshot({ path, type: 'webp', quality: 80 });
} finally {
  await browser.close();
}
