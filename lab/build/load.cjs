/**
 * Loads a program of dist/bundle, and caches V8's compiled code beside it. Packages outside the bundle are left to Node.
 * lab/build/bundle.mjs copies this file into the bundle, and writes each chunk as the function that Node would have
 * wrapped around it.
 */
'use strict';
const fs = require('node:fs');
const { basename, join, resolve, sep } = require('node:path');
const { Script } = require('node:vm');

/** A process that has run this long is a daemon or a dashboard, and not a short command. */
const LASTING_MS = 5000;
const STARTED_MS = 1000;
/**
 * The cache lacks functions that were never called, and those of a takeover are called when time matters. So the first
 * few lasting processes also add what they have compiled.
 */
const MOST_ADDITIONS = 5;
const MOST_PATHS = 200;

const modules = new Map();
const scripts = new Map();
const deferred = new Map();
let isLasting = false;
let isFresh = false;
let loadedLength = 0;
let cache = emptyCache();

/** `places` has the offset, length and checksum of each chunk's code in the open file. */
function emptyCache() {
  return { additions: 0, paths: [], places: new Map(), fd: undefined, ino: undefined, memory: undefined };
}

/** V8 does not verify cached code, and aborts or misbehaves if it is damaged. */
const checksum = (bytes) => require('node:zlib').crc32(bytes);

const HEADER_BYTES = 8;

/** The file has the length and the checksum of its index, the index as JSON, and then each chunk's code. */
function openCache(path) {
  try {
    // It stays open, because another process may replace it.
    const fd = fs.openSync(path);
    const { size, ino } = fs.fstatSync(fd);
    const opened = { fd, ino, memory: new ArrayBuffer(0, { maxByteLength: size }) };
    const header = readBytes(opened, 0, HEADER_BYTES);
    const [indexLength, indexSum] = [header.readUInt32BE(0), header.readUInt32BE(4)];
    const { additions, paths, chunks } = JSON.parse(readIntact(opened, HEADER_BYTES, indexLength, indexSum).toString());
    const places = new Map();
    let offset = HEADER_BYTES + indexLength;
    for (const [name, length, sum] of chunks) {
      places.set(name, [offset, length, sum]);
      offset += length;
    }
    return { ...opened, additions, paths, places };
  } catch {
    // This is the first start of the program, or the index is damaged.
    return emptyCache();
  }
}

/** The next call overwrites the result. A plain Buffer would stay until a full collection, which an idle role never has. */
function readBytes({ fd, memory }, offset, length) {
  if (memory.byteLength === 0) setImmediate(() => memory.resize(0));
  if (memory.byteLength < length) memory.resize(length);
  return Buffer.from(memory, 0, fs.readSync(fd, new Uint8Array(memory, 0, length), 0, length, offset));
}

/** Undefined if the bytes are damaged or cannot be read. */
function readIntact(opened, offset, length, sum) {
  try {
    const bytes = readBytes(opened, offset, length);
    return bytes.length === length && checksum(bytes) === sum ? bytes : undefined;
  } catch {
    return undefined;
  }
}

function cachedCode(name) {
  const place = cache.places.get(name);
  return place && readIntact(cache, ...place);
}

/** Replaces the code of the chunks in `own`, and keeps that of the others. */
function writeCache(path, own, { additions, paths }) {
  const code = new Map(own.map((name) => [name, scripts.get(name).createCachedData()]));
  for (const name of cache.places.keys()) {
    const kept = code.has(name) ? undefined : cachedCode(name);
    if (kept !== undefined) code.set(name, Buffer.from(kept));
  }
  const chunks = [...code].map(([name, bytes]) => [name, bytes.length, checksum(bytes)]);
  const index = Buffer.from(JSON.stringify({ additions, paths, chunks }));
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt32BE(index.length, 0);
  header.writeUInt32BE(checksum(index), 4);
  // The file is whole or absent, also after a loss of power.
  fs.writeFileSync(`${path}.${process.pid}`, Buffer.concat([header, index, ...code.values()]), { flush: true });
  fs.renameSync(`${path}.${process.pid}`, path);
}

