/** What `--kerberos` adds to a plan and to the daemons' settings, and what it refuses. */
import { expect, test } from 'vitest';
import { draftPlan } from '../../../src/cluster/plan/draft.js';
import { rolesOfPlan } from '../../../src/cluster/plan/plan.js';
import { hadoopSettings } from '../../../src/cluster/runtime/apache/hadoop-settings.js';
import { jvmEnvironment } from '../../../src/cluster/runtime/apache/jvm-process.js';
import { jvmKerberos } from '../../../src/cluster/runtime/apache/kerberos-settings.js';
import { Sandbox } from '../sandbox-fixture.js';
import { kerberizedLab } from './fixture.js';

test('the KDC gets a host of its own, and HDFS runs on the newest release unless one is chosen', async () => {
  const { lab, role } = await kerberizedLab(new Sandbox());
  expect(lab.plan).toMatchObject({ version: 3, kerberos: { zookeeper: false } });
  expect(lab.plan.hosts.at(-1)).toMatchObject({ name: 'krb', roles: [{ id: 'kdc' }] });
  expect([role('nn1').runtime, role('zk1').runtime]).toEqual([{ version: '3.5.0' }, undefined]);
  for (const choice of [{ options: { hadoop: '3.4.3' } }, { ofTopology: { hadoop: '3.4.3' } }])
    expect((await kerberizedLab(new Sandbox(), choice)).role('nn1').runtime).toEqual({ version: '3.4.3' });
});

test('the release that the topology names for some HDFS roles is also that of the others', async () => {
  const { role } = await kerberizedLab(new Sandbox(), { ofTopology: { zookeeper: '3.9.7', nn2: '3.3.6' } });
  expect(['nn1', 'jn1', 'dn1'].map((id) => role(id).runtime.version)).toEqual(['3.3.6', '3.3.6', '3.3.6']);
});

test('an existing lab keeps its release when the topology no longer names it', async () => {
  const { lab: existing } = await kerberizedLab(new Sandbox(), { ofTopology: { hadoop: '3.3.6' } });
  expect((await kerberizedLab(new Sandbox(), { existing })).role('nn1').runtime).toEqual({ version: '3.3.6' });
});

test("the KDC's host does not take the name of the user's", async () => {
  const box = new Sandbox();
  for (const name of ['core-site.xml', 'hdfs-site.xml', 'zoo.cfg'])
    box.edit(name, (it) => it.replaceAll('m3:', 'KRB:'));
  expect((await kerberizedLab(box)).role('kdc').host).toBe('krb0');
});

test.each([
  [{ options: { hadoop: 'halab' } }, 'jn1, nn1'],
  [{ ofTopology: { datanode: 'halab' } }, '(dn1, dn2, dn3)'],
])("halab's own HDFS roles are refused: %j", async (choice, ids) => {
  await expect(kerberizedLab(new Sandbox(), choice)).rejects.toThrow(ids);
});

test("ZooKeeper uses Kerberos only if all its servers are Apache's when the lab is made", async () => {
  const made = async (choice) => (await kerberizedLab(new Sandbox(), choice)).lab;
  const apache = { options: { zookeeper: '3.8.4' } };
  const secured = await made(apache);
  expect(secured.plan.kerberos).toEqual({ zookeeper: true });
  expect((await made({ ...apache, ofTopology: { zk2: 'halab' } })).plan.kerberos).toEqual({ zookeeper: false });
  expect((await made({ ...apache, existing: await made({}) })).plan.kerberos).toEqual({ zookeeper: false });
  const older = { options: { zookeeper: '3.8.4', hadoop: '3.2.4' } };
  expect((await made(older)).plan.kerberos).toEqual({ zookeeper: false });
  // The election's ACL would lock the ZKFCs out.
  await expect(made({ existing: secured })).rejects.toThrow('(zk1, zk2, zk3)');
});

