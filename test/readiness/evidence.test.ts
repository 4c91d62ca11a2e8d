/** Missing evidence never counts as healthy, and is never reported as a defect. */
import { expect, test } from 'vitest';
import { assessReadiness } from '../../src/readiness/assess.js';
import { CONDITIONS } from '../../src/readiness/conditions.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';
import { DOCUMENTED_VERDICTS } from './documented.js';

const [map, healthy] = await inCase(
  1,
  async ({ arena, pass }) => {
    await pass(100);
    return [arena.map, await arena.observe()];
  },
  { shape: DEFAULT_SHAPE },
);

function changed(kind, change) {
  const hosts = healthy.hosts.map((host) => ({
    ...host,
    roles: host.roles.map((role) => (role.kind === kind ? { ...role, ...change } : role)),
  }));
  return assessReadiness(map, { ...healthy, hosts });
}

test('the default cluster is ready', () => {
  const standby = healthy.active === 'nn1' ? 'nn2' : 'nn1';
  expect(assessReadiness(map, healthy)).toMatchObject({ verdict: 'ready', findings: [], successors: [standby] });
});

test.each([
  ...['haState', 'health', 'safeMode', 'txid', 'openSegment', 'checkpoint', 'config'].map((field) => [
    'namenode',
    field,
  ]),
  ...['formatted', 'inSync', 'unreadSegments'].map((field) => ['journalnode', field]),
  ...['config', 'inElection', 'hasSession'].map((field) => ['zkfc', field]),
  ['zookeeper', 'mode'],
  ['datanode', 'liveAt'],
])('without the %s field %s, the verdict is unknown', (kind, field) => {
  expect(changed(kind, { [field]: undefined })).toMatchObject({ verdict: 'unknown', findings: [] });
});

test.each(['namenode', 'journalnode', 'zkfc', 'zookeeper', 'datanode'])(
  'if no %s answers, for no known reason, the verdict is unknown',
  (kind) => {
    expect(changed(kind, { answers: false, uptimeMs: 60_000 }).verdict).toBe('unknown');
  },
);

test('a segment that is not finalized yet is no gap', () => {
  expect(changed('journalnode', { unreadSegments: [] }).findings).toMatchObject([{ id: 'edits-gap' }]);
  expect(changed('journalnode', { unreadSegments: [], txid: '1' })).toMatchObject({ verdict: 'unknown', findings: [] });
});

test('an unreadable lock is unknown', () => {
  const electionUnreadable = { why: 'NoAuth', closed: true };
  expect(assessReadiness(map, { ...healthy, lockHolder: undefined, electionUnreadable })).toMatchObject({
    verdict: 'unknown',
    findings: [],
  });
});

test("the manual's table has exactly the findings, each with a verdict", () => {
  expect([...DOCUMENTED_VERDICTS.keys()].sort()).toEqual(Object.keys(CONDITIONS).toSorted());
  expect([...DOCUMENTED_VERDICTS].filter(([, verdicts]) => verdicts.length === 0)).toEqual([]);
});

test.each(['manual', 'resources'])(
  '%s safe mode may be left only once the DataNodes have reported',
  (safeModeReason) => {
    const adviceWith = (dataNode) => {
      const changes = { namenode: { safeMode: true, safeModeReason }, datanode: dataNode };
      const hosts = healthy.hosts.map((host) => ({
        ...host,
        roles: host.roles.map((role) => ({ ...role, ...changes[role.kind] })),
      }));
      return JSON.stringify(assessReadiness(map, { ...healthy, hosts }).findings);
    };
    expect(adviceWith({})).toContain('leave-safe-mode');
    expect(adviceWith({ liveAt: [], reportedAt: [] })).not.toMatch(/leave-safe-mode|-safemode leave/);
  },
);
