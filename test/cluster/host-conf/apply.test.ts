/** What a host's own files change for its daemons and clients, and what is refused. */
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { storageOn } from '../../../src/cluster/directory/storage-dirs.js';
import { describeHost, readZooOf } from '../../../src/cluster/host-conf/describe-host.js';
import { differingHosts } from '../../../src/cluster/host-conf/differences.js';
import { reviewScripts } from '../../../src/cluster/lab.js';
import { OUTSIDE_MARK } from '../../../src/cluster/process/environment.js';
import { resetHosts } from '../../../src/cluster/reset-hosts.js';
import { readScriptChoice } from '../../../src/cluster/state/script-choice.js';
import { differingHostLines } from '../../../src/readiness/differing-hosts.js';
import { filesOnHost } from '../../../src/tools/shared/host-files.js';
import { hadoopConfiguration, roleContext } from '../../../src/tools/shared/role-context.js';
import { labOnDisk, read, write } from './fixture.js';
import { FENCING, withKey } from './texts.js';

const SITE = 'hdfs-site.xml';
const set = { 'dfs.replication': '2' };
const failing = (xml: string) => withKey(xml, FENCING, 'shell(false)');
const fromWindows = (text: string) => `\ufeff${text.replaceAll('\n', '\r\n')}`;
/** Changes that the plan does not depend on, as long as no nameservice lists nn3. */
const harmless = (xml: string) =>
  withKey(withKey(xml, 'dfs.replication', '1'), 'dfs.namenode.rpc-address.hdfs-cluster.nn3', 'm3:9000');
const lineOf = (text: string, part: string) => text.slice(0, text.indexOf(part)).split('\n').length;