test.each([
  ['hadoop.rpc.protection', 'privacy', 'authentication'],
  ['hadoop.rpc.protection', 'Integrity, privacy', 'authentication'],
  ['dfs.data.transfer.protection', 'integrity', 'authentication'],
  ['dfs.encrypt.data.transfer', 'true', 'false'],
])('%s=%s is refused with its place, the reason and the remedy', async (key, value, instead) => {
  const box = new Sandbox();
  box.set(key, value);
  const error = await kerberizedLab(box).catch((caught) => caught);
  expect(error.message).toMatch(new RegExp(`hdfs-site.xml: line \\d+: ${key}: ${value}: .*cannot sign or encrypt`));
  expect(error.remedy).toContain(`--set ${key}=${instead}`);
  box.set(key, instead);
  await kerberizedLab(box);
});

test('a list of protection levels that includes authentication is accepted', async () => {
  const box = new Sandbox();
  box.set('hadoop.rpc.protection', 'privacy,AUTHENTICATION');
  expect((await kerberizedLab(box)).lab.plan.kerberos).toBeDefined();
});

const PRODUCTION = {
  'hadoop.security.authentication': 'kerberos',
  'hadoop.security.auth_to_local': 'RULE:[2:$1@$0](nn@REAL.EXAMPLE)s/.*/hdfs/',
  'hadoop.kerberos.kinit.command': '/real/kinit',
  'hadoop.http.authentication.kerberos.keytab': '/real/spnego.keytab',
  'hadoop.http.authentication.signature.secret.file': '/real/secret',
  'dfs.block.access.token.enable': 'true',
  'dfs.namenode.kerberos.principal': 'nn/_HOST@REAL.EXAMPLE',
  'dfs.namenode.keytab.file': '/real/nn.keytab',
  'dfs.namenode.keytab.file.hdfs-cluster.nn1': '/real/nn1.keytab',
  'dfs.journalnode.keytab.file': '/real/jn.keytab',
  'dfs.datanode.keytab.file': '/real/dn.keytab',
  'dfs.namenode.delegation.token.max-lifetime': '90000',
  'ha.zookeeper.acl': 'sasl:nn:rwcda',
};

test("no principal, keytab or ticket of the user's reaches a JVM", async () => {
  const box = new Sandbox();
  for (const [key, value] of Object.entries(PRODUCTION)) box.set(key, value);
  const made = await kerberizedLab(box, { options: { zookeeper: '3.8.4' } });
  const lab = { ...made.lab, env: { KRB5CCNAME: '/real/cache', KRB5_CONFIG: '/real/conf', KRB5_KTNAME: '/real/kt' } };
  const hadoop = (role) => hadoopSettings(lab, role, made.described.cluster);
  for (const role of rolesOfPlan(lab.plan)) {
    const settings = ['zookeeper', 'kdc'].includes(role.kind) ? [] : [...hadoop(role).settings];
    const env = jvmEnvironment(lab, role);
    expect(JSON.stringify([settings, env, jvmKerberos(lab, role)])).not.toMatch(/\/real\/|REAL/);
    expect(env.KRB5CCNAME).toContain(box.dir);
  }
  expect(Object.fromEntries(hadoop(made.role('zkfc1')).settings)).toMatchObject({
    'hadoop.security.authentication': 'kerberos',
    'dfs.namenode.delegation.token.max-lifetime': '90000',
    'ha.zookeeper.acl': 'sasl:hdfs:cdrwa,world:anyone:r',
  });
  expect(hadoop(made.role('nn1')).dropped).toEqual([
    'hadoop.kerberos.kinit.command',
    'hadoop.http.authentication.signature.secret.file',
  ]);
  expect(made.warnings.filter((text) => /ignores this setting|all users are allowed/.test(text))).toEqual([]);
  expect((await draftPlan(box.conf)).warnings.join('\n')).toContain('ignores this setting without --kerberos');
});
