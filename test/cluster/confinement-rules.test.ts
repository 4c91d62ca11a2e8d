/** The rules of the confinement, without the kernel. test/tools/confinement.live.test.ts compares them with it. */
import { linkSync, mkdirSync, mkdtempSync, realpathSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { explainCode, explainDenial, explainErrors } from '../../src/cluster/confinement/denials.js';
import { grantedPaths, obstacleTo, withTargets } from '../../src/cluster/confinement/trees.js';
import { put } from './sandbox-fixture.js';

const box = realpathSync(mkdtempSync(join(tmpdir(), 'halab-trees-')));
const at = (path) => join(box, path);
for (const path of ['home/.ssh/id', 'home/notes', 'home/project/a', 'home/data/zk/myid', 'home/data/docs/a', 'other/a'])
  put(at(path));
put(at('home/dotfiles/config'));
put(at('home/disk/nn/VERSION'));
mkdirSync(at('lab'));
symlinkSync('../dotfiles/config', at('home/.ssh/config'));
symlinkSync('../disk/nn', at('home/data/nn'));
symlinkSync('../data/zk', at('home/project/link'));
linkSync(at('home/data/zk/myid'), at('home/myid'));
const spared = ['home/.ssh', 'home/data/zk', 'home/data/nn', 'home/project/missing'].map(at).flatMap(withTargets);
const trees = { writable: [at('home'), at('lab')], spared };
const env = { HALAB_WRITABLE: `:${trees.writable.join(':')}:`, HALAB_SPARED: `:${spared.join(':')}:` };

test('a directory above a spared path is replaced by its other entries', () => {
  const granted = grantedPaths(trees).map((path) => relative(box, path));
  expect(granted.sort()).toEqual(['home/data/docs', 'home/notes', 'home/project', 'lab']);
});

test.for([
  ['home/project/new/file', 'write', undefined],
  ['home/project/missing', 'write', undefined],
  ['home/notes', 'write', undefined],
  ['home/notes', 'remove', 'beside'],
  ['home/new/file', 'write', 'beside'],
  ['home/project/link', 'remove', undefined],
  ['home/project/link/myid', 'write', 'spared'],
  ['home/disk/nn/new', 'write', 'spared'],
  ['home/data/nn', 'remove', 'spared'],
  ['home/dotfiles/config', 'write', 'spared'],
  ['other/a', 'write', 'outside'],
  ['lab', 'remove', 'outside'],
])('%s: %s', ([path, change, kind]) => {
  expect(obstacleTo(trees, at(path), change)?.kind).toBe(kind);
});

test('only a path that an option can allow gets that advice', () => {
  const advice = (path) => explainDenial(env, [at('lab/file'), at(path)]);
  expect(advice('other/new/file')).toContain(`--allow-write ${at('other')}`);
  expect(advice('home/data/zk/myid')).toMatch(/"\$HALAB_ROOT"\S+\/zk\/myid$/);
  expect(advice('home/.ssh/authorized_keys')).toMatch(/needs no keys\.$/);
  expect(advice('home/new')).toContain(`Nothing can be added to ${at('home')}`);
  expect(advice('home/project/a')).toBeUndefined();
  expect(explainDenial({}, [at('other/a')])).toBeUndefined();
});

test.for([
  "PermissionError: [Errno 13] Permission denied: '@'",
  "Error: EACCES: permission denied, open '@'",
  '/bin/sh: 1: cannot create @: Permission denied',
  'java.io.FileNotFoundException: @ (Permission denied)',
])('the error %s is explained', (line) => {
  expect(explainErrors(env, `first\n${line.replace('@', at('other/a'))}`)).toContain(`machine's ${at('other/a')}\n`);
  expect(explainErrors(env, line.replace('@', at('lab/a')))).toBeUndefined();
});

test("only the paths in an interpreter's code explain its failure", () => {
  expect(explainCode(env, `python3 -c 'open("${at('other/a')}", "w")'`, true)).toContain('--allow-write');
  expect(explainCode(env, `python3 ${at('other/a')}`, true)).toBeUndefined();
  expect(explainCode(env, `node -e 'fetch("http://m1/jmx")'`, true)).toBeUndefined();
});
