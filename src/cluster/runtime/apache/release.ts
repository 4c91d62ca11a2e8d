/** Which releases of Hadoop and ZooKeeper a lab can run, and where their jars are. */
import { statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LabError } from '../../../base/errors.js';
import { compareVersions, isVersion } from '../../../config/runtimes.js';
import type { ApacheRuntime, PlannedRole } from '../../plan/plan.js';
import { lineOf, productOf, PRODUCTS, type Product, type Release } from '../../plan/releases.js';
import { cacheHome } from '../../state/state-dir.js';
import { namesIn } from '../../state/storage-files.js';
import { topLevelEntries } from './jar-entries.js';

interface Distribution {
  /** The supported minor releases, oldest first. */
  readonly lines: readonly [string, ...string[]];
  /** The jars that must be there. The first one determines the version. */
  readonly artifacts: readonly [string, ...string[]];
  /** Where an installation has its jars. */
  readonly directories: readonly string[];
}

export const DISTRIBUTIONS: Readonly<Record<Product, Distribution>> = {
  hadoop: {
    lines: ['2.10', '3.1', '3.2', '3.3', '3.4', '3.5'],
    artifacts: ['hadoop-hdfs', 'hadoop-common', 'hadoop-hdfs-client'],
    directories: ['common/lib', 'common', 'hdfs/lib', 'hdfs'].map((name) => `share/hadoop/${name}`),
  },
  zookeeper: {
    lines: ['3.5', '3.6', '3.7', '3.8', '3.9'],
    artifacts: ['zookeeper', 'zookeeper-jute'],
    directories: [],
  },
  kerby: {
    lines: ['2.1'],
    artifacts: ['kerb-server', 'kerb-client'],
    directories: [],
  },
};

/** Undefined for a role of halab's own. */
export const releaseOf = (role: PlannedRole): Release | undefined =>
  role.runtime && { product: productOf(role), ...role.runtime };

/** Whether `version` is lower than `other`. Both may be minor releases, such as `3.4`. */
export const isBefore = (version: string, other: string): boolean => compareVersions(version, other) < 0;

/** The entry of a table by release that has the same minor release as `version`. */
export const ofLine = <T>(table: Readonly<Record<string, T>>, version: string): T | undefined =>
  Object.entries(table).find(([each]) => lineOf(each) === lineOf(version))?.[1];

/** The minor release in whose format halab's own roles store their data. */
export const ownLineOf = (product: Product): string => lineOf(PRODUCTS[product].example);

/** `$XDG_CACHE_HOME/halab/apache`, by default below `~/.cache`. */
export function cacheDirectory(env: NodeJS.ProcessEnv): string {
  return join(cacheHome(env), 'apache');
}

export const directoryOf = ({ product, version, dir }: Release, env: NodeJS.ProcessEnv): string =>
  dir ?? join(cacheDirectory(env), `${product}-${version}`);

/** `choice` is a version or an absolute path. Throws LabError `USAGE`. */
export function runtimeFrom(product: Product, choice: string): ApacheRuntime {
  const { name, example } = PRODUCTS[product];
  const { lines } = DISTRIBUTIONS[product];
  const runtime = isVersion(choice) ? { version: choice } : { version: versionIn(product, choice), dir: choice };
  if (lines.includes(lineOf(runtime.version)) && /^\d+\.\d+\.\d/.test(runtime.version)) return runtime;
  const where = runtime.dir === undefined ? '' : `${choice}: `;
  const supported = lines.join(', ').replace(/, (?=[^,]*$)/, ' or ');
  throw new LabError('USAGE', `${where}${name} ${runtime.version} is not supported`, {
    remedy: `Use a release of ${name} ${supported} with its full version, such as ${example}.`,
  });
}

/** The version of the jars in `dir`. Throws LabError `USAGE` if a daemon cannot run from them. */
export function versionIn(product: Product, dir: string): string {
  const { name, example } = PRODUCTS[product];
  const unusable = (problem: string): LabError =>
    new LabError('USAGE', `${dir}: ${problem}`, {
      remedy: `Specify a ${name} installation, a directory with its jars, or a version such as ${example}.`,
    });
  if (statSync(dir, { throwIfNoEntry: false })?.isDirectory() !== true) throw unusable('no such directory');
  const jars = jarsIn(product, dir);
  const [versions = []] = DISTRIBUTIONS[product].artifacts.map((artifact) => {
    const found = versionsOf(artifact, jars);
    if (found.length === 0) throw unusable(`there is no ${artifact}-VERSION.jar`);
    return found;
  });
  const [version = '', other] = versions;
  if (other !== undefined) throw unusable(`there are jars of both ${name} ${version} and ${other}`);
  if (product === 'hadoop') for (const jar of jars) refuseConfiguration(jar);
  // Without a binding the server would run, but log nothing from which the lab could read its events.
  const bindings = isBefore(version, '3.8') ? ['slf4j-reload4j', 'slf4j-log4j12'] : ['logback-classic'];
  if (product === 'zookeeper' && bindings.every((binding) => versionsOf(binding, jars).length === 0))
    throw unusable(`there is no ${bindings.map((binding) => `${binding}-VERSION.jar`).join(' or ')}`);
  return version;
}

/** The versions of an artifact among `jars`. */
export const versionsOf = (artifact: string, jars: readonly string[]): readonly string[] =>
  jars.flatMap((jar) => new RegExp(`^${artifact}-(\\d.*)\\.jar$`).exec(basename(jar))?.[1] ?? []);

/** Hadoop looks for these on the class path, where a jar's copy would replace the lab's. */
const CONFIGURATION = /^((core|hdfs|hdfs-rbf|hadoop)-site\.xml|hadoop-policy\.xml|hadoop-metrics2.*\.properties)$/;

function refuseConfiguration(jar: string): void {
  const found = topLevelEntries(jar).find((name) => CONFIGURATION.test(name));
  if (found !== undefined)
    throw new LabError('USAGE', `${jar} contains ${found}, which would replace the lab's configuration`, {
      remedy: 'Specify a directory without this jar.',
    });
}

/** The class path, in a fixed order. An installation's etc/ and scripts are never read. */
export function jarsIn(product: Product, dir: string): readonly string[] {
  const paths = new Map<string, string>();
  for (const directory of [...DISTRIBUTIONS[product].directories, 'lib', '.'].map((name) => join(dir, name)))
    for (const name of namesIn(directory))
      if (/(?<!-tests|-sources|-javadoc)\.jar$/.test(name) && !paths.has(name)) paths.set(name, join(directory, name));
  // Maven gives Hadoop 3.3 both log4j and its replacement, and SLF4J warns of the second binding at every start.
  const hasReload4j = [...paths.keys()].some((name) => name.startsWith('slf4j-reload4j-'));
  // It gives Hadoop 3.4.0 ZooKeeper's logback, which would take over and log everything in its own layout.
  const isReplaced = (name: string): boolean =>
    /^(slf4j-log4j12|log4j-1\.2\.\d)/.test(name) || (product === 'hadoop' && name.startsWith('logback-'));
  return [...paths].flatMap(([name, path]) => (hasReload4j && isReplaced(name) ? [] : path));
}
