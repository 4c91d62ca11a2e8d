/** Users' scripts call or import lab/run.mjs, the launcher of 0.6.0 and earlier. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { root } from '../tidy/sources.js';

const IMPORTING = "import { run } from './lab/run.mjs'; await run('hadoop', ['version']);";

test.each([
  ['called', ['lab/run.mjs', 'hadoop', 'version']],
  ['imported', ['--input-type=module', '--eval', IMPORTING, 'own', 'hdfs', 'version']],
])('it runs one program when it is %s', (_, args) => {
  const printed = execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  expect(printed.match(/^Hadoop .*/gm)).toEqual(['Hadoop 3.3.6']);
});
