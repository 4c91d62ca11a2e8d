/** A drill's cluster is the one that `halab up` makes of the same files, plus the drill's own settings. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { simCommand } from '../../src/api/sim-commands.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { zooFileFor } from '../../src/config/ensemble.js';
import { writeClusterFiles } from '../../src/cluster/cluster-files.js';
import { parseDrill } from '../../src/drill/file/drill.js';
import { runSimulated } from '../../src/drill/runner/simulated.js';
import { directoryWith, site } from '../predict/files.js';

const BOOK = join(import.meta.dirname, '../../configs/book');
const scratch = () => mkdtempSync(join(tmpdir(), 'drill-files-'));

function drillFiles(dir: string, more = 'profile: production') {
  const text = `drill: d\ntitle: t\nlesson: l\ntopology: ${dir}\nsteps: [{wait: 1s}]\n`;
  return writeClusterFiles(parseDrill(`${text}expect: [{outage: {atMost: 1s}}]\n${more}`, '/d.yaml'), scratch());
}

async function summary(path: string) {
  const { draft, cluster, ensemble } = await draftPlan(path);
  const zoo = ensemble.servers.map(({ host, sid }) => zooFileFor(ensemble, host, sid));
  return {
    hosts: draft.hosts.map(({ name, wanted, roles }) => ({
      name,
      wanted,
      roles: roles.map(({ id, ports }) => [id, ports]),
    })),
    hadoop: Object.fromEntries(cluster.conf.settings()),
    zoo: zoo.map(({ properties }) => Object.fromEntries([...properties].map(([key, { value }]) => [key, value]))),
  };
}

function book(topologyTail: string) {
  const dir = scratch();
  cpSync(BOOK, dir, { recursive: true });
  writeFileSync(join(dir, 'topology.yaml'), readFileSync(join(BOOK, 'topology.yaml'), 'utf8') + topologyTail);
  return dir;
}

/** The default test configuration, rearranged by `change`, which gets a function that makes paths in it. */
function changed(change: (at: (...names: string[]) => string) => void) {
  const dir = directoryWith({ files: { workers: 'w1\nw2\n' } });
  change((...names) => join(dir, ...names));
  return dir;
}

const XI = 'xmlns:xi="http://www.w3.org/2001/XInclude"';
const read = (file: string) => readFileSync(file, 'utf8');

const LAYOUTS: Record<string, () => string> = {
  'datanodes: N': () => book('datanodes: 7\n'),
  'host names that YAML would take for numbers or booleans': () =>
    book('  "007": [datanode]\n  "null": {address: 127.9.9.9, roles: [datanode]}\n'),
  'symbolic links': () =>
    changed((at) => {
      mkdirSync(at('..data'));
      for (const name of ['hdfs-site.xml', 'workers']) {
        renameSync(at(name), at('..data', name));
        symlinkSync(join('..data', name), at(name));
      }
    }),
  'an include with a fallback in a subdirectory': () =>
    changed((at) => {
      mkdirSync(at('more'));
      writeFileSync(at('more', 'a.xml'), site({ 'ha.zookeeper.session-timeout.ms': '7000' }));
      const include = '<xi:include href="more/a.xml"><xi:fallback/></xi:include>';
      writeFileSync(at('core-site.xml'), `<configuration ${XI}>${include}</configuration>`);
    }),
  'site files in a subdirectory': () =>
    changed((at) => {
      mkdirSync(at('etc', 'hadoop'), { recursive: true });
      for (const name of ['hdfs-site.xml', 'workers']) renameSync(at(name), at('etc', 'hadoop', name));
    }),
  'one copy per host': () =>
    changed((at) => {
      for (const host of ['m1', 'm2']) {
        mkdirSync(at(host));
        writeFileSync(at(host, 'hdfs-site.xml'), read(at('hdfs-site.xml')).replace('/data/nn', `/data/${host}`));
      }
      rmSync(at('hdfs-site.xml'));
    }),
  'a ConfigMap': () =>
    changed((at) => {
      const entries = ['hdfs-site.xml', 'zoo.cfg', 'workers'].map((name) => {
        const text = read(at(name));
        rmSync(at(name));
        return `  ${name}: |\n${text.replace(/^(?=.)/gm, '    ')}`;
      });
      writeFileSync(at('all.yaml'), `kind: ConfigMap\ndata:\n${entries.join('')}`);
    }),
  'UTF-16 and CR line endings': () =>
    changed((at) => {
      writeFileSync(at('hdfs-site.xml'), `\ufeff${read(at('hdfs-site.xml'))}`, 'utf16le');
      writeFileSync(at('zoo.cfg'), read(at('zoo.cfg')).replaceAll('\n', '\r'));
    }),
  'ZooKeeper files only': () =>
    changed((at) => {
      rmSync(at('hdfs-site.xml'));
      rmSync(at('workers'));
    }),
};

