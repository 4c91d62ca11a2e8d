import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { knownLabs, registerLab, similarLab } from '../../src/cluster/registry.js';

test('files in the state home, and links to files, are not labs', () => {
  const env = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'halab-registry-')) };
  onTestFinished(() => rmSync(env.XDG_STATE_HOME, { recursive: true }));
  const home = join(env.XDG_STATE_HOME, 'halab');
  const replaced = join(env.XDG_STATE_HOME, 'once a lab');
  mkdirSync(join(home, 'mine'), { recursive: true });
  for (const file of [join(home, 'mine/lab.json'), join(home, '.learn.json'), join(home, 'mina'), replaced])
    writeFileSync(file, '{}');
  symlinkSync(replaced, join(home, 'link'));
  registerLab(replaced, env);
  expect(similarLab(join(home, 'min'), env)).toBe('mine');
  expect(knownLabs(env)).toEqual([{ dir: join(home, 'mine'), processes: 0 }]);
});
