/**
 * The Hadoop configuration of one JVM. Addresses and directories are written from the lab's plan, never copied. Any
 * other key of the user's passes only if hadoop-keys.ts allows it.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { serves } from '../../../base/cluster-map.js';
import { isWildcard } from '../../../base/host-port.js';
import { LabError } from '../../../base/errors.js';
import { clusterServices, type HadoopCluster, type Nameservice } from '../../../config/hadoop/cluster.js';
import type { LoadedConfiguration } from '../../../config/hadoop/load.js';
import { splitKey, suffixesOf } from '../../../config/hadoop/names.js';
import { suffixed, type HostPort } from '../../../config/hadoop/nameservice.js';
import { directoriesOf, storageKeyOf } from '../../../config/hadoop/storage-keys.js';
import { DISK, readInputFile } from '../../../config/input-file.js';
import { storageLocations } from '../../../datanode/config.js';
import { journalNodeConfigFrom } from '../../../journal/config.js';
import { listed, storageConfigFrom } from '../../../namenode/storage-config.js';
import { StorageTypeProto } from '../../../wire/hadoop/gen/hdfs.js';
import { zkfcConfigOn } from '../../plan/election-auth.js';
import { portOn } from '../../plan/port-shift.js';
import { isRealmKey } from '../../plan/kerberos.js';
import { envOf, hostOf, type Lab, type PlannedRole } from '../../plan/plan.js';
import { userName } from '../../plan/surroundings.js';
import { hostPath, jvmDir } from '../../state/state-dir.js';
import { auditsCalls } from './call-audit.js';
import { JvmFencing } from './fencing.js';
import { isHarmless } from './hadoop-keys.js';
import { jvmEndpoint, jvmName } from './hosts.js';
import { hadoopKerberosSettings } from './kerberos-settings.js';
import { settingsFor } from './older-settings.js';

type Entries = readonly (readonly [key: string, value: string])[];

/** Keys whose effect the lab provides with values of its own, apart from storage. */
const REPLACED = new RegExp(
  '^(halab\\.(networkaddress\\.cache\\.(negative\\.)?ttl|metrics\\.period)|' +
    'fs\\.defaultFS|ha\\.zookeeper\\.(quorum|acl|auth)|dfs\\.(' +
    [
      '(internal\\.)?nameservices|nameservice\\.id|hosts(\\.exclude)?',
      'ha\\.(namenodes|namenode\\.id|zkfc\\.port|fencing\\.(methods|ssh\\.private-key-files))',
      '(namenode|journalnode)\\.(rpc|http|servicerpc|lifeline\\.rpc)-(address|bind-host)',
      'datanode\\.(hostname|(ipc\\.|http\\.)?address)',
    ].join('|') +
    '))$',
);

function isProvided(name: string): boolean {
  const holds = storageKeyOf(name)?.holds;
  return holds === undefined ? REPLACED.test(name) : holds !== 'exports';
}

export interface HadoopSettings {
  readonly settings: ReadonlyMap<string, string>;
  /** The same as halab's own code can read it: without Kerberos, and without the spellings of an older release. */
  readonly plain: ReadonlyMap<string, string>;
  /** Copies of the files that the settings name, by their name in the JVM's directory. */
  readonly files: readonly (readonly [name: string, content: Buffer])[];
  /** Directories that must exist before the JVM starts. */
  readonly directories: readonly string[];
  /** The user's keys that the JVM does not get. */
  readonly dropped: readonly string[];
}

