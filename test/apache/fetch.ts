/**
 * Brings Apache ZooKeeper 3.8.4 and Hadoop 3.3.6 from Maven Central into `.cache/apache/{zk,hadoop}` once, and says
 * what to install when a program is missing. Runs before the tests of this folder.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { delimiter, join } from 'node:path';
import { fetchRelease } from '../../src/cluster/runtime/apache/maven.js';
import { cacheDirectory, makeArchive } from './jvm.js';

const here = fileURLToPath(new URL('.', import.meta.url));

/** What labs run in the gate, and in the other tests. */
const GATE_RELEASES = { hadoop: ['3.3.6', '3.4.3', '3.5.0'], zookeeper: ['3.8.4', '3.9.7'], kerby: ['2.1.2'] };
const OTHER_RELEASES = { hadoop: ['2.10.2', '3.1.4', '3.2.4'], zookeeper: ['3.5.10', '3.6.4', '3.7.2'] };

/** Debian's package for each program that these tests run, and where it may lie besides the PATH. */
const PROGRAMS: readonly { readonly name: string; readonly from: string; readonly also?: readonly string[] }[] = [
  { name: 'java', from: 'openjdk-17-jdk-headless' },
  { name: 'javac', from: 'openjdk-17-jdk-headless' },
  { name: 'mvn', from: 'maven' },
  { name: 'ssh', from: 'openssh-client' },
  { name: 'ssh-keygen', from: 'openssh-client' },
  { name: 'sshd', from: 'openssh-server', also: ['/usr/sbin', '/usr/local/sbin', '/sbin'] },
  { name: 'fuser', from: 'psmisc', also: ['/usr/sbin', '/sbin'] },
];

/** Tells what is missing, all of it at once, with what to install; returns what java calls itself. */
function checkPrograms(): string {
  const path = (process.env['PATH'] ?? '').split(delimiter);
  const missing = PROGRAMS.filter(
    ({ name, also = [] }) => ![...path, ...also].some((at) => existsSync(join(at, name))),
  );
  if (missing.length > 0) {
    const packages = [...new Set(missing.map(({ from }) => from))].join(' ');
    throw new Error(
      `the tests against Apache's programs need ${missing.map(({ name }) => name).join(', ')} on the PATH\n` +
        `  install what is missing, on Debian: apt-get install ${packages}`,
    );
  }
  const { stderr } = spawnSync('java', ['-version'], { encoding: 'utf8' });
  const version = /version "(\d+)(?:\.(\d+))?/.exec(stderr ?? '');
  const major = version === null ? undefined : Number(version[1] === '1' ? version[2] : version[1]);
  if (major === undefined || major < 17 || major > 22) {
    throw new Error(
      `the tests against Apache's programs need a JDK from 17 to 22; the java on the PATH is ${major ?? 'none'}\n` +
        '  install one, on Debian: apt-get install openjdk-17-jdk-headless',
    );
  }
  return stderr;
}

export async function setup({ vitest }): Promise<void> {
  const java = checkPrograms();
  const digest = createHash('sha256')
    .update(readFileSync(join(here, 'pom.xml')))
    .digest('hex');
  const archives: Promise<void>[] = [];
  for (const profile of ['hadoop', 'zk', 'zk-old'] as const) {
    const target = join(cacheDirectory, profile);
    const stamp = join(target, '.complete');
    if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== digest) fetchJars(profile, target, digest);
    archives.push(makeArchive(profile, java));
  }
  await Promise.all(archives);
  // What labs with --hadoop and --zookeeper run. No test then leaves loopback.
  const notice = (text: string) => process.stderr.write(`${text}\n`);
  const tables = vitest.config.mode === 'gate' ? [GATE_RELEASES] : [GATE_RELEASES, OTHER_RELEASES];
  for (const [product, versions] of tables.flatMap(Object.entries))
    for (const version of versions) await fetchRelease({ product, version }, process.env, { notice });
}

export function fetchJars(profile: string, target: string, digest: string, pom = join(here, 'pom.xml')): void {
  process.stderr.write(`fetching Apache's programs (${profile}) from Maven Central ...\n`);
  const fresh = `${target}.new`;
  rmSync(fresh, { recursive: true, force: true });
  mkdirSync(fresh, { recursive: true });
  const result = spawnSync(
    'mvn',
    ['-q', '-B', '-f', pom, `-P${profile}`, 'dependency:copy-dependencies', `-DoutputDirectory=${fresh}`],
    { stdio: ['ignore', 'inherit', 'inherit'] },
  );
  if (result.status !== 0)
    throw new Error(
      `Maven could not fetch ${profile} (exit ${result.status}): see above; it needs Maven Central or a mirror in ` +
        `~/.m2/settings.xml`,
    );
  writeFileSync(join(fresh, '.complete'), digest);
  rmSync(target, { recursive: true, force: true });
  renameSync(fresh, target);
}
