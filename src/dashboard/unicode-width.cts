/**
 * string-width, loaded on first use: loading it builds an emoji expression and a segmenter that most screens never
 * need. This file is CommonJS because only `require` is both synchronous and included in the bundle.
 */
export declare function unicodeWidth(text: string): number;

exports.unicodeWidth = (text: string): number => require('string-width').default(text);
