/** Reads the README and the manual's pages for tests. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root: string = fileURLToPath(new URL('../../', import.meta.url));

/** The manual's pages, relative to the root. */
export const GUIDE: readonly string[] = readdirSync(join(root, 'lab/guide')).map((name) => `lab/guide/${name}`);

export const readPage = (path: string): string => readFileSync(join(root, path), 'utf8');

/** The contents of the fenced code blocks in one language. */
export function codeBlocks(markdown: string, language: string): string[] {
  return [...markdown.matchAll(/^```(\w*)\n(.*?)^```$/gms)].flatMap(([, tag, code]) => (tag === language ? code : []));
}
