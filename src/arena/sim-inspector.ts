/**
 * Reads what cluster/inspect polls from a live lab, but from the simulated roles' memory and disks. It sends no message
 * and takes no virtual time, so opening a view cannot change a run.
 */
import { mappedRoles } from '../base/cluster-map.js';
import { endpointText } from '../base/host-port.js';
import type {
  Checkpoint,
  Inspection,
  InspectionSubject,
  OpenSession,
  StoredEpochs,
  StoredJournal,
  Znode,
} from '../cluster/inspect/inspection.js';
import { segmentsAmong, wholeNumber } from '../cluster/inspect/stored-values.js';
import { MAX_CHILDREN, MAX_DATA_BYTES, MAX_ZNODES } from '../cluster/inspect/znode-tree.js';
import type { Node } from '../host/sim/file-system.js';
import type { RunningJournalNode } from '../journal/journal-node.js';
import type { RunningQuorumPeer } from '../zookeeper/quorum-peer.js';
import type { SimLab } from './sim-lab.js';
import type { SimRole } from './sim-roles.js';

type View = RunningQuorumPeer['server']['view'];

export function inspectSim(lab: SimLab, subject: InspectionSubject): Inspection {
  const atMs = lab.world.wallMs();
  if (subject === 'journal') return { atMs, journals: journalsOf(lab), checkpoints: checkpointsOf(lab) };
  const epochs = epochsOf(lab);
  const servers = mappedRoles(lab.map).flatMap(({ id, kind }) => {
    const peer = kind === 'zookeeper' ? running<RunningQuorumPeer>(lab, id) : undefined;
    return peer === undefined ? [] : [{ id, view: peer.server.view }];
  });
  // A leader that is cut off may not have stepped down yet.
  const [leader] = servers
    .filter(({ view }) => view.mode === 'leader' || view.mode === 'standalone')
    .sort((a, b) => Number(b.view.lastZxid - a.view.lastZxid));
  if (leader === undefined) {
    const unavailable = { problem: 'no ZooKeeper leader answers' };
    return { atMs, epochs, sessions: unavailable, znodes: unavailable };
  }
  const root = treeOf(leader.view, lab.map.electionZnode, subject === 'znodes' ? MAX_ZNODES : 0);
  return { atMs, epochs, sessions: sessionsOf(lab, leader.view, servers), znodes: { server: leader.id, root } };
}

/** Undefined if the server is not running. */
export function hasElectionZnode(lab: SimLab, server: string): boolean | undefined {
  const peer = running<RunningQuorumPeer>(lab, server);
  return peer && peer.server.view.tree.node(lab.map.electionZnode) !== undefined;
}

/** Undefined unless the role has started and is not paused. */
const running = <Role>(lab: SimLab, id: string): Role | undefined =>
  lab.cluster.running(id)?.state === 'running' ? (lab.cluster.role(id) as Role | undefined) : undefined;

const rolesOf = <Kind extends SimRole['kind']>(lab: SimLab, kind: Kind): Extract<SimRole, { kind: Kind }>[] =>
  [...lab.roles.values()].filter((role): role is Extract<SimRole, { kind: Kind }> => role.kind === kind);

function filesIn(lab: SimLab, host: string, directory: string): ReadonlyMap<string, Node> {
  const node = lab.world.machine(host).files.find(directory);
  return node?.kind === 'directory' ? node.children : new Map();
}

const numberIn = (node: Node | undefined): bigint | undefined =>
  node?.kind === 'file' ? wholeNumber(node.read(0, node.size).toString('latin1').trim()) : undefined;

function epochsOf(lab: SimLab): ReadonlyMap<string, StoredEpochs> {
  return new Map(
    rolesOf(lab, 'zookeeper').map(({ role, config }) => {
      const files = filesIn(lab, role.host, `${config.dataDir}/version-2`);
      return [
        role.id,
        { accepted: numberIn(files.get('acceptedEpoch')), current: numberIn(files.get('currentEpoch')) },
      ];
    }),
  );
}

