/**
 * How many bytes are read and written below each child of the root, for the metrics `read_per_namespace` and
 * `write_per_namespace`. Mirrors updateReadStat and updateWriteStat of org.apache.zookeeper.server.DataTree.
 */
import { Distribution } from '../latency.js';
import { namespaceOf } from './quota.js';

/** What is counted is never forgotten, so there is an end to it. Apache's server has none. */
const MOST_NAMESPACES = 1000;
const LONGEST_NAME = 255;
/** A Stat as a client gets it. */
const CLIENT_STAT_BYTES = 68;

export class Traffic {
  readonly reads = new Map<string, Distribution>();
  readonly writes = new Map<string, Distribution>();

  /** `bytes`: of the data, or of the children's names. */
  read(path: string, bytes: number): void {
    count(this.reads, path, bytes + CLIENT_STAT_BYTES);
  }

  written(path: string, bytes: number): void {
    count(this.writes, path, bytes);
  }
}

function count(all: Map<string, Distribution>, path: string, bytes: number): void {
  const name = namespaceOf(path);
  let counted = all.get(name);
  if (counted === undefined) {
    if (name === '' || name.length > LONGEST_NAME || all.size >= MOST_NAMESPACES) return;
    // A copy: a slice would keep the whole path alive.
    all.set(Buffer.from(name).toString(), (counted = new Distribution()));
  }
  counted.add(path.length + bytes);
}
