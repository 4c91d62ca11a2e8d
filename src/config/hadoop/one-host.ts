/**
 * Several NameNodes on one host, as who tries HA on a single machine writes them. Apache's need a port and a directory
 * for each; what the files leave to be the same for all, the lab tells apart by the keys that Apache has for that.
 */
import { hostPortText } from '../../base/host-port.js';
import type { LoadedConfiguration } from './load.js';
import {
  getSuffixed,
  hostKey,
  keySet,
  nameNodesOf,
  ownNameserviceIds,
  suffixed,
  type NameNodeAddress,
} from './nameservice.js';

const HTTP = 'dfs.namenode.http-address';
const ZKFC_PORT = 'dfs.ha.zkfc.port';
const DIRECTORIES = ['dfs.namenode.name.dir', 'dfs.namenode.edits.dir'];

export interface Apart {
  readonly settings: ReadonlyMap<string, string>;
  readonly warnings: readonly string[];
}

/** What to set so that no two of them want the same; nothing where they have hosts of their own. */
export function nameNodesApart(conf: LoadedConfiguration): Apart {
  const settings = new Map<string, string>();
  const warnings: string[] = [];
  const all = ownNameserviceIds(conf).flatMap((id) => nameNodesOf(conf, id));
  for (const nodes of groupsBy(all, ({ rpc }) => hostKey(rpc.host))) {
    if (nodes.length === 1) continue;
    const taken = new Set(nodes.flatMap(({ rpc, serviceRpc, lifelineRpc }) => portsOf(rpc, serviceRpc, lifelineRpc)));
    const used = new Set<string>();
    for (const node of nodes) {
      const changed = [...portsApart(conf, node, taken), ...directoriesApart(conf, node, used)];
      for (const [key, value] of changed) settings.set(key, value);
      if (changed.length > 0)
        warnings.push(
          `${conf.dir}: ${node.nameNodeId || node.nameserviceId} shares ${node.rpc.host} with another NameNode and ` +
            `has the same settings; using ${changed.map(([key, value]) => `${key}=${value}`).join(', ')}`,
        );
    }
  }
  // A ZKFC expects a peer that has no port of its own at the ZKFC's own port.
  if (settings.keys().some((key) => key.startsWith(ZKFC_PORT)))
    for (const { nameserviceId, nameNodeId } of all) {
      const key = suffixed(ZKFC_PORT, nameserviceId, nameNodeId);
      if (!settings.has(key)) settings.set(key, getSuffixed(conf, ZKFC_PORT, nameserviceId, nameNodeId)!);
    }
  return { settings, warnings };
}

const portsOf = (...addresses: readonly ({ readonly port: number } | undefined)[]): number[] =>
  addresses.flatMap((address) => (address === undefined ? [] : [address.port]));

function portsApart(
  conf: LoadedConfiguration,
  { nameserviceId, nameNodeId, http }: NameNodeAddress,
  taken: Set<number>,
): [string, string][] {
  const zkfcPort = conf.getInt(keySet(conf, ZKFC_PORT, nameserviceId, nameNodeId));
  const changed: [string, string][] = [];
  for (const [key, port, valueOf] of [
    [HTTP, http.port, (free: number) => hostPortText(http.host, free)],
    [ZKFC_PORT, zkfcPort, String],
  ] as const) {
    const free = freePort(port, taken);
    if (free !== port) changed.push([suffixed(key, nameserviceId, nameNodeId), valueOf(free)]);
  }
  return changed;
}

/** The first from this one on that is not taken; it is then. */
export function freePort(wanted: number, taken: Set<number>): number {
  let port = wanted;
  while (taken.has(port)) port++;
  taken.add(port);
  return port;
}

function directoriesApart(
  conf: LoadedConfiguration,
  { nameserviceId, nameNodeId }: NameNodeAddress,
  used: Set<string>,
): [string, string][] {
  return DIRECTORIES.flatMap((name): [string, string][] => {
    const key = keySet(conf, name, nameserviceId, nameNodeId);
    // Edits lie where the image lies, unless somebody says otherwise.
    if (name !== DIRECTORIES[0] && conf.sourceOf(key) === 'default') return [];
    const paths = conf.getList(key);
    const own = paths.map((path) =>
      used.has(`${name} ${path}`) ? apartFrom(path, nameNodeId || nameserviceId) : path,
    );
    for (const path of own) used.add(`${name} ${path}`);
    return own.join() === paths.join() ? [] : [[suffixed(name, nameserviceId, nameNodeId), own.join(',')]];
  });
}

/** A directory beside one that another role has. */
export function apartFrom(directory: string, name: string): string {
  return `${directory.replace(/\/+$/, '')}-${name}`;
}

export function groupsBy<T>(all: readonly T[], keyOf: (one: T) => string): readonly (readonly T[])[] {
  const groups = new Map<string, T[]>();
  for (const one of all) groups.set(keyOf(one), [...(groups.get(keyOf(one)) ?? []), one]);
  return [...groups.values()];
}

/** Of several DataNodes in one process, the second begins this far above the first one's data port. */
const OTHERS_ABOVE = 134;

/** The data, IPC and HTTP port of each DataNode after the first, in a process with `count` of them. */
export const extraDataNodePorts = (dataPort: number, count: number): readonly number[] =>
  Array.from({ length: 3 * (count - 1) }, (_, index) => dataPort + OTHERS_ABOVE + index);

/** The first tells them apart. */
export const DATANODE_KEYS = [
  'dfs.datanode.address',
  'dfs.datanode.ipc.address',
  'dfs.datanode.http.address',
  'dfs.datanode.data.dir',
] as const;
export const JOURNALNODE_KEYS = [
  'dfs.journalnode.rpc-address',
  'dfs.journalnode.http-address',
  'dfs.journalnode.edits.dir',
] as const;
