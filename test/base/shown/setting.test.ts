/** What is shown of a setting. */
import { expect, test } from 'vitest';
import { CORE_DEFAULTS } from '../../../src/config/hadoop/gen/core-default.js';
import { HDFS_DEFAULTS } from '../../../src/config/hadoop/gen/hdfs-default.js';
import { shownHadoopValue } from '../../../src/config/hadoop/shown.js';

test.each([
  ['ha.health-monitor.rpc-timeout.ms', '5000'],
  ['dfs.ha.tail-edits.period', '10s'],
  ['ha.zookeeper.session-timeout.ms.sales.nn1', '6000'],
  ['ipc.8020.scheduler.priority.levels', '4'],
  ['fs.defaultFS', 'hdfs://sales'],
  ['dfs.nameservices', 'sales,logs'],
  ['dfs.ha.namenodes.sales', 'nn1, nn2'],
  ['dfs.namenode.rpc-address.sales.nn1', 'm1.example.com:8020'],
  ['dfs.namenode.rpc-address.sales.nn1', '[::1]:8020'],
  ['dfs.namenode.shared.edits.dir.sales', 'qjournal://m1:8485;m2:8485/sales'],
  ['dfs.datanode.data.dir', '[SSD]/data1/dn,file:///data2/dn'],
  ['dfs.ha.zkfc.port.sales.nn1', '8019'],
  ['ha.zookeeper.quorum', 'm1:2181,m2:2181/chroot'],
  ['ha.zookeeper.auth', '@/etc/hadoop/zk-auth'],
  ['ha.zookeeper.acl', 'sasl:nn:rwcda'],
  ['dfs.namenode.kerberos.principal', 'nn/_HOST@EXAMPLE.COM'],
  ['hadoop.proxyuser.hive.hosts', '*'],
  ['site.own', 'com.example.Plugin'],
  ['site.own', `\${env.PASSWORD}`],
  ['server.1', 'm1:2888:3888;2181'],
  ['tickTime', '2000'],
  ['4lw.commands.whitelist', 'stat, ruok'],
])('%s=%s is shown', (key, value) => {
  expect(shownHadoopValue(key, value)).toBe(value);
});

test.each([
  'fs.obs.secret.key',
  'fs.cosn.userinfo.secretId',
  'fs.azure.account.key.store.blob.core.windows.net',
  'fs.ftp.password.host.example.com',
  'hadoop.security.group.mapping.ldap.bind.password',
  'ssl.keyStore.password',
  'site.anything',
  'ha.zookeeper.auth.sales',
])('%s is hidden', (key) => {
  for (const value of ['Hunter2', 'hunter', '123456', 'digest:a:b', '/K7MDENG/bPxRfiCY', 'a.b.c'])
    expect(shownHadoopValue(key, value)).toBe('<redacted>');
});

test('a URL loses its login, and a web address its path and query', () => {
  expect(shownHadoopValue('fs.defaultFS', 's3a://id:Hunter2@bucket')).toBe('s3a://<redacted>@bucket');
  expect(shownHadoopValue('site.alert.endpoint', 'https://hooks/T0/Hunter2')).toBe('https://hooks/<redacted>');
});

test('no key that Hadoop lists as sensitive shows a password, although the list is not consulted', () => {
  const defaults = { ...CORE_DEFAULTS, ...HDFS_DEFAULTS };
  const patterns = defaults['hadoop.security.sensitive-config-keys'].trim().split(/\s+/);
  const keys = Object.keys(defaults).filter((key) => patterns.some((pattern) => new RegExp(pattern).test(key)));
  const shown = keys.filter((key) => shownHadoopValue(key, 'Hunter2') === 'Hunter2');
  expect(shown).toEqual(['fs.adl.oauth2.access.token.provider.type', 'hadoop.security.sensitive-config-keys']);
});
