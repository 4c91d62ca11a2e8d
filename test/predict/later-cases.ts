/** Files with which each rule about Hadoop 3.4 and 3.5 reports a finding on Hadoop 3.5. */
import { settingsWith, site, type Change } from './files.js';

export const OBSERVER = { 'dfs.namenode.observer.enabled': 'true' };
export const TLS = { 'dfs.ha.zkfc.client.ssl.enabled': 'true' };
export const STORES = {
  'hadoop.zk.ssl.keystore.location': '/etc/hadoop/key.p12',
  'hadoop.zk.ssl.keystore.password': 'changeit',
  'hadoop.zk.ssl.truststore.location': '/etc/hadoop/trust.p12',
  'hadoop.zk.ssl.truststore.password': 'changeit',
};

export const fencingWith = (variable: string): Change => ({
  hadoop: { 'dfs.ha.fencing.methods': `shell(timeout 9 /opt/fence "$(printenv ${variable})")` },
});

export const siteWith = (hadoop: Change['hadoop'] = {}): string => site(settingsWith({ hadoop }).hadoop);

export const LATER_CASES: Readonly<Record<string, readonly Change[]>> = {
  'only-observers': [{ hadoop: OBSERVER }],
  'observers-leave-no-standby': [{ hadoop: { ...OBSERVER, 'dfs.ha.namenode.id': 'nn2' } }],
  'zkfc-tls-incomplete': [{ hadoop: TLS }, { hadoop: { ...TLS, ...STORES, 'hadoop.zk.ssl.keystore.password': null } }],
  'zkfc-tls-to-plain-port': [{ hadoop: { ...TLS, ...STORES } }, { core: { 'hadoop.zk.ssl.enabled': 'true' } }],
  'edit-cache-fraction': ['50', '1.0', '0'].map((fraction) => ({
    hadoop: { 'dfs.ha.tail-edits.in-progress': 'true', 'dfs.journalnode.edit-cache-size.fraction': fraction },
  })),
  'fence-variable-unset': [fencingWith('dfs_namenode_rpc-address')],
};
