/** Every command succeeds in the built program. test/tidy/tiers.test.ts checks that none is missing. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { root, scratchDirectory } from '../compat/releases.js';
import { runLine } from '../compat/run-line.mjs';
import { LINES } from './every-command.js';

test.for(Object.entries(LINES))('the commands %s succeed', async ([, lines], { expect, onTestFinished }) => {
  const cwd = scratchDirectory();
  cpSync(join(root, 'configs'), join(cwd, 'configs'), { recursive: true });
  onTestFinished(() => runLine(root, cwd, 'halab down --dir lab'));
  for (const line of lines) {
    const { code, err } = await runLine(root, cwd, `HALAB='${root}'; ${line}`);
    expect(code, `${line}\n${err}`).toBe(0);
  }
});
