// Writes src/config/gen/release-keys.ts: the keys of each release of Hadoop and ZooKeeper, with their types.
// Usage: npm run gen:release-keys
// It fetches the releases that RELEASES names, and needs `javap` and `unzip`.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import wrapAnsi from 'wrap-ansi';
import { fetchRelease } from '../../dist/cluster/runtime/apache/maven.js';
import { directoryOf, DISTRIBUTIONS } from '../../dist/cluster/runtime/apache/release.js';
import { ID_KEYS } from '../../dist/config/hadoop/key-scopes.js';
import { parseBoolean, parseNumber } from '../../dist/config/hadoop/values.js';
import { readPropertyFile } from '../../dist/config/hadoop/xml.js';
import { DISK } from '../../dist/config/input-file.js';

/** The last release of each minor release, oldest first. */
const RELEASES = {
  hadoop: ['2.10.2', '3.1.4', '3.2.4', '3.3.6', '3.4.3', '3.5.0'],
  zookeeper: ['3.8.4', '3.9.7'],
};
const KEY = {
  hadoop: /(dfs|fs|ha|hadoop|io|ipc|net|rpc|security)\.[\w.-]*\w/,
  zookeeper: /zookeeper\.[\w.-]*\w/,
};
/** Clients of object stores, which no daemon of HDFS reads. */
const OTHER_FILE_SYSTEMS = /^fs\.(s3\w*|azure|adl|abfss?|wasbs?|swift|gs|ftp|sftp|viewfs|AbstractFileSystem)\./;

/** The type that a call gives its first argument. If a key has several, the first one in this table applies. */
const READERS = Object.entries({
  class: /Configuration\.(getClass(es)?|getInstances)$/,
  address: /Configuration\.getSocketAddr$/,
  boolean: /(Configuration|Boolean)\.getBoolean$|Boolean\.(parseBoolean|valueOf)$/,
  int: /Configuration\.getInt$|Integer\.(getInteger|parseInt|valueOf)$/,
  long: /(Configuration|Long)\.getLong$|Long\.(parseLong|valueOf)$/,
  decimal: /Configuration\.get(Float|Double)$|\.parse(Float|Double)$/,
  size: /Configuration\.(getLongBytes|getStorageSize)$/,
  seconds: /Configuration\.getTimeDuration SECONDS MILLISECONDS$/,
  'whole-seconds': /Configuration\.getTimeDuration SECONDS$/,
  milliseconds: /Configuration\.getTimeDuration MILLISECONDS$/,
  enum: /Configuration\.getEnum$/,
  number: /Configuration\.getTimeDuration\b/,
  set: /Configuration\.getTrimmedStringCollection$/,
  text: /Configuration\.get\w+$|System\.getProperty$/,
  untrimmed: /Configuration\.get$/,
});

const PUSHES = /^(.const_|[bs]ipush|ldc|.load(_\d)?$|getstatic|new$|dup$)/;
const REPLACES = /^(getfield|.2.$|checkcast|anewarray)/;
const COMBINES = /^.(add|sub|mul|div)$/;