/** If another build has replaced a running program, the chunks that it has not loaded yet are in `earlier`. */
function textOf(filename) {
  try {
    return fs.readFileSync(filename, 'utf8');
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
    return fs.readFileSync(join(__dirname, 'earlier', basename(filename)), 'utf8');
  }
}

function load(name) {
  const known = modules.get(name);
  if (known !== undefined) return known.exports;
  const filename = __dirname + sep + name;
  const text = textOf(filename);
  const script = new Script(text, { filename, cachedData: cachedCode(name) });
  loadedLength += text.length;
  const module = { exports: {} };
  modules.set(name, module);
  scripts.set(name, script);
  if (script.cachedDataRejected !== false) isFresh = true;
  script.runInThisContext()(module.exports, requireAny, module, filename, __dirname);
  return module.exports;
}

const isChunk = (id) => id.startsWith('./');
const requireAny = (id) => (isChunk(id) ? load(id.slice(2)) : require(id));

/** Returns an object that calls `make` when a property is first read, and inherits from the result afterwards. */
requireAny.later = (make) => {
  const object = Object.create(new Proxy({}, { get: (_, name) => Object.setPrototypeOf(object, make())[name] }));
  return object;
};

requireAny.deferred = (id) => {
  if (isLasting && isChunk(id)) return requireAny(id);
  if (!deferred.has(id)) deferred.set(id, requireAny.later(() => requireAny(id)));
  return deferred.get(id);
};

/** A lasting process must not depend on reading its code later, when its installation or its last descriptor is gone. */
function loadDeferred() {
  isLasting = true;
  try {
    for (const id of deferred.keys()) if (isChunk(id)) requireAny(id);
  } catch {
    // The process may never need that chunk. If it does, the error is reported then.
  }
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

function useCache(name, root) {
  // V8 refuses the code of another release or of other flags, so each has its own directory. It checks only the length
  // of a text, so the file's name has the time of the build.
  const flags = [process.env.NODE_OPTIONS ?? '', ...process.execArgv].join('').replace(/[^\w=]+/g, '-').slice(0, 200);
  const directory = join(root, `${process.version}-${process.arch}${flags}`);
  const file = join(directory, `${name}-${fs.statSync(join(__dirname, name)).mtimeMs}`);
  const header = cacheHeader();
  cache = openCache(file);
  const subcommand = /^[a-z][a-z-]{0,19}$/.exec(process.argv[2] ?? '')?.[0] ?? '';
  const save = () => {
    // Each path through a program calls other functions of the same chunks, so the first run of each is saved.
    const path = `${subcommand} ${loadedLength}`;
    const isNew = !cache.paths.includes(path) && cache.paths.length < MOST_PATHS;
    if (!isFresh && !(isLasting ? cache.additions < MOST_ADDITIONS : isNew)) return;
    // The flags are changed while simulation threads run, and the next start would reject what is saved then.
    if (cacheHeader() !== header) return;
    // If another process has saved meanwhile, its functions are kept, and a later run adds those of this one.
    const { ino } = cache;
    cache = openCache(file);
    const isOvertaken = cache.ino !== ino && !isLasting;
    const own = [...scripts.keys()].filter((name) => !isOvertaken || !cache.places.has(name));
    isFresh = false;
    if (own.length === 0) return;
    try {
      fs.mkdirSync(directory, { recursive: true });
      // V8 drops the functions that a lasting process has stopped calling, so every path has to be saved again.
      const paths = isLasting ? [] : isOvertaken ? cache.paths : [...new Set([...cache.paths, path])];
      writeCache(file, own, { additions: cache.additions + Number(isLasting), paths });
    } catch {
      // The installation is read-only or the disk is full. The next start compiles again.
    }
  };
  // By its exit, V8 has compiled the functions that such a program calls.
  process.on('exit', save);
  // The roles of a temporary lab end by SIGKILL, so code that was not cached is also saved once they have started.
  setTimeout(() => isFresh && save(), STARTED_MS).unref();
}

module.exports = (path) => {
  const root = cacheDirectory();
  if (root !== undefined) useCache(basename(path), root);
  setTimeout(loadDeferred, LASTING_MS).unref();
  return load(basename(path));
};
