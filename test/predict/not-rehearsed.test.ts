/** Every error of `predict` is either reproduced by a lab or reported as not rehearsed. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { findingsOf } from '../../src/predict/findings.js';
import { reviewFiles } from '../../src/predict/not-rehearsed.js';
import { readSubject } from '../../src/predict/subject.js';
import { directoryWith } from './files.js';
import { REFUSED, secure } from './security-cases.js';

const KEYS = 'dfs.ha.fencing.ssh.private-key-files';
const METHODS = 'dfs.ha.fencing.methods';
const ONLY_SSH = { [METHODS]: 'sshfence' };
const STANDALONE = { 'server.1': null, 'server.2': null, 'server.3': null };

/** `up` passes the files that it has read, and `check` reads them again. Both must agree. */
async function review(dir, { profile = 'production', shape, version } = {}) {
  const drafted = await draftPlan(dir, { profile });
  const hosts = drafted.draft.hosts.map((host) => ({
    ...host,
    roles: host.roles.map((role) => ({ ...role, runtime: version && { version } })),
  }));
  const lab = {
    dir: join(dir, 'lab'),
    env: {},
    plan: { ...drafted.draft, hosts, shape: shape && { topology: dir, ...shape } },
  };
  const found = await reviewFiles(lab, drafted);
  expect(await reviewFiles(lab)).toEqual(found);
  return { lab, line: found.line, ids: found.fields.notRehearsed.map(({ id }) => id) };
}

const errorsIn = async (dir) =>
  findingsOf(await readSubject(dir)).flatMap(({ id, severity }) => (severity === 'error' ? id : []));

test.for([
  ['servers-stand-alone', { zoo: STANDALONE }],
  ['sshfence-without-key', { hadoop: { ...ONLY_SSH, [KEYS]: null } }],
  ['sshfence-key-not-private', { hadoop: { ...ONLY_SSH, [KEYS]: '/home/hdfs/.ssh/id_rsa.pub' } }],
  ['no-client-failover', { hadoop: { 'dfs.client.failover.proxy.provider.ns1': null } }],
  ['client-of-one-namenode', { hadoop: { 'fs.defaultFS': 'hdfs://m1:8020' } }],
  ['shared-directory-unfenced', { hadoop: { 'dfs.namenode.shared.edits.dir': '/nfs', [METHODS]: 'shell(true)' } }],
  ...REFUSED.filter(({ id }) => id !== 'zoo-security-incomplete').map((each) => [each.id, secure(each)]),
])('the lab hides %s (%#)', async ([id, change]) => {
  const dir = directoryWith(change);
  const { ids } = await review(dir);
  expect(ids).toContain(id);
  expect(ids).toEqual((await errorsIn(dir)).filter((each) => each !== 'fencing-needs-the-host'));
});

test.for([
  { hadoop: { [METHODS]: 'sshfence' } },
  { hadoop: { [METHODS]: 'shell(false)' } },
  { hadoop: { 'dfs.namenode.shared.edits.dir': 'qjournal://j1:8485;j1:8486;j3:8485/ns1' } },
])('the lab reproduces %j', async (change) => {
  const dir = directoryWith(change);
  expect(await errorsIn(dir)).toHaveLength(1);
  expect(await review(dir)).toMatchObject({ ids: [], line: undefined });
});

test('a setting with which Apache works is not called an error in production', async () => {
  const dir = directoryWith({ hadoop: { [KEYS]: null, 'fs.defaultFS': 'hdfs://ns1:8020' } });
  expect(await review(dir)).toMatchObject({ ids: [], line: undefined });
});

test('several errors make one line', async () => {
  const dir = directoryWith({ zoo: STANDALONE, hadoop: { ...ONLY_SSH, [KEYS]: null } });
  expect((await review(dir)).line).toBe(
    'Not rehearsed, and an error in production: sshfence has no private key to log in with (and 1 more). ' +
      `See \`halab predict ${dir}\`.`,
  );
});

test('--set can remove an error, or add one that predict does not see', async () => {
  const shape = (file) => ({ shape: { config: { [KEYS]: file } } });
  expect((await review(directoryWith({ hadoop: { ...ONLY_SSH, [KEYS]: null } }), shape('/key'))).ids).toEqual([]);
  expect((await review(directoryWith({ hadoop: ONLY_SSH }), shape('/key.pub'))).line).toMatch(
    /key\.pub.* Add --json for the remedy\.$/,
  );
});

test("a profile neither adds nor hides an error of the lab's release", async () => {
  const older = { profile: 'fast', version: '2.10.2' };
  expect((await review(directoryWith(), older)).ids).toEqual([]);
  const { line } = await review(directoryWith({ hadoop: { 'dfs.heartbeat.interval': '3s' } }), older);
  expect(line).toMatch(/does not accept a unit.* --hadoop 2\.10\.2/);
});

test('a missing zoo.cfg is no error, and missing files are not reviewed', async () => {
  const dir = directoryWith();
  rmSync(join(dir, 'zoo.cfg'));
  const { ids, lab } = await review(dir, { shape: { zoo: { tickTime: 500 } } });
  expect(ids).toEqual([]);
  rmSync(dir, { recursive: true });
  expect(await reviewFiles(lab)).toEqual({ fields: {} });
});

test('the review names a stray character with its file and line', async () => {
  const { lab } = await review(directoryWith({ hadoop: { 'dfs.replication\u200b': '2' } }));
  expect((await reviewFiles(lab)).strayCharacters).toEqual([
    expect.stringMatching(
      /hdfs-site\.xml: line \d+: a zero-width space \(U\+200B\) in its name hides dfs\.replication/,
    ),
  ]);
});
