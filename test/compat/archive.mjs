/**
 * A directory tree as one gzipped JSON object, from relative path to `{ text }`, `{ base64 }`, `{ link }`, or `{}` for
 * a directory. An entry that only its owner may read also has `mode`, and a preallocated file has `padding`. Unlike
 * tar, it replaces absolute paths by placeholders, so that the tree can be unpacked anywhere.
 */
import { isUtf8 } from 'node:buffer';
import { chmodSync, lstatSync, mkdirSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';

const replaced = (text, pairs) => pairs.reduce((result, [from, to]) => result.replaceAll(from, to), text);

/** Apache's daemons preallocate a ZooKeeper log with 64 MiB of zeros, and an edit log with 1 MiB of 0xFF. */
function binaryEntry(bytes) {
  const byte = bytes.at(-1);
  const end = bytes.findLastIndex((each) => each !== byte) + 1;
  const length = bytes.length - end;
  if (length < 1024) return { base64: bytes.toString('base64') };
  return { base64: bytes.toString('base64', 0, end), padding: { byte, length } };
}

function writeBinary(path, { base64, padding: { byte, length } = { byte: 0, length: 0 } }) {
  const bytes = Buffer.from(base64, 'base64');
  writeFileSync(path, byte === 0 ? bytes : Buffer.concat([bytes, Buffer.alloc(length, byte)]));
  truncateSync(path, bytes.length + length);
}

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
      else entries[path] = binaryEntry(bytes);
    }
    if (!stats.isSymbolicLink() && (stats.mode & 0o077) === 0) entries[path].mode = stats.mode & 0o777;
  };
  visit('.');
  writeFileSync(archive, gzipSync(JSON.stringify(entries), { level: 9 }));
}

export function unpack(archive, directory, placeholders) {
  const pairs = Object.entries(placeholders);
  for (const [path, entry] of Object.entries(JSON.parse(gunzipSync(readFileSync(archive))))) {
    const { text, base64, link, mode } = entry;
    const absolute = join(directory, path);
    mkdirSync(dirname(absolute), { recursive: true });
    if (link !== undefined) symlinkSync(replaced(link, pairs), absolute);
    else if (text !== undefined) writeFileSync(absolute, replaced(text, pairs));
    else if (base64 !== undefined) writeBinary(absolute, entry);
    else mkdirSync(absolute, { recursive: true });
    if (mode !== undefined) chmodSync(absolute, mode);
  }
}
