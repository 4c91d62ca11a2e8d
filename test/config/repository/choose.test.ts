/** Each rule of the choice by an example. cluster/generated-repositories combines them at random. */
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { writeClusterFiles } from '../../../src/cluster/cluster-files.js';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { shapedSource } from '../../../src/cluster/shaped-lab.js';
import { parseFile } from '../../../src/config/compose/documents.js';
import { chooseCluster } from '../../../src/config/repository/choose.js';
import { variantText } from '../../../src/config/repository/variant-text.js';
import { findingsOf } from '../../../src/predict/findings.js';
import { readSubject } from '../../../src/predict/subject.js';
import { repository, xml } from '../generators/repositories.js';

afterEach(() => vi.restoreAllMocks());

const MARKER = 'dfs.namenode.handler.count';
const client = (name = 'c', [a, b] = ['left', 'right']) => ({
  'fs.defaultFS': `hdfs://${name}`,
  'dfs.nameservices': name,
  [`dfs.ha.namenodes.${name}`]: 'a,b',
  [`dfs.namenode.rpc-address.${name}.a`]: `${a}:8020`,
  [`dfs.namenode.rpc-address.${name}.b`]: `${b}:8020`,
});
const ha = (marker, name = 'c', hosts = undefined) => ({
  ...client(name, hosts),
  'dfs.namenode.shared.edits.dir': `qjournal://journal:8485/${name}`,
  'dfs.ha.automatic-failover.enabled': 'true',
  'dfs.ha.fencing.methods': 'shell(/bin/true)',
  'ha.zookeeper.quorum': 'z1:2181,z2:2181,z3:2181',
  [MARKER]: `${marker}`,
});
const single = (marker) => ({ 'fs.defaultFS': 'hdfs://solo:8020', [MARKER]: `${marker}` });
const at = (dir, settings) => ({ [join(dir, 'hdfs-site.xml')]: xml(settings) });
const compose = (services) => stringify({ services }, { aliasDuplicateObjects: false });
const nameNodes = (service) => ({ left: { image: 'h', ...service }, right: { image: 'h', ...service } });
const mounts = (source, target = '/etc/hadoop') => ({ volumes: [`./${source}:${target}`] });
const variables = (settings) => Object.entries(settings).map(([key, value]) => `HDFS-SITE.XML_${key}=${value}`);

const markerOf = async (path, env = {}) => (await draftPlan(path, { env })).cluster.conf.get(MARKER);

test.for([
  ['the only variant with HA', { ...at('basic', single(2)), ...at('qjm', ha(1)) }],
  ['also if it is deeper', { ...at('basic', single(2)), ...at('a/b/c/d', ha(1)) }],
  ["but not that of a program's tests", { ...at('conf', ha(1)), ...at('app/src/test/resources', ha(2, 'd')) }],
  ["a server's files before a client's", { ...at('a', { ...client('prod'), [MARKER]: '2' }), ...at('b', ha(1)) }],
  ['finished files before placeholders', { ...at('a', ha(2, '{{name}}')), ...at('b', ha(1)) }],
  ["the directory's own files", { ...at('.', single(1)), ...at('ha', ha(2)) }],
  [
    'unless only a Compose project has HA',
    { ...at('.', single(2)), ...at('ha', ha(1)), 'stack.yaml': compose(nameNodes(mounts('ha'))) },
  ],
  [
    "the NameNodes' mount, and not a backup",
    { ...at('backup', ha(2)), ...at('conf', ha(1)), 'd/x.yml': compose(nameNodes(mounts('../conf'))) },
  ],
  [
    'a file that is mounted under another name',
    {
      ...at('conf', single(2)),
      'conf/hdfs-ha.xml': xml(ha(1)),
      'ha.yml': compose(nameNodes(mounts('conf/hdfs-ha.xml', '/opt/hadoop/etc/hadoop/hdfs-site.xml'))),
    },
  ],
  [
    "Hadoop's mount, and not Hive's in the same container",
    {
      ...at('a', ha(2)),
      ...at('b', ha(1)),
      'x.yml': compose(nameNodes({ volumes: ['./a:/opt/hive/conf', './b:/etc/hadoop'] })),
    },
  ],
  [
    'a file of configs',
    {
      ...at('a', ha(2)),
      'site.xml': xml(ha(1)),
      'stack.yml': stringify({
        services: nameNodes({ configs: [{ source: 'hdfs', target: '/etc/hadoop/hdfs-site.xml' }] }),
        configs: { hdfs: { file: 'site.xml' } },
      }),
    },
  ],
  [
    "not a client's mount",
    {
      ...at('m', ha(1)),
      ...at('hive', single(2)),
      'compose.yaml': compose({ ...nameNodes({}), hive: mounts('hive') }),
    },
  ],
  [
    "Compose's default before another file with HA",
    {
      'compose.yaml': compose(nameNodes({ environment: variables(ha(1)) })),
      'compose.big.yaml': compose(nameNodes({ environment: variables(ha(2, 'd')) })),
    },
  ],
  [
    'a file that adds HA to the default one',
    {
      'compose.yaml': compose({ ...nameNodes({}), solo: { image: 'h', environment: variables(single(2)) } }),
      'ha.yaml': compose({ left: { environment: variables(ha(1)) }, right: { environment: variables(ha(1)) } }),
    },
  ],
  [
    'one cluster from a Compose file for each machine',
    Object.fromEntries(
      ['left', 'right'].map((host) => [`${host}.yml`, compose({ [host]: { environment: variables(ha(1)) } })]),
    ),
  ],
  [
    'variables although Compose needs a password',
    { 'compose.yaml': compose({ ...nameNodes({ environment: variables(ha(1)) }), db: { ports: [`\${PORT:?}:1`] } }) },
  ],
  ['a plain template in a role', { 'roles/hdfs/templates/hdfs-site.xml.j2': xml(ha(1)) }],
])('it takes %s', async ([, files]) => expect(await markerOf(repository(files))).toBe('1'));

