/** The command of a killed script goes on while the witness reads the files. */
import fs, { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Witness } from './witness.js';

function withHookBeforeReads(hook, work) {
  const spies = ['readdirSync', 'readFileSync'].map((name) => {
    const read = fs[name];
    return vi.spyOn(fs, name).mockImplementation((...args) => {
      hook();
      return read(...args);
    });
  });
  syncBuiltinESMExports();
  try {
    work();
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

/** Four directories and one file are read. */
const READS = [0, 1, 2, 3, 4];

function checkWith(change, at) {
  const dir = mkdtempSync(join(tmpdir(), 'halab-witness-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const path = (name) => join(dir, 'm1', name);
  for (const name of ['backup', 'data/current']) mkdirSync(path(name), { recursive: true });
  writeFileSync(path('data/current/edits_1-2'), 'edits');
  const witness = new Witness({ dir, plan: { hosts: [{ name: 'm1' }] } });
  let reads = 0;
  const hook = () => reads++ === at && change(path);
  return () => withHookBeforeReads(hook, () => witness.checkFiles('the script', `before read ${at}`));
}

test.each([
  ['data/current', 'data/current.aside-1'],
  ['data/current/edits_1-2', 'data/current/edits_1-2.aside-1'],
  ['data/current', 'backup/current'],
])('renaming %s to %s during a check is no loss', (from, to) => {
  for (const at of READS) expect(checkWith((path) => renameSync(path(from), path(to)), at)).not.toThrow();
});

test.each([
  ['removing', rmSync],
  ['overwriting', (file) => writeFileSync(file, 'other')],
])('%s a file during a check is a loss', (_name, destroy) => {
  for (const at of READS) expect(checkWith((path) => destroy(path('data/current/edits_1-2')), at)).toThrow('destroyed');
});
