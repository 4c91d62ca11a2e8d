/** Rules about the data itself: whether it lasts where it lies, and whether there are enough DataNodes for it. */
import { THE_LAB } from '../../config/hadoop/for-lab.js';
import { isFromImage } from '../../config/hadoop/image-defaults.js';
import { readWorkers } from '../../config/hadoop/workers.js';
import type { Rule, Said, Where } from '../finding.js';
import { hadoopWhere, zooWhere } from '../subject.js';

/** Also within a list, behind `file://` and behind the type of a storage. */
const TEMPORARY = /(^|[^\w.-])\/(var\/)?tmp(\/|,|\s|$)/;

const NAME_DIR = 'dfs.namenode.name.dir';
const JOURNAL_DIR = 'dfs.journalnode.edits.dir';
const REPLICATION = 'dfs.replication';
const REPLACE = 'dfs.client.block.write.replace-datanode-on-failure';

export const DISK_RULES: readonly Rule[] = [
  {
    id: 'data-in-tmp',
    severity: 'warning',
    condition: 'data-in-tmp',
    look: ({ conf, zoo, services, roles: { nameNodes, journalNode } }) => {
      const inTmp = (key: string, paths: readonly string[]) =>
        paths.some((path) => TEMPORARY.test(path)) ? [hadoopWhere(conf, key)] : [];
      // Defaults lie there, too. But a client's files have no journal, and a NameNode's need not name a DataNode's.
      const servers = services.filter(({ journalKey }) => conf.sourceOf(journalKey) !== THE_LAB);
      const metadata = nameNodes
        .filter(({ nameserviceId }) => servers.some(({ id }) => id === nameserviceId))
        .flatMap(({ config: { imageDirs, editsDirs }, keyOf }) => [
          ...inTmp(keyOf(NAME_DIR), imageDirs),
          ...inTmp(
            keyOf('dfs.namenode.edits.dir'),
            editsDirs.filter((path) => !imageDirs.includes(path)),
          ),
        ]);
      const journals = servers.flatMap(({ id, journal }) => {
        if (journal === undefined || journalNode === undefined) return [];
        const own = journalNode.editsDirs[id];
        return inTmp(own === undefined ? JOURNAL_DIR : `${JOURNAL_DIR}.${id}`, [own ?? journalNode.editsDir]);
      });
      const data = hadoopWhere(conf, 'dfs.datanode.data.dir');
      const others = [
        ...(data.file === undefined ? [] : [data]),
        ...zoo.flatMap(({ file }) => ['dataDir', 'dataLogDir'].map((key) => zooWhere(file, key))),
      ].filter(({ value }) => TEMPORARY.test(value ?? ''));
      const found = [...new Map([...metadata, ...journals].map((where) => [where.key, where])).values(), ...others];
      if (found.length === 0) return [];
      // An image's Dockerfile need not be among the files.
      const unset = isFromImage(conf) ? found.filter(({ file }) => file === undefined) : [];
      const said = (title: string, where: readonly Where[]): Said[] =>
        where.length === 0
          ? []
          : [{ title: `${title}: ${[...new Set(where.map(({ key }) => key))].join(', ')}`, where }];
      return [
        ...said(
          'data is stored in /tmp',
          found.filter((where) => !unset.includes(where)),
        ),
        ...said('unless the image sets a directory, data is stored in /tmp', unset),
      ];
    },
  },
  {
    id: 'few-datanodes',
    severity: 'note',
    condition: 'no-spare-datanode',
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
            where,
            condition: 'under-replicated',
            values: { count: replication },
          },
        ];
      const isLenient = conf.getBoolean(`${REPLACE}.best-effort`) || !conf.getBoolean(`${REPLACE}.enable`);
      if (replication < 3 || isLenient) return [];
      return [
        {
          title: `with ${count} DataNodes, there is no spare to replace a failed one`,
          where: [...where, hadoopWhere(conf, `${REPLACE}.best-effort`)],
        },
      ];
    },
  },
];
