/** A readiness verdict in Prometheus's text format. Labels hold only names and ids, so the set of series is bounded. */
import { rolesOf, type ClusterState } from '../observe/cluster-state.js';
import type { Readiness, ReadinessVerdict } from './readiness.js';
import { decidingLinks } from './text.js';

type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];

const VERDICTS: readonly ReadinessVerdict[] = ['ready', 'at-risk', 'not-ready', 'unknown'];
const HA_STATES = ['active', 'standby', 'observer'];

const escapeLabel = (value: string): string => value.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n');

export function prometheusText(cluster: string, state: ClusterState, readiness: Readiness): string {
  const gauge = (name: string, help: string, samples: readonly Sample[]): readonly string[] => {
    // A series may appear only once, so samples with equal labels are added up.
    const series = new Map<string, number>();
    for (const [labels, value] of samples) {
      const pairs = Object.entries({ cluster, ...labels }).map(([key, text]) => `${key}="${escapeLabel(text)}"`);
      const key = `halab_${name}{${pairs.join(',')}}`;
      series.set(key, (series.get(key) ?? 0) + value);
    }
    const lines = [...series].map(([key, value]) => `${key} ${value}`);
    return [`# HELP halab_${name} ${help}`, `# TYPE halab_${name} gauge`, ...lines];
  };
  const roles = rolesOf(state);
  return [
    ...gauge(
      'readiness_verdict',
      'Whether a failover would work: 1 for the current verdict, 0 for the others.',
      VERDICTS.map((verdict) => [{ verdict }, Number(verdict === readiness.verdict)]),
    ),
    ...gauge(
      'readiness_findings',
      'Number of findings with this id.',
      readiness.findings.map(({ nameservice, id, severity }) => [{ nameservice, id, severity }, 1]),
    ),
    ...gauge(
      'readiness_unverified',
      'Number of conditions with this id that could be neither confirmed nor ruled out.',
      readiness.unverified.map(({ nameservice, id, decisive }) => [{ nameservice, id, decisive: String(decisive) }, 1]),
    ),
    ...gauge(
      'readiness_unseen_links',
      'The links that were not seen. Present only if nothing else makes the verdict unknown.',
      decidingLinks(readiness).map(({ nameservice, id, link = '' }) => [{ nameservice, id, link }, 1]),
    ),
    ...gauge(
      'role_up',
      'Whether the state of the daemon could be read.',
      roles.map(({ id, kind, host, answers }) => [{ role: id, kind, host }, Number(answers)]),
    ),
    ...gauge(
      'namenode_state',
      'The HA state that the NameNode reports: 1 for the current one, 0 for the others.',
      roles
        .filter(({ kind }) => kind === 'namenode')
        .flatMap(({ id, answers, haState }) =>
          HA_STATES.map(
            (each): Sample => [{ role: id, state: each }, Number(answers && haState?.toLowerCase() === each)],
          ),
        ),
    ),
    ...gauge('check_timestamp_seconds', 'When the cluster was observed.', [[{}, state.observedAtMs / 1000]]),
  ].join('\n');
}
