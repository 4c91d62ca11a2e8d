/**
 * string-width and wrap-ansi, loaded on first use: loading them builds an emoji expression and a segmenter that most
 * output never needs. This file is CommonJS because only `require` is both synchronous and included in the bundle.
 */
module.exports = {
  unicodeWidth: (text: string): number => require('string-width').default(text),
  wrapText: (text: string, columns: number): string => require('wrap-ansi').default(text, columns),
};
