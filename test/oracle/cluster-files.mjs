/** Writes the files of any drawn cluster: a production cluster, or the default one with other counts and settings. */
import { writeFileSync } from 'node:fs';
import { writeClusterFiles } from '../../dist/cluster/cluster-files.js';
import { topologyYaml } from '../../dist/config/topology.js';
import { writeProduction } from './production/files.mjs';

/** Returns the path that a user would give to halab. `zoo` has further lines of the default cluster's zoo.cfg. */
export function writeShape(shape, dir, { name, zoo }) {
  if (shape.vendor !== undefined) return writeProduction(shape, dir);
  const { profile, zookeepers, journalNodes, nameNodes, dataNodes = 0, dedicated, settings } = shape;
  const offset = dedicated ? Math.max(zookeepers, journalNodes, dataNodes) : 0;
  const hosts = Array.from(
    { length: Math.max(zookeepers, journalNodes, dataNodes, offset + nameNodes) },
    (_, index) => ({
      name: `m${index + 1}`,
      roles: [
        ...(index < zookeepers ? ['zookeeper'] : []),
        ...(index < journalNodes ? ['journalnode'] : []),
        ...(index >= offset && index < offset + nameNodes ? ['namenode', 'zkfc'] : []),
        ...(index < dataNodes ? ['datanode'] : []),
      ],
    }),
  );
  const addresses = hosts.slice(offset, offset + nameNodes).flatMap((host, index) => [
    [`dfs.namenode.rpc-address.hdfs-cluster.nn${index + 1}`, `${host.name}:9000`],
    [`dfs.namenode.http-address.hdfs-cluster.nn${index + 1}`, `${host.name}:50070`],
  ]);
  const topology = { kind: 'counted', zookeepers, journalNodes, nameNodes };
  const overrides = { hadoop: [...addresses, ...Object.entries(settings)], zoo, unset: [] };
  const file = writeClusterFiles({ name, file: name, profile, topology, overrides }, dir);
  writeFileSync(file, topologyYaml(name, hosts));
  return file;
}
