/** The roles of a host, with what each listens on and what it has to itself beside others of its kind. */
import { LabError } from '../../base/errors.js';
import { ownFile } from '../../config/ensemble.js';
import { journalNodesOf, type HadoopCluster, type Nameservice } from '../../config/hadoop/cluster.js';
import { nameNodeIds, nameserviceIds, sameHost, suffixed } from '../../config/hadoop/nameservice.js';
import { apartFrom, DATANODE_KEYS, freePort, JOURNALNODE_KEYS } from '../../config/hadoop/one-host.js';
import type { RoleName, TopologyHost } from '../../config/topology.js';
import type { Described } from './draft.js';
import type { PlannedRole } from './plan.js';
import { answersTo } from './short-names.js';

/** `first`: the number of the first one here. `isOnlyHost`: no other has DataNodes, and this one may have several. */
export function planDataNodes(
  first: number,
  { name: host, dataNodes: count = 1 }: TopologyHost,
  { cluster: { conf, dataNodes }, copies }: Described,
  isOnlyHost: boolean,
): readonly PlannedRole[] {
  const { port, ipcPort, httpPort } = dataNodes;
  for (const [index, value] of [port, ipcPort, httpPort].entries())
    if (value === 0) {
      const key = DATANODE_KEYS[index]!;
      throw new LabError(
        'BAD_CONFIG',
        `${conf.sourceOf(key)}: ${key}: port 0 selects a random port, which other processes cannot discover`,
        {
          remedy: 'Specify a fixed port.',
        },
      );
    }
  const role = { kind: 'datanode', host, ports: [port, ipcPort, httpPort], httpPort } as const;
  if (count > 1) return [{ id: `dn${first}-${first + count - 1}`, ...role, count }];
  const several = isOnlyHost ? (copies?.dataNodePorts() ?? []) : [];
  if (several.length === 0) return [{ id: `dn${first}`, ...role }];
  const taken = new Set(several);
  const directories = new Set<string>();
  return several.map((own, index) => {
    const id = `dn${first + index}`;
    const said = copies!.own([], own, DATANODE_KEYS);
    const others = [portIn(said[DATANODE_KEYS[1]]) ?? ipcPort, portIn(said[DATANODE_KEYS[2]]) ?? httpPort];
    const ports = [own, ...others.map((wanted) => freePort(wanted, taken))];
    const data = said[DATANODE_KEYS[3]] ?? conf.get(DATANODE_KEYS[3])!;
    const directory = directories.has(data) ? apartFrom(data, id) : data;
    directories.add(directory);
    const settings = Object.fromEntries(
      DATANODE_KEYS.map((key, at) => [key, at < ports.length ? `0.0.0.0:${ports[at]}` : directory]),
    );
    return { id, kind: 'datanode', host, ports, httpPort: ports[2]!, settings };
  });
}

export function planRoles(
  kind: Exclude<RoleName, 'datanode'>,
  listed: TopologyHost,
  source: string,
  described: Described,
): PlannedRole[] {
  const host = listed.name;
  const { cluster, ensemble } = described;
  const misplaced = (what: string, remedy: string): LabError =>
    new LabError('BAD_TOPOLOGY', `${source}: hosts.${host}: ${what}`, { remedy });
  switch (kind) {
    case 'zookeeper': {
      const servers = ensemble.servers.filter((candidate) => answersTo(listed, candidate.host));
      if (servers.length === 0)
        throw misplaced(
          `the host has the zookeeper role, but ${ensemble.source} has no server.N=${host}:…`,
          `Add a server.N line for ${host}, or remove zookeeper from this host.`,
        );
      return servers.map(({ sid, clientPort, peerPorts }) => {
        if (clientPort === undefined)
          throw new LabError(
            'BAD_CONFIG',
            `${ensemble.source}: clientPort is not set, so clients cannot connect to the server on ${host}`,
            {
              remedy: 'add a line clientPort=2181',
            },
          );
        const own = servers.length === 1 ? undefined : ownFile(ensemble.own, host, sid);
        const zooFile = own === undefined || own.written !== undefined ? {} : { zooFile: own.zoo.file };
        return { id: `zk${sid}`, kind, host, sid, ports: [clientPort, ...peerPorts], ...zooFile };
      });
    }
    case 'journalnode':
      return planJournalNodes(listed, described, misplaced);
    case 'namenode':
    case 'zkfc': {
      const here = cluster.nameservices.flatMap((service) =>
        service.nameNodes.filter(({ rpc }) => answersTo(listed, rpc.host)).map((node) => ({ service, node })),
      );
      if (here.length === 0 && !hasExternalNameNode(cluster, host))
        throw misplaced(
          `the host has the ${kind} role, but no ` +
            `dfs.namenode.rpc-address.${cluster.nameservices.map(({ id }) => id).join('|')}.* names this host`,
          `Set one to ${host}:8020, or remove ${kind} from this host.`,
        );
      return here.map(({ service, node }) => {
        const { nameNodeId, rpc, http, serviceRpc, lifelineRpc, zkfcPort } = node;
        const mine = servingOnly([service], cluster);
        const prefix = mine.nameservices === undefined ? '' : `${service.id}.`;
        const more = [serviceRpc, lifelineRpc].flatMap((address) => (address === undefined ? [] : [address.port]));
        const isOne = here.filter((other) => other.service === service).length === 1;
        const settings = isOne ? {} : { settings: { 'dfs.ha.namenode.id': nameNodeId } };
        const role = { kind, host, nameNodeId, ...mine, ...settings };
        if (kind === 'namenode')
          return {
            id: `${prefix}${nameNodeId || 'nn1'}`,
            ...role,
            ports: [rpc.port, http.port, ...more],
            httpPort: http.port,
          };
        const suffix = /^nn(\d+)$/.exec(nameNodeId)?.[1] ?? `-${nameNodeId}`;
        return { id: `${prefix}zkfc${suffix}`, ...role, ports: [zkfcPort] };
      });
    }
  }
}

