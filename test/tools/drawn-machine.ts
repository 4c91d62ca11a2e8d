/** Builds the machine of a case from file-commands.ts, with a lab. HALAB_UNDER_TEST names another release's `halab`. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { landlockAbi } from '../../src/host/live/landlock.js';
import { cleanEnvironment, root } from '../cluster/lab-fixture.js';

const halab = process.env.HALAB_UNDER_TEST ?? join(root, 'lab/bin/halab');

export function write(path, text) {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, text);
}

/** Everything at and below a path. Links are not followed. */
export function listing(path) {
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

export function variablesFor(B, { parent }) {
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

export const run = (file, args, env) => spawnSync(file, args, { env, cwd: env.W, encoding: 'utf8', input: '' });

const edit = (file, change) => write(file, change(fs.readFileSync(file, 'utf8')));
const property = (name, value) => `<property><name>${name}</name><value>${value}</value></property>`;

function copyBook(conf) {
  fs.cpSync(join(root, 'configs/book'), conf, { recursive: true });
  for (const name of ['hdfs-site.xml', 'zoo.cfg'])
    edit(join(conf, name), (text) => text.replaceAll('/root/', `${dirname(conf)}/`));
}

/** Makes $S the value of the drawn key. */
function configure(hadoopDir, zooDir, { key: { name, spelling }, source }, { P, S }) {
  if (!name.includes('.'))
    return edit(join(zooDir, 'zoo.cfg'), (text) => `${text}\n${name}=${spelling.replace('@', S)}\n`);
  const variable = { 'another key': 'disk', 'hadoop-env.sh': 'env.OF_FILE' }[source] ?? /^env.*/.exec(source)?.[0];
  let added = property(name, spelling.replace('@', variable ? `\${${variable}}/nn` : S)) + property('disk', P);
  if (source === 'hadoop-env.sh') write(join(hadoopDir, source), 'export OF_FILE=$DISK\n');
  if (source === 'include') {
    write(join(hadoopDir, 'parts/disks.xml'), `<configuration>${added}</configuration>`);
    added = '<xi:include xmlns:xi="http://www.w3.org/2001/XInclude" href="parts/disks.xml"/>';
  }
  edit(join(hadoopDir, 'hdfs-site.xml'), (text) => text.replace('</configuration>', (end) => added + end));
}

/** `inside` is the environment of an open shell on m1. */
export function openShell(drawn) {
  const box = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'halab-paths-')));
  onTestFinished(() => fs.rmSync(box, { recursive: true }));
  const [conf, lab] = [join(box, 'conf'), join(box, 'lab')];
  const machine = variablesFor(join(box, 'real'), drawn);
  const outside = { ...cleanEnvironment(), XDG_STATE_HOME: join(box, 'state'), XDG_DATA_HOME: '' };
  const own = Object.entries(drawn.caller).map(([name, value]) => [
    name,
    value.replace(/^[@%]/, (it) => (it === '@' ? machine.B : lab)),
  ]);
  const disks = (path) => ({ DISK: path, HADOOP_HOME: path });
  const shell = (host, variables) =>
    run(halab, ['shell', '--dir', lab, '--topology', conf, host, '-c', 'env -0'], {
      ...outside,
      ...machine,
      ...variables,
    });
  buildMachine(machine, drawn.machineHas);
  copyBook(conf);
  if (drawn.source === "a host's file") {
    shell('m2');
    configure(join(lab, 'homes/m2/hadoop/etc/hadoop'), join(lab, 'homes/m2/zookeeper/conf'), drawn, machine);
  } else configure(conf, conf, drawn, machine);

  const entry = shell('m1', { ...disks(machine.P), ...Object.fromEntries(own) });
  expect(entry.status, entry.stderr).toBe(0);
  for (const host of drawn.hostsHaveData ? ['m1', 'm2'] : [])
    write(join(lab, host, machine.S, 'current/VERSION'), host);
  const inside = Object.fromEntries(entry.stdout.split('\0').map((line) => line.split(/=(.*)/s)));
  return {
    ...{ box, lab, machine, outside, inside },
    /** Runs a line in that shell's confinement. */
    inShell(line) {
      const listed = (name) => (inside[name] ?? '').split(':').filter(Boolean);
      const confinement = { abi: landlockAbi(), writable: listed('HALAB_WRITABLE'), spared: listed('HALAB_SPARED') };
      const launcher = [join(root, 'dist/bundle/lab-confine.js'), JSON.stringify(confinement), '/bin/bash', 'bash'];
      return inside.HALAB_WRITABLE
        ? run(process.execPath, [...launcher, '-c', line], inside)
        : run('bash', ['-c', line], inside);
    },
    /** It may refuse files whose variables it lacks. */
    openSecondTerminal({ has }) {
      if (has === 'the original files') copyBook(conf);
      shell(
        'm3',
        {
          'other values': disks(join(box, 'other')),
          'another home': { ...disks(machine.P), HOME: box, TMPDIR: machine.S },
        }[has],
      );
    },
    wipe() {
      const { status, signal, error, stderr } = run(halab, ['down', '--wipe', '--dir', lab], outside);
      expect(status, `${signal} ${error} ${stderr}`).toBe(0);
    },
  };
}
