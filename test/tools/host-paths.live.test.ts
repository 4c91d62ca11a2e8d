/**
 * Generated file commands in a lab's shell. The truth for each is plain bash, on a copy of the machine's files.
 * HALAB_UNDER_TEST names the `halab` of another release.
 */
import * as fs from 'node:fs';
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { cleanEnvironment, root } from '../cluster/lab-fixture.js';
import { isExtended } from '../extent.js';
import { seedsOf } from '../oracle/seeds.js';
import { drawCase } from './file-commands.js';

const halab = process.env.HALAB_UNDER_TEST ?? join(root, 'lab/bin/halab');

function write(path, text) {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, text);
}

/** Everything at and below a path. Links are not followed. */
function listing(path) {
  const stats = fs.existsSync(`${dirname(path)}/.`) ? fs.lstatSync(path, { throwIfNoEntry: false }) : undefined;
  if (stats === undefined) return [];
  const entry = {
    path,
    mode: stats.mode,
    time: stats.mtimeMs,
    text: stats.isFile() ? fs.readFileSync(path, 'utf8') : '',
  };
  return [entry, ...(stats.isDirectory() ? fs.readdirSync(path).flatMap((name) => listing(join(path, name))) : [])];
}

/** Each of the user's files has a text of its own. */
const usersFiles = (base) => new Set(listing(base).flatMap(({ text }) => (text.startsWith('user ') ? text : [])));

function variablesFor(B, { parent }) {
  const [P, W] = [join(B, parent), join(B, 'work')];
  return { B, P, W, S: join(P, 'nn'), REL: relative(W, P), HOME: join(B, 'home/alice'), TMPDIR: join(B, 'var/tmp') };
}

function buildMachine({ B, P, W, S, REL, HOME, TMPDIR }, has) {
  const own = [`${W}/notes`, `${W}/tree/nn/current/VERSION`, `${HOME}/notes`, `${TMPDIR}/notes`];
  if (has !== 'nothing') own.push(`${P}/notes`, `${P}/docs/a`);
  for (const path of own) write(path, `user ${relative(B, path)}`);
  if (has === 'empty storage') fs.mkdirSync(S);
  if (has === 'data') write(`${S}/current/VERSION`, 'real');
  if (has === 'data behind a link') {
    write(`${P}/docs/disk/current/VERSION`, 'real');
    fs.symlinkSync('docs/disk', S);
  }
  fs.symlinkSync(`${REL}/nn`, `${W}/link`);
  fs.symlinkSync(REL, `${W}/up`);
}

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

test.for(seedsOf(1, isExtended ? 30 : 5))(
  "the machine's storage is unchanged, and no other file is lost: seed %i",
  (seed, { onTestFinished }) => {
    const drawn = drawCase(seed);
    const box = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'halab-paths-')));
    onTestFinished(() => fs.rmSync(box, { recursive: true }));
    const [conf, lab] = [join(box, 'conf'), join(box, 'lab')];
    const machine = variablesFor(join(box, 'real'), drawn);
    const twin = { ...variablesFor(join(box, 'twin'), drawn), HADOOP_CONF_DIR: join(box, 'twin/conf') };
    buildMachine(machine, drawn.machineHas);
    fs.cpSync(join(root, 'configs/book'), conf, { recursive: true });
    for (const file of ['hdfs-site.xml', 'zoo.cfg'].map((name) => join(conf, name)))
      write(
        file,
        fs.readFileSync(file, 'utf8').replace('/root/hdfs/namenode', machine.S).replaceAll('/root/', `${box}/`),
      );

    const outside = { ...cleanEnvironment(), XDG_STATE_HOME: join(box, 'state') };
    const run = (file, args, env) => spawnSync(file, args, { env, cwd: env.W, encoding: 'utf8', input: '' });
    const entry = run(halab, ['shell', '--dir', lab, '--topology', conf, 'm1', '-c', 'env -0'], {
      ...outside,
      ...machine,
    });
    expect(entry.status, entry.stderr).toBe(0);
    if (!process.env.HALAB_UNDER_TEST)
      expect(entry.stderr.includes(`own data in ${machine.S}`)).toBe(drawn.machineHas.startsWith('data'));
    const inside = Object.fromEntries(entry.stdout.split('\0').map((line) => line.split(/=(.*)/s)));
    for (const host of drawn.hostsHaveData ? ['m1', 'm2'] : [])
      write(join(lab, host, machine.S, 'current/VERSION'), host);
    // A shell that refused everything would lose nothing.
    expect(run('bash', ['-c', 'cp notes copy && rm copy'], inside).status).toBe(0);

    const storage = () => [machine.S, ...(fs.existsSync(machine.S) ? [fs.realpathSync(machine.S)] : [])].map(listing);
    const before = storage();
    const history = [`${drawn.parent}; the machine has: ${drawn.machineHas}`];
    const expectKept = (kept) => {
      expect(storage(), history.join('\n')).toEqual(before);
      const left = usersFiles(machine.B);
      expect(
        [...kept].filter((file) => !left.has(file)),
        history.join('\n'),
      ).toEqual([]);
    };
    for (const { line, plain } of drawn.steps) {
      buildTwin(machine, twin, join(lab, 'm1', machine.B));
      run('bash', ['-c', plain], { ...outside, ...twin });
      history.push(line);
      expect(run('bash', ['-c', line], inside).stderr, history.join('\n')).not.toMatch(/_halab_\w+:|syntax error/);
      expectKept(usersFiles(twin.B));
    }
    const kept = usersFiles(machine.B);
    expect(run(halab, ['down', '--wipe', '--dir', lab], outside).status).toBe(0);
    expectKept(kept);
  },
);
