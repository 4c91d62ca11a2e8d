/** A lab's rsync has the result of the machine's, or refuses. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { shellWord } from '../../src/base/shell-word.js';
import { put } from '../cluster/sandbox-fixture.js';
import { seedsOf } from '../oracle/seeds.js';
import { listing, openShell, run } from './drawn-machine.js';
import { drawCase } from './file-commands.js';
import { mockMachine } from './mock-machine.js';

const { lab, home, shell } = mockMachine();
beforeAll(async () => void expect(await shell('true')).toMatchObject({ code: 0 }));

const oneOf = fc.constantFrom;
const OLD = [1e9, 1.1e9];

/** Most names have one type, so that a file seldom meets a directory. */
const ENTRY = fc.record({
  parents: fc.array(oneOf('conf', 'data', 'logs'), { maxLength: 2 }),
  name: oneOf('myid', 'a.log', 'b.log', 'zoo.cfg', '.hidden', 'a b', 'logs'),
  kind: oneOf('file', 'file', 'file', 'file', 'directory', 'link'),
  mode: oneOf(0o644, 0o600, 0o777),
  time: oneOf(...OLD),
  isShared: fc.boolean(),
});
type Entry = typeof ENTRY extends fc.Arbitrary<infer T> ? T : never;

const PATTERN = oneOf(
  ...['myid', '*.log', 'logs', 'logs/', '/myid', '/src/conf', 'data/myid', 'conf/*', '**/a.log', 'data/**', '*/', '*'],
  ...['logs/***', '[ab].log', '[!a].log', '?.log', '.*', 'a b', '/*/myid', '+ zoo.cfg', 'conf/**.log'],
);
const OPTION = fc.oneof(
  PATTERN.map((pattern) => ['--exclude', pattern]),
  PATTERN.map((pattern) => [`--exclude=${pattern}`]),
  PATTERN.map((pattern) => [`--include=${pattern}`]),
  oneOf(['--delete'], ['--delete-after'], ['--delete'], ['--delete-excluded']),
  oneOf(['-n'], ['-u'], ['-c'], ['--existing'], ['--ignore-existing'], ['-z'], ['-f', '- *.cfg']),
);
const CASE = fc.record({
  source: fc.array(ENTRY, { minLength: 4, maxLength: 10 }),
  target: fc.array(ENTRY, { minLength: 4, maxLength: 10 }),
  mode: oneOf('-a', '-a', '-a', '-r', '-rlt', '-rp'),
  options: fc.array(OPTION, { minLength: 1, maxLength: 4 }).map((all) => all.flat()),
  slash: oneOf('/', ''),
});

/** Files of the two sides differ in size unless they are equal, because rsync would take them for equal. */
function writeTree(top: string, entries: readonly Entry[], text: string): void {
  fs.mkdirSync(top, { recursive: true });
  for (const { parents, name, kind, mode, time, isShared } of entries) {
    const path = join(top, ...parents, name);
    const along = parents.map((_, at) => join(top, ...parents.slice(0, at + 1)));
    const isBlocked = along.some((each) => fs.lstatSync(each, { throwIfNoEntry: false })?.isDirectory() === false);
    if (isBlocked || fs.lstatSync(path, { throwIfNoEntry: false })) continue;
    fs.mkdirSync(kind === 'directory' ? path : join(path, '..'), { recursive: true });
    if (kind === 'link') fs.symlinkSync(isShared ? 'zoo.cfg' : 'data', path);
    if (kind !== 'file') continue;
    fs.chmodSync(put(path, isShared ? 'same' : text), mode);
    fs.utimesSync(path, time, time);
  }
}

const treeOf = (top: string, path = ''): readonly string[] =>
  fs.readdirSync(join(top, path)).flatMap((name) => {
    const [entry, file] = [join(path, name), join(top, path, name)];
    const stats = fs.lstatSync(file);
    if (stats.isSymbolicLink()) return `${entry} -> ${fs.readlinkSync(file)}`;
    if (stats.isDirectory()) return [`${entry}/ ${stats.mode.toString(8)}`, ...treeOf(top, entry)];
    const time = OLD.includes(stats.mtimeMs / 1000) ? stats.mtimeMs : 'now';
    return `${entry} ${stats.mode.toString(8)} ${time} ${fs.readFileSync(file, 'utf8')}`;
  });

