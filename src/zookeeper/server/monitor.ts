/**
 * What `mntr` and the AdminServer's monitor tell of a server, row by row. Mirrors ZooKeeperServer.dumpMonitorValues,
 * and the way in which DefaultMetricsProvider shows metrics; where Prometheus has them, they are called as there.
 */
import type { ServerView } from './four-letter-words.js';
import { metrics, quotaMetrics, summaries, trafficSummaries, type Summary } from './metrics.js';
import { prometheusRows } from './prometheus.js';
import { averageText } from './stats.js';

type Row = readonly [name: string, value: string];

/** What is no number: the version, and what the server is. */
export function stateRows(view: ServerView, version: string): readonly Row[] {
  const doing = { leader: 'leading', follower: 'following', observer: 'observing' } as const;
  const { mode } = view;
  return [
    ['version', version],
    ['server_state', mode],
    ...(mode === 'leader' || mode === 'follower' || mode === 'observer'
      ? [['peer_state', `${doing[mode]} - broadcast`] as const]
      : []),
  ];
}

/** Each number as Java writes it. */
export function numberRows(view: ServerView): readonly Row[] {
  const { mode, config, status } = view;
  // From whom an observer learns is no metric, but shown with them.
  const master: Row[] =
    mode === 'observer' && status.leader !== undefined ? [['observer_master_id', String(status.leader)]] : [];
  return [...master, ...(config.metrics === undefined ? plainRows(view) : prometheusRows(view))];
}

/** For who knows no labels: `app_quota_count_usage_per_namespace`. */
function plainRows(view: ServerView): readonly Row[] {
  return [
    ...metrics(view).map(
      ({ name, value, isFraction }): Row => [name, isFraction === true ? averageText(value) : String(value)],
    ),
    ...quotaMetrics(view).flatMap(({ name, of }) =>
      of.map(([namespace, value]): Row => [`${namespace}_${name}`, String(value)]),
    ),
    ...summaries(view).flatMap((summary) => summaryRows(summary)),
    ...trafficSummaries(view).flatMap((set) =>
      [...set.of].flatMap(([namespace, of]) => summaryRows({ name: `${namespace}_${set.name}`, of })),
    ),
  ];
}

function summaryRows({ name, of, isAdvanced }: Summary): readonly Row[] {
  const parts = isAdvanced === true ? ([50, 95, 99, 99.9] as const) : [];
  return [
    [`avg_${name}`, averageText(of.average)],
    [`min_${name}`, String(of.min)],
    [`max_${name}`, String(of.max)],
    [`cnt_${name}`, String(of.count)],
    [`sum_${name}`, String(of.sum)],
    ...parts.map((part): Row => [`p${String(part).replace('.', '')}_${name}`, String(of.quantile(part / 100) || 0)]),
  ];
}
