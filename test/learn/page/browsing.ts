/** What the tests and benchmarks of the course page share. */
import { expect } from 'vitest';

export const DESKTOP = { viewport: { width: 1280, height: 800 } };
export const PHONE = { viewport: { width: 360, height: 700 }, colorScheme: 'dark' } as const;
export const POLL = { timeout: 60_000, interval: 50 };

export const textOf = (page, selector) =>
  page.evaluate((css) => document.querySelector(css)?.textContent ?? '', selector);
export const shows = (page, selector, pattern) => expect.poll(() => textOf(page, selector), POLL).toMatch(pattern);

/** Resolves when the page has followed the fragment. The present one would cause no event, so it is an error. */
export const go = (page, hash) =>
  page.evaluate(`new Promise((done) => {
    const before = location.href;
    onhashchange = () => done();
    location.hash = ${JSON.stringify(hash)};
    if (location.href === before) throw new Error('The page is already at ' + location.hash);
  })`);

export async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

/** Resolves when the playground has taken every input and finished every jump. */
export const settled = (page) => expect.poll(() => page.getAttribute('.playground', 'aria-busy'), POLL).toBe('false');

export async function click(page, ...selectors) {
  for (const selector of selectors) {
    await page.click(selector);
    await settled(page);
  }
}

/** Clicks a link, and resolves when the page has followed it. */
export async function follow(page, selector) {
  await page.evaluate('void (window.followed = new Promise((done) => (onhashchange = () => done())))');
  await page.click(selector);
  await page.evaluate('followed');
}

/** Sets a form control as a user would. */
export const choose = (page, name, value) =>
  page.evaluate(`{
    const control = document.querySelector('.playground [name=${name}]');
    control.value = '${value}';
    control.dispatchEvent(new Event('change'));
  }`);