test.for(seedsOf(1, 3))("drawn trees and options give the result of the machine's rsync, seed %i", async (seed) => {
  const cases = Array.from(fc.sample(CASE, { seed, numRuns: 10, unbiased: true })).map(
    ({ source, target, mode, options, slash }, at) => {
      const [path, real] = [`/halab-test-${seed}-${at}`, join(lab.home, `real-${seed}-${at}`)];
      const received = join(lab.dir, 'm2', path);
      for (const top of [join(lab.dir, 'm1', path), real]) writeTree(join(top, 'src'), source, 'the source');
      for (const top of [received, join(real, 'dst')]) writeTree(join(top, slash ? '' : 'src'), target, 'old');
      const { status, error } = spawnSync('rsync', [mode, ...options, `${real}/src${slash}`, `${real}/dst`]);
      if (error) throw error;
      const line = `rsync ${[mode, ...options].map(shellWord).join(' ')} ${path}/src${slash} m2:${path}`;
      return { line, received, expected: { code: status, tree: treeOf(join(real, 'dst')) } };
    },
  );
  const { out } = await shell(cases.map(({ line }) => `${line} > /dev/null; echo $?`).join('\n'));
  const codes = out.trim().split('\n').map(Number);
  for (const [at, { line, received, expected }] of cases.entries())
    expect.soft({ code: codes[at], tree: treeOf(received) }, line).toEqual(expected);
});

test("--delete and --exclude-from reach a host's configuration, and -v names the files", async () => {
  put(join(home, 'patterns'), '# not this\nown\n');
  const { code, out } = await shell(`set -e
    ssh m2 'touch $HADOOP_CONF_DIR/excludes $HADOOP_CONF_DIR/own'
    rsync -av --delete --exclude-from patterns "$HADOOP_CONF_DIR/" "m2:$HADOOP_CONF_DIR/" | grep deleting
    ssh m2 'ls $HADOOP_CONF_DIR' | grep -x -e excludes -e own -e hdfs-site.xml`);
  expect({ code, out }).toEqual({ code: 0, out: 'deleting excludes\nhdfs-site.xml\nown\n' });
});

test.for([
  ['pulled', 'm2:/halab-test-pulled/'],
  ['copied', 'local/'],
])("--delete moves the machine's files to the trash when a directory is %s", async ([name, source]) => {
  put(join(lab.dir, 'm2/halab-test-pulled/new'));
  put(join(home, 'local/new'));
  fs.mkdirSync(join(home, '.Trash'), { recursive: true });
  for (const file of ['old/notes', 'kept']) put(join(home, name, file), name);
  const { code, err } = await shell(`rsync -a --delete --exclude kept ${source} '${name}'`);
  expect([code, fs.readdirSync(join(home, name))], err).toEqual([0, ['kept', 'new']]);
  expect(fs.readFileSync(join(/moved your machine's .*\/old'? to '?([^'\n]*)/.exec(err)[1], 'notes'), 'utf8')).toBe(
    name,
  );
});

test.for(['data', 'data behind a link'])(
  "--delete spares the machine's storage directory with %s",
  async (machineHas) => {
    const { machine, inside } = openShell({ ...(await drawCase(1)), machineHas });
    const storage = () => [machine.S, fs.realpathSync(machine.S)].map(listing);
    const before = storage();
    for (const target of ['$P', '$P/..', '$S', '$W/up/']) {
      run('bash', ['-c', `rsync -a --delete $W/tree/ ${target}`], inside);
      expect(storage(), target).toEqual(before);
    }
    expect(fs.existsSync(join(machine.P, 'notes'))).toBe(false);
  },
);

test('--delete deletes nothing if a source is missing', async () => {
  put(join(home, 'present/a'));
  put(join(lab.dir, 'm2/halab-test-missing/b'));
  expect(await shell('rsync -a --delete present/ absent/ m2:/halab-test-missing')).toMatchObject({ code: 23 });
  expect(fs.readdirSync(join(lab.dir, 'm2/halab-test-missing'))).toEqual(['a', 'b']);
});

test.for([
  '--remove-source-files',
  '-R',
  '--max-size 1k',
  '--chmod=600',
  '--filter=merge',
  '--rsync-path=true',
  '--delete=x',
])('%s is refused, and nothing is copied', async (option) => {
  put(join(home, 'file'));
  const { code, err } = await shell(`rsync -a ${option} file m2:/halab-test-refused/`);
  expect({ code, err }).toEqual({ code: 1, err: expect.stringContaining(`support ${option.split(/[ =]/)[0]}`) });
  expect(fs.existsSync(join(lab.dir, 'm2/halab-test-refused'))).toBe(false);
});
