/** Stand-ins for a JDK, Maven and Apache's jars, so that these tests need no Java. */
import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { put } from '../sandbox-fixture.js';

/** A zip file with only a central directory. */
export function jarWith(...names) {
  const entries = names.map((name) => {
    const header = Buffer.alloc(46);
    header.writeUInt32LE(0x02014b50);
    header.writeUInt16LE(name.length, 28);
    return Buffer.concat([header, Buffer.from(name)]);
  });
  const end = Buffer.alloc(22);
  end.writeUInt32LE(0x06054b50);
  end.writeUInt32LE(Buffer.concat(entries).length, 12);
  return Buffer.concat([...entries, end]);
}

export function hadoopJars(dir, version) {
  for (const artifact of ['hadoop-common', 'hadoop-hdfs', 'hadoop-hdfs-client'])
    put(join(dir, `${artifact}-${version}.jar`), jarWith('org/Main.class', 'org/core-site.xml'));
  return dir;
}

export function zooKeeperJars(dir, version) {
  for (const name of [`zookeeper-${version}`, `zookeeper-jute-${version}`, 'logback-classic-1.2.13'])
    put(join(dir, `${name}.jar`), jarWith());
  return dir;
}

export function fakeJdk(version = '17.0.9', modules = 'java.base jdk.compiler') {
  const home = realpathSync(mkdtempSync(join(tmpdir(), 'jdk-')));
  put(join(home, 'release'), `JAVA_VERSION="${version}"\nMODULES="${modules}"\n`);
  put(join(home, 'bin', 'java'), '#!/bin/sh\nexit 1\n', 0o755);
  return home;
}

/** An environment with its own home and cache. `maven` is the body of its mvn, which otherwise is missing. */
export function fakeEnvironment(maven?: string) {
  const home = mkdtempSync(join(tmpdir(), 'home-'));
  if (maven !== undefined) put(join(home, 'bin', 'mvn'), `#!/bin/sh\nPATH=/usr/bin:/bin\n${maven}\n`, 0o755);
  return { HOME: home, PATH: join(home, 'bin'), JAVA_HOME: fakeJdk(), XDG_STATE_HOME: join(home, 'state') };
}
