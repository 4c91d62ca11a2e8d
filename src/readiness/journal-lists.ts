/** The JournalNodes as one NameNode of a real cluster knows them. It keeps the list with which it was started. */
import { endpointText } from '../base/host-port.js';
import { printableLine } from '../base/printable.js';
import type { Level } from '../base/reachability.js';
import { SHARED_EDITS } from '../config/hadoop/nameservice.js';
import type { AddressList, ListedServer, RoleState } from '../observe/cluster-state.js';
import { isSameServer } from '../observe/watch/address-lists.js';
import type { Cluster } from './cluster.js';
import { restartFor } from './differing-settings.js';
import { problemOf, type Problems } from './problem.js';

/** Undefined unless the NameNodes disagree on it. */
const listOf = ({ service }: Cluster, nameNode: RoleState | undefined): AddressList | undefined =>
  service.differingSettings?.some(({ key }) => key === SHARED_EDITS) ? nameNode?.journal : undefined;

const isAt = ({ service }: Cluster, server: ListedServer, { address: host, port }: RoleState): boolean =>
  isSameServer(server, { host, port }, service.resolvedHosts);

/** A JournalNode that is not watched has its address as its id, and no facts. */
export function journalNodesOf(cluster: Cluster, nameNode = cluster.active): readonly RoleState[] {
  const [watched, list] = [cluster.ofKind('journalnode'), listOf(cluster, nameNode)];
  if (list === undefined) return watched;
  return list.servers.map(({ host, port, ip }) => {
    const found = watched.find((node) => list.path === cluster.map.journal && isAt(cluster, { host, port, ip }, node));
    const id = printableLine(endpointText({ host, port }));
    return found ?? { id, kind: 'journalnode', host, address: host, port, answers: false, detail: '' };
  });
}

function listed(cluster: Cluster, node: RoleState, level: Level, phrase: string, nameNode?: RoleState): Problems {
  const evidence = `The /conf of ${nameNode?.id ?? 'a NameNode'} has ${node.id} in ${SHARED_EDITS}.`;
  return problemOf(node, level, phrase, evidence, restartFor(cluster, SHARED_EDITS));
}

export const unwatchedProblems = (cluster: Cluster, node: RoleState): Problems =>
  listed(cluster, node, 'unknown', '{} {is|are} not among the watched JournalNodes');

/** A JournalNode at which the active writes no edits does not count, whatever its state. */
export function unwrittenProblems(cluster: Cluster, nameNode: RoleState, node: RoleState): Problems {
  const [own, written] = [listOf(cluster, nameNode), listOf(cluster, cluster.active)];
  if (own === undefined || written === undefined) return [];
  const isWritten = own.path === written.path && written.servers.some((server) => isAt(cluster, server, node));
  return isWritten
    ? []
    : listed(cluster, node, 'failed', `${nameNode.id} lists {}, where the active writes no edits`, nameNode);
}

/** A name that is gone aborts a promotion. */
export function unresolvedProblems(cluster: Cluster, nameNode: RoleState, node: RoleState): Problems {
  if (listOf(cluster, nameNode) === undefined) return [];
  const resolves =
    cluster.service.resolvedHosts?.[node.address]?.length ||
    cluster.ofKind('journalnode').some(({ address, answers }) => address === node.address && answers);
  const phrase = `${nameNode.id} needs {}, which this machine cannot resolve`;
  return resolves ? [] : listed(cluster, node, 'unknown', phrase, nameNode);
}
