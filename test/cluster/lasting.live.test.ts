/** A running lab outlives its installation, and its files rotate. */
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, statSync, symlinkSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { ROTATION_BYTES } from '../../src/host/live/rotation.js';
import { root } from './lab-fixture.js';

test('after a move, `up` asks for a restart, which keeps the data and rotates full files', async () => {
  const home = mkdtempSync(join(tmpdir(), 'halab-lasting-'));
  const [old, dir] = [join(home, 'old'), join(home, 'lab')];
  const env = { HALAB_DIR: dir, XDG_STATE_HOME: home };
  const halab = (line, from = root) => execa(join(from, 'lab/bin/halab'), line.split(' '), { env });
  onTestFinished(async () => {
    await halab('down --wipe');
    rmSync(home, { recursive: true });
  });
  const filter = (path) => !/dist\/bundle\/(compiled|earlier)$/.test(path);
  for (const name of ['lab', 'configs', 'package.json', 'dist/bundle'])
    cpSync(join(root, name), join(old, name), { recursive: true, filter });
  symlinkSync(join(root, 'node_modules'), join(old, 'node_modules'));
  await halab('up --profile fast --timeout 240', old);
  await halab('hdfs dfs -mkdir /kept', old);
  await halab('hdfs dfsadmin -safemode enter', old);
  const check = () => halab('check --timeout 60s').catch((error) => error);
  const program = join(old, 'dist/bundle/role.js');
  expect((await check()).stdout).not.toContain('installation');
  utimesSync(program, new Date(), new Date());
  expect((await check()).stdout).toContain('installation was replaced');
  expect((await halab('up', old)).stderr).toContain(`started from ${old}, which has been replaced since`);
  rmSync(old, { recursive: true });
  expect(await check()).toMatchObject({
    exitCode: 2,
    stdout: expect.stringMatching(/^NOT READY: the lab's installation was removed[\s\S]*halab down$/),
  });

  const { stdout, stderr } = await halab('up');
  expect(stderr).toContain(`started from ${old}, which no longer exists`);
  expect(stdout).toMatch(/Safe mode {2}nn\d rejects writes because safe mode was turned on manually/);
  await halab('down');
  const files = ['logs/jn1.log', 'events/jn1.ndjson', 'events/lab.ndjson'].map((name) => join(dir, name));
  for (const file of files) appendFileSync(file, `${'x'.repeat(1023)}\n`.repeat(ROTATION_BYTES / 1024));
  expect(JSON.parse((await halab('up --json --timeout 240')).stdout).safeMode).toEqual([]);
  expect((await halab('hdfs dfs -ls -C /')).stdout).toBe('/kept');
  for (const file of files) expect(statSync(file).size, file).toBeLessThan(ROTATION_BYTES);
  expect(readFileSync(files[0], 'utf8')).toContain('JournalNode serves RPC');
});
