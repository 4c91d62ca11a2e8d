/** Generated file commands in a lab's shell. The truth for each is plain bash, on a copy of the machine's files. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { parentsOf } from '../../src/cluster/state/parents.js';
import { isExtended } from '../extent.js';
import { seedsOf } from '../oracle/seeds.js';
import { listing, openShell, run, variablesFor, write } from './drawn-machine.js';
import { drawCase } from './file-commands.js';

const SEEDS = seedsOf(1, isExtended ? 30 : 5);
const IN_TRASH = /\/\.?Trash(-\d+)?\//;

/** With what went from there to a trash above it, which other tests share. */
function withVolumeTrash(base) {
  const infos = parentsOf(base).flatMap((parent) => listing(join(parent, `.Trash-${process.getuid()}/info`)));
  const own = infos.filter(({ text }) => decodeURIComponent(text).includes(`Path=${base}`));
  return [...listing(base), ...own, ...own.flatMap(({ path }) => listing(trashedBy(path)))];
}
const trashedBy = (info) => join(info, '../../files', basename(info, '.trashinfo'));

/** Each of the user's files has a text of its own. */
const usersFiles = (base, withTrash) =>
  (withTrash ? withVolumeTrash(base) : listing(base)).flatMap(({ path, text }) =>
    text.startsWith('user ') && (withTrash || !IN_TRASH.test(path)) ? text : [],
  );

/** The machine as the script expects it: with the host's files in place of its own storage. */
function buildTwin(machine, twin, onHost) {
  fs.rmSync(twin.B, { recursive: true, force: true });
  spawnSync('cp', ['-a', machine.B, twin.B]);
  if (listing(twin.S).length > 0) fs.rmSync(twin.S, { recursive: true });
  fs.mkdirSync(twin.HADOOP_CONF_DIR);
  for (const { path, mode } of listing(onHost)) {
    const copy = join(twin.B, relative(onHost, path));
    if (!fs.existsSync(`${dirname(copy)}/.`) || listing(copy).length > 0) continue;
    if (mode & fs.constants.S_IFDIR) fs.mkdirSync(copy);
    else write(copy, 'host');
  }
}

// The last seed copies the parent of the storage over a directory of the user's.
test.for([...SEEDS, 998_113])(
  "the machine's storage is unchanged, and no other file is lost: seed %i",
  async (seed) => {
    const { steps, removals: _removals, plainLines: _lines, ...drawn } = await drawCase(seed);
    const { box, lab, machine, outside, inShell, openSecondTerminal, wipe } = openShell(drawn);
    const twin = { ...variablesFor(join(box, 'twin'), drawn), HADOOP_CONF_DIR: join(box, 'twin/conf') };
    const history = [JSON.stringify(drawn)];
    // A shell that refused everything would lose nothing.
    expect(inShell('cp notes copy && rm copy').status).toBe(0);

    const storage = () => [machine.S, ...(fs.existsSync(machine.S) ? [fs.realpathSync(machine.S)] : [])].map(listing);
    const before = storage();
    const expectKept = (kept, withTrash) => {
      expect(storage(), history.join('\n')).toEqual(before);
      const left = usersFiles(machine.B, withTrash);
      expect(
        kept.filter((file) => !left.includes(file)),
        history.join('\n'),
      ).toEqual([]);
    };
    for (const [at, { line, plain }] of steps.entries()) {
      if (at === drawn.secondTerminal.beforeStep) openSecondTerminal(drawn.secondTerminal);
      buildTwin(machine, twin, join(lab, 'm1', machine.B));
      run('bash', ['-c', plain], { ...outside, ...twin });
      history.push(line);
      expect(inShell(line).stderr, history.join('\n')).not.toMatch(/_halab_\w+:|syntax error/);
      // Only after a cd that may have failed is the trash good enough.
      const withTrash = /cd \S+; (rm|find)/.test(plain);
      expectKept(usersFiles(twin.B, withTrash), withTrash);
    }
    const kept = usersFiles(machine.B, true);
    wipe();
    expectKept(kept, true);
  },
);

const holdsTrash = ({ to }) => basename(to) === '.local';

/** What a file manager would restore, by the info files. A removed trash is older than the files in its successor. */
function restorable(base) {
  const moves = withVolumeTrash(base).flatMap(({ path, text }) => {
    const id = `${fs.lstatSync(path).ino} ${basename(dirname(path))}`;
    if (!path.endsWith('.trashinfo')) return [];
    return { id, from: trashedBy(path), to: decodeURIComponent(/^Path=(.*)$/m.exec(text)[1]) };
  });
  return moves.sort((a, b) => holdsTrash(b) - holdsTrash(a));
}

