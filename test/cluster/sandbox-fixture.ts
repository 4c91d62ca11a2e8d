/** A lab deep inside a scratch tree, beside a copy of the default configuration and files that are not the lab's. */
import { cpSync, lstatSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { xmlText } from '../../src/base/xml-text.js';
import { root } from './lab-fixture.js';

export function put(path, text = 'mine', mode = 0o644) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode });
  return path;
}

export class Sandbox {
  readonly top = mkdtempSync(join(tmpdir(), 'halab-sandbox-'));
  /** Deep enough that a path which escaped the lab would still be inside `top`. */
  readonly home = join(this.top, ...'abcdefgh');
  readonly dir = join(this.home, 'lab');
  readonly conf = join(this.home, 'conf');
  readonly place = { dir: this.dir, name: undefined };

  constructor() {
    for (const name of ['core-site.xml', 'hdfs-site.xml', 'zoo.cfg'])
      cpSync(join(root, 'configs/book', name), join(this.conf, name));
  }

  /** Later values win. */
  set(key, value) {
    const property = `<property><name>${xmlText(key)}</name><value>${xmlText(value)}</value></property>\n`;
    this.edit('hdfs-site.xml', (text) => text.replace('</configuration>', (end) => property + end));
  }

  edit(name, change) {
    const file = join(this.conf, name);
    writeFileSync(file, change(readFileSync(file, 'utf8')));
  }

  /** Every entry outside the lab's directory, with the content and time of files. */
  outside() {
    const visit = (path) => {
      if (path === this.dir) return [];
      const stats = lstatSync(path);
      if (!stats.isDirectory()) return [[path, `${stats.mode} ${stats.mtimeMs} ${readFileSync(path, 'latin1')}`]];
      return [[path, `${stats.mode}`], ...readdirSync(path).flatMap((name) => visit(join(path, name)))];
    };
    return Object.fromEntries(visit(this.top));
  }
}