/** Throws LabError `BAD_CONFIG`. */
export function hadoopSettings(lab: Lab, role: PlannedRole, cluster: HadoopCluster): HadoopSettings {
  const conf = cluster.conf.saying({ properties: Object.entries(role.settings ?? {}) });
  const services = clusterServices(cluster);
  const service = services.find(({ id }) => serves(role, id)) ?? services[0];
  const served = services.map(({ id }) => id);
  const ids = suffixesOf(conf, served);
  const passed = new Map<string, string>();
  const dropped: string[] = [];
  for (const [key, value] of conf.settings()) {
    const { name } = splitKey(key, ids);
    if (isHarmless(name, value)) passed.set(key, value);
    else if (value !== '' && !isProvided(name)) dropped.push(key);
  }
  const hostLists = role.kind === 'namenode' ? HOST_LISTS.filter((key) => conf.get(key)) : [];
  const directory = jvmDir(lab.dir, role.host, role.id);
  const fencing = new JvmFencing();
  const plain = new Map([
    ...passed,
    ...services.flatMap((each) => serviceAddresses(lab, each)),
    ...clusterAddresses(lab, cluster, service),
    ...listeners(lab, role, service),
    ...storage(lab, role, conf, service),
    ...failover(lab, role, conf, service, fencing),
    ...hostLists.map((key) => [key, join(directory, key)] as const),
    ...(auditsCalls(lab, role) ? [['hadoop.caller.context.enabled', 'true'] as const] : []),
    ['hadoop.tmp.dir', join(directory, 'tmp')],
    ['dfs.datanode.shared.file.descriptor.paths', join(directory, 'tmp')],
  ]);
  const files = hostLists.flatMap((key) => {
    const path = conf.getText(key) ?? '';
    return existsSync(path) ? [[key, readInputFile(path)] as const] : [];
  });
  const secure = lab.plan.kerberos === undefined ? [] : hadoopKerberosSettings(lab, role, conf, plain);
  const isReplaced = (key: string): boolean =>
    secure.length > 0 && (isRealmKey(key) || secure.some(([it]) => it === key));
  const all = new Map([...plain, ...secure]);
  const settings = role.runtime ? settingsFor(role.runtime.version, all) : all;
  // Hadoop refuses a checked volume that does not exist.
  const volumes = plain.get(CHECKED_VOLUMES)?.split(',') ?? [];
  const directories = volumes.map((uri) => fileURLToPath(uri));
  return {
    settings,
    plain,
    files: [...files, ...fencing.files()],
    directories,
    dropped: dropped.filter((key) => !isReplaced(key)),
  };
}

const CHECKED_VOLUMES = 'dfs.namenode.resource.checked.volumes';
const REQUIRED = 'dfs.namenode.edits.dir.required';
const HOST_LISTS = ['dfs.hosts', 'dfs.hosts.exclude'];

function journalUri(lab: Lab, { journal }: Nameservice): string {
  return `qjournal://${journal.nodes.map((node) => jvmEndpoint(lab, node)).join(';')}/${journal.name}`;
}

function serviceAddresses(lab: Lab, service: Nameservice): Entries {
  const { id, nameNodes } = service;
  const entries = nameNodes.flatMap(({ nameNodeId, rpc, http, serviceRpc, lifelineRpc, zkfcPort }): Entries => {
    const addresses = { rpc, http, servicerpc: serviceRpc, 'lifeline.rpc': lifelineRpc };
    const endpoint = ({ host, port }: HostPort): string =>
      jvmEndpoint(lab, { host: isWildcard(host) ? rpc.host : host, port });
    return [
      ...Object.entries(addresses).flatMap(
        ([name, at]): Entries => (at ? [[suffixed(`dfs.namenode.${name}-address`, id, nameNodeId), endpoint(at)]] : []),
      ),
      [suffixed('dfs.ha.zkfc.port', id, nameNodeId), String(portOn(hostOf(lab.plan, rpc.host), zkfcPort))],
    ];
  });
  const ids = nameNodes.map(({ nameNodeId }) => nameNodeId).join(',');
  return [
    ...entries,
    ...(ids === '' ? [] : [[`dfs.ha.namenodes.${id}`, ids] as const]),
    ...(nameNodes.length < 2 ? [] : [[`dfs.namenode.shared.edits.dir.${id}`, journalUri(lab, service)] as const]),
  ];
}

function clusterAddresses(lab: Lab, { conf, nameservices, quorum }: HadoopCluster, own: Nameservice): Entries {
  const [first, second] = own.nameNodes;
  const authority = first !== undefined && second === undefined ? jvmEndpoint(lab, first.rpc) : own.id;
  const chroot = /\/.*$/.exec(conf.get('ha.zookeeper.quorum') ?? '')?.[0] ?? '';
  return [
    ['fs.defaultFS', `hdfs://${authority}`],
    ['dfs.nameservices', nameservices.map(({ id }) => id).join(',')],
    ['ha.zookeeper.quorum', `${quorum.map((server) => jvmEndpoint(lab, server)).join(',')}${chroot}`],
  ];
}

