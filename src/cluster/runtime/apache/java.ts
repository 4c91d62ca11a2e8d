/** Finds the Java installations of this machine. java-choice.ts chooses among them. */
import { execFile } from 'node:child_process';
import { accessSync, constants, existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import { promisify } from 'node:util';
import { LabError, messageOf } from '../../../base/errors.js';
import { orElse } from '../../../base/or-else.js';

export interface Java {
  /** The executable. */
  readonly path: string;
  /** `17.0.15` */
  readonly version: string;
  readonly hasCompiler: boolean;
}

export interface Javas {
  /** The Java of JAVA_HOME, or else of the PATH, or why there is none. */
  readonly byDefault: Java | { readonly problem: string };
  /** Searches the PATH and the usual directories. */
  installed(): readonly Java[];
}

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

/** `root` is that of the file system. Rejects LabError `UNSUPPORTED` if JAVA_HOME has no Java. */
export async function findJavas(env: NodeJS.ProcessEnv, root = '/'): Promise<Javas> {
  return { byDefault: await defaultJava(env), installed: () => installedJavas(env, root) };
}

async function defaultJava(env: NodeJS.ProcessEnv): Promise<Javas['byDefault']> {
  const found = env.JAVA_HOME ? join(env.JAVA_HOME, 'bin', 'java') : findOnPath('java', env);
  if (found === undefined) return { problem: 'there is no java on the PATH' };
  if (!isExecutable(found))
    throw new LabError('UNSUPPORTED', `JAVA_HOME is ${env.JAVA_HOME}, but ${found} is not a program`, {
      remedy: 'Set JAVA_HOME to the directory of a JDK, or unset it.',
    });
  try {
    return javaAt(found) ?? (await javaOfLauncher(found, env));
  } catch (error) {
    return { problem: `${found} does not run: ${messageOf(error).trim().split('\n').at(-1)}` };
  }
}

/** The directories in which packages, installers, container images and version managers keep JDKs. */
function jdkDirectories(env: NodeJS.ProcessEnv, root: string): readonly string[] {
  const below = (base: string | undefined, ...paths: readonly string[]): readonly string[] =>
    base ? paths.map((path) => join(base, path)) : [];
  return [
    ...below(root, 'usr/lib/jvm', 'usr/lib64/jvm', 'usr/java', 'usr/local', 'opt', 'opt/java'),
    ...below(root, 'Library/Java/JavaVirtualMachines', 'opt/homebrew/opt', 'usr/local/opt'),
    ...below(env.HOMEBREW_PREFIX, 'opt'),
    ...below(env.SDKMAN_DIR, 'candidates/java'),
    ...below(env.HOME, 'Library/Java/JavaVirtualMachines', '.sdkman/candidates/java', '.jdks', '.gradle/jdks'),
    ...below(env.HOME, '.asdf/installs/java', '.local/share/mise/installs/java', '.jenv/versions'),
  ];
}

/** Where an entry of such a directory has its JDK: on Linux, in a macOS bundle, and in Homebrew's formula for each. */
const HOMES = ['.', 'Contents/Home', 'libexec', 'libexec/openjdk.jdk/Contents/Home'];

/** No JVM is started, so a JDK without a `release` file is not found. */
function installedJavas(env: NodeJS.ProcessEnv, root: string): readonly Java[] {
  // GitHub's runners have such a variable for each JDK, for example JAVA_HOME_17_X64.
  const named = Object.entries(env).flatMap(([name, home]) => (/^JAVA_HOME_\d/.test(name) && home ? [home] : []));
  const listed = jdkDirectories(env, root).flatMap((directory) =>
    orElse(() => readdirSync(directory).sort(), []).flatMap((name) => HOMES.map((home) => join(directory, name, home))),
  );
  return [...(env.PATH ?? '').split(delimiter), ...[...named, ...listed].map((home) => join(home, 'bin'))]
    .map((directory) => join(directory, 'java'))
    .filter((path) => isAbsolute(path) && isExecutable(path))
    .flatMap((path) => orElse(() => javaAt(path), undefined) ?? []);
}

/** Undefined if the executable is not in a JDK that has a `release` file. */
function javaAt(executable: string): Java | undefined {
  const home = dirname(dirname(realpathSync(executable)));
  const version = releaseFile(home).JAVA_VERSION;
  return version === undefined ? undefined : javaIn(home, version);
}

// Debian's JRE includes the compiler's module, without the command javac.
const javaIn = (home: string, version: string): Java => ({
  path: join(home, 'bin', 'java'),
  version,
  hasCompiler: /\bjdk\.compiler\b/.test(releaseFile(home).MODULES ?? 'jdk.compiler'),
});

/** A launcher, such as that of macOS or a version manager, has to be run. */
async function javaOfLauncher(path: string, env: NodeJS.ProcessEnv): Promise<Java> {
  const { stderr } = await promisify(execFile)(path, ['-XshowSettings:properties', '-version'], {
    env: { PATH: env.PATH, HOME: env.HOME },
    timeout: 30_000,
  });
  const property = (name: string): string => {
    const value = new RegExp(`^ *java\\.${name} = (.+)$`, 'm').exec(stderr)?.[1];
    if (value === undefined) throw new Error('it reports no version');
    return value;
  };
  return javaIn(property('home'), property('version'));
}

function releaseFile(home: string): Readonly<Record<string, string | undefined>> {
  const file = join(home, 'release');
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  return Object.fromEntries([...text.matchAll(/^(\w+)="(.*)"$/gm)].map(([, name, value]) => [name, value]));
}
