/** Plausible corruptions of a text. */
import type { Choices } from './choices.js';

export type Corruption = (correct: string, random: Choices) => string;

/** Drops, doubles or swaps a letter of one word, or changes its case. */
export function typo(text: string, { pick, below }: Choices): string {
  const { 0: word, index } = pick(
    [...text.matchAll(/[A-Za-z]{2,}/g)].sort((a, b) => b[0].length - a[0].length).slice(0, 2),
  );
  const at = 1 + below(word.length - 1);
  const [head, letter, tail] = [word.slice(0, at), word.charAt(at), word.slice(at + 1)];
  const variants = [
    head + tail,
    head + letter + letter + tail,
    head.slice(0, -1) + letter + head.at(-1) + tail,
    word.toLowerCase(),
  ];
  return text.slice(0, index) + pick(variants.filter((it) => it !== word)) + text.slice(index + word.length);
}

/** Misspells a key, or gets one of its separators wrong. */
export function keyTypo(key: string, random: Choices): string {
  const variants = [typo(key, random), typo(key, random), key.replace('-', '.'), key.replace('-', '_')];
  return random.pick(variants.filter((it) => it !== key));
}

export function hostTypo(text: string, { pick }: Choices): string {
  const [host] = pick([...text.matchAll(/\bm\d\b/g)]);
  return text.replace(host, pick([`n${host[1]}`, `m0${host[1]}`, `mm${host[1]}`, `node${host[1]}`]));
}

/** Changes the first port wherever it occurs. */
export function wrongPort(text: string, { pick }: Choices): string {
  const [port = ''] = /\b\d{4,5}\b/.exec(text) ?? [];
  const swapped = port.slice(0, -2) + port.at(-1) + port.at(-2);
  return text.replaceAll(
    port,
    pick([`${Number(port) + 1}`, `${Number(port) + 100}`, swapped].filter((it) => it !== port)),
  );
}

export const replacing =
  (pattern: string | RegExp, ...replacements: readonly string[]): Corruption =>
  (text, { pick }) =>
    text.replace(pattern, pick(replacements));

/** A name that was left over from the tutorial. */
export const tutorialName: Corruption = (text, { pick }) => text.replace(/[\w-]+$/, pick(['mycluster', 'cluster1']));

const inOneLine =
  (part: string, replacement: string): Corruption =>
  (text, random) => {
    const { index } = random.pick([...text.matchAll(new RegExp(part, 'g'))]);
    return text.slice(0, index) + replacement + text.slice(index + part.length);
  };

export const BROKEN_XML: Readonly<Record<string, Corruption>> = {
  'a property is not closed': inOneLine('  </property>\n', ''),
  'an end tag has no slash': inOneLine('</value>', '<value>'),
  'an end tag is misspelt': inOneLine('</name>', '</nmae>'),
  'the last end tag is missing': replacing('</configuration>\n', ''),
  'a blank line precedes the XML declaration': (text) => `\n${text}`,
  'a comment is not closed': inOneLine('  <property>\n', '  <!-- high availability ->\n  <property>\n'),
};