describe('several variants with HA', () => {
  test.for([
    ['nameservices', { ...at('a/conf', ha(1)), ...at('b b', ha(2, 'd')), ...at('single', single(3)) }],
    ['hosts', { ...at('dev', ha(1)), ...at('prod', ha(2, 'c', ['p1', 'p2'])) }],
    [
      'Compose files',
      Object.fromEntries([1, 2].map((it) => [`${it}.yml`, compose(nameNodes({ environment: variables(ha(it)) }))])),
    ],
    [
      'build contexts',
      {
        ...at('one', ha(1)),
        ...at('two', ha(2)),
        '1.yml': compose(nameNodes({ build: 'one' })),
        '2.yml': compose(nameNodes({ build: 'two' })),
      },
    ],
  ])('that differ in %s are refused, and each path selects one', async ([, files]) => {
    const error = await readSubject(repository(files)).catch((thrown) => thrown);
    expect(error.remedy.match(/^ {4}halab predict '/gm)).toHaveLength(2);
    expect(await Promise.all(error.data.variants.map((path) => markerOf(path)))).toEqual(['1', '2']);
  });

  test("are not the hosts' copies, each of which has a wildcard for its own name", async () => {
    const files = { ...at('left', ha(1, 'c', ['0.0.0.0', 'right'])), ...at('right', ha(1, 'c', ['left', '0.0.0.0'])) };
    expect(chooseCluster(repository(files)).selection.sites).toHaveLength(2);
  });
});

test('the choice names the path for another variant', () => {
  const { variant } = chooseCluster(repository({ ...at('etc/one node', single(2)), ...at('etc/ha', ha(1)) }));
  expect(variantText(variant)).toBe("etc/ha, the only HA cluster; for another, specify its path: 'etc/one node'");
});

describe('invalid XML', () => {
  const broken = (settings) => xml(settings).replace('</configuration>', '');
  test.for([
    ['in the HA variant', { ...at('basic', single(2)), 'ha/hdfs-site.xml': broken(ha(1)) }],
    ["in one host's copy", { ...at('left', ha(1)), 'right/hdfs-site.xml': broken(ha(1)) }],
  ])('%s is an error', ([, files]) => expect(markerOf(repository(files))).rejects.toThrow(/hdfs-site.xml: line \d+/));

  test('in another variant is a warning', async () => {
    const { warnings } = await draftPlan(repository({ ...at('ha', ha(1)), 'old/hdfs-site.xml': broken(single(2)) }));
    expect(warnings[0]).toMatch(/old\/hdfs-site.xml: line \d+: .*this file is not used/);
  });
});

describe('variables', () => {
  const env = { 'hadoop.env': variables(ha(5)).join('\n') };
  const withMarker = (value) =>
    compose(nameNodes({ env_file: 'hadoop.env', environment: [`HDFS-SITE.XML_${MARKER}=${value}`] }));
  test.for([
    ['.env', { 'compose.yaml': withMarker(`\${COUNT:-2}`), '.env': 'COUNT=1' }],
    ['a comment', { 'compose.yaml': withMarker(1).replaceAll('=1\n', '=1  # few\n') }],
    ['an override file', { 'compose.yaml': withMarker(2), 'compose.override.yaml': withMarker(1) }],
    ['an unused file beside it', { 'docker-compose.yml': withMarker(1), 'docker-compose.zz.yml': withMarker(2) }],
  ])('with %s', async ([, files]) => expect(await markerOf(repository({ ...env, ...files }))).toBe('1'));

  test("a role's own keys come from its service, and a client's do not apply", async () => {
    const services = {
      ...nameNodes({ environment: variables({ ...ha(1), 'dfs.datanode.data.dir': '/nn' }) }),
      store: { command: 'hdfs datanode', environment: variables({ 'dfs.datanode.data.dir': '/dn', [MARKER]: 2 }) },
      hive: { environment: variables({ 'dfs.replication': 1, 'dfs.client.failover.max.attempts': 4 }) },
    };
    const { conf } = (await draftPlan(repository({ 'compose.yaml': compose(services) }))).cluster;
    const keys = [MARKER, 'dfs.datanode.data.dir', 'dfs.replication', 'dfs.client.failover.max.attempts'];
    expect(keys.map((key) => conf.get(key))).toEqual(['1', '/dn', '3', '4']);
    expect(conf.sourceOf(MARKER)).toMatch(/compose.yaml: line \d+$/);
  });

  test('an unreadable file that has the only ones is an error with its line', () =>
    expect(markerOf(repository({ 'compose.yaml': `${withMarker(1)}  a: b: c\n` }))).rejects.toThrow('yaml: line 12'));
});

describe('a zoo.cfg without servers', () => {
  const servers = (service) => ({ z1: service, z2: service, z3: service });
  const listed = { environment: { ZOO_SERVERS: 'server.1=z1:2888:3888' } };
  const isReported = async (files) => {
    const dir = repository({ ...at('conf', ha(1)), 'zk/zoo.cfg': 'dataDir=/data\nclientPort=2181\n', ...files });
    return findingsOf(await readSubject(dir)).some(({ id }) => id === 'servers-stand-alone');
  };
  const project = (services) => ({ 'compose.yaml': compose({ ...nameNodes({ image: 'hadoop' }), ...services }) });
  test.for([
    ['the official image', project(servers({ image: 'zookeeper:3.8' })), false],
    ['an image with ZOO_SERVERS', project(servers({ build: 'zk', ...listed })), false],
    ['a second Compose file', { ...project({}), 'zk.yml': compose(servers({ image: 'zookeeper' })) }, false],
    ['services with other names', project({ keeper: { image: 'own', ...listed } }), false],
    ['a mount', project(servers({ image: 'zookeeper', ...listed, ...mounts('zk/zoo.cfg', '/conf/zoo.cfg') })), true],
    ['an image that may contain it', project(servers({ build: 'zk' })), true],
    ["another program's ensemble", { 'kafka.yml': compose({ keeper: { image: 'zookeeper', ...listed } }) }, true],
  ])('with %s', async ([, files, expected]) => expect(await isReported(files)).toBe(expected));
});

test.for([
  ['scripts/zk.sh', 'echo "server.$id=$host:2888:3888" >> $CFG', 'warning'],
  ['zk/Dockerfile', 'RUN echo server.1=z1:2888:3888 >> zoo.cfg', 'warning'],
  ['docker-entrypoint', 'cat >> zoo.cfg <<E\nserver.1=$ZK1\nE', 'warning'],
  ['scripts/zk.sh', '# echo server.1=z1:2888:3888', 'error'],
  ['notes.md', 'server.1=z1:2888:3888', 'error'],
])('a zoo.cfg without servers, beside %s with %j, is a %s', async ([name, text, expected]) => {
  const dir = repository({ ...at('conf', ha(1)), 'zk/zoo.cfg': 'dataDir=/data\nclientPort=2181\n', [name]: text });
  expect(findingsOf(await readSubject(dir)).find(({ id }) => id === 'servers-stand-alone').severity).toBe(expected);
});

test('a template is no copy of the files that were made from it', () => {
  const dir = repository({ ...at('conf', ha(1, 'c', ['@A@', '@B@'])), ...at('rendered', ha(1)) });
  expect(chooseCluster(dir).selection.sites).toEqual([{ dir: join(dir, 'rendered') }]);
});

test.for([
  ['zk2/zoo.cfg', at('.', ha(1))],
  ['roles/zk/templates/zoo.cfg.j2', { 'roles/hdfs/templates/hdfs-site.xml.j2': xml(ha(1)) }],
])('%s is the file of all servers', async ([name, files]) => {
  const servers = [1, 2, 3].map((sid) => `server.${sid}=z${sid}:2888:3888`);
  const text = ['tickTime=700', 'initLimit=5', 'syncLimit=2', 'dataDir=/zk', 'clientPort=2181', ...servers].join('\n');
  const { zooConfig } = await draftPlan(repository({ ...files, [name]: text }));
  for (const sid of [1, 2, 3]) expect((await zooConfig(`z${sid}`, sid)).tickTimeMs).toBe(700);
});

test('copies that are mounted from elsewhere are written inside the copy', () => {
  const services = { left: mounts('../left'), right: mounts('../right') };
  const dir = repository({ ...at('left', ha(1)), ...at('right', ha(1)), 'docker/compose.yaml': compose(services) });
  const out = repository({});
  writeClusterFiles(shapedSource({ topology: join(dir, 'docker') }), join(out, 'copy'));
  const written = readdirSync(out, { recursive: true }).filter((name) => name.endsWith('.xml'));
  expect(written.sort()).toEqual(['copy/copy1-left/hdfs-site.xml', 'copy/copy2-right/hdfs-site.xml']);
});

const mounted = (left, right) => ({
  ...at(left, ha(1)),
  ...at(right, ha(2)),
  'compose.yaml': compose({ left: mounts(left), right: mounts(right) }),
});
const numbered = Array.from({ length: 11 }, (_, index) => at(`conf-${index + 10}`, ha(index + 1)));

test.for([
  ["a client's directory comes first by name", { ...at('a', { ...client(), [MARKER]: '2' }), ...at('b', ha(1)) }],
  ['a search would skip a directory', mounted('data/left', 'right')],
  ['a search would skip its last name', mounted('left/data', 'right/data')],
  ['a search would stop above a directory', mounted('a/b/c/d/left', 'right')],
  ['there are more than nine', Object.assign(at('a', client()), ...numbered)],
])("the lab's copy has the same files in the same order if %s", async ([, files]) => {
  const [dir, out] = [repository(files), join(repository({}), 'copy')];
  writeClusterFiles(shapedSource({ topology: dir }), out);
  const markersOf = async (path) => (await draftPlan(path)).copies?.all.map((conf) => conf.get(MARKER));
  const original = await markersOf(dir);
  expect(original.length).toBeGreaterThan(1);
  expect(await markersOf(out)).toEqual(original);
});

describe('Compose files', () => {
  const namesIn = (files) => {
    const dir = repository({ ...at('conf', ha(1)), ...files });
    const names = chooseCluster(dir).found.map((found) => relative(dir, found.files[0]));
    return names.filter((name) => !name.startsWith('..'));
  };

  test('are recognized by their content', () => {
    const text = compose(nameNodes({}));
    const others = { '.gitlab-ci.yml': text, 'ci.yml': `stages: [a]\n${text}`, 'values.yaml': 'services: [a, b]' };
    expect(namesIn({ 'a.yaml': text, 'd/Cluster.YML': text, ...others })).toEqual(['a.yaml', 'd/Cluster.YML']);
  });

  test('of other programs are read up to a limit, which does not hide that of the cluster', () => {
    const large = `${compose({ app: { image: 'app' } })}# ${'x'.repeat(100_000)}`;
    const others = Object.fromEntries([1, 2, 3, 4].map((it) => [`${it}.yml`, large]));
    expect(namesIn({ ...others, 'z.yml': `${compose(nameNodes({}))}# ${'x'.repeat(100_000)}` })).toEqual([
      '1.yml',
      '2.yml',
      'z.yml',
    ]);
  });

  test("that cannot be read are named if they may be the cluster's", () => {
    const files = {
      'ha.yml': 'services:\n  namenode:\n    image: a: b',
      'app.yml': 'services:\n  a:\n    image: a: b',
    };
    const { warnings } = chooseCluster(repository({ ...at('conf', single(1)), ...files }));
    expect(warnings).toEqual([expect.stringMatching(/ha.yml: line 3: .*; this file is not used/)]);
  });

  test('are parsed once', () => {
    const file = join(repository({ 'a.yml': compose(nameNodes({})) }), 'a.yml');
    expect(parseFile(file)).toBe(parseFile(file));
  });

  test('with too many containers are left out before these are named', () => {
    const many = Object.fromEntries([1, 2, 3, 4, 5].map((it) => [`s${it}`, { image: 'a', scale: 245 }]));
    const { found } = chooseCluster(repository({ ...at('.', ha(1)), 'compose.yaml': compose(many) }));
    expect(found[0].problem.message).toMatch(/line 15: exceeds the limit on containers/);
  });
});
