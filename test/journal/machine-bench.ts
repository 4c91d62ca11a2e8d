/** One simulated machine whose files, log and events a test can inspect, and whose disk calls it can intercept. */
import { expect } from 'vitest';
import { drive } from '../../src/arena/sim-drive.js';
import { LabError } from '../../src/base/errors.js';
import { sleep } from '../../src/host/host.js';
import { FileNode } from '../../src/host/sim/file-system.js';
import { createWorld } from '../../src/host/sim/index.js';
import { encodeVersionFile } from '../../src/journal/storage/version-file.js';
import { SEGMENT_HEADER } from '../../src/wire/edits/segment/header.js';
import { shortName } from './journal-disk.js';
import { ops } from './quorum-fixture.js';
import { storage } from './state/machine-fixture.js';

export const ROOT = '/jn/book';
export const segmentBytes = (first, count, fill?) => Buffer.concat([SEGMENT_HEADER, ops(first, count, fill)]);
export const diskFailure = () => Promise.reject(new LabError('DISK_FAILED', 'input/output error'));

/** The error of a directory that an operator has to replace. */
export const corruption = (message) =>
  expect.objectContaining({
    code: 'CORRUPT',
    message,
    remedy: expect.stringContaining(
      'If the other JournalNodes are healthy, follow `halab runbook replace-journal-disk`',
    ),
  });

export async function collect(pieces) {
  const all = [];
  for await (const piece of pieces) all.push(piece);
  return Buffer.concat(all);
}

/** A relative path is below the `current` directory of the journal `book`. */
const absolute = (path) => (path.startsWith('/') ? path : `${ROOT}/current/${path}`);

class Bench {
  readonly logs = [];
  readonly events = [];
  readonly traces = [];
  readonly exits = [];
  /** The name of each call of the disk or of a file. */
  readonly diskCalls = [];
  readonly openFiles = new Set();
  readonly world;
  readonly machine;
  readonly host;
  readonly #hooks = new Map();

  constructor(world, name, address) {
    this.world = world;
    this.machine = world.addMachine(name, address);
    const { host } = this.machine.enter(name);
    const logAt = (level) => [level, (line) => void this.logs.push(`${level} ${line}`)];
    this.host = {
      ...host,
      disk: this.#watched(host.disk),
      log: Object.fromEntries(['debug', 'info', 'warn', 'error'].map(logAt)),
      emit: (event) => this.events.push(event),
      trace: (event) => this.traces.push(event),
      exit: (code, reason) => this.exits.push(`${code} ${reason}`),
    };
  }

  #watched(target) {
    const call = async (method, args) => {
      this.diskCalls.push(method);
      if (method === 'close') this.openFiles.delete(target);
      const hook = this.#hooks.get(method);
      this.#hooks.delete(method);
      if (hook !== undefined) await hook();
      const result = await target[method](...args);
      if (method !== 'openAppend') return result;
      this.openFiles.add(result);
      return this.#watched(result);
    };
    const get = (_, key) => {
      if (typeof target[key] !== 'function') return target[key];
      return key === 'append' ? (bytes) => target.append(bytes) : (...args) => call(key, args);
    };
    return new Proxy({}, { get });
  }

  /** The next call of this method of the disk or of a file waits for `hook`, and fails if it rejects. */
  before(method, hook) {
    this.#hooks.set(method, hook);
  }

  peer(number) {
    return new Bench(this.world, `jn${number}`, `127.0.0.${number}`);
  }

  pass(ms) {
    return sleep(this.host.clock, ms);
  }

  /** Stores durable files, by path. */
  put(files) {
    for (const [path, content] of Object.entries(files))
      this.machine.files.put(absolute(path), FileNode.of(Buffer.from(content)));
  }

  putFormatted(files = {}) {
    this.put({ VERSION: encodeVersionFile(storage), ...files });
  }

  file(path) {
    return this.machine.files.find(absolute(path));
  }

  /** What a power loss would leave of a file. */
  durable(path) {
    const file = this.file(path);
    return file?.read(0, file.syncedSize);
  }

  list(path = '') {
    return [...this.file(path).children.keys()].sort().map(shortName);
  }
}

/** Makes a test that runs in virtual time on the machine `jn1`. */
export const onBench =
  (body) =>
  (...row) => {
    const world = createWorld({ seed: 1 });
    return drive(world, () => body(new Bench(world, 'jn1', '127.0.0.1'), ...row), { limitMs: 7_200_000 });
  };
