/** The programs that the hosts run: a JDK, and Hadoop's jars with either the minimal launcher or Apache's scripts. */
import { copyFileSync, chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { shellWord } from '../../../src/base/shell-word.js';
import { type Classpath, jvmOptions } from '../jvm.js';
import { bedFile, outputOf, type Workstation } from './workstation.js';

/** The options of a JVM on the bed, which does not have this process's temporary directory. */
export const bedJvmOptions = (profile: Classpath, directories: readonly string[] = []): string[] =>
  jvmOptions(profile, directories).filter((option) => !option.startsWith('-Djava.io.tmpdir='));

/** The JDK of the `java` on the PATH, which made the class archives. */
export async function javaHome(workstation: Workstation): Promise<string> {
  const ran = await workstation.run(['java', '-XshowSettings:properties', '-version']);
  outputOf(ran);
  return /java\.home = (.*)/.exec(ran.err)[1];
}

/**
 * Returns the workstation's directory that the hosts mount as /opt/hadoop. BED_HADOOP_HOME selects an unpacked release
 * of Hadoop 3, which all users must be able to read. The bed's configuration hides its etc/hadoop.
 */
export function hadoopHome(workstation: Workstation): string {
  const selected = process.env.BED_HADOOP_HOME;
  if (!selected) return installLauncher(workstation);
  for (const name of ['bin/hdfs', 'etc/hadoop'])
    if (!existsSync(join(selected, name)))
      throw new Error(`BED_HADOOP_HOME must be an installation of Hadoop 3, but ${selected} has no ${name}.`);
  return resolve(selected);
}

function installLauncher(workstation: Workstation): string {
  const home = '/run/bed/hadoop';
  const path = (name: string) => workstation.path(join(home, name));
  for (const name of ['bin', 'libexec', 'etc/hadoop']) mkdirSync(path(name), { recursive: true });
  copyFileSync(bedFile('hdfs.bash'), path('bin/hdfs'));
  chmodSync(path('bin/hdfs'), 0o755);
  const options = bedJvmOptions('hadoop');
  const classpath = options.at(-1).split(':');
  const lines = [
    `JVM_FLAGS=(${options.slice(0, -2).map(shellWord).join(' ')})`,
    `JARS=${shellWord(classpath.slice(0, -1).join(':'))}`,
    `RESOURCES=${shellWord(classpath.at(-1))}`,
  ];
  writeFileSync(path('libexec/jvm.sh'), `${lines.join('\n')}\n`);
  return home;
}
