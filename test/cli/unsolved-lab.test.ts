/** In the lab of an unsolved lesson, no command of halab diagnoses or repairs. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { unsolvedFile } from '../../src/cluster/state/state-dir.js';
import { halab } from '../tools/said.js';
import { stateHomeForFile } from './unstarted-lab.js';

const { home } = stateHomeForFile();
const dir = join(home, 'lesson');
const REFUSED = "is not available until the lesson's cluster is repaired";

beforeEach(() => {
  vi.stubEnv('XDG_STATE_HOME', home);
  mkdirSync(dirname(unsolvedFile(dir)), { recursive: true });
  writeFileSync(unsolvedFile(dir), '');
});
afterEach(() => vi.unstubAllEnvs());

test.each([
  ['check', 3],
  ['status', 2],
  ['up', 2],
  ['dash', 2],
  ['start nn1', 2],
  ['heal', 2],
  ['kill-active', 2],
  ['show --outages', 2],
])('halab %s is refused with --dir', async (line, code) => {
  expect(await halab(...line.split(' '), '--dir', dir)).toEqual({
    code,
    out: '',
    err: expect.stringContaining(REFUSED),
  });
});

test.each(['predict .', 'explain .', 'drill run failover', 'check --name other'])(
  "halab %s is refused in the lesson's shell",
  async (line) => {
    vi.stubEnv('HALAB_DIR', dir);
    expect(await halab(...line.split(' '))).toMatchObject({ out: '', err: expect.stringContaining(REFUSED) });
  },
);

test('the logs and the lessons stay available, and everything is again after the repair', async () => {
  vi.stubEnv('HALAB_DIR', dir);
  for (const name of ['logs', 'learn']) expect((await halab(name)).err).not.toContain(REFUSED);
  rmSync(unsolvedFile(dir));
  expect((await halab('status')).err).toContain('no lab in');
});