test.each(Object.keys(LAYOUTS))('a drill preserves %s', async (layout) => {
  const dir = LAYOUTS[layout]();
  expect(await summary(drillFiles(dir))).toEqual(await summary(dir));
});

test('the written topology means the same to a YAML 1.1 reader', () => {
  const text = read(drillFiles(book('  "no": [datanode]\n')));
  expect(Object.keys(parse(text, { version: '1.1' }).hosts)).toEqual(['m1', 'm2', 'm3', 'no']);
});

test.each(['z1:2181,z2:2181,z3:2181', 'z1:2200'])('ZooKeeper settings apply without a zoo.cfg (%s)', async (quorum) => {
  const dir = directoryWith({ hadoop: { 'ha.zookeeper.quorum': quorum } });
  rmSync(join(dir, 'zoo.cfg'));
  const { zoo, hosts } = await summary(drillFiles(dir, 'profile: fast\nconfig: {zoo: {maxSessionTimeout: 4000}}'));
  expect(zoo[0]).toMatchObject({ tickTime: '500', maxSessionTimeout: '4000' });
  expect(hosts).toEqual((await summary(dir)).hosts);
});

test('a ZooKeeper setting stays one setting, and digits stay as written', async () => {
  const config = 'config: {zoo: {myOwnSetting: "a\\ndataDir=/x"}, hadoop: {fs.permissions.umask-mode: 027}}';
  const { zoo, hadoop } = await summary(drillFiles(directoryWith(), config));
  expect(zoo[0]).toMatchObject({ myOwnSetting: 'a\ndataDir=/x', dataDir: '/data/zk' });
  expect(hadoop['fs.permissions.umask-mode']).toBe('027');
});

test('overrides beat final values, and unset removes a key in every spelling', async () => {
  const dir = directoryWith({
    files: {
      'core-site.xml': `<configuration>
        <property><name>ha.zookeeper.session-timeout.ms</name><value>9000</value><final>true</final></property>
        <property name="io.file.buffer.size" value="8192"/>
        <property><name>fs.default.name</name><value>hdfs://elsewhere</value></property>
      </configuration>`,
    },
  });
  const config =
    'config: {hadoop: {ha.zookeeper.session-timeout.ms: 3000}, unset: [io.file.buffer.size, fs.defaultFS]}';
  const { hadoop } = await summary(drillFiles(dir, config));
  expect(hadoop['ha.zookeeper.session-timeout.ms']).toBe('3000');
  expect(hadoop['io.file.buffer.size']).toBeUndefined();
  expect(hadoop['fs.defaultFS']).toBe('hdfs://ns1');
});

test('the env file beside a zoo.cfg in another directory is copied', () => {
  const dir = changed((at) => {
    mkdirSync(at('zookeeper'));
    renameSync(at('zoo.cfg'), at('zookeeper', 'zoo.cfg'));
    writeFileSync(at('zookeeper', 'java.env'), 'JVMFLAGS=-Dzookeeper.skipACL=yes\n');
  });
  expect(read(join(drillFiles(dir), 'zookeeper', 'java.env'))).toContain('skipACL');
});

test("a drill's configured client fails on a misspelt proxy provider", async () => {
  const text = `drill: d\ntitle: t\nlesson: l\nsteps: [{wait: 1s}]\nexpect: [{outage: {atMost: 1s}}]
workload: {hdfs: {client: configured}}
config: {hadoop: {dfs.client.failover.proxy.provider.hdfs-cluster: ConfiguredFailoverProxyProvider}}`;
  const drill = parseDrill(text, '/d.yaml');
  const drafted = await draftPlan(writeClusterFiles(drill, scratch()));
  const result = await runSimulated(drill, { drafted, seed: 1, repeat: '', runCommand: simCommand });
  expect(result.verdict).not.toBe('passed');
  expect(inspect(result, { depth: 4 })).toContain("Couldn't create proxy provider");
});

test('properties keep their line numbers', async () => {
  const lineOf = async (path: string) =>
    (await draftPlan(path)).cluster.conf.sourceOf('dfs.nameservices').split(': ')[1];
  expect(await lineOf(drillFiles(BOOK))).toBe(await lineOf(BOOK));
});
