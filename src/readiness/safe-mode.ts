/** Why a NameNode is in safe mode, and whether waiting ends it. */
import { durationText } from '../base/duration.js';
import type { ConditionRef } from '../conditions/catalogue.js';
import type { RoleState } from '../observe/cluster-state.js';
import { any, condition } from '../takeover/tree.js';
import { firstRepairOf } from './causes.js';
import type { Cluster } from './cluster.js';
import { contactProblems } from './data-nodes.js';
import { dueToDisk, holdProblems, newLink } from './infrastructure.js';
import { hasFailed, having, notObserved, problemOf, problemsBehind, type Need, type Problems } from './problem.js';
import { act, advise, decision, idsOf, readLog, waitFor, withPurpose, type Repair } from './repair.js';

const IN_SAFE_MODE = '{} {is|are} in safe mode';
const REPORTS = 'safe-mode/block-reports';
/** A DataNode retries a NameNode every 5 s, and reports as soon as it has registered. */
const FIRST_REPORT_MS = 15_000;

export function safeModeProblems(cluster: Cluster, nameNode: RoleState): Problems {
  const { id, safeMode, safeModeReason, safeModeLeftMs } = nameNode;
  const held = having(holdProblems(cluster, nameNode, 'safe-mode'), { phrase: IN_SAFE_MODE, condition: 'safe-mode' });
  if (!nameNode.answers) return held;
  if (safeMode === undefined) return notObserved(nameNode, 'the safe mode state');
  if (!safeMode) return [];
  if (held.length > 0) return held;
  const because = (evidence: string | readonly string[], repair: Repair, condition = repair.remedyOf): Problems =>
    problemOf(nameNode, 'failed', IN_SAFE_MODE, evidence, repair, { condition: condition ?? 'safe-mode' });
  switch (safeModeReason) {
    case 'starting': {
      const wait = waitFor(`for ${id} to read the shared edits`);
      return after(cluster.needs.journalOf(nameNode), because(`${id} is starting up.`, wait, 'safe-mode/starting'));
    }
    case 'extension': {
      const evidence = `${id} has its block reports, and is waiting for dfs.namenode.safemode.extension.`;
      const time =
        safeModeLeftMs === undefined ? 'for the extension to end' : `about ${durationText(safeModeLeftMs + 1000)}`;
      return because(evidence, waitFor(time), 'safe-mode/starting');
    }
    case 'block-reports': {
      const { need, repair, condition } = reportsOf(cluster, nameNode);
      return after(need, because(`${id} needs more reports from DataNodes.`, repair, condition));
    }
    case 'manual':
    case 'resources': {
      const isManual = safeModeReason === 'manual';
      const evidence = isManual ? `Safe mode was turned on manually on ${id}.` : `${id} is low on disk space.`;
      const missing = missingReports(cluster, nameNode);
      if (missing !== undefined) {
        // The reports should come first, but what holds them up is no cause of this safe mode.
        const { need, repair, condition } = reportsOf(cluster, nameNode);
        const first = firstRepairOf(need);
        const step = first ? withPurpose(first, `, so that ${id} gets its block reports`) : repair;
        return because([evidence, missing], { ...step, transient: false }, condition);
      }
      // Without an address, the command would also end another NameNode's wait for its block reports.
      const leave = cluster.dfsadminAt(nameNode, '-safemode leave');
      const step = cluster.isWatched
        ? advise('safe-mode')
        : act(`If the maintenance is over, end the safe mode of ${id}.`, leave);
      return isManual ? because(evidence, step) : dueToDisk(cluster, nameNode, because(evidence, advise('disk-full')));
    }
    case 'future-blocks': {
      const evidence = `DataNodes have blocks that are newer than the metadata of ${id}.`;
      return because(evidence, readLog(nameNode), 'safe-mode/future-blocks');
    }
    case undefined:
      return because(`NameNodeInfo.Safemode is set on ${id}.`, readLog(nameNode));
  }
}

/** Waiting ends these problems only once `need` holds. */
function after(need: Need, problems: Problems): Problems {
  if (!hasFailed(need)) return problems;
  const more = problemsBehind(need).flatMap(({ evidence }) => evidence);
  return problems.map((each) => ({ ...each, evidence: [...each.evidence, ...more], requires: need }));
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

/** Waiting helps only while a DataNode that has not reported yet is able to, which is what `need` says. */
function reportsOf(cluster: Cluster, nameNode: RoleState): { need: Need; repair: Repair; condition: ConditionRef } {
  const awaited = cluster.isWatched ? [] : cluster.ofKind('datanode').filter((node) => !hasReported(node, nameNode));
  const reports = awaited.map((node) => {
    const links = [
      ...newLink(cluster, node, nameNode),
      ...(node.refusal ? contactProblems(cluster, node, nameNode) : []),
    ];
    // Without a report, waiting is no advice, so a doubt counts as a failure.
    const blocked = [...cluster.needs.running(node).obstacles, ...links].filter(({ level }) => level !== 'degraded');
    return condition('report', [node], having(blocked, { level: 'failed' }));
  });
  const need = any('reports', [nameNode], ...reports);
  if (cluster.isWatched) return { need, repair: advise(REPORTS), condition: REPORTS };
  if (awaited.length > 0) return { need, repair: waitFor('for the DataNodes to report'), condition: REPORTS };
  const repair = decision('restore the missing blocks, or give up their files');
  return { need, repair, condition: 'safe-mode/missing-blocks' };
}
