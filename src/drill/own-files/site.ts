/** Site is what the rules of this folder compare between the cluster that a drill was written for and the user's. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mappedRoles, seenBy, type ClusterMap } from '../../base/cluster-map.js';
import { writeClusterFiles, type ClusterSource } from '../../cluster/cluster-files.js';
import { draftPlan } from '../../cluster/plan/draft.js';
import { mapOfPlan, nameNodesOfPlan, observersOfPlan } from '../../cluster/plan/plan.js';
import { zooFileFor } from '../../config/ensemble.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import { getSuffixed } from '../../config/hadoop/nameservice.js';
import { OVERLAYS } from '../../config/profile.js';
import { FAILOVER_TIMERS } from '../../config/timer-allowance.js';

export const FENCING = 'dfs.ha.fencing.methods';

export interface Site {
  readonly map: ClusterMap;
  readonly conf: Configuration;
  /** The keys that the files set. */
  readonly keys: readonly string[];
  /** The number of NameNodes that are not observers. */
  readonly electable: number;
  /** The fencing methods of each NameNode, without repetitions. */
  readonly fencing: readonly string[];
  /** The values of the timers. They are comparable between sites. */
  readonly timers: readonly (string | undefined)[];
}

/** The number of roles of this kind; 0 if the word is not a kind. */
export const countOf = ({ map }: Site, kind: string | undefined): number =>
  mappedRoles(map).reduce((sum, role) => sum + (role.kind === kind ? (role.count ?? 1) : 0), 0);

/** It runs none of the user's scripts. Rejects LabError if the files are invalid or have several nameservices. */
export async function readSite(source: ClusterSource, env: NodeJS.ProcessEnv | undefined): Promise<Site> {
  const files = mkdtempSync(join(tmpdir(), 'halab-drill-'));
  try {
    const { draft, cluster, ensemble } = await draftPlan(writeClusterFiles(source, files), {
      env,
      omitsWarnings: true,
    });
    const { conf } = cluster;
    const hosts = draft.hosts.map((host) => ({ ...host, address: host.name, portShift: 0 }));
    const map = seenBy(mapOfPlan({ ...draft, hosts }));
    const nameNodes = nameNodesOfPlan(draft);
    const fencing = nameNodes.map(({ nameNodeId }) => getSuffixed(conf, FENCING, map.nameservice, nameNodeId) ?? '');
    const zoo = zooFileFor(ensemble, ensemble.servers[0]?.host ?? '');
    return {
      map,
      conf,
      keys: [...conf.settings().keys()],
      electable: nameNodes.length - observersOfPlan(draft).length,
      fencing: [...new Set(fencing.map((methods) => methods.replace(/shell\((\/usr)?\/bin\//g, 'shell(')))],
      timers: [
        ...[...Object.keys(OVERLAYS.fast.hadoop), ...FAILOVER_TIMERS].map((key) => conf.get(key)),
        ...Object.keys(OVERLAYS.fast.zoo).map((key) => zoo?.properties.get(key)?.value),
      ],
    };
  } finally {
    rmSync(files, { recursive: true, force: true });
  }
}
