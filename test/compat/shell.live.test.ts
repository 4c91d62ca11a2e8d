/** record-shell.mjs has the commands that created this lab. */
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { run } from '../cluster/lab-fixture.js';
import { unpack } from './archive.mjs';
import { root, scratchDirectory } from './releases.js';

test('a lab of 0.6.0 opens with everything that its shell had created', async ({ onTestFinished }) => {
  const work = scratchDirectory();
  onTestFinished(() => rmSync(work, { recursive: true }));
  unpack(join(root, 'test/compat/shell-0.6.0.json.gz'), work, { '@WORK@': work, '@RELEASE@': join(work, 'removed') });
  for (const host of ['m1', 'm2'])
    cpSync(join(work, `${host}-work`), join(work, 'lab', host, work), { recursive: true });
  const env = { HOME: work, XDG_STATE_HOME: join(work, 'state') };
  const shell = (host, line) =>
    run(join(root, 'lab/bin/halab'), ['shell', host, '--dir', join(work, 'lab'), '-c', line], env);

  for (const { host, line, out } of JSON.parse(readFileSync(join(work, 'expected.json'), 'utf8')))
    expect(await shell(host, line), line).toEqual({ code: 0, out, err: '' });

  // In 0.6.0, this directory was a link to the user's.
  expect((await shell('m1', 'echo > "$HADOOP_HOME/etc/hadoop/hdfs-site.xml"')).code).toBe(0);
  expect(readFileSync(join(work, 'conf/hdfs-site.xml'), 'utf8')).toContain('<configuration>');
});
