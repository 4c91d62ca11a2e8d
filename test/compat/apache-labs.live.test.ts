/** What can be checked of the labs of apache-labs.mjs without Java. test/apache/released-labs.test.ts starts them. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ensureRealm } from '../../src/cluster/kerberos/realm.js';
import { openLab } from '../../src/cluster/lab.js';
import { APACHE_LABS, releasesIn } from './apache-labs.mjs';
import { filesOf, keysOf, releasesWith, root } from './releases.js';
import { runLine } from './run-line.mjs';

test.each(releasesWith('readdress'))('the readdress fault of release $name is listed', async (release) => {
  const { dir, expected } = filesOf(release, 'readdress');
  const { out } = await runLine(root, dir, 'cp in-force.json lab/faults && halab status --dir lab --json');
  expect(expected.faults).toMatchObject([{ fault: { type: 'readdress' } }]);
  expect(JSON.parse(out).faults).toMatchObject(expected.faults);
});

describe.each(Object.keys(APACHE_LABS))('the %s lab', (archive) => {
  test.each(releasesWith(archive))('of release $name keeps its plan and releases, and is wiped', async (release) => {
    const { dir, expected } = filesOf(release, archive);
    const run = (line: string) => runLine(root, dir, `JAVA_HOME=$PWD/no-java ${line} --dir lab`);
    const plan = () => JSON.parse(readFileSync(join(dir, 'lab/lab.json'), 'utf8'));
    const stored = plan();
    expect(stored.version).toBe(archive === 'readdress' ? 2 : 3);
    // `shell` reads the topology again and stores the plan.
    expect(await run('halab shell -c true')).toMatchObject({ code: 0 });
    expect(plan()).toMatchObject(stored);
    expect(releasesIn((await run('halab status --json')).out)).toMatchObject(expected.releases);
    expect(await run('halab down --wipe')).toMatchObject({ code: 0 });
    expect(existsSync(join(dir, 'lab'))).toBe(false);
  });
});

test.each(releasesWith('kerberos'))('the keys of release $name give the same keytabs', (release) => {
  const { dir } = filesOf(release, 'kerberos');
  const recorded = keysOf(dir);
  ensureRealm(openLab({ dir: join(dir, 'lab') }), []);
  expect(Object.keys(recorded)).toEqual(
    expect.arrayContaining(['keys.json', 'client.key', 'kdc.keytab', 'nn2.keytab']),
  );
  expect(keysOf(dir)).toEqual(recorded);
});
