/** Rules about the data itself: whether it lasts where it lies, and whether there are enough DataNodes for it. */
import { readWorkers } from '../../config/hadoop/workers.js';
import type { Rule } from '../finding.js';
import { hadoopWhere, zooWhere } from '../subject.js';

/** Also within a list, behind `file://` and behind the type of a storage. */
const TEMPORARY = /(^|[^\w.-])\/(var\/)?tmp(\/|,|\s|$)/;

const REPLICATION = 'dfs.replication';
const REPLACE = 'dfs.client.block.write.replace-datanode-on-failure';

export const DISK_RULES: readonly Rule[] = [
  {
    id: 'data-in-tmp',
    severity: 'warning',
    look: ({ conf, zoo }) => {
      const masters = ['dfs.namenode.name.dir', 'dfs.journalnode.edits.dir'].map((key) => hadoopWhere(conf, key));
      const data = hadoopWhere(conf, 'dfs.datanode.data.dir');
      // Defaults lie there, too. But a client's files name none, and a NameNode's own need not name a DataNode's.
      const isMasters = masters.some(({ file }) => file !== undefined);
      const found = [
        ...(isMasters ? masters : []),
        ...(data.file === undefined ? [] : [data]),
        ...zoo.flatMap(({ file }) => ['dataDir', 'dataLogDir'].map((key) => zooWhere(file, key))),
      ].filter(({ value }) => TEMPORARY.test(value ?? ''));
      if (found.length === 0) return [];
      return [
        {
          title: `data is stored in /tmp: ${[...new Set(found.map(({ key }) => key))].join(', ')}`,
          why:
            'A reboot empties /tmp, and many systems delete files there after ten days. The NameNode then reports ' +
            'that it "is not formatted", DataNodes restart empty, and ZooKeeper loses its record of the active ' +
            'NameNode.',
          where: found,
          remedy: 'stop each daemon, copy its data to a persistent disk, and configure that directory before it starts',
        },
      ];
    },
  },
  {
    id: 'few-datanodes',
    severity: 'note',
    look: ({ conf, dir, services }) => {
      const workers = readWorkers(dir);
      const replication = conf.getInt(REPLICATION);
      const count = workers?.hosts.length ?? 0;
      if (workers === undefined || count === 0 || count > replication) return [];
      // Hadoop ships a workers file that says localhost, and only the start and stop scripts read it.
      const hosts = new Set(services.flatMap(({ nameNodes }) => nameNodes.map(({ rpc }) => rpc.host)));
      if (workers.hosts.join() === 'localhost' && hosts.size > 1) return [];
      const where = [
        hadoopWhere(conf, REPLICATION),
        { key: 'workers', value: workers.hosts.join(' '), file: workers.file, line: 1 },
      ];
      if (count < replication)
        return [
          {
            title: `${count} workers for a replication factor of ${replication}: every block stays under-replicated`,
            why: 'Reports and alerts always list every block, which hides the blocks that are really at risk.',
            where,
            remedy: `add DataNodes until there are ${replication}, unless the workers file is incomplete`,
          },
        ];
      const isLenient = conf.getBoolean(`${REPLACE}.best-effort`) || !conf.getBoolean(`${REPLACE}.enable`);
      if (replication < 3 || isLenient) return [];
      return [
        {
          title: `with ${count} DataNodes, there is no spare to replace a failed one`,
          why:
            'Writing a file that was flushed or appended to, such as an HBase WAL, fails with "Failed to replace a ' +
            'bad datanode on the existing pipeline".',
          where: [...where, hadoopWhere(conf, `${REPLACE}.best-effort`)],
          remedy: `add a DataNode, or set ${REPLACE}.best-effort to true for clients`,
        },
      ];
    },
  },
];
