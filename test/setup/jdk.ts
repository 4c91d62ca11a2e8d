/** Hadoop 3.3.6 does not run on Java 23 or later, so the tests select an installed JDK 17. */
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** Where Debian and Ubuntu install JDKs. */
const JDKS = '/usr/lib/jvm';

const home = (existsSync(JDKS) ? readdirSync(JDKS) : [])
  .filter((name) => /\b17\b/.test(name))
  .map((name) => join(JDKS, name))
  .findLast((each) => existsSync(join(each, 'bin', 'javac')));

// This is the Java of a user who has selected none.
process.env.TESTS_DEFAULT_JAVA_PATH ??= process.env.PATH;

if (home !== undefined) {
  process.env.JAVA_HOME = home;
  process.env.PATH = `${join(home, 'bin')}${delimiter}${process.env.PATH}`;
}
