/**
 * A directory tree as one gzipped JSON object, from relative path to `{ text }`, `{ base64 }`, `{ link }`, or `{}` for
 * a directory. Unlike tar, it replaces absolute paths by placeholders, so that the tree can be unpacked anywhere.
 */
import { isUtf8 } from 'node:buffer';
import { lstatSync, mkdirSync, readdirSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';

const replaced = (text, pairs) => pairs.reduce((result, [from, to]) => result.replaceAll(from, to), text);

/** `placeholders` maps each placeholder to the text that it stands for. A binary file must contain none of these. */
export function pack(directory, archive, placeholders) {
  const pairs = Object.entries(placeholders).map(([name, text]) => [text, name]);
  const entries = {};
  const visit = (path) => {
    const absolute = join(directory, path);
    const stats = lstatSync(absolute);
    if (stats.isSymbolicLink()) entries[path] = { link: replaced(readlinkSync(absolute), pairs) };
    else if (stats.isDirectory()) {
      entries[path] = {};
      for (const name of readdirSync(absolute).sort()) visit(join(path, name));
    } else {
      const bytes = readFileSync(absolute);
      if (isUtf8(bytes) && !bytes.includes(0)) entries[path] = { text: replaced(bytes.toString(), pairs) };
      else if (pairs.some(([text]) => bytes.includes(text))) throw new Error(`${path} contains a machine's path`);
      else entries[path] = { base64: bytes.toString('base64') };
    }
  };
  visit('.');
  writeFileSync(archive, gzipSync(JSON.stringify(entries), { level: 9 }));
}

export function unpack(archive, directory, placeholders) {
  const pairs = Object.entries(placeholders);
  for (const [path, { text, base64, link }] of Object.entries(JSON.parse(gunzipSync(readFileSync(archive))))) {
    const absolute = join(directory, path);
    mkdirSync(dirname(absolute), { recursive: true });
    if (link !== undefined) symlinkSync(replaced(link, pairs), absolute);
    else if (text !== undefined) writeFileSync(absolute, replaced(text, pairs));
    else if (base64 !== undefined) writeFileSync(absolute, Buffer.from(base64, 'base64'));
    else mkdirSync(absolute, { recursive: true });
  }
}
