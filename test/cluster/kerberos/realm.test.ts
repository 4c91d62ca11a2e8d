/** Which keys each keytab has after rotations and repairs. test/apache reads the same files with MIT's klist. */
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { checkRotatable, ensureRealm, rotateKey } from '../../../src/cluster/kerberos/realm.js';
import { kerberosFiles, keytabFile } from '../../../src/cluster/state/state-dir.js';
import { Sandbox } from '../sandbox-fixture.js';
import { kerberizedLab } from './fixture.js';

afterEach(() => vi.useRealTimers());

/** The entries of a keytab as `principal version key`. */
function entriesOf(path) {
  const bytes = readFileSync(path);
  const entries = [];
  for (let at = 2; at < bytes.length; at += 4 + bytes.readUInt32BE(at)) {
    let next = at + 6;
    const counted = () => {
      const start = next + 2;
      next = start + bytes.readUInt16BE(next);
      return bytes.subarray(start, next);
    };
    const [, ...name] = Array.from({ length: bytes.readUInt16BE(at + 4) + 1 }, counted);
    const version = bytes[next + 8];
    next += 11;
    entries.push(`${name.join('/')} ${version} ${counted().toString('hex')}`);
  }
  return entries;
}

const hdfsKeys = (lab, id) => entriesOf(keytabFile(lab.dir, id)).filter((entry) => entry.startsWith('hdfs/lab '));

test('keys are private, differ between labs, and survive another start', async () => {
  const [{ lab }, other] = [await kerberizedLab(new Sandbox()), await kerberizedLab(new Sandbox())];
  for (const each of [lab, other.lab]) ensureRealm(each, []);
  const files = kerberosFiles(lab.dir);
  expect([files.dir, files.clientKeytab].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
  expect(hdfsKeys(lab, 'kdc')).not.toEqual(hdfsKeys(other.lab, 'kdc'));
  const before = statSync(keytabFile(lab.dir, 'kdc'));
  ensureRealm(lab, []);
  expect(statSync(keytabFile(lab.dir, 'kdc')).ino).toBe(before.ino);
  const names = (path) => entriesOf(path).map((entry) => entry.split(' ')[0]);
  expect(names(files.clientKeytab)).toEqual(['hdfs']);
  expect(names(keytabFile(lab.dir, 'nn1'))).toEqual(expect.arrayContaining(['HTTP/m1', 'HTTP/127.9.9.1']));
  expect(names(keytabFile(lab.dir, 'nn1'))).not.toContain('krbtgt/HALAB.TEST');
});

test('a keytab has every key from before its oldest fault, and all of them once it is repaired', async () => {
  const ROLES = { nn1: 'm1', jn1: 'm1', nn2: 'm2', dn3: 'm3' };
  const step = fc.oneof(fc.constantFrom('nn1', 'nn2', 'm1', 'dn3', '*'), fc.nat(3));
  vi.useFakeTimers({ toFake: ['Date'] });
  const holds = async (steps) => {
    const { lab } = await kerberizedLab(new Sandbox());
    ensureRealm(lab, []);
    let [faults, versions] = [[], 1];
    const known = Object.fromEntries(Object.keys(ROLES).map((id) => [id, 1]));
    for (const each of steps) {
      vi.advanceTimersByTime(5);
      if (typeof each === 'number') {
        faults = faults.filter((_, index) => index !== each);
        ensureRealm(lab, faults);
      } else {
        faults = [...faults, { id: 'f', fault: { type: 'staleKeytab', on: [each] }, sinceMs: Date.now(), versions }];
        rotateKey(lab, faults);
        versions++;
      }
      for (const [id, host] of Object.entries(ROLES)) {
        known[id] = faults.find(({ fault }) => [id, host, '*'].includes(fault.on[0]))?.versions ?? versions;
        expect(hdfsKeys(lab, id)).toEqual(hdfsKeys(lab, 'kdc').slice(0, known[id]));
      }
      expect(hdfsKeys(lab, 'kdc')).toHaveLength(versions);
    }
  };
  await fc.assert(fc.property(fc.array(step, { minLength: 3, maxLength: 8 }), holds), { numRuns: 8, seed: 1 });
});

test('damaged keys are reported and not replaced', async () => {
  const { lab } = await kerberizedLab(new Sandbox());
  ensureRealm(lab, []);
  const { keys } = kerberosFiles(lab.dir);
  writeFileSync(keys, '{');
  expect(() => ensureRealm(lab, [])).toThrow(`${keys}: the realm's keys are damaged`);
  expect(readFileSync(keys, 'utf8')).toBe('{');
});

test('a key version that the KDC cannot read is refused', async () => {
  const { lab } = await kerberizedLab(new Sandbox());
  ensureRealm(lab, []);
  const withVersions = (length) => {
    const keys = Array.from({ length }, (_, index) => ({ principal: 'hdfs/lab@HALAB.TEST', version: index + 1 }));
    writeFileSync(kerberosFiles(lab.dir).keys, JSON.stringify({ version: 1, keys }));
    return () => checkRotatable(lab);
  };
  expect(withVersions(126)).not.toThrow();
  expect(withVersions(127)).toThrow('has 127 keys');
});
