/** Reads a host's files as its daemons do, to find what would stop one at its start. */
import { unknownClasses } from '../../../config/hadoop/class-names.js';
import type { LoadedConfiguration } from '../../../config/hadoop/load.js';
import { keySet } from '../../../config/hadoop/nameservice.js';
import { directoriesOf, storageKeyOf } from '../../../config/hadoop/storage-keys.js';
import { dataNodeConfigFrom } from '../../../datanode/config.js';
import { journalNodeConfigFrom } from '../../../journal/config.js';
import { nameNodeConfigFrom } from '../../../namenode/config.js';
import { zkfcConfigFrom } from '../../../zkfc/config.js';
import { parseFencingMethods } from '../../../zkfc/fencing/methods.js';
import { attempt, type HostFiles } from '../../by-hand/files.js';
import { hdfsLayoutOf, LISTENERS, listenersOf, serversOf } from '../../plan/layout.js';
import { envOf, hostOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import { userName } from '../../plan/surroundings.js';
import { type Flaw, fileOfKey, flawOfError } from './flaw.js';
import { FENCING } from './hdfs-names.js';

function fencingFlaw(lab: Lab, host: string, conf: LoadedConfiguration, key: string): Flaw | undefined {
  const value = conf.get(key);
  const place = { host, key, file: fileOfKey(key), condition: 'fencing-fails/not-configured' };
  if (!value) return { ...place, value: 'shell(/bin/true)', text: `${key} is not set` };
  const [, error] = attempt(() => parseFencingMethods(value));
  if (error === undefined) return undefined;
  const { text } = flawOfError(lab, host, error, place);
  return { ...place, text: `${key}: ${text}`, example: 'shell(/bin/true)' };
}

export function startFlaw(lab: Lab, role: PlannedRole, shared: LoadedConfiguration): Flaw | undefined {
  const { kind, host, nameNodeId = '', nameservices: [nameserviceId = lab.plan.nameservice] = [], settings } = role;
  const conf = shared.saying({ properties: Object.entries(settings ?? {}) });
  const options = { nameserviceId, nameNodeId, user: userName(envOf(lab)), hostName: host };
  const [, error] = attempt(() => {
    if (kind === 'namenode') nameNodeConfigFrom(conf, options);
    if (kind === 'journalnode') journalNodeConfigFrom(conf, options);
    if (kind === 'datanode') dataNodeConfigFrom(conf, options);
    if (kind === 'zkfc') zkfcConfigFrom(conf, options);
  });
  if (error !== undefined && kind !== 'kdc')
    return flawOfError(lab, host, error, { readers: [kind], condition: 'invalid-configuration' });
  return kind === 'zkfc' ? fencingFlaw(lab, host, conf, keySet(conf, FENCING, nameserviceId, nameNodeId)) : undefined;
}

/** A class that Hadoop lacks may be a third party's, but a blank host has no other jars. */
export const providerFlaws = (host: string, conf: LoadedConfiguration): readonly Flaw[] =>
  unknownClasses(conf)
    .filter(({ failsInLab }) => failsInLab)
    .map(({ key, className, meant }) => ({
      host,
      file: fileOfKey(key),
      key,
      value: meant,
      example: 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
      text: `${key} names ${className}, which is not a class of Hadoop`,
      condition: 'client-misconfigured/proxy-provider',
    }));

/** In `file://data/name`, Hadoop takes `data` for a host name. */
export const uriFlaws = (host: string, conf: LoadedConfiguration): readonly Flaw[] =>
  [...conf.settings()].flatMap(([key, written]) => {
    const [, authority] = /file:\/\/(\w[^/]*)/.exec(storageKeyOf(key) ? written : '') ?? [];
    if (authority === undefined || authority === 'localhost') return [];
    const value = written.trim().replace(/file:\/\/(?=\w)/g, 'file:///');
    const text = `${key} has two slashes after file:, so ${authority} is taken for a host`;
    // A DataNode ignores the host, and uses the rest of the path.
    const effect = key === 'dfs.datanode.data.dir' ? 'harmless' : undefined;
    return {
      host,
      file: fileOfKey(key),
      key,
      value,
      text,
      condition: 'invalid-configuration',
      ...(effect && { effect }),
    };
  });

/** A port or a directory, and its key. ZooKeeper and a JournalNode use subdirectories, so they can share theirs. */
type Claim = readonly [key: string, claimed: string];

function claimsOf({ kind, sid, nameNodeId }: PlannedRole, { host, conf, zoo }: HostFiles): readonly Claim[] {
  const directories = (key: string): readonly Claim[] =>
    (attempt(() => conf && directoriesOf(conf, key))[0] ?? []).map((path) => [
      key,
      `directory ${path.replace(/\/+$/, '')}`,
    ]);
  const port = (key: string, value: number | undefined): readonly Claim[] => (value ? [[key, `port ${value}`]] : []);
  const { nameservice, nameNodes } = hdfsLayoutOf(conf);
  const node = nameNodes.find((each) => each.nameNodeId === nameNodeId);
  const own = (key: string): string => (conf ? keySet(conf, key, nameservice, nameNodeId) : key);
  if (kind === 'zkfc') return port(own('dfs.ha.zkfc.port'), node?.zkfcPort);
  if (kind === 'namenode')
    return [
      ...port(own('dfs.namenode.rpc-address'), node?.rpc.port),
      ...port(own('dfs.namenode.http-address'), node?.http.port),
      ...directories(own('dfs.namenode.name.dir')),
    ];
  if (kind === 'journalnode' || kind === 'datanode')
    return [
      ...listenersOf(conf, kind).flatMap((at, index) => port(Object.keys(LISTENERS[kind])[index] ?? '', at.port)),
      ...(kind === 'datanode' ? directories('dfs.datanode.data.dir') : []),
    ];
  const line = serversOf(zoo, host).find((server) => server.sid === sid);
  return [
    ...port('clientPort', zoo?.clientPort),
    ...[line?.quorumPort, line?.electionPort].flatMap((it) => port(`server.${sid}`, it)),
  ];
}

/** Two keys that give the same port or directory to the daemons of one host. */
export function collisionFlaws({ plan }: Lab, files: HostFiles): readonly Flaw[] {
  const { host, conf, zoo } = files;
  const claims = hostOf(plan, host).roles.flatMap((role) =>
    claimsOf(role, files).map(([key, claimed]) => ({ key, claimed, kind: role.kind })),
  );
  return claims.flatMap((claim, index) => {
    const earlier = claims.slice(0, index).find(({ claimed }) => claimed === claim.claimed);
    if (earlier === undefined || claim.kind === 'kdc') return [];
    const isWritten = conf?.settings().has(claim.key) || zoo?.properties.has(claim.key);
    const [{ key }, other] = isWritten ? [claim, earlier] : [earlier, claim];
    return {
      host,
      file: fileOfKey(key),
      key,
      text: `${key} and ${other.key} both have the ${claim.claimed}`,
      fix: `give ${key} or ${other.key} another ${claim.claimed.split(' ')[0]}`,
      readers: [claim.kind],
      condition: claim.claimed.startsWith('port') ? 'port-in-use' : 'storage-unusable/locked',
    };
  });
}
