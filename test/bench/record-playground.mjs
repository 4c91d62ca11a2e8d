// Records lab/images/playground.webp: the course page in Chromium, during the failover from a frozen NameNode.
//   node lab/setup.mjs && node test/bench/record-playground.mjs
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'rolldown/utils';
import { listLessons } from '../../dist/learn/format/catalogue.js';
import { coursePage } from '../../dist/learn/page/page.js';

const SCENE = '#playground?version=2&seed=1&do=3000+pause+active&at=70500';

// Node 20 cannot import TypeScript, and a data: URL cannot import a package by its name.
const source = readFileSync(new URL('../browser.ts', import.meta.url), 'utf8');
const playwright = JSON.stringify(import.meta.resolve('playwright-core'));
const { code } = transformSync('browser.ts', source.replace("'playwright-core'", playwright));
const { launch, openHtml } = await import(`data:text/javascript,${encodeURIComponent(code)}`);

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
