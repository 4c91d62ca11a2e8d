/** `predict` reports the security settings with which Apache's daemons refuse to start, and no others. */
import { cpSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findingsOf } from '../../src/predict/findings.js';
import { readSubject } from '../../src/predict/subject.js';
import { directoryWith } from './files.js';
import { ACCEPTED, REFUSED, secure } from './security-cases.js';

const findings = async (dir: string, release?: string) =>
  findingsOf(await readSubject(dir, release)).filter(({ condition }) => condition.id === 'security-refused');

test.each(REFUSED)('refused: $name', async (change) => {
  const dir = directoryWith(secure(change));
  const [found] = await findings(dir);
  expect([found?.id, found?.where[0]?.key]).toEqual([change.id, change.key]);
  expect(found.where.some(({ file, line }) => file?.startsWith(dir) && line > 0)).toBe(true);
  expect(await findings(dir)).toHaveLength(1);
});

test.each(ACCEPTED)('accepted: $name', async (change) => {
  expect(await findings(directoryWith(secure(change)))).toEqual([]);
});

test('every refusal is reported at once', async () => {
  const found = await findings(directoryWith({ hadoop: { 'hadoop.security.authentication': 'kerberos' } }));
  expect(found.map(({ title }) => title)).toEqual([
    'NameNodes cannot log in to Kerberos without a keytab',
    'JournalNodes cannot log in to Kerberos without a keytab',
    'DataNodes cannot log in to Kerberos without a keytab',
    'NameNodes and DataNodes do not start with Kerberos and no block tokens',
    'secure DataNodes do not start without SASL or a privileged data port',
    'secure DataNodes do not start without HTTPS_ONLY or a privileged HTTP port',
  ]);
});

test("a JournalNode's need for an SPNEGO principal depends on the release", async () => {
  const refusing = async (hadoop) => {
    const dir = directoryWith(secure({ hadoop }));
    return Promise.all(['3.2', '3.3', '3.4'].map(async (release) => (await findings(dir, release)).length));
  };
  expect(await refusing({})).toEqual([1, 0, 0]);
  expect(await refusing({ 'hadoop.http.authentication.type': 'kerberos' })).toEqual([1, 1, 0]);
});

test('with several copies, a setting is missing only if no copy for that daemon has it', async () => {
  const of = (...changes) => {
    const dir = mkdtempSync(join(tmpdir(), 'copies-'));
    for (const [index, hadoop] of changes.entries())
      cpSync(directoryWith(secure({ hadoop })), join(dir, `m${index + 1}`), { recursive: true });
    return findings(dir);
  };
  const noKeytab = { 'dfs.datanode.keytab.file': null };
  expect(await of(noKeytab, {})).toEqual([]);
  expect(await of(noKeytab, noKeytab)).toMatchObject([{ id: 'kerberos-without-keytab' }]);
  const [found] = await of({ ...noKeytab, 'dfs.datanode.data.dir': null }, { 'dfs.http.policy': 'HTTP_ONLY' });
  expect(found.where[0].file).toMatch(/m2\/hdfs-site\.xml$/);
});
