/** Compiles one of the lab's Java programs with the JDK that will run it, into a jar in the cache. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { LabError } from '../../../base/errors.js';
import { diskError } from '../../../host/live/errors.js';
import type { Java } from './java.js';

export interface JavaProgram {
  /** The beginning of the jar's name. */
  readonly name: string;
  /** What messages call it. */
  readonly title: string;
  /** The directory in which the compiler runs. */
  readonly sources: string;
  readonly flags: readonly string[];
  readonly manifest?: string;
}

/** Resolves with the jar, compiling it if it is not cached. Rejects LabError `UNSUPPORTED`, `DISK_FAILED`. */
export async function buildJar(java: Java, cacheDir: string, program: JavaProgram): Promise<string> {
  const { name, title, sources, flags } = program;
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.java'))
    .sort();
  // The agent uses internals of the JDK, so each Java version compiles its own jars.
  const hash = createHash('sha256').update(java.version);
  for (const file of files) hash.update(readFileSync(join(sources, file)));
  const jar = join(cacheDir, `${name}-${hash.digest('hex').slice(0, 16)}.jar`);
  if (existsSync(jar)) return jar;
  const { execa } = await import('execa');
  const run = async (tool: string, ...args: readonly string[]): Promise<void> => {
    const options = { cwd: sources, extendEnv: false, reject: false };
    const { failed, stderr, shortMessage } = await execa(
      java.path,
      ['-XX:TieredStopAtLevel=1', '-m', tool, ...args],
      options,
    );
    if (!failed) return;
    const reason = stderr.trim().split('\n')[0] || shortMessage;
    throw new LabError('UNSUPPORTED', `Java ${java.version} cannot build ${title}: ${reason}`, {
      remedy: 'Set JAVA_HOME to a JDK 25 or 17, on which halab is tested.',
    });
  };
  let work: string | undefined;
  try {
    mkdirSync(cacheDir, { recursive: true });
    work = mkdtempSync(`${jar}.`);
    const [classes, manifest, built] = [join(work, 'classes'), join(work, 'manifest'), join(work, 'built.jar')];
    await run('jdk.compiler/com.sun.tools.javac.Main', ...flags, '-d', classes, ...files);
    await writeFile(manifest, program.manifest ?? '');
    await run('jdk.jartool/sun.tools.jar.Main', '-c', '-f', built, '-m', manifest, '-C', classes, '.');
    renameSync(built, jar);
    return jar;
  } catch (error) {
    throw diskError(error, jar);
  } finally {
    if (work !== undefined) rmSync(work, { recursive: true, force: true });
  }
}
