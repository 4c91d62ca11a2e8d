/** Reads the user's configuration for a rehearsal, without running any of its scripts. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { noNameservice } from '../../base/cluster-map.js';
import { type ClusterSource, writeClusterFiles } from '../../cluster/cluster-files.js';
import { bookTopology } from '../../cluster/plan/default-topology.js';
import { type Drafted, draftPlan } from '../../cluster/plan/draft.js';
import { fetchForRoles } from '../../cluster/upgrade/releases.js';
import { hostRoot } from '../../cluster/state/state-dir.js';
import { OVERLAYS } from '../../config/profile.js';
import type { RunbookFile } from '../file.js';
import { AUTOMATIC_FAILOVER, checkFit, Site } from './site.js';
import { releasesFor } from './upgrade/releases.js';
import { replacedLines } from '../../base/replaced-keys.js';
import { replacedByProfile } from '../../cluster/replaced-by-profile.js';

/** The waits that take the values of the fast profile, unless the files set them. None of them detects a failure. */
const SHORTENED = [
  'ha.health-monitor.check-interval.ms',
  'ha.health-monitor.connect-retry-interval.ms',
  'ha.health-monitor.sleep-after-disconnect.ms',
  'ipc.client.connect.retry.interval',
  'dfs.client.failover.sleep.base.millis',
  'dfs.client.failover.sleep.max.millis',
  'dfs.ha.tail-edits.period',
  'dfs.heartbeat.interval',
  'dfs.namenode.safemode.extension',
];

const WITHOUT_BLOCKS: readonly [string, string][] = [
  ['dfs.namenode.safemode.threshold-pct', '0'],
  ['dfs.namenode.safemode.min.datanodes', '1'],
];

const PROXY_PROVIDER = 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider';

interface SiteOptions {
  readonly topology?: string | undefined;
  readonly nameservice?: string | undefined;
  readonly hadoop?: string | undefined;
  readonly to?: string | undefined;
  readonly dir?: string | undefined;
  readonly env: NodeJS.ProcessEnv;
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((text: string) => void) | undefined;
  readonly onWarning?: ((text: string) => void) | undefined;
}

interface ReadSite extends Pick<Drafted, 'runtimes'> {
  readonly site: Site;
  /** What the lab's copy is written from. */
  readonly source: ClusterSource;
}

/**
 * Also fetches both releases of an upgrade. Rejects LabError of the configuration or the releases, or `UNSUPPORTED` if
 * the runbook does not fit the configuration.
 */
export async function readSite(file: RunbookFile, options: SiteOptions): Promise<ReadSite> {
  const { topology, nameservice, dir, env, onWarning } = options;
  const warn = (text: string): void => onWarning?.(`warning: ${text}`);
  const path = topology === undefined ? bookTopology() : resolve(topology);
  const whole = await draftPlan(path, { env });
  const { cluster, draft, runtimes } = whole;
  const keys = Object.entries(OVERLAYS.fast.hadoop).filter(
    ([key]) => SHORTENED.includes(key) && cluster.conf.sourceOf(key) === 'default',
  );
  for (const line of replacedLines(draft.profile, replacedByProfile(draft.profile, { topology: path }))) warn(line);
  const source = (): ClusterSource => ({
    name: file.runbook.id,
    file: file.file,
    profile: draft.profile,
    topology: { kind: 'named', name: path },
    overrides: { hadoop: [...keys], zoo: [], unset: [] },
  });
  if (nameservice !== undefined) {
    const ids = cluster.nameservices.map(({ id }) => id);
    if (!ids.includes(nameservice)) throw noNameservice(nameservice, ids.join(', '));
  }
  const releases = releasesFor(file, options.hadoop ?? runtimes?.hadoop, options.to);
  const hasMetadata = dir !== undefined && draft.hosts.some(({ name }) => existsSync(hostRoot(resolve(dir), name)));
  const upgrade = releases && { ...releases, hasMetadata };
  if (upgrade?.hasMetadata) {
    warn('the lab has no blocks for your metadata, so safe mode does not wait for blocks, and none counts as missing');
    keys.push(...WITHOUT_BLOCKS);
  }
  let site = new Site(whole, nameservice, draft.observers, upgrade);
  const changesFailover = file.scenario.plan[AUTOMATIC_FAILOVER] !== undefined;
  if (nameservice !== undefined && site.isFederated && (changesFailover || site.sharingRole !== undefined)) {
    warn(`${nameservice} runs alone, so the rehearsal does not show what the runbook does to other nameservices`);
    keys.push(['dfs.internal.nameservices', nameservice]);
    site = new Site(await draftWithoutTopology(source(), env), nameservice, draft.observers, upgrade);
  }
  checkFit(file, site, topology ?? 'the default cluster', nameservice);
  const provider = `dfs.client.failover.proxy.provider.${site.service.id}`;
  if (!cluster.conf.get(provider)) {
    warn(`${provider} is not set. The rehearsal sets it, because commands that use hdfs://$NAMESERVICE need it`);
    keys.push([provider, PROXY_PROVIDER]);
  }
  const ofRoles = Object.keys(runtimes ?? {}).filter((key) => key !== 'hadoop' && key !== 'zookeeper');
  if (ofRoles.length > 0) warn(`a rehearsal ignores the runtimes of ${ofRoles.join(', ')}`);
  const progress = { notice: options.onProgress, signal: options.signal };
  if (releases) await fetchForRoles({ env }, site.roles('namenode'), [releases.from, releases.to], progress);
  return { site, source: source(), runtimes };
}

/** A topology file also lists the roles of the nameservices that do not run. */
async function draftWithoutTopology(source: ClusterSource, env: NodeJS.ProcessEnv): Promise<Drafted> {
  const copy = mkdtempSync(join(tmpdir(), 'halab-runbook-'));
  try {
    writeClusterFiles(source, copy);
    rmSync(join(copy, 'topology.yaml'), { force: true });
    return await draftPlan(copy, { env });
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}