test.runIf(process.platform === 'linux').for(SEEDS)(
  'with an empty table, all that rm -r removed is restored after a wipe: seed %i',
  async (seed) => {
    const drawn = await drawCase(seed);
    const { lab, machine, inside, wipe } = openShell(drawn);
    fs.appendFileSync(join(lab, 'homes/m1/paths.bash'), '_halab_storage=() _halab_known=() _halab_aliases=()\n');
    const files = () => listing(machine.B).map(({ path, mode, text }) => ({ path, mode, text }));
    const [before, moves] = [files(), new Map()];
    const lines = [...drawn.removals, 'rm -rf $S $W/tree'];
    for (const line of lines) {
      run('bash', ['-c', line], inside);
      for (const move of restorable(machine.B)) if (!moves.has(move.id)) moves.set(move.id, move);
    }
    expect([machine.S, `${machine.W}/tree`].filter(fs.existsSync)).toEqual([]);
    wipe();
    for (const { from, to } of [...moves.values()].reverse()) {
      // If the trash itself was removed, a later rm has created a new one, which is empty again by now.
      if (holdsTrash({ to })) fs.rmSync(to, { recursive: true, force: true });
      fs.renameSync(from, to);
    }
    expect(files(), lines.join('\n')).toEqual(expect.arrayContaining(before));
  },
);

// The last seed moves a file inside the host's directory.
test.for([...SEEDS, 651_165])(
  'the shortcuts give a program the same arguments as the full resolution: seed %i',
  async (seed) => {
    const drawn = await drawCase(seed);
    const { box, lab, machine, inside } = openShell({ ...drawn, machineHas: seed % 3 ? 'parent' : drawn.machineHas });
    const [short, full, mocks] = ['short', 'full', 'mocks'].map((name) => join(box, name));
    for (const scripts of [short, full]) {
      fs.cpSync(join(inside.HALAB_SCRIPTS, 'host'), join(scripts, 'host'), { recursive: true });
      fs.symlinkSync(join(inside.HALAB_SCRIPTS, 'run.cjs'), join(scripts, 'run.cjs'));
      // The trash would take the files away from the mock of rm.
      fs.appendFileSync(join(scripts, 'host/trash.bash'), 'function _halab_trash_rm { :; }\n');
    }
    fs.appendFileSync(join(full, 'host/plain.bash'), 'function _halab_exec_if_plain { false; }\n');
    fs.appendFileSync(join(full, 'host/arguments.bash'), '_halab_add_sibling() { false; }\n');
    for (const name of ['nn/current/VERSION', 'nn/current/edits', 'backup'])
      write(join(lab, 'm1', machine.P, name), '');
    write(join(lab, 'm1/etc/group'), '');
    fs.symlinkSync(join(lab, 'm1'), join(machine.W, 'lab'));
    for (const name of ['cat', 'chmod', 'cp', 'grep', 'head', 'ls', 'mkdir', 'mv', 'rm', 'sed']) {
      write(join(mocks, name), '#!/bin/sh\necho "$@"\n');
      fs.chmodSync(join(mocks, name), 0o755);
    }
    const intoLab = ['$W/lab', '$W/lab/etc', '$HALAB_ROOT/etc', '$S/current'].map((target) => `mv notes ${target}`);
    const lines = [...drawn.plainLines, ...intoLab].map((line) => `echo '${line}'; (${line}) 2>&1`).join('\n');
    const PATH = `${inside.HALAB_COMMANDS}:${mocks}:${inside.PATH}`;
    const HALAB_REMOTE = seed % 4 ? '' : 'm1';
    const outputOf = (HALAB_SCRIPTS) =>
      run('bash', ['-c', lines], { ...inside, PATH, HALAB_SCRIPTS, HALAB_REMOTE }).stdout.replace(
        /moving\.\w+/g,
        'moving',
      );
    // Over ssh, a first run creates directories on the host.
    if (HALAB_REMOTE) outputOf(full);
    const output = outputOf(short);
    expect(output).toContain(inside.HALAB_ROOT);
    expect(output).toBe(outputOf(full));
  },
);

test("over ssh, a host without data reads its own copy of the user's files", async () => {
  const { box, inside } = openShell({
    ...(await drawCase(1)),
    source: 'site file',
    machineHas: 'nothing',
    hostsHaveData: false,
  });
  const { stdout } = run('ls', [join(box, 'conf/core-site.xml')], { ...inside, HALAB_REMOTE: 'm1' });
  expect(stdout).toBe(`${inside.HADOOP_CONF_DIR}/core-site.xml\n`);
});
