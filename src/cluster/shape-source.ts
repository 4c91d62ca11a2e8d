/** Expresses a shape as the topology and the overrides that cluster-files.ts writes. */
import { LabError } from '../base/errors.js';
import { locateTopology } from '../config/topology.js';
import { topologyPathOf, type ClusterSource, type ClusterTopology } from './cluster-files.js';
import { NAMESERVICE } from './counted.js';
import { bundledPath } from './plan/bundled.js';
import { changesCounts, type Settings, type Shape } from './plan/shape.js';
import type { Keys } from './site-copy.js';

/** The default cluster. */
export const DEFAULT_COUNTS = { zookeepers: 3, journalNodes: 3, nameNodes: 2, dataNodes: 3, observers: 0 } as const;

/** Each is a process of its own. A topology's `datanodes` key runs many DataNodes in one. */
const RANGES = [
  ['nameNodes', 'NameNodes', 2, 9],
  ['dataNodes', 'DataNodes', 0, 32],
  ['observers', 'observers', 0, 9],
] as const;

const AUTOMATIC_FAILOVER = 'dfs.ha.automatic-failover.enabled';

const OBSERVER_READS: Keys = [
  ['dfs.namenode.state.context.enabled', 'true'],
  ['dfs.ha.tail-edits.in-progress', 'true'],
  ['dfs.ha.tail-edits.period', '100ms'],
  [
    `dfs.client.failover.proxy.provider.${NAMESERVICE}`,
    'org.apache.hadoop.hdfs.server.namenode.ha.ObserverReadProxyProvider',
  ],
];

const pairs = (settings: Settings = {}): Keys => Object.entries(settings).map(([key, value]) => [key, String(value)]);

/** Whether a topology file or directory is configs/book or configs/fast, of any installation. */
export function isDefaultCluster(path: string): boolean {
  const located = locateTopology(path);
  return located.kind === 'file' && /^configs\/(book|fast)\//.test(bundledPath(located.file) ?? '');
}

/** `source` in this shape. The shape's settings override everything else. Throws LabError `USAGE`. */
export function withShape<Source extends ClusterSource>(source: Source, shape: Shape): Source {
  const { dataNodes = DEFAULT_COUNTS.dataNodes, nameNodes, observers, manualFailover = false } = shape;
  checkRanges(shape);
  // The user's files keep their NameNodes and their settings.
  const marksObservers = observers !== undefined && !isDefaultCluster(topologyPathOf(source));
  const counts = { nameNodes, dataNodes: shape.dataNodes, observers: marksObservers ? 0 : (observers ?? 0) };
  const { hadoop, zoo, unset } = source.overrides;
  const implied: Keys = [
    ...(dataNodes > 0 && dataNodes < DEFAULT_COUNTS.dataNodes ? [['dfs.replication', `${dataNodes}`] as const] : []),
    ...(counts.observers > 0 ? OBSERVER_READS : []),
    ...(manualFailover ? [[AUTOMATIC_FAILOVER, 'false'] as const] : []),
  ];
  return {
    ...source,
    topology: changesCounts(counts) ? counted(source, counts) : source.topology,
    ...(marksObservers && { observers }),
    overrides: {
      hadoop: [...hadoop, ...implied, ...pairs(shape.config)],
      zoo: [...zoo, ...pairs(shape.zoo)],
      unset: manualFailover ? [...unset, `${AUTOMATIC_FAILOVER}.*`] : unset,
    },
    setKeys: Object.keys({ ...shape.config, ...shape.zoo }),
    ...(manualFailover && { withoutZkfcs: true }),
  };
}

function checkRanges(shape: Shape): void {
  for (const [option, what, least, most] of RANGES) {
    const given = shape[option] ?? least;
    if (!Number.isInteger(given) || given < least || given > most)
      throw new LabError('USAGE', `The number of ${what} must be from ${least} to ${most}, not ${given}.`, {
        remedy: 'For another number, write a topology file: lab/guide/configuration.md#topology-files.',
      });
  }
}

function counted(source: ClusterSource, shape: Shape): ClusterTopology {
  const path = topologyPathOf(source);
  if (!isDefaultCluster(path))
    throw new LabError(
      'USAGE',
      `The numbers of NameNodes and DataNodes can be set only for the default cluster, and not for ${path}.`,
      {
        remedy:
          'Leave out the topology, or change its files: dfs.ha.namenodes lists the NameNodes, and the workers ' +
          'file or topology.yaml the DataNodes.',
      },
    );
  const base = source.topology.kind === 'counted' ? { dataNodes: 0, ...source.topology } : DEFAULT_COUNTS;
  const { nameNodes = base.nameNodes, dataNodes = base.dataNodes, observers = 0 } = shape;
  return { ...base, kind: 'counted', nameNodes: nameNodes + observers, dataNodes, observers };
}