function journalsOf(lab: SimLab): readonly StoredJournal[] {
  const { nameservice, journal } = lab.map;
  return rolesOf(lab, 'journalnode').map(({ role, config }) => {
    const files = filesIn(lab, role.host, `${config.editsDirs[nameservice] ?? config.editsDir}/${journal}/current`);
    const state = running<RunningJournalNode>(lab, role.id)?.stateOf(journal);
    return {
      role: role.id,
      nameservice,
      journal,
      promisedEpoch: numberIn(files.get('last-promised-epoch')),
      writerEpoch: numberIn(files.get('last-writer-epoch')),
      lastTxid: wholeNumber(state?.highestWrittenTxid),
      committedTxid: state && (state.committedTxid ?? 0n),
      segments: segmentsAmong([...files.keys()]),
    };
  });
}

function checkpointsOf(lab: SimLab): ReadonlyMap<string, Checkpoint> {
  const bootMs = lab.world.wallMs() - Math.floor(lab.world.nowMs);
  return new Map(
    rolesOf(lab, 'namenode').flatMap(({ role, config }) => {
      const files = filesIn(lab, role.host, `${config.imageDirs[0]}/current`);
      const name = [...files.keys()].sort().findLast((each) => /^fsimage_\d+$/.test(each)) ?? '';
      const image = files.get(name);
      if (image?.kind !== 'file') return [];
      const checkpoint = { txid: BigInt(name.slice('fsimage_'.length)), wallMs: bootMs + Math.floor(image.renamedMs) };
      return [[role.id, checkpoint] as const];
    }),
  );
}

function sessionsOf(
  { world }: SimLab,
  { tracker, tree }: View,
  servers: readonly { readonly id: string; readonly view: View }[],
): readonly OpenSession[] {
  const connections = new Map(
    servers.flatMap(({ id: server, view }) =>
      [...view.connections].map(
        ({ sessionId, stream, timeoutMs }) =>
          [sessionId, { server, client: endpointText(stream.remote), timeoutMs }] as const,
      ),
    ),
  );
  const probeAddress = `${world.machine('arena').address}:`;
  const sessions = (tracker?.expiries() ?? []).flatMap(([expiresMs, ids]) =>
    [...ids].map((id): OpenSession => {
      const connection = connections.get(id);
      return {
        id,
        expiresMs: world.wallMs() + Math.round(expiresMs - world.nowMs),
        ...(connection && { connection }),
        ephemerals: [...(tree.ephemerals.get(id) ?? [])],
        isOwn: connection?.client.startsWith(probeAddress) === true,
      };
    }),
  );
  return sessions.sort((a, b) => b.ephemerals.length - a.ephemerals.length);
}

/** The root, with the znodes above and below `election` and at most `budget` others, level by level. */
function treeOf({ tree }: View, election: string, budget: number): Znode {
  type Growing = Znode & { readonly children: Znode[] };
  const znodeAt = (path: string): Growing => {
    const node = tree.node(path);
    const isShown = node !== undefined && node.dataLength <= MAX_DATA_BYTES;
    return {
      path,
      stat: node && tree.statOf(node),
      data: isShown ? Buffer.from(node.data ?? []) : undefined,
      children: [],
    };
  };
  const isNeeded = (path: string): boolean => `${election}/`.startsWith(`${path}/`) || path.startsWith(`${election}/`);
  const root = znodeAt('/');
  const queue = [root];
  let left = budget;
  for (const parent of queue) {
    const paths = (tree.node(parent.path)?.children ?? [])
      .map((name) => `${parent === root ? '' : parent.path}/${name}`)
      .sort();
    const extra = paths.filter((path) => !isNeeded(path)).slice(0, Math.min(MAX_CHILDREN, left));
    left -= extra.length;
    const children = [...paths.filter(isNeeded), ...extra].sort().map(znodeAt);
    parent.children.push(...children);
    queue.push(...children);
  }
  return root;
}
