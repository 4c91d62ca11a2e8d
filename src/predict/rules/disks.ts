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
            'A reboot empties /tmp, and many systems remove there what is ten days old. The NameNode "is not ' +
            'formatted" then, DataNodes come back empty, ZooKeeper has forgotten who was active.',
          where: found,
          remedy: 'name directories on disks that last, and move the data there while it is still whole',
        },
      ];
    },
  },
  {
    id: 'few-datanodes',
    severity: 'note',
    look: ({ conf, dir }) => {
      const workers = readWorkers(dir);
      const replication = conf.getInt(REPLICATION);
      const count = workers?.hosts.length ?? 0;
      if (workers === undefined || count === 0 || count > replication) return [];
      const where = [
        hadoopWhere(conf, REPLICATION),
        { key: 'workers', value: workers.hosts.join(' '), file: workers.file, line: 1 },
      ];
      if (count < replication)
        return [
          {
            title: `${count} workers for a replication factor of ${replication}: every block stays under-replicated`,
            why: 'Reports and alarms tell of all blocks at all times; nobody sees the one that is really in danger.',
            where,
            remedy: `set ${REPLICATION} to ${count}, and hdfs dfs -setrep -R ${count} / for the files that are there`,
          },
        ];
      const isLenient = conf.getBoolean(`${REPLACE}.best-effort`) || !conf.getBoolean(`${REPLACE}.enable`);
      if (replication < 3 || isLenient) return [];
      return [
        {
          title: `of ${count} DataNodes none is spare to replace a failed one`,
          why:
            'A file that was flushed or appended to, such as a log of HBase, breaks off with its writer: "Failed to ' +
            'replace a bad datanode on the existing pipeline".',
          where: [...where, hadoopWhere(conf, `${REPLACE}.best-effort`)],
          remedy: `add a DataNode, or set ${REPLACE}.best-effort to true for clients`,
        },
      ];
    },
  },
];