describe.each([{}, { set }, { oneAddress: true }, { oneAddress: true, set }])('in a lab with %j', (options) => {
  test.each([
    ["the user's file", ({ conf }, name) => read(conf, name)],
    ["the user's file with a BOM and CRLF", ({ conf }, name) => fromWindows(read(conf, name).replace(/^#.*\n/, ''))],
    ["the host's copy", ({ on }, name) => read(on(name))],
    ["another host's copy", ({ on }, name) => read(on(name, 'm1'))],
  ])('only the keys that were changed in %s apply', async (_, textOf) => {
    const made = await labOnDisk(options);
    const { lab, on, role, daemonConf } = made;
    const zoo = () => new Map([...readZooOf(lab, role('zk2')).properties].map(([key, { value }]) => [key, value]));
    const [before, zooBefore] = [(await daemonConf()).settings(), zoo()];
    for (const name of [SITE, 'core-site.xml', 'zoo.cfg']) write(on(name), textOf(made, name));
    expect(await differingHosts(lab)).toEqual([]);

    write(on(SITE), failing(read(on(SITE))));
    write(on('zoo.cfg'), `${read(on('zoo.cfg'))}maxClientCnxns=7\n`);
    expect((await daemonConf()).settings()).toEqual(new Map([...before, [FENCING, 'shell(false)']]));
    expect((await daemonConf()).sourceOf(FENCING)).toContain(`${on(SITE)}: line `);
    expect(zoo()).toEqual(new Map([...zooBefore, ['maxClientCnxns', '7']]));
    expect((await daemonConf('m1')).get(FENCING)).toBe('shell(/bin/true)');
    expect(await differingHosts(lab)).toEqual([
      { host: 'm2', keys: [FENCING, 'maxClientCnxns'], files: [], usedBy: [] },
    ]);
  });

  test('a changed key overrides the profile and --set, and a removed key has its default', async () => {
    const { push, daemonConf } = await labOnDisk(options);
    push(SITE, (xml) => withKey(withKey(xml, 'dfs.replication', '1'), 'dfs.ha.log-roll.period', '7s'));
    push('core-site.xml', (xml) => xml.replace('staticuser', 'other'));
    const conf = await daemonConf();
    const keys = ['dfs.replication', 'dfs.ha.log-roll.period', 'hadoop.http.staticuser.user'];
    expect(keys.map((key) => conf.get(key))).toEqual(['1', '7s', 'dr.who']);
  });

  test('hadoop-env.sh, an included file, a host list and the policy can be its own', async () => {
    const part = (value: string) => withKey('<configuration></configuration>', 'of.part', value);
    const { on, shell, daemonConf } = await labOnDisk({
      ...options,
      prepare(conf) {
        const xml = withKey(withKey(read(conf, SITE), 'of.env', `\${env.N}`), 'dfs.hosts.exclude', `${conf}/excludes`);
        write(join(conf, SITE), xml.replace('<configuration>', '$&<include href="part.xml"/>'));
        for (const [name, text] of [
          ['part.xml', part('1')],
          ['hadoop-env.sh', 'export N=1\n'],
          ['excludes', ''],
        ])
          write(join(conf, name), text);
      },
    });
    write(on('hadoop-env.sh'), fromWindows(read(on('hadoop-env.sh')).replace('1', '2')));
    write(on('part.xml'), part('2'));
    write(on('excludes'), 'm3');
    write(on('hadoop-policy.xml'), 'policy');
    const conf = await daemonConf();
    expect(['of.env', 'of.part', 'dfs.hosts.exclude'].map((key) => conf.get(key))).toEqual(['2', '2', on('excludes')]);
    expect(String((await filesOnHost(shell(), on(''))).read(join(conf.dir, 'hadoop-policy.xml')))).toBe('policy');
  });

  test("it may use fewer of the lab's ZooKeeper servers, and call itself 0.0.0.0", async () => {
    const { lab, on, push, daemonConf } = await labOnDisk(options);
    const quorum = (await daemonConf()).get('ha.zookeeper.quorum').split(',').slice(1).join();
    write(on('core-site.xml'), withKey(read(on('core-site.xml')), 'ha.zookeeper.quorum', quorum));
    push('zoo.cfg', (text) => text.replace('=m2:', '=0.0.0.0:'));
    expect(await differingHosts(lab)).toEqual([{ host: 'm2', keys: ['ha.zookeeper.quorum'], files: [], usedBy: [] }]);
    expect((await daemonConf()).get('ha.zookeeper.quorum')).toBe(quorum);
  });
});

describe.each([false, true])('a change of the plan is refused (one address: %s)', (oneAddress) => {
  test.each([
    ['dfs.namenode.rpc-address.hdfs-cluster.nn1', 'elsewhere.test:9000'],
    ['dfs.namenode.servicerpc-address.hdfs-cluster.nn2', 'm2:9001'],
    ['dfs.namenode.shared.edits.dir', 'qjournal://m1:8485/hdfs-cluster'],
    ['dfs.ha.namenodes.hdfs-cluster', 'nn1,nn2,nn3'],
    ['dfs.ha.automatic-failover.enabled', 'false'],
    ['dfs.ha.zkfc.port', '8119'],
    ['dfs.journalnode.rpc-address', '0.0.0.0:8486'],
    ['dfs.datanode.address', '0.0.0.0:50010'],
    ['ha.zookeeper.quorum', 'm1:2181,elsewhere.test:2181'],
  ])('%s=%s', async (key, value) => {
    const { on, push, prepare } = await labOnDisk({ oneAddress });
    push(SITE, (xml) => withKey(harmless(xml), key, value).replace(/<property>\s+/g, '<property>'));
    const error = await prepare('zkfc2').catch((thrown) => thrown);
    expect(error.message).toContain(`${on(SITE)}: line ${lineOf(read(on(SITE)), key)}: ${key}`);
    expect(error.remedy).toContain('up --reset');
  });

  test.each(['clientPort=2182', 'server.3=m3:2889:3888', 'server.3=m3:2888:3888:observer', 'server.4=m4:2888:3888'])(
    '%s',
    async (line) => {
      const { on, push, prepare } = await labOnDisk({ oneAddress });
      push('zoo.cfg', (text) => `${text}${line}\n`);
      await expect(prepare('zk2')).rejects.toThrow(`${on('zoo.cfg')}: line 15: ${line.split('=')[0]}: a host cannot`);
    },
  );
});

test.each([
  [SITE, '<configuration>', 'nn2', 'zk2'],
  [SITE, undefined, 'nn2', 'zk2'],
  ['zoo.cfg', 'tickTime=soon', 'zk2', 'nn2'],
  ['zoo.cfg', undefined, 'zk2', 'nn2'],
])('%s with the content %s stops only the roles that read it', async (name, text, refused, other) => {
  const { lab, described, on, prepare } = await labOnDisk();
  if (text === undefined) rmSync(on(name));
  else write(on(name), text);
  await expect(prepare(refused)).rejects.toThrow(on(name));
  for (const id of [other, 'nn1', 'zk1']) await prepare(id);
  expect(await describeHost(lab, 'm2', described)).toBe(described);
  expect(await differingHosts(lab)).toMatchObject([{ host: 'm2', error: expect.stringContaining(on(name)) }]);
});

test("a shell's clients read the user's current files and the host's own; other clients only the user's", async () => {
  const { conf, shell, on, push } = await labOnDisk();
  const env = shell();
  const client = (more = {}) => hadoopConfiguration(roleContext({ env, ...more }));
  write(join(conf, 'core-site.xml'), withKey(read(conf, 'core-site.xml'), 'added', '1'));
  expect((await client()).sourceOf('added')).toBe(`${conf}/core-site.xml: line 15`);
  push(SITE, failing);
  const clients = [{}, { confDir: on('', 'm1') }, { confDir: conf }, { env: { ...env, ...OUTSIDE_MARK } }].map(client);
  expect((await Promise.all(clients)).map((each) => each.get(FENCING) === 'shell(false)')).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

test('its storage stays below its root, and a reset does not leave a role without its data', async () => {
  const { lab, described, on, push } = await labOnDisk();
  push(SITE, (xml) => withKey(xml, 'dfs.name.dir', '/../../moved'));
  push('zoo.cfg', (text) => `${text}dataDir=/zk\n`);
  const [moved, usual, zk] = ['moved', 'root/hdfs/namenode', 'zk'].map((path) => join(lab.dir, 'm2', path));
  expect(storageOn(lab, 'm2', await describeHost(lab, 'm2', described))).toEqual(expect.arrayContaining([moved, zk]));
  expect(await describeHost(lab, 'm1', described)).toBe(described);
  write(join(moved, 'current/VERSION'), '');
  await expect(resetHosts(lab, described, () => {})).rejects.toThrow(`nn2 would not find its data in ${moved}`);
  expect(read(on(SITE))).toContain('moved');
  mkdirSync(dirname(usual), { recursive: true });
  renameSync(moved, usual);
  await resetHosts(lab, described, () => {});
  expect([await differingHosts(lab), existsSync(join(usual, 'current/VERSION'))]).toEqual([[], true]);
});

test('its scripts need a decision', async () => {
  const { lab, on, push } = await labOnDisk();
  push(SITE, (xml) => withKey(xml, FENCING, 'shell(/opt/fence.sh)'));
  const envFiles = [on('hadoop-env.sh'), on('zookeeper-env.sh')];
  for (const file of envFiles) write(file, 'export A=$(my-program)\n');
  const asked = [];
  const ask = async (scripts) => asked.push(...scripts.map(({ command }) => command)) && 'stub';
  await reviewScripts(lab, { ask, warn() {} });
  expect(asked.sort()).toEqual(['/opt/fence.sh', ...envFiles].sort());
  expect(readScriptChoice(lab.dir).mode).toBe('stub');
});

test('hosts that differ alike share one line of at most 80 columns', () => {
  const host = (name: string, more = {}) => ({ host: name, keys: [FENCING], files: [], usedBy: [], ...more });
  const keys = Array.from({ length: 30 }, (_, index) => `dfs.some.long.key.${index}`);
  const hosts = [
    host('m1'),
    host('m2', { usedBy: ['zkfc2'] }),
    host('m3', { keys }),
    host('m4', { keys: ['a\u001b[2J\nb'], error: 'why' }),
  ];
  expect(differingHostLines('Differs ', hosts)).toEqual([
    `Differs m1, m2: ${FENCING} (used by zkfc2)`,
    'Differs m3: dfs.some.long.key.0, dfs.some.long.key.1 +28 (not in use)',
    expect.stringMatching(/^Differs m4: a[ -~]+b \(invalid\)$/),
  ]);
});
