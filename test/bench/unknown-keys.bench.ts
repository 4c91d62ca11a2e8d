/** The CPU time of `predict --findings` with 10,000 unknown keys, as a ratio to that of the default files. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
const book = join(root, 'configs/book');
const scratch = mkdtempSync(join(tmpdir(), 'unknown-keys-'));
afterAll(() => rmSync(scratch, { recursive: true }));

/** The least of three runs. */
async function cpuSeconds(dir) {
  const script = 'TIMEFORMAT=%U; for _ in 1 2 3; do time "$0" predict "$1" --findings >/dev/null 2>&1; done';
  const { stderr } = await execa('bash', ['-c', script, join(root, 'lab/bin/halab'), dir], { reject: false });
  return Math.min(...stderr.split('\n').map(Number));
}

// Each key of the last three is also a finding.
test.each([
  ['hdfs-site.xml', 'dfs.my.own.key.nN', 12],
  ['hdfs-site.xml', 'hive.metastore.some.rather.long.vendor.key.with.many.parts.nN.enabled', 12],
  ['hdfs-site.xml', 'dfs.namenode.rpc-address.otherN.nn1', 16],
  ['hdfs-site.xml', 'ha.vendor.kN', 16],
  ['zoo.cfg', 'vendor.key.nN', 16],
])('%s with %s takes at most %i times as long', { timeout: 600_000 }, async (file, key, most) => {
  const dir = mkdtempSync(join(scratch, 'conf-'));
  cpSync(book, dir, { recursive: true });
  const keys = Array.from({ length: 10_000 }, (_, n) => key.replace('N', `${n}`));
  const text = readFileSync(join(dir, file), 'utf8');
  const properties = keys.map((name) => `<property><name>${name}</name><value>v</value></property>\n`).join('');
  const lines = keys.map((name) => `${name}=v\n`).join('');
  writeFileSync(
    join(dir, file),
    file === 'zoo.cfg' ? text + lines : text.replace('</configuration>', `${properties}$&`),
  );
  const [few, many] = [await cpuSeconds(book), await cpuSeconds(dir)];
  console.log(`${key}: ${many} s against ${few} s, ${(many / few).toFixed(1)} times`);
  expect(many / few).toBeLessThanOrEqual(most);
});
