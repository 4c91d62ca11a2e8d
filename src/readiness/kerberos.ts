/** The KDC and the keytabs of a Kerberized lab. */
import type { Cluster } from './cluster.js';
import { CLIENTS, keytabProblem, linkProblem, processProblem } from './infrastructure.js';
import { concernOf, isUsable, problemsText, riskOf, unverified, worstOf, type Concern } from './problem.js';

export function kerberosConcerns(cluster: Cluster): readonly Concern[] {
  const [kdc] = cluster.ofKind('kdc');
  if (kdc === undefined) return [];
  const daemons = cluster.roles.filter(({ kind }) => kind !== 'kdc' && kind !== 'zookeeper');
  const links = [CLIENTS, ...daemons].map((peer) => linkProblem(cluster, peer, kdc, { isNew: true }));
  const stale = daemons.map((role) => keytabProblem(cluster, role));
  const failsClients = stale.some((problem) => problem?.level === 'failed');
  const blocksWrites = cluster.actives.some((active) => keytabProblem(cluster, active) !== undefined);
  const problem = processProblem(cluster, kdc) ?? worstOf(...links);
  // Before it serves, a standby reads the last edits over HTTP, with a separate ticket for each JournalNode.
  const summary = `no new tickets (${problemsText(problem ? [problem] : [])})`;
  const doubt = unverified('kdc-unavailable', 'unknown', summary);
  return [
    ...riskOf('kdc-unavailable', [problem], isUsable(problem) ? {} : { title: 'no KDC' }),
    ...(isUsable(problem) ? [] : [doubt]),
    ...concernOf('stale-keytab', stale, {
      title: 'new tickets are rejected',
      level: failsClients ? 'failed' : 'degraded',
      blocksWrites,
    }),
  ];
}
