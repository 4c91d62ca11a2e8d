/** Today's exit codes and JSON fields against those that each release gave for the same command lines. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { WITH_LAB, WITHOUT_LAB } from './calls.mjs';
import { missingFrom, releases, root, scratchDirectory } from './releases.js';
import { fieldsOf, runLine } from './surface.mjs';

test.concurrent.for([
  ['without a lab', WITHOUT_LAB],
  ['with a lab', WITH_LAB],
])('commands %s keep their exit codes and JSON fields', async ([, lines], { expect, onTestFinished }) => {
  const cwd = scratchDirectory();
  cpSync(join(root, 'configs'), join(cwd, 'configs'), { recursive: true });
  onTestFinished(() => runLine(root, cwd, 'halab down --dir lab'));
  const broken = [];
  for (const line of lines) {
    const { code, out, err } = await runLine(root, cwd, line);
    for (const { name, calls } of releases) {
      const recorded = calls[line];
      if (recorded === undefined) continue;
      if (code !== recorded.code) broken.push(`${line}: exit ${code}, but ${recorded.code} in ${name}: ${err}`);
      else if (recorded.fields.length > 0)
        for (const field of missingFrom(fieldsOf(out), recorded.fields))
          broken.push(`${line}: lacks ${field} of ${name}`);
    }
  }
  expect(broken).toEqual([]);
});
