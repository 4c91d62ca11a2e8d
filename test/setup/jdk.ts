/**
 * Many tests run `java` and `javac` themselves with the jars of Hadoop 3.3.6, so a JDK for that release comes first on
 * the PATH. JAVA_HOME keeps the machine's default Java, which halab and Maven prefer: a lab has to find its own JDK.
 */
import { delimiter, dirname } from 'node:path';
import { hasCode } from '../../src/base/errors.js';
import { HADOOP_VERSION } from '../../src/base/versions.js';
import { chooseJava, rangeOf } from '../../src/cluster/runtime/apache/java-choice.js';
import { findJavas } from '../../src/cluster/runtime/apache/java.js';

try {
  // Without a PATH and JAVA_HOME, no launcher is run. That of macOS would offer to install Java.
  if ((await findJavas({ HOME: process.env.HOME })).installed().length > 0) await selectJdk();
} catch (error) {
  // Only test/apache needs Java, and its fetch.ts reports what is missing.
  if (!hasCode(error, 'UNSUPPORTED')) throw error;
}

async function selectJdk(): Promise<void> {
  const javas = await findJavas(process.env);
  const { java, reason } = chooseJava(javas, rangeOf({ product: 'hadoop', version: HADOOP_VERSION }), 'test/apache');
  if (reason === undefined) return;
  if ('path' in javas.byDefault) process.env.JAVA_HOME ||= dirname(dirname(javas.byDefault.path));
  process.env.PATH = `${dirname(java.path)}${delimiter}${process.env.PATH}`;
}
