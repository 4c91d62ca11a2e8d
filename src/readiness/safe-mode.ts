/** Why a NameNode is in safe mode, and whether waiting ends it. */
import { durationText } from '../base/duration.js';
import type { RoleState } from '../observe/cluster-state.js';
import type { Repair } from './causes.js';
import type { Cluster } from './cluster.js';
import type { ObservableRef } from './conditions.js';
import { contactProblem } from './data-nodes.js';
import { dueToDisk, holdProblem, linkProblem, processProblem } from './infrastructure.js';
import {
  act,
  advise,
  idsOf,
  isUsable,
  limitingOf,
  notObserved,
  problemOf,
  readLog,
  waitFor,
  worstOf,
  type Problem,
} from './problem.js';
import { decision } from './storage-steps.js';

const REPORTS = 'safe-mode/block-reports';
/** A DataNode retries a NameNode every 5 s, and reports as soon as it has registered. */
const FIRST_REPORT_MS = 15_000;

export function safeModeProblem(cluster: Cluster, nameNode: RoleState): Problem | undefined {
  const { id, safeMode, safeModeReason, safeModeLeftMs } = nameNode;
  if (safeMode === undefined) return notObserved(nameNode, 'the safe mode state');
  if (!safeMode) return undefined;
  const because = (evidence: string, remedy: Repair, condition: ObservableRef = 'safe-mode'): Problem =>
    problemOf(nameNode, 'failed', '{} {is|are} in safe mode', evidence, { condition, ...remedy });
  const lacksReports = (evidence: string, overrides: Partial<Repair> = {}): Problem => {
    const obstacle = reportsObstacle(cluster, nameNode);
    return because(`${evidence} ${obstacle.evidence ?? ''}`.trim(), { ...obstacle.remedy, ...overrides }, REPORTS);
  };
  const held = holdProblem(cluster, nameNode, 'safe-mode');
  if (held !== undefined) return because(held.evidence, held.remedy);
  switch (safeModeReason) {
    case 'starting':
      return because(`${id} is starting up.`, waitFor(`for ${id} to read the shared edits`), 'safe-mode/starting');
    case 'extension':
      return because(
        `${id} has its block reports, and is waiting for dfs.namenode.safemode.extension.`,
        waitFor(
          safeModeLeftMs === undefined ? 'for the extension to end' : `about ${durationText(safeModeLeftMs + 1000)}`,
        ),
        'safe-mode/starting',
      );
    case 'block-reports':
      return lacksReports(`${id} needs more reports from DataNodes.`);
    case 'manual':
    case 'resources': {
      const isManual = safeModeReason === 'manual';
      const evidence = isManual ? `Safe mode was turned on manually on ${id}.` : `${id} is low on disk space.`;
      const missing = missingReports(cluster, nameNode);
      // The reports should come first, but what holds them up is no cause of this safe mode.
      if (missing !== undefined) return lacksReports(`${evidence} ${missing}`, { transient: false, causes: undefined });
      // Without an address, the command would also end another NameNode's wait for its block reports.
      const leave = cluster.dfsadminAt(nameNode, '-safemode leave');
      const step = cluster.isWatched
        ? advise('safe-mode')
        : act(`If the maintenance is over, end the safe mode of ${id}.`, leave);
      return isManual ? because(evidence, step) : dueToDisk(cluster, nameNode, because(evidence, advise('disk-full')));
    }
    case 'future-blocks':
      return because(
        `DataNodes have blocks that are newer than the metadata of ${id}.`,
        readLog(nameNode),
        'safe-mode/future-blocks',
      );
    case undefined:
      return because(`NameNodeInfo.Safemode is set on ${id}.`, readLog(nameNode));
  }
}

/** The evidence that block reports are missing, which the message for manual or low-space safe mode would hide. */
function missingReports(cluster: Cluster, nameNode: RoleState): string | undefined {
  const { id, dataNodeCounts } = nameNode;
  if (cluster.isWatched) {
    if (dataNodeCounts === undefined) return `The DataNodes of ${id} could not be read.`;
    const { live, dead } = dataNodeCounts;
    const known = Math.max(live + dead, ...cluster.ofKind('namenode').map((each) => each.dataNodeCounts?.live ?? 0));
    return live > 0 && live === known ? undefined : `${id} has ${live} live DataNodes of ${known} that are known.`;
  }
  // A DataNode of which no NameNode knows a block may have none.
  const mayBeEmpty = ({ liveAt = [], reportedAt = [] }: RoleState): boolean =>
    reportedAt.length === 0 && liveAt.includes(id);
  const missing = cluster.ofKind('datanode').filter((node) => !hasReported(node, nameNode) && !mayBeEmpty(node));
  return missing.length === 0 ? undefined : `${id} has no block report from ${idsOf(missing)}.`;
}

/** A NameNode counts only the blocks whose edits it has read, so a report of others leaves no trace but time. */
function hasReported({ liveAt = [], reportedAt = liveAt, uptimeMs = 0 }: RoleState, nameNode: RoleState): boolean {
  const isOverdue = Math.min(uptimeMs, nameNode.uptimeMs ?? 0) > FIRST_REPORT_MS;
  return (isOverdue ? liveAt : reportedAt).includes(nameNode.id);
}

/** Waiting helps only while a DataNode that has not reported yet is able to. */
function reportsObstacle(
  cluster: Cluster,
  nameNode: RoleState,
): { readonly remedy: Repair; readonly evidence?: string } {
  if (cluster.isWatched) return { remedy: advise(REPORTS) };
  const problems = cluster
    .ofKind('datanode')
    .filter((node) => !hasReported(node, nameNode))
    .map((node) =>
      worstOf(
        processProblem(cluster, node),
        linkProblem(cluster, node, nameNode, { isNew: true }),
        node.refusal && contactProblem(cluster, node, nameNode),
      ),
    );
  if (problems.length === 0)
    return {
      remedy: {
        ...decision('restore the missing blocks, or give up their files'),
        condition: 'safe-mode/missing-blocks',
      },
    };
  const best = limitingOf(problems, 1);
  return best === undefined || isUsable(best) ? { remedy: waitFor('for the DataNodes to report') } : best;
}
