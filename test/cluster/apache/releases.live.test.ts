/** Finding Java, reading an installation and fetching a release. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findJavas } from '../../../src/cluster/runtime/apache/java.js';
import { fetchRelease } from '../../../src/cluster/runtime/apache/maven.js';
import { cacheDirectory, jarsIn, runtimeFrom } from '../../../src/cluster/runtime/apache/release.js';
import { put } from '../sandbox-fixture.js';
import { fakeEnvironment, fakeJdk, hadoopJars, jarWith, zooKeeperJars } from './fake-tools.js';

describe('Java', () => {
  test('a launcher is asked for its JDK', async () => {
    const [home, { HOME, PATH }] = [fakeJdk(), fakeEnvironment()];
    put(join(PATH, 'java'), `#!/bin/sh\necho "    java.home = ${home}\n    java.version = 17.0.9" >&2\n`, 0o755);
    const { byDefault } = await findJavas({ HOME, PATH });
    expect(byDefault).toEqual({ path: join(home, 'bin', 'java'), version: '17.0.9', hasCompiler: true });
  });

  test('a launcher without a JDK is reported in its own words', async () => {
    const { HOME, PATH } = fakeEnvironment();
    put(join(PATH, 'java'), '#!/bin/sh\necho "No version is set" >&2\nexit 1\n', 0o755);
    const { byDefault } = await findJavas({ HOME, PATH });
    expect(byDefault).toEqual({ problem: `${PATH}/java does not run: No version is set` });
  });
});

describe('a directory', () => {
  test('the class path of an installation has each library once, and nothing else', () => {
    const { HOME } = fakeEnvironment();
    hadoopJars(join(HOME, 'share/hadoop/hdfs'), '3.4.1');
    for (const name of ['common/lib/a-1.jar', 'hdfs/lib/a-1.jar', 'hdfs/hadoop-hdfs-3.4.1-tests.jar', 'yarn/b-1.jar'])
      put(join(HOME, 'share/hadoop', name), jarWith());
    put(join(HOME, 'etc/hadoop/c-1.jar'), jarWith());
    expect(runtimeFrom('hadoop', HOME)).toEqual({ version: '3.4.1', dir: HOME });
    expect(jarsIn('hadoop', HOME).map((jar) => relative(join(HOME, 'share/hadoop'), jar))).toEqual([
      'common/lib/a-1.jar',
      'hdfs/hadoop-common-3.4.1.jar',
      'hdfs/hadoop-hdfs-3.4.1.jar',
      'hdfs/hadoop-hdfs-client-3.4.1.jar',
    ]);
    zooKeeperJars(join(HOME, 'zk/lib'), '3.9.2');
    expect(runtimeFrom('zookeeper', join(HOME, 'zk'))).toMatchObject({ version: '3.9.2' });
  });

  test("logback is left out of Hadoop's class path if it has reload4j, but not out of ZooKeeper's", () => {
    const dir = hadoopJars(fakeEnvironment().HOME, '3.4.0');
    for (const name of ['logback-classic-1.2.10.jar', 'slf4j-reload4j-1.7.36.jar']) put(join(dir, name), jarWith());
    expect(jarsIn('hadoop', dir).join()).not.toContain('logback-classic');
    expect(jarsIn('zookeeper', dir).join()).toContain('logback-classic');
  });

  test.each([
    ['no such directory', (dir) => rmSync(dir, { recursive: true })],
    ['there is no hadoop-common-VERSION.jar', (dir) => rmSync(join(dir, 'hadoop-common-3.3.6.jar'))],
    ['both Hadoop 3.3.6 and 3.4.3', (dir) => hadoopJars(dir, '3.4.3')],
    ['app.jar contains hdfs-site.xml', (dir) => put(join(dir, 'app.jar'), jarWith('a/B.class', 'hdfs-site.xml'))],
    ['app.jar is not a readable jar', (dir) => put(join(dir, 'app.jar'), 'text')],
  ])('is refused: %s', (message, change) => {
    const dir = hadoopJars(fakeEnvironment().HOME, '3.3.6');
    change(dir);
    expect(() => runtimeFrom('hadoop', dir)).toThrow(message);
  });

  test.each([
    ['3.5.10', 'slf4j-reload4j-1.7.36', 'there is no slf4j-reload4j-VERSION.jar or slf4j-log4j12-VERSION.jar'],
    ['3.6.3', 'slf4j-log4j12-1.7.25', 'there is no slf4j-reload4j'],
    ['3.8.4', 'logback-classic-1.2.13', 'there is no logback-classic-VERSION.jar'],
  ])('ZooKeeper %s needs a binding such as %s', (version, binding, message) => {
    const { HOME } = fakeEnvironment();
    for (const name of ['zookeeper', 'zookeeper-jute']) put(join(HOME, `lib/${name}-${version}.jar`), jarWith());
    expect(() => runtimeFrom('zookeeper', HOME)).toThrow(message);
    put(join(HOME, `lib/${binding}.jar`), jarWith());
    expect(runtimeFrom('zookeeper', HOME)).toEqual({ version, dir: HOME });
  });

  test.each(['2.9.2', '3.0.3', '3.3', '3.30.1'])('version %s is not supported', (version) => {
    expect(() => runtimeFrom('hadoop', version)).toThrow(`Hadoop ${version} is not supported`);
  });
});

describe('Maven', () => {
  const release = { product: 'hadoop', version: '3.3.6' } as const;
  const jars = hadoopJars(fakeEnvironment().HOME, '3.3.6');
  const COPY = `echo run >>"$HOME/runs"; mkdir jars; cp "${jars}"/*.jar jars`;

  test('concurrent fetches run it once, and a cached release needs none', async () => {
    const env = fakeEnvironment(COPY);
    await Promise.all([1, 2, 3].map(() => fetchRelease(release, env, {})));
    expect(readFileSync(join(env.HOME, 'runs'), 'utf8')).toBe('run\n');
    expect(readdirSync(cacheDirectory(env))).toEqual(['hadoop-3.3.6']);
    await fetchRelease(release, { ...env, PATH: '' }, {});
  });

  test('an aborted fetch caches nothing, and the next one removes what a killed one left', async () => {
    const env = fakeEnvironment(`${COPY}; [ -e "$HOME/again" ] || { touch "$HOME/again"; exec sleep 600; }`);
    const abort = new AbortController();
    const fetching = fetchRelease(release, env, { signal: abort.signal });
    await expect.poll(() => existsSync(join(env.HOME, 'again'))).toBe(true);
    abort.abort(new Error('interrupted'));
    await expect(fetching).rejects.toThrow('interrupted');
    expect(readdirSync(cacheDirectory(env))).toEqual([]);
    put(join(cacheDirectory(env), 'partial-x/jars/half.jar'));
    await fetchRelease(release, env, {});
    expect(readdirSync(cacheDirectory(env))).toEqual(['hadoop-3.3.6']);
  });

  test('a failure reports the reason, and caches nothing', async () => {
    const env = fakeEnvironment(`${COPY}; echo '[INFO] x'; echo '[ERROR] Could not find artifact y'; exit 1`);
    await expect(fetchRelease(release, env, {})).rejects.toThrow(/Hadoop 3.3.6: .*Could not find artifact y/);
    expect(readdirSync(cacheDirectory(env))).toEqual([]);
  });

  test.each([
    ['3.5.10', ['reload4j']],
    ['3.6.3', ['metrics-core']],
    ['3.7.2', ['metrics-core', 'reload4j']],
    ['3.8.4', ['metrics-core', 'logback-classic']],
  ])('ZooKeeper %s gets the libraries of its distribution', async (version, libraries) => {
    const env = fakeEnvironment('cp pom.xml "$HOME"; exit 1');
    await expect(fetchRelease({ product: 'zookeeper', version }, env, {})).rejects.toThrow('could not fetch');
    const pom = readFileSync(join(env.HOME, 'pom.xml'), 'utf8');
    expect(pom.match(/(?<=>)(metrics-core|reload4j|logback-classic)/g)).toEqual(libraries);
  });

  test('its absence is reported', async () => {
    await expect(fetchRelease(release, fakeEnvironment(), {})).rejects.toThrow('there is no mvn on the PATH');
  });
});
