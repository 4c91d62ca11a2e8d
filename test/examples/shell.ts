/** Runs the commands of lab/examples with the checkout's halab. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { root, run } from '../cluster/lab-fixture.js';

export const examples = join(root, 'lab/examples');
const PATH = `${join(root, 'lab/bin')}:${process.env.PATH}`;

/** The output of a shell command line that must succeed. */
export async function shell(dir, line, env = {}) {
  const { code, out, err } = await run('sh', ['-c', `cd "$0" && ${line}`, dir], { PATH, NO_COLOR: '1', ...env });
  expect(code, out + err).toBe(0);
  return out;
}
