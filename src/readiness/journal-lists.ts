/** The JournalNodes as one NameNode of a real cluster knows them. It keeps the list with which it was started. */
import { endpointText } from '../base/host-port.js';
import { printableLine } from '../base/printable.js';
import { SHARED_EDITS } from '../config/hadoop/nameservice.js';
import type { ListedServer, RoleState } from '../observe/cluster-state.js';
import { isSameServer } from '../observe/watch/address-lists.js';
import type { Cluster } from './cluster.js';
import { restartFor } from './differing-settings.js';
import { problemOf, type Problem } from './problem.js';

export interface ListedJournalNode {
  /** One that is not watched has its address as its id, and no facts. */
  readonly node: RoleState;
  /** Why it does not count, whatever its state. */
  readonly problem?: Problem | undefined;
  /** Set if its name may be gone, which aborts a promotion. */
  readonly nameProblem?: Problem | undefined;
}

export function listedJournalNodes(cluster: Cluster, nameNode: RoleState | undefined): readonly ListedJournalNode[] {
  const watched = cluster.ofKind('journalnode');
  const { resolvedHosts, differingSettings = [] } = cluster.service;
  if (nameNode?.journal === undefined || !differingSettings.some(({ key }) => key === SHARED_EDITS))
    return watched.map((node) => ({ node }));
  const { servers, path } = nameNode.journal;
  const written = cluster.active?.journal ?? nameNode.journal;
  const remedy = restartFor(cluster, SHARED_EDITS);
  return servers.map((server): ListedJournalNode => {
    const isThis = (other: ListedServer): boolean => isSameServer(server, other, resolvedHosts);
    const found = watched.find(({ address, port }) => path === cluster.map.journal && isThis({ host: address, port }));
    const node = found ?? unwatched(server);
    const evidence = `The /conf of ${nameNode.id} has ${node.id} in ${SHARED_EDITS}.`;
    const about = (level: Problem['level'], phrase: string): Problem =>
      problemOf(node, level, phrase, evidence, remedy);
    const isWritten = path === written.path && written.servers.some(isThis);
    const resolves =
      resolvedHosts?.[server.host]?.length ||
      [found, ...watched.filter(({ address }) => address === server.host)].some((each) => each?.answers);
    return {
      node,
      ...(!found && { problem: about('unknown', '{} {is|are} not among the watched JournalNodes') }),
      ...(!isWritten && { problem: about('failed', `${nameNode.id} lists {}, where the active writes no edits`) }),
      ...(!resolves && { nameProblem: about('unknown', `${nameNode.id} needs {}, which this machine cannot resolve`) }),
    };
  });
}

function unwatched({ host, port }: ListedServer): RoleState {
  const id = printableLine(endpointText({ host, port }));
  return { id, kind: 'journalnode', host, address: host, port, answers: false, detail: '' };
}
