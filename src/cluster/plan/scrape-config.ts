/** The Prometheus configuration that scrapes a lab. It lists only the roles that serve metrics. */
import { stringify } from 'yaml';
import { DAEMON_NAMES } from '../../base/cluster-map.js';
import { hostPortText } from '../../base/host-port.js';
import { zooFileFor } from '../../config/ensemble.js';
import { YAML_OUTPUT } from '../../config/yaml.js';
import { metricsOf } from '../../config/zookeeper/web-faces.js';
import type { Described } from './draft.js';
import type { Lab, PlannedHost, PlannedRole } from './plan.js';
import { shifted } from './port-shift.js';
import { traitsOf } from './runtime-traits.js';

export const SCRAPE_FILE = 'prometheus.yml';

/** A job is named after its kind of role. A ZKFC has no HTTP server. */
const PATHS = { namenode: '/prom', journalnode: '/prom', datanode: '/prom', zookeeper: '/metrics' } as const;
type Job = keyof typeof PATHS;
const JOBS = Object.keys(PATHS) as readonly Job[];

const ENDPOINT_KEY = 'hadoop.prometheus.endpoint.enabled';
const PROVIDER = 'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';

/** The port of a role's metrics, or the reason why it serves none. */
function portOf(role: PlannedRole, host: PlannedHost, { cluster, ensemble }: Described): number | string {
  if (role.kind !== 'zookeeper') {
    const isEnabled = cluster.conf.get(ENDPOINT_KEY)?.toLowerCase() === 'true';
    return isEnabled ? (role.httpPort ?? 'they have no HTTP port') : `set ${ENDPOINT_KEY}=true`;
  }
  if (!traitsOf(role).hasMetricsProvider) return "a lab runs Apache's servers without a metrics provider";
  const zoo = zooFileFor(ensemble, host.name);
  const metrics = zoo && metricsOf(zoo);
  return metrics === undefined ? `set ${PROVIDER}` : shifted(metrics.endpoint.port, host.portShift);
}

interface Target {
  readonly role: PlannedRole;
  readonly host: PlannedHost;
  readonly port: number | string;
}

function targetsOf(job: Job, { plan }: Lab, described: Described): readonly Target[] {
  return plan.hosts.flatMap((host) =>
    host.roles.filter(({ kind }) => kind === job).map((role) => ({ role, host, port: portOf(role, host, described) })),
  );
}

export function scrapeConfig(lab: Lab, described: Described): string {
  const { name: cluster, nameservice } = lab.plan;
  const jobs = JOBS.flatMap((job) => {
    const targets = targetsOf(job, lab, described).flatMap(({ role, host, port }) => {
      if (typeof port === 'string') return [];
      const service = job === 'namenode' && { nameservice: role.nameservices?.[0] ?? nameservice };
      return { targets: [hostPortText(host.address, port)], labels: { cluster, ...service, instance: role.id } };
    });
    if (targets.length === 0) return [];
    // This label changes with every edit, and would start a new series for each metric of the namesystem.
    const relabel = job === 'namenode' && {
      metric_relabel_configs: [{ action: 'labeldrop', regex: 'totalsynctimes' }],
    };
    return { job_name: job, metrics_path: PATHS[job], static_configs: targets, ...relabel };
  });
  const global = { scrape_interval: '5s', evaluation_interval: '5s' };
  return stringify({ global, rule_files: ['*.rules.yml'], scrape_configs: jobs }, YAML_OUTPUT);
}

/** One sentence for each reason why roles are missing from the configuration. */
export function unscrapedLines(lab: Lab, described: Described): readonly string[] {
  const missing = JOBS.flatMap((job) => targetsOf(job, lab, described)).filter(({ port }) => typeof port === 'string');
  return [...new Set(missing.map(({ port }) => port))].map((reason) => {
    const kinds = missing.flatMap(({ role, port }) => (port === reason ? `${DAEMON_NAMES[role.kind]}s` : []));
    return `${SCRAPE_FILE} leaves out ${[...new Set(kinds)].join(', ')} without metrics: ${reason}`;
  });
}