/** Whether the host has a NameNode of a nameservice that `dfs.internal.nameservices` leaves out, as `--ns` does. */
function hasExternalNameNode({ conf }: HadoopCluster, host: string): boolean {
  if (conf.getList('dfs.internal.nameservices').length === 0) return false;
  return nameserviceIds(conf).some((nameservice) =>
    nameNodeIds(conf, nameservice).some((id) =>
      sameHost(conf.get(suffixed('dfs.namenode.rpc-address', nameservice, id))?.replace(/:\d+$/, '') ?? '', host),
    ),
  );
}

/** Apache's files for a JournalNode have no suffixes: of several on a host, each has its own values above them. */
function planJournalNodes(
  listed: TopologyHost,
  { cluster, copies }: Described,
  misplaced: (what: string, remedy: string) => LabError,
): PlannedRole[] {
  const { conf, nameservices, journalHttpPort } = cluster;
  const host = listed.name;
  const all = journalNodesOf(cluster);
  const here = all.filter((node) => answersTo(listed, node.host));
  if (here.length === 0)
    throw misplaced(
      'the host has the journalnode role, but dfs.namenode.shared.edits.dir does not name it',
      `Add ${host}:8485 to dfs.namenode.shared.edits.dir, or remove journalnode from this host.`,
    );
  const nameNodes = nameservices
    .flatMap((service) => service.nameNodes)
    .filter(({ rpc }) => answersTo(listed, rpc.host));
  const taken = new Set([
    ...here.map(({ port }) => port),
    ...nameNodes.flatMap(({ rpc, http, zkfcPort }) => [rpc.port, http.port, zkfcPort]),
  ]);
  const isAlone = here.length === 1;
  const directories = new Set<string>();
  return here.map((node) => {
    const number = all.indexOf(node) + 1;
    const id = `jn${number}`;
    const names = [id, `journal${number}`, `journalnode${number}`, isAlone ? host : ''];
    const said = copies?.own(names, node.port, JOURNALNODE_KEYS) ?? {};
    const wanted = portIn(said[HTTP]) ?? journalHttpPort;
    const httpPort = isAlone ? wanted : freePort(wanted, taken);
    const settings: Record<string, string> = {
      [RPC]: `0.0.0.0:${node.port}`,
      [HTTP]: `0.0.0.0:${httpPort}`,
    };
    for (const key of [EDITS, ...[...conf.settings().keys()].filter((each) => each.startsWith(`${EDITS}.`))]) {
      const directory = said[key] ?? conf.get(key) ?? '/tmp/hadoop/dfs/journalnode';
      settings[key] = directories.has(`${key} ${directory}`) ? apartFrom(directory, id) : directory;
      directories.add(`${key} ${settings[key]}`);
    }
    const users = nameservices.filter(({ journal }) =>
      journal.nodes.some((other) => answersTo(listed, other.host) && other.port === node.port),
    );
    const role = { id, kind: 'journalnode', host, ports: [node.port, httpPort], httpPort } as const;
    const isAsInFiles = isAlone && Object.keys(said).length === 0;
    return { ...role, ...servingOnly(users, cluster), ...(isAsInFiles ? {} : { settings }) };
  });
}

const [RPC, HTTP, EDITS] = JOURNALNODE_KEYS;

const portIn = (address = ''): number | undefined => {
  const port = /:(\d+)$/.exec(address)?.[1];
  return port === undefined ? undefined : Number(port);
};

function servingOnly(
  served: readonly Nameservice[],
  { nameservices }: HadoopCluster,
): Pick<PlannedRole, 'nameservices'> {
  return served.length === nameservices.length ? {} : { nameservices: served.map(({ id }) => id) };
}
