/** Hadoop 3.3.6 does not run on Java 23 or later, so the tests select an installed JDK 17. */
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** Where Debian and Ubuntu install JDKs. */
const JDKS = '/usr/lib/jvm';

const home = (existsSync(JDKS) ? readdirSync(JDKS) : [])
  .filter((name) => /\b17\b/.test(name))
  .map((name) => join(JDKS, name))
  .findLast((each) => existsSync(join(each, 'bin', 'javac')));

process.env.TESTS_USERS_JAVA ??= JSON.stringify({ PATH: process.env.PATH, JAVA_HOME: process.env.JAVA_HOME ?? '' });

/** The variables that select the machine's own Java again, for what also has to run on the current release. */
export const USERS_JAVA = JSON.parse(process.env.TESTS_USERS_JAVA);

if (home !== undefined && process.env.JAVA_HOME !== home) {
  process.env.JAVA_HOME = home;
  process.env.PATH = `${join(home, 'bin')}${delimiter}${process.env.PATH}`;
}
