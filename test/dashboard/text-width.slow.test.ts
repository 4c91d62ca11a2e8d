/** The fast paths of display width and segmentation, tested against the general implementations. */
import stringWidth from 'string-width';
import { expect, test } from 'vitest';
import { graphemesOf, hasKnownWidth, textWidth } from '../../src/dashboard/text.js';

const segmenter = new Intl.Segmenter();
const differs = (text) =>
  textWidth(text) !== stringWidth(text) || graphemesOf(text).length !== [...segmenter.segment(text)].length;

test('every character of the fast path is measured correctly after a Chinese one', () => {
  const known = Array.from({ length: 0x10000 }, (_, code) => String.fromCharCode(code)).filter(hasKnownWidth);
  const wide = known.filter((each) => textWidth(each) === 2);
  expect(wide.length).toBeGreaterThan(20_000);
  // No character has more than two columns, so errors among the wide ones cannot cancel each other out.
  const texts = [...known.filter((each) => textWidth(each) !== 2), ...wide.join('').match(/.{1,64}/g)].map(
    (each) => `中${each}`,
  );
  expect(texts.filter(differs)).toEqual([]);
});

test.each([
  ['“zk1”当选，epoch 2。', 20, 16],
  ['中e\u0301👩‍💻', 5, 3],
])('%s has %i columns and %i graphemes', (text, columns, graphemes) => {
  expect([textWidth(text), graphemesOf(text).length]).toEqual([columns, graphemes]);
});
