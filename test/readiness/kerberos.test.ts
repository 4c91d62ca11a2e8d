/** The KDC and stale keytabs in a verdict. test/apache/kerberos-faults.test.ts executes the advice. */
import { expect, test } from 'vitest';
import { assessReadiness } from '../../src/readiness/assess.js';
import { readinessLine } from '../../src/readiness/text.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';
import { DOCUMENTED_VERDICTS } from './documented.js';

const [plain, healthy] = await inCase(
  1,
  async ({ arena, pass }) => {
    await pass(100);
    return [arena.map, await arena.observe()];
  },
  { shape: DEFAULT_SHAPE },
);
const { active } = healthy;
const standby = active === 'nn1' ? 'nn2' : 'nn1';
const kdc = { id: 'kdc', kind: 'kdc', host: 'krb', address: 'krb', ports: [10_088], port: 10_088 };
const krb = { name: 'krb', address: 'krb', roles: [{ ...kdc, answers: true, state: 'running', detail: '' }] };
const map = { ...plain, hosts: [...plain.hosts, krb] };

const DEAD = { state: 'dead', answers: false };
const stale = (...on) => ({ type: 'staleKeytab', on });

function assess(changes, ...faults) {
  const hosts = [...healthy.hosts, krb].map((host) => ({
    ...host,
    roles: host.roles.map((role) => ({ ...role, ...changes[role.id] })),
  }));
  const inForce = faults.map((fault, index) => ({ id: `f${index + 1}`, fault, sinceMs: 0 }));
  return assessReadiness(map, { ...healthy, hosts, faults: inForce });
}

test('a running KDC adds nothing', () => {
  expect(assess({})).toMatchObject({ verdict: 'ready', findings: [] });
});

test.each([
  ['dead', { kdc: DEAD }, [], 'start kdc'],
  ['stopped', { kdc: { ...DEAD, state: 'stopped' } }, [], 'start kdc'],
  ['paused', { kdc: { ...DEAD, state: 'paused' } }, [], 'resume kdc'],
  ['cut off from the standby', {}, [{ type: 'cut', from: [standby], to: ['kdc'] }], 'heal f1'],
])('a KDC that is %s is named, and the failover is not promised', (_name, changes, faults, command) => {
  const readiness = assess(changes, ...faults);
  expect(readiness).toMatchObject({ verdict: 'unknown', findings: [{ id: 'kdc-unavailable', command }] });
  expect(readinessLine(readiness, Infinity)).toContain('kdc');
  expect(DOCUMENTED_VERDICTS.get('kdc-unavailable')).toEqual([readiness.verdict]);
});

test.each([
  [{ kdc: DEAD }, [], `start kdc ${standby}`],
  [{ kdc: { ...DEAD, state: 'paused' } }, [], 'heal'],
  [{}, [stale(standby)], 'heal'],
])('a daemon that could not log in is not started alone: %j %j', (changes, faults, command) => {
  const { findings } = assess({ ...changes, [standby]: DEAD }, ...faults);
  expect(findings.find(({ id }) => id === 'no-standby').command).toBe(command);
});

test.each([
  [standby, 'not-ready', false],
  [active, 'not-ready', true],
  ['jn3', 'at-risk', false],
  ['dn1', 'at-risk', false],
])('a stale keytab on %s is %s', (id, verdict, blocksWrites) => {
  const findings = [{ id: 'stale-keytab', roles: [id], command: 'heal f1', blocksWrites }];
  expect(assess({}, stale(id))).toMatchObject({ verdict, findings });
  expect(DOCUMENTED_VERDICTS.get('stale-keytab')).toContain(verdict);
});

test('the fault is the cause when a NameNode rejects the probe', () => {
  const { findings } = assess({ [standby]: { answers: false, uptimeMs: 60_000 } }, stale(standby));
  expect(new Set(findings.map(({ command }) => command))).toEqual(new Set(['heal f1']));
});
