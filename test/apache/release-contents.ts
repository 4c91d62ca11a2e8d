/** What an older release lacks, read from the classes in its jars. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { directoryOf, DISTRIBUTIONS } from '../../src/cluster/runtime/apache/release.js';
import { CLASS_KEYS } from '../../src/config/hadoop/class-names.js';
import { isDuration, keyTypeOf } from '../../src/config/hadoop/key-types.js';
import { HADOOP_NAMES } from '../../src/config/hadoop/names.js';
import { ZOOKEEPER_KEYS } from '../../src/config/zookeeper/keys.js';

/** The size of a constant after its tag, by tag. Tag 1 is a text with a length of its own. */
const CONSTANT_BYTES = { 3: 4, 4: 4, 5: 8, 6: 8, 7: 2, 8: 2, 9: 4, 10: 4, 11: 4, 12: 4, 15: 3, 16: 2, 17: 4, 18: 4 };

function textsIn(bytes) {
  const texts = [];
  for (let index = 1, at = 10; index < bytes.readUInt16BE(8); index++) {
    const tag = bytes[at++];
    const size = tag === 1 ? 2 + bytes.readUInt16BE(at) : CONSTANT_BYTES[tag];
    if (tag === 1) texts.push(bytes.toString('utf8', at + 2, at + size));
    if (size === 8 && tag !== 1) index++;
    at += size;
  }
  return texts;
}

const TIME_KEYS = [...HADOOP_NAMES].filter((key) => isDuration(keyTypeOf(key)));
const known = new Map();

/** The texts in a release's classes, which include the classes' names, and the times that it reads as integers. */
export function contentsOf(product, version) {
  if (known.has(product + version)) return known.get(product + version);
  const work = mkdtempSync(join(tmpdir(), 'halab-classes-'));
  try {
    for (const artifact of DISTRIBUTIONS[product].artifacts) {
      const jar = join(directoryOf({ product, version }, process.env), `${artifact}-${version}.jar`);
      execFileSync('jar', ['xf', jar, 'org'], { cwd: work });
    }
    const files = readdirSync(work, { recursive: true }).filter((name) => name.endsWith('.class'));
    const texts = new Set();
    const readers = files.filter((file) => {
      const own = textsIn(readFileSync(join(work, file)));
      for (const text of own) texts.add(text);
      return TIME_KEYS.some((key) => own.includes(key));
    });
    const options = { cwd: work, encoding: 'utf8', maxBuffer: 1 << 28 };
    const code = readers.length === 0 ? '' : execFileSync('javap', ['-p', '-c', ...readers], options);
    // The key, an instruction that loads the default value, and the call.
    const reads = code.matchAll(/\/\/ String (\S+)\n.*\n.*Configuration\.get(?:Long|Int):/g);
    const contents = { texts, files: new Set(files), integers: new Set([...reads].map(([, key]) => key)) };
    known.set(product + version, contents);
    return contents;
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

export function gapsOf(version) {
  const [base, old] = [contentsOf('hadoop', '3.3.6'), contentsOf('hadoop', version)];
  const lacks = (part, name) => base[part].has(name) && !old[part].has(name);
  const classes = new Set(CLASS_KEYS.flatMap((entry) => entry.classes));
  return {
    keys: [...HADOOP_NAMES].filter((key) => /^(dfs|ha|ipc)\./.test(key) && lacks('texts', key)).sort(),
    classes: [...classes].filter((name) => lacks('files', `${name.replaceAll('.', '/')}.class`)).sort(),
    units: TIME_KEYS.filter((key) => old.integers.has(key) && !base.integers.has(key)).sort(),
  };
}

export function zooKeeperGapsOf(version) {
  const has = (of, key) => [key, `zookeeper.${key}`].some((name) => contentsOf('zookeeper', of).texts.has(name));
  const keys = ZOOKEEPER_KEYS.filter(({ state }) => state === 'works').map(({ key }) => key);
  return keys.filter((key) => has('3.8.4', key) && !has(version, key)).sort();
}
