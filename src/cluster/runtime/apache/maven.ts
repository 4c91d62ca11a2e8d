/**
 * Fetches a release's jars with the user's Maven, so that its mirrors, proxies and credentials apply. A release appears
 * in the cache by one rename, so it is either complete or absent.
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { hasCode, LabError, messageOf } from '../../../base/errors.js';
import { takeLock } from '../../../host/live/lock-file.js';
import type { Progress } from '../runtime.js';
import { findOnPath } from './java.js';
import { releaseText, type Release } from '../../plan/releases.js';
import { directoryOf, DISTRIBUTIONS, isBefore, versionIn } from './release.js';

const PARTIAL = 'partial-';
const PROGRESS_MS = 3000;
const LOCK_POLL_MS = 200;

/** Does nothing if the release is cached. Rejects LabError `UNSUPPORTED`, `LAUNCH_FAILED`, `BAD_PATH`. */
export async function fetchRelease(release: Release, env: NodeJS.ProcessEnv, progress: Progress): Promise<void> {
  const target = directoryOf(release, env);
  if (existsSync(target)) return;
  const maven = findOnPath('mvn', env);
  if (maven === undefined)
    throw new LabError('UNSUPPORTED', `${releaseText(release)} is not cached, and there is no mvn on the PATH`, {
      remedy: `Install Maven (on Debian: apt install maven)${
        release.product === 'kerby' ? '' : `, or specify an installation: --${release.product} DIR`
      }.`,
    });
  const cache = dirname(target);
  const lock = await lockCache(cache, progress);
  try {
    if (existsSync(target)) return;
    // Left by a fetch that was killed.
    for (const name of readdirSync(cache)) if (name.startsWith(PARTIAL)) remove(join(cache, name));
    const work = mkdtempSync(join(cache, PARTIAL));
    try {
      progress.notice?.(`fetching ${releaseText(release)} with Maven into ${target}`);
      await runMaven(maven, release, work, env, progress);
      versionIn(release.product, join(work, 'jars'));
      renameSync(join(work, 'jars'), target);
    } finally {
      remove(work);
    }
  } finally {
    await lock.release();
  }
}

const remove = (path: string): void => rmSync(path, { recursive: true, force: true, maxRetries: 3 });

/** One fetch at a time, because Maven's local repository is not safe for concurrent use. */
async function lockCache(cache: string, { notice, signal }: Progress): ReturnType<typeof takeLock> {
  const file = join(cache, 'lock');
  for (let attempt = 0; ; attempt++) {
    try {
      mkdirSync(cache, { recursive: true });
      return await takeLock(file, file);
    } catch (cause) {
      if (!hasCode(cause, 'LOCKED'))
        throw new LabError('BAD_PATH', `cannot write to the cache ${cache}: ${messageOf(cause)}`, {
          remedy: 'Set XDG_CACHE_HOME to a writable directory.',
          cause,
        });
      if (attempt === 0) notice?.(`waiting for process ${cause.data.pid}, which is fetching into ${cache}`);
    }
    await sleep(LOCK_POLL_MS);
    signal?.throwIfAborted();
  }
}

async function runMaven(
  maven: string,
  release: Release,
  work: string,
  env: NodeJS.ProcessEnv,
  { notice, signal }: Progress,
): Promise<void> {
  const { execa } = await import('execa');
  writeFileSync(join(work, 'pom.xml'), pomOf(release));
  const goal = ['dependency:copy-dependencies', '-DincludeScope=runtime', '-DoutputDirectory=jars'];
  // -U: a download that failed earlier is tried again.
  const child = execa(maven, ['--batch-mode', '-U', ...goal], {
    cwd: work,
    env,
    extendEnv: false,
    stdin: 'ignore',
    all: true,
    reject: false,
    cleanup: false,
    ...(signal && { cancelSignal: signal }),
  });
  let [files, reported] = [0, 0];
  const timer = setInterval(() => {
    if (files > reported) notice?.(`${releaseText(release)}: ${files} file${files === 1 ? '' : 's'} downloaded`);
    reported = files;
  }, PROGRESS_MS);
  try {
    for await (const line of child.iterable({ from: 'all' })) if (line.includes('Downloaded from')) files++;
  } finally {
    clearInterval(timer);
  }
  const { failed, all = '', shortMessage } = await child;
  signal?.throwIfAborted();
  if (!failed) return;
  const lines = stripVTControlCharacters(all).trim().split('\n');
  const why = lines.find((line) => /^\[ERROR\].*(Could not|Failed|Non-)/.test(line)) ?? (lines[0] || shortMessage);
  throw new LabError('LAUNCH_FAILED', `Maven could not fetch ${releaseText(release)}: ${why?.slice(0, 600)}`, {
    remedy: 'Check the version, and that Maven reaches Maven Central or a mirror in ~/.m2/settings.xml.',
  });
}

/** What ZooKeeper's distribution bundles and its POM leaves to the user. Its parent POM has their versions. */
function zooKeeperLibraries(version: string): readonly string[] {
  // Earlier releases depend on log4j, which Maven then fetches by itself.
  const hasReload4j = /^3\.(5\.10|6\.4|7\.[12])$/.test(version);
  return [
    ...(isBefore(version, '3.6') ? [] : ['io.dropwizard.metrics:metrics-core', 'org.xerial.snappy:snappy-java']),
    ...(isBefore(version, '3.8') ? [] : ['ch.qos.logback:logback-classic']),
    ...(hasReload4j ? ['org.slf4j:slf4j-reload4j', 'ch.qos.reload4j:reload4j'] : []),
    'org.eclipse.jetty:jetty-server',
    'org.eclipse.jetty:jetty-servlet',
    'com.fasterxml.jackson.core:jackson-databind',
  ];
}

function pomOf({ product, version }: Release): string {
  const dependency = (coordinates: string, more = ''): string => {
    const [group, artifact] = coordinates.split(':');
    return `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId>${more}</dependency>`;
  };
  const own = `<version>${version}</version>`;
  const parent = dependency('org.apache.zookeeper:parent', `${own}<type>pom</type><scope>import</scope>`);
  const artifacts = DISTRIBUTIONS[product].artifacts.map((name) => dependency(`org.apache.${product}:${name}`, own));
  const libraries = {
    hadoop: [],
    zookeeper: zooKeeperLibraries(version).map((each) => dependency(each)),
    // Kerby has no logging backend of its own.
    kerby: [dependency('org.slf4j:slf4j-reload4j', '<version>1.7.36</version>')],
  };
  const dependencies = [...artifacts, ...libraries[product]];
  return `<project xmlns="http://maven.apache.org/POM/4.0.0">
<modelVersion>4.0.0</modelVersion>
<groupId>halab</groupId><artifactId>${product}</artifactId><version>1</version><packaging>pom</packaging>
${product !== 'zookeeper' ? '' : `<dependencyManagement><dependencies>${parent}</dependencies></dependencyManagement>`}
<dependencies>
${dependencies.join('\n')}
</dependencies>
</project>
`;
}
