/** halab's NameNode and a runbook's script read a directory as Apache's daemons do. */
import { execFileSync, spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { pathOf } from '../../src/config/hadoop/storage-keys.js';
import { root } from '../cluster/lab-fixture.js';
import { jvmOptions } from './jvm.js';

const PATHS = [
  '/hd/a',
  '/hd/a/',
  '/hd//a',
  '/hd/a%20b',
  '/hd/a b',
  '/hd/100%',
  '/hd/x/../a',
  '/hd/a+b',
  "/hd/it's",
  '/hd/a#b',
  '/hd/a?b',
  '/hd/n%C3%A4',
  '/hd/a[1]',
  '/hd/a&b$c',
];
const TEXTS = [
  ...['', 'file:', 'file://', 'file://localhost'].flatMap((scheme) => PATHS.map((path) => scheme + path)),
  ...['[SSD]/hd/a', '[ssd] file:///hd/a%20b/', '[]/hd/a', 'hd/a'],
];

/** Undefined if the script refuses it. */
function inScript(key, text) {
  const parts = ['output', 'configuration'].map((name) => `. '${join(root, `lab/runbooks/script/${name}.bash`)}'`);
  const line = `${parts.join('; ')}; setting() { printf %s "$TEXT"; }; read_directories found ${key} && echo "$found"`;
  const { status, stdout } = spawnSync('bash', ['--norc', '-c', line], {
    env: { TEXT: text, PATH: process.env.PATH },
    encoding: 'utf8',
  });
  return status === 0 ? resolve(stdout.trimEnd()) : undefined;
}

test('every spelling gives the same directory, or is refused where Hadoop takes a relative one', () => {
  const source = join(import.meta.dirname, 'java/Directories.java');
  const encodings = ['-Dfile.encoding=UTF-8', '-Dsun.stdout.encoding=UTF-8'];
  const lines = execFileSync('java', [...encodings, ...jvmOptions('hadoop', []), source, ...TEXTS], {
    cwd: root,
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  }).split('\n');
  const absolute = (path) => (resolve(root, path).startsWith(root) ? undefined : resolve(path));
  const differences = TEXTS.flatMap((text, index) => {
    const [name, data] = [absolute(lines[2 * index]), absolute(lines[2 * index + 1])];
    const pairs = [
      ['script, NameNode', inScript('dfs.namenode.name.dir', text), name],
      ['script, DataNode', inScript('dfs.datanode.data.dir', text), data],
      ['halab, NameNode', name && resolve(pathOf(text)), name],
    ];
    return pairs.filter(([, ours, theirs]) => ours !== theirs).map((pair) => [text, ...pair]);
  });
  expect(differences).toEqual([]);
});