/** The call whose first argument is the value that `code[from]` pushes, as `Class.method`, with its units of time. */
function callWith(code, from) {
  let above = 0;
  for (let at = from + 1; at < code.length; at++) {
    const { operation, operand } = code[at];
    const [, method, parameters, result] = /^\w*Method (\S+):\((.*)\)(.)/.exec(operand) ?? [];
    if (method !== undefined) {
      const count = parameters.match(/\[*(L[^;]+;|.)/g)?.length ?? 0;
      const taken = count + (operation === 'invokestatic' ? 0 : 1);
      if (taken > above && count !== above + 1) return undefined;
      if (taken > above && method.endsWith('.getTimeDuration')) return [method, ...unitsIn(code, from, at)].join(' ');
      // The text of a system property may go straight to a parser.
      if (taken > above) return (method.endsWith('System.getProperty') && parserOf(code, at)) || method;
      above += (result === 'V' ? 0 : 1) - taken;
    } else if (PUSHES.test(operation)) above++;
    else if (COMBINES.test(operation)) above--;
    else if (!REPLACES.test(operation)) return undefined;
  }
  return undefined;
}

const unitsIn = (code, from, to) =>
  code.slice(from, to).flatMap(({ operand }) => /\/TimeUnit\.(\w+):/.exec(operand)?.[1] ?? []);

/** The instruction that leaves the whole key on the stack, if `code[from]` pushes a prefix to which an id is added. */
function endOfKey(code, from) {
  const end = code.slice(from, from + 8).findIndex(({ operand }) => operand.includes('StringBuilder.toString'));
  return end < 0 ? code.length : from + end;
}

const parserOf = (code, at) => /^java\/lang\/.*/.exec(callWith(code, at) ?? '')?.[0];

function typeOfDefault(value) {
  if (parseBoolean(value) !== undefined) return 'boolean';
  const number = parseNumber(value, 'decimal') ?? parseNumber(value.replace(/(?<=\d)(m?s|h)$/, ''), 'size');
  return number === undefined ? undefined : 'number';
}

/** Each key that is a constant of a class, with the type of the constant that has its default. */
function* constantsIn(listing, isKey) {
  const fields = new Map(listing.matchAll(/static final \S+ (\w+) = (.*);$/gm).map(([, name, value]) => [name, value]));
  const hasOnlyKeys = /^.*(class|interface) \S*(Config\w*Keys|zookeeper)/.test(listing);
  for (const [name, literal] of fields) {
    const key = literal.slice(1, -1);
    const fallback = fields.get(`${name.replace(/_KEY(_PREFIX)?$/, '')}_DEFAULT`);
    if (isKey(key) && !name.endsWith('DEFAULT') && (fallback !== undefined || (hasOnlyKeys && !/PREFIX$/.test(name))))
      yield [key, typeOfDefault(fallback?.replace(/l$/, '') ?? '')];
  }
}

function* readsIn(listing, isKey) {
  const code = Array.from(listing.matchAll(/^ +\d+: (\w+)(?:.*?\/\/ (.*))?/gm), ([, operation, operand = '']) => ({
    operation,
    operand,
  }));
  for (const [at, { operand }] of code.entries()) {
    const [, key = '', dot] = /^String (.*?)(\.?)$/.exec(operand) ?? [];
    const call =
      isKey(key) && (!dot || ID_KEYS.includes(key)) ? (callWith(code, dot ? endOfKey(code, at) : at) ?? '') : '';
    const type = READERS.find(([, pattern]) => pattern.test(call))?.[0];
    if (type !== undefined) yield [key, type];
  }
}

/** The type of each key: that of the call which reads it, or else that of its default, or else `text`. */
function keysIn(product, work) {
  const whole = new RegExp(`^${KEY[product].source}$`);
  const isKey = (text) => whole.test(text);
  const files = readdirSync(work, { recursive: true });
  const classes = files.filter(
    (file) => /(?<!Protos.*)\.class$/.test(file) && KEY[product].test(readFileSync(join(work, file), 'latin1')),
  );
  const listings = execFileSync('javap', ['-p', '-c', '-constants', ...classes], {
    cwd: work,
    encoding: 'utf8',
    maxBuffer: 2 ** 29,
  }).split(/^Compiled from .*\n/m);
  const declared = files
    .filter((file) => /^(core|hdfs)-default\.xml$/.test(file))
    .flatMap((file) => readPropertyFile(DISK, join(work, file)))
    .map(({ name, value }) => [name.trim(), typeOfDefault(value?.trim() ?? '')]);
  const found = (read) => listings.flatMap((listing) => [...read(listing, isKey)]);
  const evidence = Map.groupBy([...found(readsIn), ...found(constantsIn), ...declared], ([key]) => key);
  const order = READERS.map(([type]) => type);
  return new Map(
    [...evidence]
      .filter(([key]) => !OTHER_FILE_SYSTEMS.test(key))
      .map(([key, all]) => [key, order.find((type) => all.some(([, each]) => each === type)) ?? 'text']),
  );
}

async function keysOf(product, version) {
  const release = { product, version };
  await fetchRelease(release, process.env, {});
  const work = mkdtempSync(join(tmpdir(), 'halab-keys-'));
  try {
    for (const artifact of DISTRIBUTIONS[product].artifacts)
      execFileSync('unzip', ['-qo', join(directoryOf(release, process.env), `${artifact}-${version}.jar`), '-d', work]);
    return keysIn(product, work);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

function changesAsSource(before, after) {
  const changes = [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key));
  return [...Map.groupBy(changes.sort(), (key) => after.get(key) ?? 'removed')]
    .map(([type, keys]) => `    '${type}': \`\n${wrapAnsi(keys.join(' '), 112).replace(/^/gm, '      ')}\`,\n`)
    .sort()
    .join('');
}

let source =
  '/** What each release changes in the keys of the one before it. Written by `npm run gen:release-keys`. */\n';
for (const [product, versions] of Object.entries(RELEASES)) {
  source += `\nexport const ${product.toUpperCase()}_KEY_CHANGES = {\n`;
  let before = new Map();
  for (const version of versions) {
    const keys = await keysOf(product, version);
    source += `  '${version}': {\n${changesAsSource(before, keys)}  },\n`;
    before = keys;
  }
  source += '};\n';
}
writeFileSync(process.argv[2] ?? new URL('../../src/config/gen/release-keys.ts', import.meta.url), source);
