/** The configuration that a fencing script finds in its environment. */
import { expect, test } from 'vitest';
import { haTargetFrom } from '../../../src/zkfc/config.js';
import { confWith, zkfcConfigWith } from '../settings.js';

/** The environment for fencing nn2. */
const fromZkfc = (settings) => zkfcConfigWith(settings).others[0].environment();
const fromHaAdmin = (settings) => haTargetFrom(confWith(settings), 'ns', 'nn2').environment();

test("the target's own settings appear under the plain keys, before those of its nameservice", () => {
  const settings = {
    'dfs.namenode.name.dir.ns': '/shared',
    'dfs.namenode.name.dir.ns.nn2': '/own',
    'dfs.ha.zkfc.port.ns': '8029',
    'dfs.ha.automatic-failover.enabled.ns': 'false',
    'dfs.ha.automatic-failover.enabled.ns.nn2': 'ignored',
    'dfs.namenode.kerberos.principal': 'nn/_HOST@LAB',
  };
  expect(fromHaAdmin(settings)).toMatchObject({
    'dfs_namenode_name_dir': '/own',
    'dfs_ha_zkfc_port': '8029',
    'dfs_ha_automatic-failover_enabled': 'false',
    'dfs_nameservice_id': 'ns',
    'dfs_ha_namenode_id': 'nn2',
    'fs_defaultFS': 'hdfs://m2:9000',
    'hadoop_security_service_user_name_key': 'nn/_HOST@LAB',
    'mapreduce_client_genericoptionsparser_used': 'true',
  });
});

test("only a ZKFC adds its own NameNode's settings, where the target has none", () => {
  const settings = { 'dfs.namenode.http-address.ns.nn1': 'm1:50070', 'ha.zookeeper.parent-znode.ns.nn1': '/own' };
  const engine = 'rpc_engine_org_apache_hadoop_ha_protocolPB_ZKFCProtocolPB';
  const [zkfc, haAdmin] = [fromZkfc(settings), fromHaAdmin(settings)];
  expect(zkfc).toMatchObject({
    'dfs_namenode_http-address': 'm1:50070',
    'ha_zookeeper_parent-znode': '/own',
    'dfs_namenode_rpc-address': 'm2:9000',
    'hadoop_security_service_user_name_key': '',
    [engine]: 'org.apache.hadoop.ipc.ProtobufRpcEngine2',
  });
  expect([haAdmin['dfs_namenode_http-address'], haAdmin[engine]]).toEqual(['0.0.0.0:9870', undefined]);
});

test('a target with only a service address keeps the default file system', () => {
  const conf = confWith({ 'dfs.namenode.servicerpc-address.ns.nn3': 'm3:8022', 'fs.defaultFS': 'hdfs://ns' });
  expect(haTargetFrom(conf, 'ns', 'nn3').environment().fs_defaultFS).toBe('hdfs://ns');
});

test('settings that an environment cannot hold are left out', () => {
  const env = fromHaAdmin({ 'lab.a=b': 'x', 'lab.c\0': 'x', 'lab.d': 'x\0y', 'lab.e': 'x=y' });
  expect(Object.keys(env).filter((name) => name.startsWith('lab_'))).toEqual(['lab_e']);
});
