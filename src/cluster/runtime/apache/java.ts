/** Finds the Java that runs Apache's daemons, and checks that it can. */
import { execFile } from 'node:child_process';
import { accessSync, constants, existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import { promisify } from 'node:util';
import { LabError, messageOf } from '../../../base/errors.js';
import { releaseText, type Release } from '../../plan/releases.js';
import { isBefore } from './release.js';

export interface Java {
  /** The executable. */
  readonly path: string;
  /** `17.0.15` */
  readonly version: string;
}

const OLDEST = 17;
/** Java 23 disabled Subject.getSubject, which Hadoop used up to 3.4.2. */
const WITHOUT_SUBJECT = 23;
const INSTALL = 'Install a JDK 17 (on Debian: apt install openjdk-17-jdk-headless), or set JAVA_HOME to one.';

export function findOnPath(name: string, env: NodeJS.ProcessEnv): string | undefined {
  const directories = (env.PATH ?? '').split(delimiter).filter(isAbsolute);
  return directories.map((directory) => join(directory, name)).find(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** The Java of JAVA_HOME, or else of PATH. Rejects LabError `UNSUPPORTED` if it is missing or unsuitable. */
export async function findJava(env: NodeJS.ProcessEnv): Promise<Java> {
  const unsuitable = (problem: string): LabError => new LabError('UNSUPPORTED', problem, { remedy: INSTALL });
  const found = env.JAVA_HOME ? join(env.JAVA_HOME, 'bin', 'java') : findOnPath('java', env);
  if (found === undefined) throw unsuitable("Apache's daemons need Java, and there is no java on the PATH");
  if (!isExecutable(found)) throw unsuitable(`JAVA_HOME is ${env.JAVA_HOME}, but ${found} is not a program`);
  const path = realpathSync(found);
  const { home, version } = await identify(path, env).catch((error: unknown) => {
    throw unsuitable(`${found} does not run: ${messageOf(error).trim().split('\n').at(-1)}`);
  });
  if (!(majorOf(version) >= OLDEST))
    throw unsuitable(`${found} is Java ${version}, and Apache's daemons in a lab need Java ${OLDEST} or later`);
  // Debian's JRE includes the compiler's module, without the command javac.
  if (!/\bjdk\.compiler\b/.test(releaseFile(home).MODULES ?? 'jdk.compiler'))
    throw unsuitable(`${found} lacks the module jdk.compiler, which builds the lab's Java agent`);
  return { path: join(home, 'bin', 'java'), version };
}

/** A JDK's own files save starting a JVM. A launcher, such as that of macOS or a version manager, has to be run. */
async function identify(path: string, env: NodeJS.ProcessEnv): Promise<{ home: string; version: string }> {
  const home = dirname(dirname(path));
  const version = releaseFile(home).JAVA_VERSION;
  if (version !== undefined) return { home, version };
  const { stderr } = await promisify(execFile)(path, ['-XshowSettings:properties', '-version'], {
    env: { PATH: env.PATH, HOME: env.HOME },
    timeout: 30_000,
  });
  const property = (name: string): string => {
    const value = new RegExp(`^ *java\\.${name} = (.+)$`, 'm').exec(stderr)?.[1];
    if (value === undefined) throw new Error('it reports no version');
    return value;
  };
  return { home: property('home'), version: property('version') };
}

function releaseFile(home: string): Readonly<Record<string, string | undefined>> {
  const file = join(home, 'release');
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  return Object.fromEntries([...text.matchAll(/^(\w+)="(.*)"$/gm)].map(([, name, value]) => [name, value]));
}

const majorOf = (version: string): number => Number.parseInt(version.replace(/^1\./, ''), 10);

/** Throws LabError `UNSUPPORTED` if the release does not run on this Java. */
export function checkJava(java: Java, release: Release): void {
  const isOld = release.product === 'hadoop' && isBefore(release.version, '3.4.3');
  if (isOld && majorOf(java.version) >= WITHOUT_SUBJECT)
    throw new LabError('UNSUPPORTED', `${releaseText(release)} does not run on Java ${java.version} (${java.path})`, {
      remedy: `Set JAVA_HOME to a JDK from ${OLDEST} to ${WITHOUT_SUBJECT - 1}, or use Hadoop 3.4.3 or later.`,
    });
}
