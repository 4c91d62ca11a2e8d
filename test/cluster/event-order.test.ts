/** Within a millisecond, a lab's events are ordered by the kind of their role, whatever the user has named it. */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Violations } from '../../src/checks/check.js';
import { ha } from '../../src/checks/ha.js';
import { qjm } from '../../src/checks/qjm.js';
import { EventFiles, readEvents, tailEvents } from '../../src/cluster/runtime/events.js';
import { eventsFile, stateDir } from '../../src/cluster/state/state-dir.js';

function newLab() {
  const dir = mkdtempSync(join(tmpdir(), 'halab-event-order-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  mkdirSync(stateDir(dir).eventsDir);
  return dir;
}

function writePlan(dir, nameNode, zkfc) {
  const kinds = { jn1: 'journalnode', jn2: 'journalnode', zk1: 'zookeeper', [nameNode]: 'namenode', [zkfc]: 'zkfc' };
  const roles = Object.entries(kinds).map(([id, kind]) => ({ id, kind }));
  writeFileSync(stateDir(dir).labFile, JSON.stringify({ hosts: [{ name: 'm1', roles }] }));
}

/** Writes a history in which each effect has the millisecond of its cause, and returns it in its true order. */
function writeHistory(dir, nameNode, zkfc) {
  const history = [
    { wallMs: 1, role: 'zk1', type: 'SessionExpired', session: '1' },
    { wallMs: 1, role: zkfc, type: 'LockCreated', session: '2' },
    { wallMs: 2, role: 'jn1', type: 'EpochPromised', epoch: '5' },
    { wallMs: 2, role: 'jn2', type: 'EpochPromised', epoch: '5' },
    { wallMs: 2, role: nameNode, type: 'WriterEpochEstablished', epoch: '5' },
    { wallMs: 3, role: nameNode, type: 'HaStateChanged', to: 'ACTIVE' },
    { wallMs: 4, role: zkfc, type: 'FencingStarted', target: nameNode },
    { wallMs: 5, role: nameNode, type: 'HaStateChanged', to: 'STANDBY' },
    { wallMs: 5, role: zkfc, type: 'ActiveFenced', target: nameNode, method: 'transitionToStandby' },
  ];
  for (const event of history) appendFileSync(eventsFile(dir, event.role), `${JSON.stringify(event)}\n`);
  return history;
}

function violationsIn(events) {
  const { report, list } = new Violations();
  const checks = [qjm(3, new Map(), report), ha(report, { fencingWorks: false })];
  for (const event of events) for (const check of checks) check.onEvent(event, event.wallMs);
  return list.map(({ check }) => check);
}

const order = (events) => events.map(({ role, type }) => `${role} ${type}`);

describe.each([
  ['nn1', 'zkfc1'],
  ['beta', 'zkfc-beta'],
  ['NN1', 'zkfc-NN1'],
  ['zulu', 'zkfc-zulu'],
  ['cluster1.nn1', 'cluster1.zkfc1'],
])('with the NameNode %s', (nameNode, zkfc) => {
  test('a healthy history is read in its order, and violates no invariant', () => {
    const dir = newLab();
    writePlan(dir, nameNode, zkfc);
    const history = writeHistory(dir, nameNode, zkfc);
    expect(violationsIn(readEvents(dir))).toEqual([]);
    expect(order(readEvents(dir))).toEqual(order(history));
  });

  test('it is followed in the same order', async () => {
    const dir = newLab();
    writePlan(dir, nameNode, zkfc);
    const history = writeHistory(dir, nameNode, zkfc);
    const events = [];
    for await (const event of tailEvents(dir)) if (events.push(event) === history.length) break;
    expect(order(events)).toEqual(order(history));
  });

  test('a reader that was opened before the NameNode got this name agrees', () => {
    const dir = newLab();
    writePlan(dir, 'nn9', 'zkfc9');
    const files = new EventFiles(dir);
    expect(files.read()).toEqual([]);
    writePlan(dir, nameNode, zkfc);
    const history = writeHistory(dir, nameNode, zkfc);
    expect(order(files.read())).toEqual(order(history));
  });
});
