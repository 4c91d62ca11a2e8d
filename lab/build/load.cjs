/**
 * Loads a program of dist/bundle as Node would, and keeps what V8 made of its text beside it, so that the next process
 * need not compile it again: that is a third of what a lab's start costs. Node does so itself only from release 22 on.
 * Packages that stay outside the bundle are Node's affair. lab/build/bundle.mjs puts a copy beside what it packs, and writes
 * each part as the function that Node would have wrapped around it.
 */
'use strict';
const fs = require('node:fs');
const { basename, join, resolve, sep } = require('node:path');
const { Script } = require('node:vm');

/** Parts of Node that take long to load, and that most processes never or seldom use: they come with the first use. */
const LATE = new Set(['node:child_process', 'node:crypto', 'node:tls', 'node:v8', 'node:worker_threads']);
const late = (id) => new Proxy({}, { get: (_, name) => require(id)[name] });

const modules = new Map();
const scripts = new Map();
/** Where it lies what V8 made of this program. */
let file;
/** Read from there, file name -> bytes. Some megabytes in each process of a lab: only for the turn that needs them. */
let kept;
let isFresh = false;

function keptCode() {
  if (kept !== undefined) return kept;
  setImmediate(() => (kept = undefined));
  try {
    kept = file === undefined ? new Map() : unpack(readForThisTurn(file));
  } catch {
    // The first start of this program.
    kept = new Map();
  }
  return kept;
}

/** A plain Buffer stays until a full collection, which an idle role never has. This one is given back at once. */
function readForThisTurn(path) {
  const fd = fs.openSync(path);
  try {
    const { size } = fs.fstatSync(fd);
    const memory = new ArrayBuffer(size, { maxByteLength: size });
    setImmediate(() => memory.resize(0));
    return Buffer.from(memory, 0, fs.readSync(fd, new Uint8Array(memory, 0, size)));
  } finally {
    fs.closeSync(fd);
  }
}

/**
 * Functions that were never called are not in it, and those of a takeover are called when nobody has time. So the first
 * processes that have worked for a while leave what they have, too.
 */
const MOST_ADDITIONS = 5;
const WORKED_MS = 5000;
const STARTED_MS = 1000;
let additions = 0;

/** Of a program that runs on while another build has taken its place, the parts that it has yet to load lie apart. */
function textOf(filename) {
  try {
    return fs.readFileSync(filename, 'utf8');
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
    return fs.readFileSync(join(__dirname, 'earlier', basename(filename)), 'utf8');
  }
}

function load(path) {
  const name = basename(path);
  const known = modules.get(name);
  if (known !== undefined) return known.exports;
  const module = { exports: {} };
  modules.set(name, module);
  const filename = join(__dirname, name);
  const script = new Script(textOf(filename), { filename, cachedData: keptCode().get(name) });
  scripts.set(name, script);
  if (script.cachedDataRejected !== false) isFresh = true;
  const requireFrom = (id) => (id.startsWith('./') ? load(id) : LATE.has(id) ? late(id) : require(id));
  script.runInThisContext()(module.exports, requireFrom, module, filename, __dirname);
  return module.exports;
}

/** One file for a program: a line of JSON, `[additions, [[name, length], ...]]`, then the bytes of each in turn. */
function pack(entries) {
  const names = entries.map(([name, bytes]) => [name, bytes.length]);
  return Buffer.concat([Buffer.from(`${JSON.stringify([additions, names])}\n`), ...entries.map(([, bytes]) => bytes)]);
}

function unpack(bytes) {
  let at = bytes.indexOf('\n') + 1;
  const [before, names] = JSON.parse(bytes.toString('utf8', 0, at));
  additions = before;
  return new Map(names.map(([name, length]) => [name, bytes.subarray(at, (at += length))]));
}

/**
 * Returns the directory for compiled code: HALAB_COMPILE_CACHE, or one beside the bundle. If halab is a dependency of a
 * project there is no default, because the bundle is then inside that project.
 */
function cacheDirectory() {
  const chosen = process.env.HALAB_COMPILE_CACHE;
  // Installations must not share files: V8 tells two texts apart only by their length.
  if (chosen) return join(resolve(chosen), __dirname);
  const [project, ...below] = __dirname.split(`${sep}node_modules${sep}`);
  return below.length > 0 && fs.existsSync(join(project, 'package.json')) ? undefined : join(__dirname, 'compiled');
}

/** The header of V8's cached data, which includes a hash of its current flags. */
const cacheHeader = () => new Script('').createCachedData().toString('hex', 0, 16);

module.exports = (path) => {
  const cache = cacheDirectory();
  if (cache === undefined) return load(path);
  // V8 refuses what another release, or one with other flags, has made: each has a directory of its own. It looks at
  // the length of a text alone: a process that outlives a build must not leave its old code to the new one.
  const flags = [process.env.NODE_OPTIONS ?? '', ...process.execArgv].join('').replace(/[^\w=]+/g, '-').slice(0, 200);
  const directory = join(cache, `${process.version}-${process.arch}${flags}`);
  file = join(directory, `${basename(path)}-${fs.statSync(join(__dirname, path)).mtimeMs}`);
  const header = cacheHeader();
  // In the end, since by then V8 has compiled the functions that such a program calls.
  const save = () => {
    const hasWorked = process.uptime() * 1000 > WORKED_MS && additions < MOST_ADDITIONS;
    if (!isFresh && !hasWorked) return;
    // The flags are changed while simulation threads run, and the next start would reject what is saved then.
    if (cacheHeader() !== header) return;
    const all = keptCode();
    if (hasWorked) additions++;
    isFresh = false;
    try {
      fs.mkdirSync(directory, { recursive: true });
      for (const [name, script] of scripts) all.set(name, script.createCachedData());
      // Whole or not at all, also after a loss of power.
      fs.writeFileSync(`${file}.${process.pid}`, pack([...all]), { flush: true });
      fs.renameSync(`${file}.${process.pid}`, file);
    } catch {
      // An installation that may not be written to, or a full disk: the next start compiles again.
    }
  };
  process.on('exit', save);
  // The roles of a temporary lab end by SIGKILL, so code that was not cached is also saved once they have started.
  setTimeout(() => isFresh && save(), STARTED_MS).unref();
  return load(path);
};
