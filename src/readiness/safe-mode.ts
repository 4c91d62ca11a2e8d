/** Why a NameNode is in safe mode, and whether waiting ends it. */
import { durationText } from '../base/duration.js';
import { citeRunbook } from '../base/runbooks.js';
import { hostPortText } from '../base/host-port.js';
import type { RoleState } from '../observe/cluster-state.js';
import type { Repair } from './causes.js';
import type { Cluster } from './cluster.js';
import { holdProblem, linkProblem, processProblem } from './infrastructure.js';
import {
  act,
  isUsable,
  limitingOf,
  notObserved,
  problemOf,
  readLog,
  waitFor,
  worstOf,
  type Problem,
} from './problem.js';

export function safeModeProblem(cluster: Cluster, nameNode: RoleState): Problem | undefined {
  const { id, safeMode, safeModeReason, safeModeLeftMs } = nameNode;
  if (safeMode === undefined) return notObserved(nameNode, 'the safe mode state');
  if (!safeMode) return undefined;
  const because = (evidence: string, remedy: Repair): Problem =>
    problemOf(nameNode, 'failed', '{} is in safe mode', evidence, remedy);
  const held = holdProblem(cluster, nameNode, 'safe-mode');
  if (held !== undefined) return because(held.evidence, held.remedy);
  switch (safeModeReason) {
    case 'starting':
      return because(`${id} is starting up.`, waitFor(`for ${id} to read the shared edits`));
    case 'extension':
      return because(
        `${id} has its block reports, and is waiting for dfs.namenode.safemode.extension.`,
        waitFor(
          safeModeLeftMs === undefined ? 'for the extension to end' : `about ${durationText(safeModeLeftMs + 1000)}`,
        ),
      );
    case 'block-reports':
      return because(`${id} needs more reports from DataNodes.`, reportsRemedy(cluster, nameNode));
    case 'manual':
      // Without an address, the command would also end another NameNode's wait for its block reports.
      return because(
        `Safe mode was turned on manually on ${id}.`,
        act(
          citeRunbook('leave-safe-mode', 'Once the maintenance is over'),
          `hdfs dfsadmin -fs hdfs://${hostPortText(nameNode.address, nameNode.port)} -safemode leave`,
        ),
      );
    case 'resources':
      return because(`${id} is low on disk space.`, act(`Free some space in the name directories of ${id}.`));
    case 'future-blocks':
      return because(`DataNodes have blocks that are newer than the metadata of ${id}.`, readLog(nameNode));
    case undefined:
      return because(`NameNodeInfo.Safemode is set on ${id}.`, readLog(nameNode));
  }
}

/** Waiting helps only while a DataNode that has not reported yet is able to. */
function reportsRemedy(cluster: Cluster, nameNode: RoleState): Repair {
  if (cluster.isWatched) return act(`Check that the DataNodes are running and can reach ${nameNode.id}.`);
  const problems = cluster
    .ofKind('datanode')
    .filter(({ liveAt, reportedAt = liveAt }) => !reportedAt?.includes(nameNode.id))
    .map((node) => worstOf(processProblem(cluster, node), linkProblem(cluster, node, nameNode, { isNew: true })));
  if (problems.length === 0) return act('Find the missing blocks. Every DataNode has reported.');
  const best = limitingOf(problems, 1);
  return best === undefined || isUsable(best) ? waitFor('for the DataNodes to report') : best.remedy;
}
