/** Which Java runs a release: the default one if it fits, and otherwise an installed JDK that does. */
import { assert, LabError } from '../../../base/errors.js';
import { compareVersions } from '../../../config/runtimes.js';
import type { Product, Release } from '../../plan/releases.js';
import type { Java, Javas } from './java.js';

/** Releases of one product that run on the same versions of Java. */
export interface ReleaseRange {
  readonly product: Product;
  /** The first version. The range ends where the product's next one begins. */
  readonly from: string;
  readonly title: string;
  /** Absent if no later Java is known to fail. */
  readonly newestJava?: number;
  /** What a user who has no Java for these releases can run instead. */
  readonly alternative?: string;
}

/** The lab's agent and Hadoop 3.5 (class file version 61) need it. */
const OLDEST_JAVA = 17;
/** The versions on which halab is tested. */
const TESTED_JAVA = [17, 25];

/**
 * Each product's newest range comes first. Before 3.4.3, Hadoop's UserGroupInformation calls Subject.getSubject, which
 * throws from Java 23 on (HADOOP-19212). No class of Hadoop 3.4.3 or 3.5.0, ZooKeeper 3.5 to 3.9 or Kerby 2.1 calls it
 * directly.
 */
export const RELEASE_RANGES: readonly ReleaseRange[] = [
  { product: 'hadoop', from: '3.4.3', title: 'Hadoop 3.4.3 and later' },
  { product: 'hadoop', from: '0', title: 'Hadoop before 3.4.3', newestJava: 22, alternative: 'Hadoop 3.4.3 or later' },
  { product: 'zookeeper', from: '0', title: 'ZooKeeper' },
  { product: 'kerby', from: '0', title: 'the KDC' },
];

export function rangeOf({ product, version }: Release): ReleaseRange {
  const range = RELEASE_RANGES.find((each) => each.product === product && compareVersions(version, each.from) >= 0);
  assert(range !== undefined, `no Java is known for ${product} ${version}`);
  return range;
}

export interface JavaChoice {
  readonly java: Java;
  /** Why the default Java is not used. Absent if it is. */
  readonly reason?: string;
}

const majorOf = ({ version }: Java): number => Number.parseInt(version.replace(/^1\./, ''), 10);

/** Undefined if this Java runs the releases. */
function misfit(java: Java, { newestJava = Infinity }: ReleaseRange): string | undefined {
  if (!(majorOf(java) >= OLDEST_JAVA)) return 'is too old';
  if (majorOf(java) > newestJava) return 'is too new';
  return java.hasCompiler ? undefined : "lacks the module jdk.compiler, which builds the lab's Java agent";
}

const isTested = (java: Java): number => Number(TESTED_JAVA.includes(majorOf(java)));

/**
 * Of the installed JDKs, a tested version is preferred, and then the newest. `subject` is what an error calls the
 * releases. Throws LabError `UNSUPPORTED` if no Java fits.
 */
export function chooseJava({ byDefault, installed }: Javas, range: ReleaseRange, subject: string): JavaChoice {
  if ('path' in byDefault && misfit(byDefault, range) === undefined) return { java: byDefault };
  const reason =
    'path' in byDefault ? `the default Java, ${byDefault.version}, ${misfit(byDefault, range)}` : byDefault.problem;
  const [java] = installed()
    .filter((each) => misfit(each, range) === undefined)
    .toSorted((a, b) => isTested(b) - isTested(a) || compareVersions(b.version, a.version));
  if (java !== undefined) return { java, reason };
  const { newestJava = Infinity, alternative } = range;
  const versions = `${OLDEST_JAVA} ${newestJava === Infinity ? 'or later' : `to ${newestJava}`}`;
  const instead = alternative !== undefined && 'path' in byDefault && majorOf(byDefault) > newestJava;
  throw new LabError('UNSUPPORTED', `${subject} needs a JDK ${versions}, and none was found: ${reason}`, {
    remedy:
      `Install one, such as Temurin ${OLDEST_JAVA} or the package openjdk-${OLDEST_JAVA}-jdk-headless. ` +
      `If you have one, set JAVA_HOME to it.${instead ? ` Or use ${alternative}.` : ''}`,
  });
}
