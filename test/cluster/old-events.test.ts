/** A lab with weeks of events: what its readers return, and what outlasts rotation. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { followEventsOfType, readEventFile } from '../../src/cluster/process/lab-events.js';
import { EventFiles, readEvents } from '../../src/cluster/runtime/events.js';
import { eventAppender } from '../../src/host/live/event-log.js';
import { ROTATION_BYTES } from '../../src/host/live/rotation.js';
import { map } from '../logs/recorded.js';

let dir = '';
let path = '';
let nowMs = 0;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'halab-old-events-'));
  for (const name of ['logs', 'events']) mkdirSync(join(dir, name));
  path = join(dir, 'events', 'jn1.ndjson');
  nowMs = 0;
});
afterEach(() => rmSync(dir, { recursive: true }));

const line = (type, fields = {}) => `${JSON.stringify({ wallMs: ++nowMs, role: 'jn1', type, ...fields })}\n`;
const times = (count, text) => Array.from({ length: count }, (_, index) => text(index)).join('');
const segments = (count) => times(count, () => line('SegmentStarted', { journal: 'hdfs-cluster', epoch: '2' }));
const facts = () => line('RoleStarted', { port: 8485 }) + line('EpochPromised', { epoch: '2' });
const notSegments = (events) => events.map(({ type }) => type).filter((type) => type !== 'SegmentStarted');

test("an earlier release's long file yields the events since a time, and the last ones of each kind", () => {
  writeFileSync(path, segments(75_000) + facts() + segments(75_000));
  expect(readEvents(dir)).toHaveLength(150_002);
  expect(readEvents(dir, nowMs - 999)).toHaveLength(1000);
  expect(followEventsOfType(path, 'RoleStarted')()).toMatchObject([{ port: 8485 }]);
  const files = new EventFiles(dir);
  const history = files.read();
  expect(notSegments(history)).toEqual(['RoleStarted', 'EpochPromised']);
  expect(history.slice(2).map(({ wallMs }) => nowMs - wallMs)).toEqual([...Array(32).keys()].reverse());
  appendFileSync(path, segments(1));
  expect(files.read()).toMatchObject([{ wallMs: nowMs }]);
  expect(new EventFiles(dir).read()).toHaveLength(history.length + 1);
});

test('a dashboard can begin with the end of a long file, and summarize it afterwards', async () => {
  writeFileSync(path, facts() + segments(20_000));
  const first = new EventFiles(dir, { skipsBacklog: true });
  expect(first.read().at(-1).wallMs).toBe(nowMs);
  expect(existsSync(`${path}.summary`)).toBe(false);
  await first.summarizeSkipped();
  const second = new EventFiles(dir, { skipsBacklog: true });
  expect(notSegments(second.read())).toEqual(['RoleStarted', 'EpochPromised']);
  expect([first.hasSkipped, second.hasSkipped]).toEqual([true, false]);
});

test("a role's start and its epoch outlast the files that held them, without any reader", () => {
  const append = eventAppender(path);
  append(facts());
  const padding = { journal: 'x'.repeat(8192) };
  for (let bytes = 0; bytes < 2.1 * ROTATION_BYTES; bytes += 8192) append(line('SegmentStarted', padding));
  for (const file of [path, `${path}.1`]) expect(readFileSync(file).includes('RoleStarted')).toBe(false);
  expect(followEventsOfType(path, 'RoleStarted')()).toHaveLength(1);
  expect(notSegments(readEventFile(dir, 'jn1'))).toEqual(['RoleStarted', 'EpochPromised']);
});

test('an open session and the last event about each target outlast many others', () => {
  const session = (id) => line('SessionOpened', { session: `${id}` }) + line('SessionClosed', { session: `${id}` });
  const launch = (target) => line('RoleLaunched', { target });
  writeFileSync(path, line('SessionOpened', { session: '-1' }) + launch('zk1'));
  appendFileSync(
    path,
    times(5000, (id) => session(id) + launch('nn1')),
  );
  const events = readEventFile(dir, 'jn1');
  const sessions = (type) => events.filter((event) => event.type === type).map((event) => event.session);
  expect(sessions('SessionOpened')).toEqual([-1n, ...sessions('SessionClosed')]);
  expect(events.filter(({ target }) => target === 'zk1')).toHaveLength(1);
  expect(events.length).toBeLessThan(200);
});

test.each(['', 'null', '{"version":1,"lines":[1],"cursors":[]}', '{"version":1,"lines":[],"cursors":[null]}'])(
  'the damaged summary %j is rebuilt',
  (text) => {
    writeFileSync(path, facts() + segments(1000));
    writeFileSync(`${path}.summary`, text);
    expect(notSegments(readEventFile(dir, 'jn1'))).toEqual(['RoleStarted', 'EpochPromised']);
  },
);

test("the translation of an Apache daemon's log keeps its state when the log's start has been rotated away", () => {
  writeFileSync(join(dir, 'lab.json'), JSON.stringify({ version: 2, ...map }));
  const log = join(dir, 'logs', 'zkfc1.log');
  const stamp = () =>
    new Date(Date.UTC(2026, 0, 31) + ++nowMs).toISOString().slice(0, 23).replace('T', ' ').replace('.', ',');
  const record = (logger, message) => `${stamp()} INFO org.apache.hadoop.${logger}: ${message}\n`;
  const health = (state) => record('ha.HealthMonitor', `Entering state ${state}`);
  const noise = () => times(1000, () => record('util.JvmPauseMonitor', 'Detected pause'));
  const changes = (events) => events.map(({ from, to }) => `${from} ${to}`);
  writeFileSync(log, health('SERVICE_HEALTHY') + noise());
  const follower = new EventFiles(dir);
  follower.read();
  for (const text of [noise(), health('SERVICE_UNHEALTHY')]) {
    expect(follower.read()).toEqual([]);
    renameSync(log, `${log}.1`);
    writeFileSync(log, text);
  }
  const all = ['INITIALIZING SERVICE_HEALTHY', 'SERVICE_HEALTHY SERVICE_UNHEALTHY'];
  expect(changes(follower.read())).toEqual(all.slice(1));
  expect(changes(readEvents(dir))).toEqual(all);
  expect(changes(new EventFiles(dir).read())).toEqual(all);
});
