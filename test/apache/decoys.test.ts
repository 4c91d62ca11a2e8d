/**
 * Apache's daemons in a lab, from a configuration, an environment and an installation in which every path and address
 * is a decoy: a directory or a loopback listener of this test. None of them may be touched.
 */
import { existsSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { strayProcesses } from '../../src/cluster/process/strays.js';
import { startLab } from '../../src/index.js';
import { run } from '../cluster/lab-fixture.js';
import { put, Sandbox } from '../cluster/sandbox-fixture.js';
import { nextNetwork } from '../network.js';
import { cacheDirectory } from './jvm.js';

const box = new Sandbox();
const network = nextNetwork();
const decoy = (...names) => join(box.home, 'decoy', ...names);
const script = (path) => put(path, `#!/bin/sh\ntouch '${decoy('ran')}'\n`, 0o755);
/** The cluster's hosts are .1 to .3, and .4 has its other servers. */
const other = `${network}.4:7000`;
const PORTS = [2181, 2888, 3888, 7000, 8019, 8080, 8480, 8485, 9000, 9864, 9866, 9867, 50070];

const connections = [];
const listeners = [1, 2, 3, 4].flatMap((host) =>
  PORTS.map((port) =>
    createServer((socket) => {
      connections.push(`${network}.${host}:${port}`);
      socket.destroy();
    }).listen(port, `${network}.${host}`),
  ),
);

afterAll(() => {
  for (const listener of listeners) listener.close();
});

const DROPPED = {
  'dfs.domain.socket.path': decoy('dn.socket'),
  'dfs.namenode.legacy-oiv-image.dir': decoy('oiv'),
  'dfs.namenode.plugins': 'com.example.Plugin',
  'hadoop.http.temp.dir': decoy('jetty'),
  'hadoop.security.credential.provider.path': `jceks://hdfs@${other}/secrets.jceks`,
  'hadoop.security.group.mapping': 'org.apache.hadoop.security.LdapGroupsMapping',
  'hadoop.security.group.mapping.ldap.url': `ldap://${other}`,
  'hadoop.security.key.provider.path': `kms://http@${other}/kms`,
  'net.topology.script.file.name': script(decoy('rack.sh')),
};

function writeConfiguration() {
  for (const name of ['core-site.xml', 'hdfs-site.xml', 'zoo.cfg'])
    box.edit(name, (text) => text.replace(/\bm(\d):/g, `${network}.$1:`).replaceAll('/root/', `${decoy()}/`));
  for (const name of ['hdfs/namenode', 'hdfs/datanode', 'journalnode/data/hdfs-cluster', 'edits'])
    put(decoy(name, 'current', 'VERSION'));
  put(decoy('zookeeper/data/myid'), '1');
  const settings = {
    ...DROPPED,
    'hadoop.tmp.dir': decoy('tmp'),
    'dfs.namenode.edits.dir.hdfs-cluster.nn1': `file://${decoy('edits')}`,
    'dfs.namenode.rpc-bind-host': `${network}.1`,
    'dfs.datanode.address': `${network}.1:9866`,
    'dfs.datanode.hostname': `${network}.1`,
    'dfs.journalnode.http-address': `${network}.1:8480`,
    'dfs.ha.fencing.methods': `shell(${script(decoy('fence.sh'))})`,
  };
  for (const [key, value] of Object.entries(settings)) box.set(key, value);
  box.edit('zoo.cfg', (text) => `${text}dataLogDir=${decoy('txlog')}\nadmin.serverAddress=${network}.1\n`);
  put(join(box.conf, 'hadoop-env.sh'), `export HADOOP_OPTS=-Xlog:gc:${decoy('gc.log')} HADOOP_LOG_DIR=${decoy()}\n`);
  put(join(box.conf, 'java.env'), `JVMFLAGS="-Xlog:gc:${decoy('gc.log')} -Dzookeeper.log.dir=${decoy()}"\n`);
  writeSinks(box.conf);
}

function writeSinks(dir) {
  const appender = 'log4j.rootLogger=INFO,f\nlog4j.appender.f=org.apache.log4j.FileAppender';
  put(join(dir, 'log4j.properties'), `${appender}\nlog4j.appender.f.File=${decoy('log')}\n`);
  const sink = '*.sink.g.class=org.apache.hadoop.metrics2.sink.GraphiteSink';
  put(
    join(dir, 'hadoop-metrics2.properties'),
    `${sink}\n*.sink.g.server_host=${network}.4\n*.sink.g.server_port=7000\n`,
  );
}

/** Maven's jars in the layout of a tarball. The path is fixed, so that its class archive is reused. */
function installation() {
  const home = join(cacheDirectory, 'installation');
  rmSync(home, { recursive: true, force: true });
  for (const name of readdirSync(join(cacheDirectory, 'hadoop')).filter((each) => each.endsWith('.jar'))) {
    const place = /^hadoop-(hdfs|common)/.exec(name)?.[1] ?? 'common/lib';
    mkdirSync(join(home, 'share/hadoop', place), { recursive: true });
    symlinkSync(join(cacheDirectory, 'hadoop', name), join(home, 'share/hadoop', place, name));
  }
  for (const name of ['bin/hdfs', 'libexec/hdfs-config.sh', 'etc/hadoop/hadoop-env.sh']) script(join(home, name));
  writeSinks(join(home, 'etc/hadoop'));
  return home;
}

test('a start, a write and a fenced failover touch no decoy', async () => {
  writeConfiguration();
  const hadoop = installation();
  const gcLog = `-Xlog:gc:${decoy('gc.log')}`;
  const env = {
    ...process.env,
    HADOOP_HOME: hadoop,
    HADOOP_CONF_DIR: box.conf,
    CLASSPATH: box.conf,
    JAVA_TOOL_OPTIONS: gcLog,
    JDK_JAVA_OPTIONS: gcLog,
    _JAVA_OPTIONS: gcLog,
  };
  const before = box.outside();
  const lab = await startLab({ topology: box.conf, dir: box.dir, hadoop, zookeeper: '3.8.4', env, timeout: '5m' });
  try {
    expect(lab.warnings.join('\n')).toContain(`dropped: -Dzookeeper.log.dir, ${Object.keys(DROPPED).join(', ')}`);
    const write = await run('sh', ['-c', 'echo data | hdfs dfs -put - /file'], lab.env);
    expect(write.code, write.err).toBe(0);
    await lab.kill('nn1');
    await expect.poll(async () => (await lab.status()).active, { timeout: 90_000 }).toBe('nn2');
    expect(JSON.stringify(await lab.logs('zkfc2'))).toContain('Fencing successful');
    expect(existsSync(join(box.dir, `${network}.1`, decoy('edits/current/VERSION')))).toBe(true);
  } finally {
    await lab.stop();
  }
  expect(connections).toEqual([]);
  expect(box.outside()).toEqual(before);
  expect(strayProcesses(box.dir)).toEqual([]);
});
