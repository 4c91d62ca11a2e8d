/** The logs of Apache's daemons as part of a lab's event stream. It needs no Java: the logs are written here. */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { EventFiles, readEvents } from '../../src/cluster/runtime/events.js';
import { parseLogLine } from '../../src/cluster/process/log-lines.js';
import { map } from '../logs/recorded.js';

let dir = '';
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'halab-apache-events-'));
  for (const name of ['logs', 'events']) mkdirSync(join(dir, name));
  writeFileSync(join(dir, 'lab.json'), JSON.stringify({ version: 2, ...map }));
});
afterEach(() => rmSync(dir, { recursive: true }));

const NOW_MS = Date.UTC(2026, 0, 31, 12);
const stamp = (ms) => new Date(ms).toISOString().slice(0, 23).replace('T', ' ').replace('.', ',');
const record = (logger, message, ms = NOW_MS) => `${stamp(ms)} INFO org.apache.hadoop.${logger}: ${message}\n`;
const healthy = (ms) => record('ha.HealthMonitor', 'Entering state SERVICE_HEALTHY', ms);
const typesOf = (events) => events.map(({ type }) => type);

function write(id, text) {
  const path = join(dir, 'logs', `${id}.log`);
  appendFileSync(path, text);
  utimesSync(path, NOW_MS / 1000, NOW_MS / 1000);
}

test.each([0, 5.75, -8])("a log whose zone is %s h ahead of UTC merges with the lab's events", (hours) => {
  const killed = (wallMs) => `${JSON.stringify({ type: 'RoleKilled', role: 'lab', target: 'nn1', wallMs })}\n`;
  writeFileSync(join(dir, 'events', 'lab.ndjson'), killed(NOW_MS - 1) + killed(NOW_MS + 1));
  write('zkfc1', healthy(NOW_MS + hours * 3_600_000));
  expect(readEvents(dir).map(({ role, wallMs }) => [role, wallMs - NOW_MS])).toEqual([
    ['lab', -1],
    ['zkfc1', 0],
    ['lab', 1],
  ]);
});

test('a partly written record waits for its rest, and is reported once', () => {
  const call = 'IPC Server handler 1, call org.apache.hadoop.hdfs.qjournal.protocol.QJournalProtocol.journal from m1';
  const error =
    "java.io.IOException: IPC's epoch 1 is less than the last promised epoch 2 ; journal id: hdfs-cluster\n";
  const text = record('ipc.Server', call) + error;
  const files = new EventFiles(dir);
  for (const piece of [text.slice(0, 40), text.slice(40, -20)]) {
    write('jn1', piece);
    expect(files.read()).toEqual([]);
  }
  write('jn1', text.slice(-20));
  expect(files.read()).toMatchObject([{ type: 'WriterRefused', journal: 'hdfs-cluster', epoch: 1n, promised: 2n }]);
  write('jn1', '\tat org.apache.Frame.method(Frame.java:1)\n');
  expect(files.read()).toEqual([]);
});

test('a process that was killed in the middle of a line does not hide the start of its successor', () => {
  const started = record('hdfs.tools.DFSZKFailoverController', 'STARTUP_MSG: \nSTARTUP_MSG: Starting ZKFC');
  write('zkfc1', `${started}${healthy()}${healthy().slice(0, 50)}${started}${healthy()}`);
  expect(readEvents(dir).map(({ from }) => from)).toEqual(['INITIALIZING', 'INITIALIZING']);
});

test('a line that is longer than a read does not stop the reader', () => {
  write('zkfc1', record('ipc.Client', 'x'.repeat(3_000_000)) + healthy());
  expect(typesOf(readEvents(dir))).toEqual(['HealthChanged']);
});

test("the start of a segment is read from the JournalNode's directory, and a recovered copy is none", () => {
  const current = join(dir, 'm1', 'journal', 'hdfs-cluster', 'current');
  mkdirSync(current, { recursive: true });
  const store = (files) => {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(current, name), text);
  };
  write('jn1', record('hdfs.qjournal.server.JournalNode', `Initializing journal in directory ${join(current, '..')}`));
  const files = new EventFiles(dir);
  expect(files.read()).toEqual([]);
  store({ 'last-promised-epoch': '2\n', 'last-writer-epoch': '1\n', 'edits_inprogress_0000000000000000005': '' });
  expect(files.read()).toEqual([]);
  store({ 'last-writer-epoch': '2\n', 'edits_inprogress_0000000000000000009': '' });
  expect(files.read()).toMatchObject([{ type: 'SegmentStarted', journal: 'hdfs-cluster', epoch: 2n, firstTxid: 9n }]);
  expect(files.read()).toEqual([]);
});

test("a line in ZooKeeper's layout has its level and text", () => {
  const line =
    '2026-01-31 12:00:00,000 [myid:] - WARN  [QuorumPeer[myid=2](plain=m2:2181):o.a.z.s.q.Follower@1] - a: b';
  expect(parseLogLine('zk2', line)).toMatchObject({ level: 'warn', text: 'a: b' });
});
