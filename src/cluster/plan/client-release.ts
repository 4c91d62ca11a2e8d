/**
 * The release whose client defaults the lab's `hdfs` uses. They decide how a script gets through a failover: from 3.4,
 * a client gives up on a frozen NameNode after two minutes, and before that, it waits without a limit.
 */
import { RELEASE_DEFAULTS } from '../../config/hadoop/gen/release-defaults.js';
import type { ReleaseDefaults } from '../../config/hadoop/load.js';
import { containerOfHost } from './containers.js';
import { nameNodesOfPlan, type Plan } from './plan.js';
import { hadoopVersionOf, lineOf } from './releases.js';

const BY_LINE = new Map(Object.entries(RELEASE_DEFAULTS).map(([version, defaults]) => [lineOf(version), defaults]));

/** The last match counts, because a tag can begin with the image's own version: `hadoop-base:2.0.0-hadoop3.2.1`. */
const IMAGE_VERSION = /^.*(?:hadoop|hdfs)(?:[_-](?:ha|base|namenode))?[:_-]?v?(\d+\.\d+)[^/]*$/i;

/** A minor release, such as 3.4: that of Apache's NameNode, or else of its image. Undefined for 3.3, or if unknown. */
export function clientReleaseOf(plan: Plan): string | undefined {
  const host = nameNodesOfPlan(plan)[0]?.host ?? '';
  const image = plan.compose && containerOfHost(plan, host)?.service?.image;
  const line = lineOf(hadoopVersionOf(plan) ?? IMAGE_VERSION.exec(image ?? '')?.[1] ?? '');
  return BY_LINE.has(line) ? line : undefined;
}

/** Only those of the RPC client. With 3.4's random order of NameNodes, a drill would not be repeatable. */
export function clientDefaultsOf(line: string): ReleaseDefaults {
  const all = Object.entries(BY_LINE.get(line)?.core ?? {});
  return { core: Object.fromEntries(all.filter(([key]) => key.startsWith('ipc.client.'))), hdfs: {} };
}