/** Hadoop finds its NameNode by a local address, and here all addresses are local. */
function listeners(lab: Lab, { kind, host: name, ports, nameNodeId }: PlannedRole, { id }: Nameservice): Entries {
  const host = hostOf(lab.plan, name);
  const at = (...keys: string[]): Entries => keys.map((key, index) => [key, `${jvmName(host)}:${ports[index]}`]);
  if (kind === 'journalnode') return at('dfs.journalnode.rpc-address', 'dfs.journalnode.http-address');
  if (kind === 'datanode')
    return [
      ...at('dfs.datanode.address', 'dfs.datanode.ipc.address', 'dfs.datanode.http.address'),
      // WebHDFS redirects to this name, and a client outside the lab cannot resolve the lab's host names.
      ['dfs.datanode.hostname', host.address],
    ];
  return [
    ...(id === '' ? [] : [['dfs.nameservice.id', id] as const]),
    ...(nameNodeId ? [['dfs.ha.namenode.id', nameNodeId] as const] : []),
  ];
}

/** The same directories that halab's own role would use. Only the role that stores data there gets the key. */
function storage(lab: Lab, role: PlannedRole, conf: LoadedConfiguration, service: Nameservice): Entries {
  const onHost = (path: string): string => {
    if (!path.includes('${')) return hostPath(lab.dir, role.host, path);
    throw new LabError('BAD_CONFIG', `${conf.dir}: the directory ${path} of ${role.id} has an undefined variable`, {
      remedy: 'Define the variable, or write the path in full.',
    });
  };
  const uris = (paths: readonly string[]): string[] => paths.map((path) => pathToFileURL(onHost(path)).href);
  switch (role.kind) {
    case 'journalnode': {
      const { editsDir, editsDirs } = journalNodeConfigFrom(conf);
      return Object.entries({ '': editsDir, ...editsDirs }).map(([id, path]) => [
        suffixed('dfs.journalnode.edits.dir', id),
        onHost(path),
      ]);
    }
    case 'datanode': {
      const typeOf = (type: number): string | undefined =>
        Object.entries(StorageTypeProto).find(([, value]) => value === type)?.[0];
      const locations = storageLocations(conf).map(({ path, type }) => `[${typeOf(type)}]${onHost(path)}`);
      return [['dfs.datanode.data.dir', locations.join(',')]];
    }
    case 'namenode': {
      // Hadoop checks the required directories itself, and not for a bootstrap into others.
      const unchecked = conf.saying({ properties: [[REQUIRED, '']] });
      const { imageDirs, editsDirs } = storageConfigFrom(unchecked, service.id, role.nameNodeId ?? '');
      const hasOwnJournal = service.nameNodes.length < 2 && service.journal.nodes.length > 0;
      const volumes = listed(conf, CHECKED_VOLUMES);
      // Only -importCheckpoint reads these, so an undefined variable must not prevent a start.
      const checkpoints = [...conf.settings()].flatMap(([key, value]) =>
        storageKeyOf(key)?.holds === 'checkpoints' && !value.includes('${') ? key : [],
      );
      return [
        ['dfs.namenode.name.dir', uris(imageDirs).join(',')],
        ['dfs.namenode.edits.dir', [...uris(editsDirs), ...(hasOwnJournal ? [journalUri(lab, service)] : [])].join()],
        [REQUIRED, uris(listed(conf, REQUIRED)).join(',')],
        ...(volumes.length === 0 ? [] : [[CHECKED_VOLUMES, uris(volumes).join()] as const]),
        ...checkpoints.map((key) => [key, uris(directoriesOf(conf, key)).join()] as const),
      ];
    }
    default:
      return [];
  }
}

function failover(
  lab: Lab,
  role: PlannedRole,
  conf: LoadedConfiguration,
  { id }: Nameservice,
  fencing: JvmFencing,
): Entries {
  const { kind, nameNodeId = '' } = role;
  if (kind !== 'zkfc') return [];
  const user = userName(envOf(lab));
  const { zookeeperAcl, zookeeperAuth } = zkfcConfigOn(conf, DISK, { nameserviceId: id, nameNodeId, user });
  const methods = [...conf.settings().keys()].filter((key) => /^dfs\.ha\.fencing\.methods(\.|$)/.test(key));
  return [
    ['ha.zookeeper.acl', zookeeperAcl],
    ...(zookeeperAuth === undefined ? [] : [['ha.zookeeper.auth', zookeeperAuth] as const]),
    ...methods.map((key) => [key, fencing.methods(conf.get(key) ?? '')] as const),
  ];
}
