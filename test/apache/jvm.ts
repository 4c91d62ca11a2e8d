/**
 * How a JVM with Apache's classes is started: options, class path, and an archive of the classes as a JVM has them in
 * memory (class data sharing), with which a NameNode starts with little more than half of the work.
 */
import { execFile } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { TUNING } from '../../src/cluster/runtime/apache/command.js';
import { supportFiles } from '../../src/cluster/runtime/apache/support-files.js';
import { nextNetwork } from '../network.js';

export const cacheDirectory = fileURLToPath(new URL('../../.cache/apache/', import.meta.url));

/** A profile of pom.xml, or the absolute path of a directory of jars. */
export type Classpath = 'zk' | 'zk-old' | 'hadoop' | 'hadoop-old' | `/${string}`;

export const CLIENT_FLAGS: readonly string[] = [...TUNING, '-Xmx256m'];

const LOG4J = `log4j.rootLogger=WARN,console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.target=System.err
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=%d{ISO8601} %p %c{2}: %m%n
`;

let common: string | undefined;

/** What all find on their class path behind their own configuration. */
function commonConfiguration(): string {
  if (common !== undefined) return common;
  common = join(cacheDirectory, 'conf');
  mkdirSync(common, { recursive: true });
  writeFileSync(join(common, 'log4j.properties'), LOG4J);
  const files = (['namenode', 'journalnode', 'datanode'] as const).flatMap((it) => Object.entries(supportFiles(it)));
  for (const [name, text] of files.filter(([name]) => name.startsWith('webapps/'))) {
    mkdirSync(dirname(join(common, name)), { recursive: true });
    writeFileSync(join(common, name), text);
  }
  return common;
}

/**
 * What stands between `java` and the main class; `directories` come behind the jars, and the first of them wins.
 * With empty `flags`, the JVM chooses its heap, collector and compiler, as under Hadoop's scripts, and uses no archive.
 */
export function jvmOptions(profile: Classpath, directories: readonly string[], flags = CLIENT_FLAGS): string[] {
  const archive = archiveOf(profile);
  return [
    ...flags,
    ...(flags.length > 0 && existsSync(archive) ? [`-XX:SharedArchiveFile=${archive}`] : []),
    '-Djava.net.preferIPv4Stack=true',
    `-Djava.io.tmpdir=${tmpdir()}`,
    '-cp',
    [...jarsOf(profile), ...directories, commonConfiguration()].join(':'),
  ];
}

/** In a fixed order, and first: an archive is good for class paths that begin as the one that it was made with. */
function jarsOf(profile: Classpath): readonly string[] {
  const directory = resolve(cacheDirectory, profile);
  const names = readdirSync(directory).filter((name) => name.endsWith('.jar'));
  return names.sort().map((name) => join(directory, name));
}

const archiveOf = (profile: Classpath): string => join(cacheDirectory, profile, 'classes.jsa');

/** A program for each that starts what loads most of the classes, and ends by itself. */
const LOADERS: Partial<Readonly<Record<Classpath, string>>> = {
  hadoop: 'java/HadoopClasses.java',
  zk: 'java/ZooKeeperClasses.java',
};

/** Makes the archive, once for each `java -version` and command line. Without it, all just starts later. */
export async function makeArchive(profile: Classpath, version: string): Promise<void> {
  const loader = LOADERS[profile];
  if (loader === undefined) return;
  const archive = archiveOf(profile);
  const source = fileURLToPath(new URL(loader, import.meta.url));
  const stamp = `${archive}.for`;
  const made = [version, ...CLIENT_FLAGS, ...jarsOf(profile), readFileSync(source, 'utf8')].join('\n');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === made) return;
  process.stderr.write(`making an archive of Apache's classes (${profile}) ...\n`);
  rmSync(archive, { force: true });
  const work = mkdtempSync(join(tmpdir(), 'halab-classes-'));
  const fresh = `${archive}.${process.pid}`;
  const args = [`-XX:ArchiveClassesAtExit=${fresh}`, ...jvmOptions(profile, []), source, work, `${nextNetwork()}.1`];
  const complaint = await new Promise<string | undefined>((resolve) => {
    execFile('java', args, { timeout: 600_000 }, (error, stdout, stderr) =>
      resolve(error === null ? undefined : `${error.message.slice(-300)}\n${(stdout + stderr).slice(-3000)}`),
    );
  });
  if (complaint === undefined && existsSync(fresh)) renameSync(fresh, archive);
  else process.stderr.write(`there is none: the tests take longer\n${complaint}\n`);
  rmSync(fresh, { force: true });
  rmSync(work, { recursive: true, force: true });
  writeFileSync(stamp, made);
}
