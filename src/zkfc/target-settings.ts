/**
 * The configuration as a NameNode sees it that is to be fenced: what a fencing script finds in its environment. Values
 * stand as they are written; those that a NameNode may have to itself come under the plain key. Mirrors
 * NameNode.initializeGenericKeys, NNHAServiceTarget and DFSHAAdmin.addSecurityConfiguration.
 */
import { emptyEnvironment } from '../base/environment.js';
import type { Configuration } from '../config/hadoop/contract.js';
import { NAMENODE_KEYS, NAMESERVICE_KEYS, ZKFC_KEYS } from '../config/hadoop/key-scopes.js';
import { keySet } from '../config/hadoop/nameservice.js';

/** What Hadoop's own programs put into their configuration while they start. */
const SET_BY_PROGRAMS: Readonly<Record<string, string>> = { 'mapreduce.client.genericoptionsparser.used': 'true' };
const SET_BY_ZKFC: Readonly<Record<string, string>> = {
  'rpc.engine.org.apache.hadoop.ha.protocolPB.ZKFCProtocolPB': 'org.apache.hadoop.ipc.ProtobufRpcEngine2',
  'rpc.engine.org.apache.hadoop.ipc.ProtocolMetaInfoPB': 'org.apache.hadoop.ipc.ProtobufRpcEngine2',
};

export interface NameNodeName {
  readonly nameserviceId: string;
  readonly nameNodeId: string;
}

/**
 * Every key with `_` for `.`. `zkfcOf`: the NameNode of the ZKFC that fences, whose own settings stand below the
 * target's; absent for haadmin.
 */
export function targetEnvironment(
  conf: Configuration,
  target: NameNodeName,
  zkfcOf: NameNodeName | undefined,
): Readonly<Record<string, string>> {
  const env = emptyEnvironment();
  for (const [key, value] of targetSettings(conf, target, zkfcOf)) {
    // What no environment can hold: a zero byte anywhere, or `=` in a name.
    if (!key.includes('=') && !key.includes('\0') && !value.includes('\0')) env[key.replaceAll('.', '_')] = value;
  }
  return env;
}

function targetSettings(
  conf: Configuration,
  target: NameNodeName,
  zkfcOf: NameNodeName | undefined,
): ReadonlyMap<string, string> {
  const put = zkfcOf === undefined ? SET_BY_PROGRAMS : { ...SET_BY_PROGRAMS, ...SET_BY_ZKFC };
  const settings = new Map([...conf.rawEntries(), ...Object.entries(put)]);
  settings.set('hadoop.security.service.user.name.key', conf.get('dfs.namenode.kerberos.principal') ?? '');
  if (zkfcOf !== undefined) {
    makeGeneric(settings, conf, zkfcOf);
    copy(settings, conf, zkfcOf, ZKFC_KEYS);
  }
  makeGeneric(settings, conf, target);
  return settings;
}

function makeGeneric(settings: Map<string, string>, conf: Configuration, name: NameNodeName): void {
  settings.set('dfs.nameservice.id', name.nameserviceId);
  settings.set('dfs.ha.namenode.id', name.nameNodeId);
  copy(settings, conf, name, [...NAMENODE_KEYS, ...NAMESERVICE_KEYS]);
  const address = settings.get('dfs.namenode.rpc-address');
  if (address !== undefined) settings.set('fs.defaultFS', `hdfs://${address}`);
}

function copy(
  settings: Map<string, string>,
  conf: Configuration,
  { nameserviceId, nameNodeId }: NameNodeName,
  keys: readonly string[],
): void {
  for (const key of keys) {
    const own = keySet(conf, key, nameserviceId, nameNodeId);
    if (own !== key) settings.set(key, conf.getText(own)!);
  }
}
