/** Wrapped lines in the Logs view. */
import { expect, test } from 'vitest';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { killActive } from '../report/samples.js';
import { Keyboard } from './keyboard.js';

const scene = { ...new ReplaySource(killActive).scene(), replay: undefined };
const words = (count) => Array.from({ length: count }, (_, index) => `w${index}`).join(' ');

function wrapped(texts, width = 80) {
  const logs = texts.map((text, wallMs) => ({ role: 'nn1', level: 'info', wallMs, text }));
  const keys = new Keyboard({ ...scene, logs }, { width, height: 24 });
  keys.press('6 W');
  return keys;
}

test.each([40, 79, 80])('no character is lost at %i columns, and control characters stay text', (width) => {
  const text = `${words(20)} /${'日本語a👍🏽e\u0301'.repeat(15)}`;
  const keys = wrapped([`${text} \u001b[2J`], width);
  const [list] = keys.text.split('Details');
  expect(list.replace(/[\s>]/g, '')).toContain(text.replaceAll(' ', ''));
  expect(keys.text).not.toContain('\u001b');
  keys.press('W');
  expect(keys.rows[3]).toMatch(/w0 .*…$/);
});

test('a line that is taller than the screen scrolls by rows', () => {
  const keys = wrapped([words(600)]);
  expect(keys.text).toMatch(/w599\n.*following/);
  const seen = new Set();
  for (const key of ['home', 'pagedown', 'pagedown', 'pagedown']) {
    keys.press(key);
    for (const word of keys.text.match(/\bw\d+/g)) seen.add(word);
  }
  expect(seen.size).toBe(600);
});

test('the filter matches across a break, and keeps all rows of the line', () => {
  const keys = wrapped([words(40), 'unrelated']);
  expect(keys.text).toMatch(/w15\n +w16/);
  keys.press('/ w 1 5 space w 1 6 enter');
  expect(keys.text).toMatch(/w0 [\s\S]*w39/);
  expect(keys.text).not.toContain('unrelated');
});

test('the cursor stays on its line when wrapping or the width changes', () => {
  const keys = wrapped(['first', words(40), 'last']);
  keys.press('up');
  expect(keys.text).toMatch(/^> +w.*w39$/m);
  keys.press('W');
  expect(keys.text).toMatch(/^>.* w0 /m);
  keys.press('W');
  keys.state.size = { width: 200, height: 24 };
  expect(keys.text).toMatch(/^>.* w0 .*w39$/m);
});
