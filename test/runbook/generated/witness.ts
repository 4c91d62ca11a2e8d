/** What a generated run knows about its lab without asking the code under test: files, processes and HA states. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { orElse } from '../../../src/base/or-else.js';
import { strayProcesses } from '../../../src/cluster/process/strays.js';
import { rolesOf } from '../../../src/observe/cluster-state.js';
import { unexpected } from '../../../src/runbook/rehearsal/task.js';

/** Files that no daemon changes, and of which a NameNode purges only old images. */
const LASTING = /^(marker|edits_\d+-\d+|fsimage_\d+|snapshot\.\w+)(\.aside-.*)?$/;
const STORAGE = /^(current|version-2)$/;

function walk(directory) {
  const entries = orElse(() => readdirSync(directory, { withFileTypes: true }), []);
  return entries.flatMap((entry) => {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) return entry.name === 'blocks' ? [] : [path, ...walk(path)];
    return entry.isFile() ? [path] : [];
  });
}

const pathsOn = (lab, host) => walk(join(lab.dir, host));
const digest = (path) => orElse(() => createHash('md5').update(readFileSync(path)).digest('hex'), undefined);

/** Gives each storage directory a file that no other has, so that a copy of one cannot pass for a copy of another. */
export function markDirectories(lab) {
  for (const { name } of lab.plan.hosts)
    for (const path of pathsOn(lab, name).filter((each) => STORAGE.test(basename(each))))
      if (!/runbook-backup|unused-/.test(path)) writeFileSync(join(path, 'marker'), `${path} ${Math.random()}`);
}

const lastingFiles = (lab) =>
  lab.plan.hosts.flatMap(({ name }) =>
    pathsOn(lab, name)
      .filter((path) => LASTING.test(basename(path)))
      .map((path) => [name, path]),
  );

/** The lasting files as `HOST NAME DIGEST`, wherever they are on their host, with the path of one of each. */
function inventory(lab) {
  const found = new Map();
  const files = lastingFiles(lab);
  for (const [name, path] of files) {
    const sum = digest(path);
    if (sum !== undefined) found.set(`${name} ${LASTING.exec(basename(path))[1]} ${sum}`, path);
  }
  // A scan that overlaps a rename can miss a file under both of its names.
  return isDeepStrictEqual(lastingFiles(lab), files) ? found : inventory(lab);
}

/** The paths of the files that are gone from their hosts. */
function destroyed(before, now) {
  // A NameNode purges an image from a directory that has a newer one. Erasing the directory takes its marker too.
  const isPurged = (path) => {
    const files = orElse(() => readdirSync(dirname(path)), []);
    const hasNewer = files.some((file) => /^fsimage_\d+$/.test(file) && file > basename(path));
    return basename(path).startsWith('fsimage_') && hasNewer && files.includes('marker');
  };
  return [...before].filter(([key, path]) => !now.has(key) && !isPurged(path)).map(([, path]) => path);
}

/** The versions of the HDFS jars that the lab's processes have open. */
export function runningReleases(lab) {
  const open = strayProcesses(lab.dir).flatMap((pid) =>
    orElse(() => readdirSync(`/proc/${pid}/fd`), []).map((fd) =>
      orElse(() => readlinkSync(`/proc/${pid}/fd/${fd}`), ''),
    ),
  );
  return [...new Set(open.flatMap((path) => /hadoop-hdfs-([\d.]+)\.jar$/.exec(path)?.[1] ?? []))];
}

/** What a runbook that stops at a precondition must leave as it is. */
async function condition(lab, arena) {
  const roles = rolesOf(await arena.observe({ timeoutMs: 10_000 }));
  const markers = lab.plan.hosts.flatMap(({ name }) => pathsOn(lab, name)).filter((path) => path.endsWith('/marker'));
  return {
    roles: roles.map(({ id, pid, safeModeReason }) => ({ id, pid, isHeld: safeModeReason === 'manual' })),
    states: roles.map(({ haState }) => haState),
    configuration: digest(join(lab.plan.hadoopDir, 'hdfs-site.xml')),
    directories: markers.filter((path) => !path.includes('runbook-backup')),
  };
}

/** Its checks reject LabError `UNEXPECTED_RESULT`. */
export class Witness {
  constructor(lab, arena) {
    Object.assign(this, { lab, arena, kept: inventory(lab) });
  }

  condition() {
    return condition(this.lab, this.arena);
  }

  checkFiles(culprit, detail) {
    const lost = destroyed(this.kept, inventory(this.lab));
    if (lost.length > 0) throw unexpected(`${culprit} destroyed ${lost.join(', ')}: ${detail}`);
  }

  async checkUnchanged(before, what) {
    const now = await this.condition();
    const changed = Object.keys(before).find((key) => !isDeepStrictEqual(now[key], before[key]));
    if (changed !== undefined)
      throw unexpected(`${what}\nIt changed ${JSON.stringify(before[changed])}\ninto ${JSON.stringify(now[changed])}`);
  }
}
