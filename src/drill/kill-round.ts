/**
 * A round of `halab kill-active`, as a drill: something of a lab that runs already is killed under load, the service
 * comes back, what was killed is started again. What it measures, in the words of a round.
 */
import { mappedRoles } from '../base/cluster-map.js';
import { LabError } from '../base/errors.js';
import type { Arena } from '../arena/arena.js';
import { rolesOf } from '../observe/cluster-state.js';
import { FailoverProxyShell, HADOOP_CLIENT } from '../hdfs-client/failover-proxy-shell.js';
import type { Profile } from '../config/profile.js';
import { parseDrill, type Drill } from './file/drill.js';
import type { ClientView, RunResult } from '../report/result.js';
import { pause } from './runner/story.js';
import type { FailoverTimes } from '../account/failover.js';
import { nameNodesOf } from '../workload/writer.js';

export const KILL_TARGETS = ['active', 'zkfc', 'zk-leader', 'jn', 'host'] as const;
export type KillTarget = (typeof KILL_TARGETS)[number];

const KINDS: Readonly<
  Record<KillTarget, { readonly name: string; readonly what: string; readonly failsOver: boolean }>
> = {
  active: { name: 'kill-active', what: 'the active NameNode', failsOver: true },
  zkfc: { name: 'kill-zkfc', what: "the active NameNode's ZKFC", failsOver: true },
  'zk-leader': { name: 'kill-zk-leader', what: 'the ZooKeeper leader', failsOver: false },
  jn: { name: 'kill-jn', what: 'a JournalNode', failsOver: false },
  host: { name: 'kill-host', what: "all roles on the active NameNode's host", failsOver: true },
};

/** `chance` (0..1) chooses the JournalNode, so that it is not always the active's neighbour. */
export function killDrill(arena: Arena, target: KillTarget, limitMs: number, profile: Profile, chance: number): Drill {
  const { name, what, failsOver } = KINDS[target];
  const journalNodes = mappedRoles(arena.map).filter(({ kind }) => kind === 'journalnode');
  const victim = {
    active: 'active',
    zkfc: 'active-zkfc',
    'zk-leader': 'zk-leader',
    host: 'active-host',
    jn: journalNodes[Math.floor(chance * journalNodes.length)]?.id ?? 'jn1',
  }[target];
  const limit = `${limitMs}ms`;
  // Without a failover the effects are watched for longer than an election of the ensemble takes.
  const after = failsOver ? `{event: BecameActive, plus: 300ms, limit: ${limit}}` : '{step: kill, plus: 4s}';
  const came = failsOver ? `{event: BecameActive, within: ${limit}}` : `{outage: {atMost: ${limit}}}`;
  // Each write to ZooKeeper is work for three servers: every 3 ms, that takes a quarter of two cores from the takeover.
  const ensembleEveryMs = target === 'zk-leader' || target === 'host' ? 3 : 25;
  return parseDrill(
    `drill: ${name}
title: "SIGKILL to ${what}, under load"
lesson: ""
profile: ${profile}
workload: {hdfs: {every: 2ms}, ensemble: {every: ${ensembleEveryMs}ms}}
heal: false
steps:
  - {name: kill, at: 300ms, kill: ${victim}, as: killed}
  - {after: ${after}, start: $killed}
  - {after: {state: {cluster: settled}, limit: ${limit}}, wait: 300ms}
expect:
  - ${came}
`,
    `halab ${name}`,
  );
}

export interface RoundResult {
  readonly fault: KillTarget;
  readonly killed: readonly string[];
  readonly from: string;
  /** The active NameNode afterwards; the same one where no failover was needed. */
  readonly to: string;
  readonly failedOver: boolean;
  /** The longest time without an acknowledged write, as in the run's result. `times` has the failover's length. */
  readonly outageMs: number;
  /** The longest time in which ZooKeeper acknowledged no write to a client of its own. */
  readonly zooKeeperOutageMs: number;
  readonly times: FailoverTimes | undefined;
  readonly acknowledged: number;
  /** What was acknowledged and is not there, in words. */
  readonly missing: readonly string[];
  /** Two that were writable, and other promises broken, in words. */
  readonly conflicts: readonly string[];
}

/** Throws LabError `NO_TAKEOVER` if nobody served again, `NOT_READY` if the lab was not fit for a round. */
export function roundOf(
  result: RunResult,
  fault: KillTarget,
  { from, killed, limitMs }: { readonly from: string; readonly killed: readonly string[]; readonly limitMs: number },
): RoundResult {
  if (result.verdict === 'broken' || result.expectations.some(({ held }) => !held)) {
    const struck = result.steps[0]?.doneMs !== undefined && result.failovers.length === 0 && KINDS[fault].failsOver;
    const why = result.error ?? result.expectations.find(({ held }) => !held)?.detail ?? '';
    throw new LabError(
      struck ? 'NO_TAKEOVER' : 'NOT_READY',
      struck ? `no other NameNode acknowledged a write within ${limitMs / 1000} s` : why,
      { remedy: 'Check `halab status` and `halab logs`.' },
    );
  }
  const failover = result.failovers.at(-1);
  const client: ClientView = result.client!;
  return {
    fault,
    killed,
    from,
    to: failover?.to ?? from,
    failedOver: failover !== undefined && failover.to !== from,
    outageMs: client.longestOutageMs,
    zooKeeperOutageMs: client.ensembleOutageMs ?? 0,
    times: failover?.times,
    acknowledged: client.acknowledged,
    missing: client.lost,
    conflicts: result.violations.map(({ message }) => message),
  };
}

/**
 * A JournalNode that was away takes part again only from the next segment on: until then the quorum can lose no other.
 * Rolls the edit log, as an operator does (`hdfs dfsadmin -rollEdits`), until these have what is written now.
 */
export async function rejoinQuorum(arena: Arena, ids: readonly string[], user: string, limitMs: number): Promise<void> {
  const nodes = mappedRoles(arena.map).filter(({ id, kind }) => kind === 'journalnode' && ids.includes(id));
  if (nodes.length === 0) return;
  const client = new FailoverProxyShell(arena.client('client-check'), nameNodesOf(arena.map), {
    ...HADOOP_CLIENT,
    user,
  });
  const untilMs = arena.clock.nowMs() + limitMs;
  try {
    const written = (await client.call('rollEdits', {})).response.newSegmentTxId;
    for (;;) {
      const found = rolesOf(await arena.observe()).filter((role) => nodes.some(({ id }) => id === role.id));
      if (found.every(({ txid }) => txid !== undefined && BigInt(txid) >= written)) return;
      if (arena.clock.nowMs() > untilMs)
        throw new LabError('NOT_READY', `${ids.join(', ')} did not rejoin the quorum within ${limitMs / 1000} s`, {
          remedy: "Check the JournalNode's log with `halab logs`.",
        });
      await pause(arena, 50);
    }
  } finally {
    client.close();
  }
}
