/** The KDC and the keytabs of a Kerberized lab. */
import type { Cluster } from './cluster.js';
import { CLIENTS, keytabProblems, newLink } from './infrastructure.js';
import { concernOf, hasFailed, having, riskOf, unusable, type Concern } from './problem.js';

export function kerberosConcerns(cluster: Cluster): readonly Concern[] {
  const [kdc] = cluster.ofKind('kdc');
  if (kdc === undefined) return [];
  const daemons = cluster.roles.filter(({ kind }) => kind !== 'kdc' && kind !== 'zookeeper');
  const process = cluster.needs.running(kdc).obstacles;
  const problems = process.length > 0 ? process : [CLIENTS, ...daemons].flatMap((peer) => newLink(cluster, peer, kdc));
  const stale = daemons.flatMap((role) => keytabProblems(cluster, role));
  return [
    ...riskOf('kdc-unavailable', problems, unusable(problems).length === 0 ? {} : { title: 'no KDC' }),
    // Before it serves, a standby reads the last edits over HTTP, with a separate ticket for each JournalNode.
    ...concernOf('kdc-unavailable', having(unusable(problems), { level: 'unknown' }), { doubt: 'no new tickets' }),
    ...concernOf('stale-keytab', stale, {
      title: 'new tickets are rejected',
      limit: stale.some(hasFailed) ? undefined : 'degraded',
      blocksWrites: cluster.actives.some((active) => keytabProblems(cluster, active).length > 0),
    }),
  ];
}
