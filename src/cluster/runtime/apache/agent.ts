/** Builds the Java agent in lab/agent, which confines a JVM to its lab and subjects it to the network faults. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { LabError } from '../../../base/errors.js';
import { packageRoot } from '../../../config/package-root.js';
import { diskError } from '../../../host/live/errors.js';
import { RELAYED_ADDRESS } from '../../../host/live/jvm-relay.js';
import { hostOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import { ensureRelay, relayFiles } from './relay-process.js';

const SOURCES = join(packageRoot, 'lab', 'agent');

interface Java {
  /** The executable. */
  readonly path: string;
  readonly version: string;
}

const sourceFiles = (): readonly string[] =>
  readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.java'))
    .sort();

/** Where the jar is cached. It uses internals of the JDK, so each Java version compiles its own. */
function agentJar(java: Java, cacheDir: string): string {
  const hash = createHash('sha256').update(java.version);
  for (const name of sourceFiles()) hash.update(readFileSync(join(SOURCES, name)));
  return join(cacheDir, `agent-${hash.digest('hex').slice(0, 16)}.jar`);
}

/** Resolves with the jar, compiling it if it is not cached. Rejects LabError `UNSUPPORTED`, `DISK_FAILED`. */
export async function buildAgent(java: Java, cacheDir: string): Promise<string> {
  const jar = agentJar(java, cacheDir);
  if (existsSync(jar)) return jar;
  const { execa } = await import('execa');
  const run = async (tool: string, ...args: readonly string[]): Promise<void> => {
    const options = { cwd: SOURCES, extendEnv: false, reject: false };
    const { failed, stderr, shortMessage } = await execa(
      java.path,
      ['-XX:TieredStopAtLevel=1', '-m', tool, ...args],
      options,
    );
    if (!failed) return;
    const reason = stderr.trim().split('\n')[0] || shortMessage;
    throw new LabError('UNSUPPORTED', `Java ${java.version} cannot build the lab's Java agent: ${reason}`, {
      remedy: 'Set JAVA_HOME to a JDK 17.',
    });
  };
  let work: string | undefined;
  try {
    mkdirSync(cacheDir, { recursive: true });
    work = mkdtempSync(`${jar}.`);
    const [classes, manifest, built] = [join(work, 'classes'), join(work, 'manifest'), join(work, 'agent.jar')];
    const inJdk = ['--patch-module', 'java.base=.', '--add-modules', 'java.instrument'];
    const flags = ['--add-reads', 'java.base=java.instrument', '-XDignore.symbol.file', '-XDstringConcat=inline'];
    await run('jdk.compiler/com.sun.tools.javac.Main', ...inJdk, ...flags, '-d', classes, ...sourceFiles());
    await writeFile(manifest, 'Premain-Class: halab.Agent\n');
    await run('jdk.jartool/sun.tools.jar.Main', '-c', '-f', built, '-m', manifest, '-C', classes, '.');
    renameSync(built, jar);
    return jar;
  } catch (error) {
    throw diskError(error, jar);
  } finally {
    if (work !== undefined) rmSync(work, { recursive: true, force: true });
  }
}

/** Starts the lab's relay unless it runs, and returns the JVM arguments for a process of this role. */
export function attachAgent(lab: Lab, role: PlannedRole, jar: string): readonly string[] {
  ensureRelay(lab);
  const fencing = { node: process.execPath, fence: join(packageRoot, 'dist', 'bundle', 'lab-fence.js') };
  const properties = {
    role: role.id,
    address: hostOf(lab.plan, role.host).address,
    relay: relayFiles(lab.dir).port,
    relayed: RELAYED_ADDRESS,
    ...(role.kind === 'zkfc' ? fencing : {}),
  };
  return [`-javaagent:${jar}`, ...Object.entries(properties).map(([name, value]) => `-Dhalab.${name}=${value}`)];
}
