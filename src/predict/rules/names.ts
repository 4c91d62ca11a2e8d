/** Rules about who is meant: nameservices, NameNodes, the clients' way to them, keys that nobody reads. */
import { durationText } from '../../base/duration.js';
import { nearestSpelling } from '../../base/nearest.js';
import { citeRunbook } from '../../base/runbooks.js';
import type { Rule } from '../finding.js';
import { AUTOMATIC, hadoopWhere, zooWhere } from '../subject.js';
import { judgeKeys } from '../../config/hadoop/misspelt.js';
import { keySet, sameHost, type HostPort } from '../../config/hadoop/nameservice.js';
import { visibleKey } from '../../config/zookeeper/invisible.js';
import { askWhetherMeant, findFileKey, meantFileKey, misplacedPropertyRemedy } from '../../config/zookeeper/keys.js';

const PROVIDER = 'dfs.client.failover.proxy.provider';
const DEFAULT_FS = 'fs.defaultFS';

/** What clients that read at observers take for granted, and is off by default. */
const FOR_OBSERVERS = {
  'dfs.namenode.state.context.enabled': {
    title: 'a client may not see its own writes when it reads from an observer',
    why: "NameNodes that do not track their clients' state ids can return stale results.",
  },
  'dfs.ha.tail-edits.in-progress': {
    title: 'reads from an observer wait until the active rolls its edit log',
    why: 'The observer can read only finalized segments. By default, the log is rolled every two minutes.',
  },
};

/** `hdfs://authority`; undefined for other file systems. */
function authorityOf(text: string | undefined): string | undefined {
  return /^hdfs:\/\/([^/]+)/.exec(text ?? '')?.[1];
}

export const NAME_RULES: readonly Rule[] = [
  {
    id: 'one-namenode',
    severity: 'error',
    look: ({ conf, services }) =>
      services
        .filter(({ nameNodeIds }) => nameNodeIds.length === 1)
        .map(({ id, nameNodeIds }) => ({
          title: `nameservice ${id} has one NameNode, ${nameNodeIds[0]!}`,
          why: 'There is no standby to fail over to.',
          where: [hadoopWhere(conf, `dfs.ha.namenodes.${id}`)],
          remedy: `add a second NameNode to dfs.ha.namenodes.${id}, as Hadoop's guide to HA describes`,
        })),
  },
  {
    id: 'automatic-failover-off',
    severity: 'warning',
    look: ({ conf, services }) =>
      services
        .filter(({ automaticFailover, nameNodeIds }) => !automaticFailover && nameNodeIds.length > 1)
        .map(({ id }) => ({
          title: `failover of ${id} is manual`,
          why:
            'No ZKFC monitors the active NameNode. When it fails, HDFS is unavailable until an operator runs hdfs ' +
            'haadmin -failover. After a restart, all NameNodes are standby.',
          where: [hadoopWhere(conf, keySet(conf, AUTOMATIC, id))],
          remedy: `set ${AUTOMATIC} to true in a maintenance window. ${citeRunbook('enable-automatic-failover')}`,
        })),
  },
  {
    id: 'no-client-failover',
    severity: 'error',
    look: ({ conf, services }) =>
      services
        .filter(({ id }) => conf.get(`${PROVIDER}.${id}`) === undefined)
        .map(({ id }) => ({
          title: `clients with these files cannot find ${id}`,
          why: `Without a failover proxy provider, hdfs://${id} is treated as a host name, which does not resolve.`,
          where: [hadoopWhere(conf, `${PROVIDER}.${id}`)],
          remedy:
            `set ${PROVIDER}.${id} to ` + 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
        })),
  },
  {
    id: 'observer-reads',
    severity: 'warning',
    look: ({ conf, services }) =>
      services.some(({ id }) => conf.get(`${PROVIDER}.${id}`)?.endsWith('.ObserverReadProxyProvider'))
        ? Object.entries(FOR_OBSERVERS)
            .filter(([key]) => !conf.getBoolean(key))
            .map(([key, { title, why }]) => ({
              title,
              why,
              where: [hadoopWhere(conf, key)],
              remedy: `set ${key} to true on all NameNodes and JournalNodes`,
            }))
        : [],
  },
  {
    id: 'client-of-one-namenode',
    severity: 'error',
    look: ({ conf, services }) => {
      const authority = authorityOf(conf.get(DEFAULT_FS));
      if (authority === undefined || services.length === 0) return [];
      const [host, port] = authority.split(':') as [string, string | undefined];
      if (services.some(({ id }) => id === authority) || conf.getList('dfs.nameservices').includes(authority))
        return [];
      const named = services.find(({ id }) => id === host);
      if (named !== undefined)
        return [
          {
            title: `${DEFAULT_FS} gives nameservice ${host} the port ${port ?? ''}`,
            why: 'A nameservice has no port: clients refuse the address.',
            where: [hadoopWhere(conf, DEFAULT_FS)],
            remedy: `set ${DEFAULT_FS} to hdfs://${host}`,
          },
        ];
      const retries = 'ipc.client.connect.max.retries.on.timeouts';
      const waitMs = (1 + conf.getInt(retries)) * conf.getTimeMs('ipc.client.connect.timeout');
      const ids = services.map(({ id }) => id);
      const meant = nearestSpelling(host, ids) ?? ids[0]!;
      return [
        {
          title: `${DEFAULT_FS} is one host, ${authority}, not nameservice ${ids.join(', ')}`,
          why:
            'Clients with this address do not fail over: they get StandbyException from a standby, and retry an ' +
            `unreachable host for ${durationText(waitMs)} (${retries}).`,
          where: [hadoopWhere(conf, DEFAULT_FS), hadoopWhere(conf, retries)],
          remedy: `set ${DEFAULT_FS} to hdfs://${meant}`,
        },
      ];
    },
  },
  {
    id: 'default-fs-unset',
    severity: 'note',
    look: ({ conf, services }) => {
      const value = conf.get(DEFAULT_FS);
      if (services.length === 0 || !(value ?? 'file:').startsWith('file:')) return [];
      return [
        {
          title: `${DEFAULT_FS} is not the nameservice`,
          why: 'hdfs dfs and other clients resolve paths without a scheme on the local file system instead.',
          where: [hadoopWhere(conf, DEFAULT_FS)],
          remedy: `set ${DEFAULT_FS} to hdfs://${services[0]!.id} in core-site.xml`,
        },
      ];
    },
  },
  {
    id: 'journal-of-another',
    severity: 'error',
    look: ({ conf, services, nameserviceIds }) =>
      services.flatMap(({ id, journal, journalKey }) => {
        if (journal === undefined || journal.name === id) return [];
        const other =
          nameserviceIds.find((known) => known === journal.name) ??
          services.find((service) => service.id !== id && service.journal?.name === journal.name)?.id;
        if (other === undefined) return [];
        return [
          {
            title: `${id} writes its edits into journal ${journal.name}, which belongs to ${other}`,
            why:
              'Two nameservices that share a journal fence each other: whenever one NameNode becomes active, the ' +
              'other aborts.',
            where: [hadoopWhere(conf, journalKey)],
            remedy:
              `before ${id} is formatted, end its address with /${id}; ` +
              `renaming a journal in use leaves its edits behind`,
          },
        ];
      }),
  },
  {
    id: 'journal-port',
    severity: 'warning',
    look: ({ conf, services, roles }) => {
      const key = 'dfs.journalnode.rpc-address';
      const listens = roles.journalNode?.rpc.port;
      if (listens === undefined) return [];
      return services.flatMap(({ journal, journalKey }) => {
        const nodes = journal?.nodes ?? [];
        // Several of one host have files of their own.
        const isAlone = ({ host }: HostPort): boolean =>
          nodes.filter((other) => sameHost(other.host, host)).length === 1;
        const off = nodes.filter((node) => node.port !== listens && isAlone(node));
        if (off.length === 0) return [];
        const asked = off.map(({ host, port }) => `${host}:${port}`).join(', ');
        return [
          {
            title: `JournalNodes listen on ${listens}, but NameNodes connect to ${asked}`,
            why: 'The connections fail. Without a quorum of JournalNodes, a NameNode cannot become active.',
            where: [hadoopWhere(conf, journalKey), hadoopWhere(conf, key)],
            remedy: 'use the same port in both settings',
          },
        ];
      });
    },
  },
  {
    id: 'id-in-shared-files',
    severity: 'note',
    look: ({ conf }) => {
      const key = 'dfs.ha.namenode.id';
      const value = conf.get(key);
      if (value === undefined || value === '' || conf.sourceOf(key) === 'default') return [];
      return [
        {
          title: `these files are valid only on the host of ${value}`,
          why: "If they are copied to another host, its NameNode and ZKFC assume this NameNode's id.",
          where: [hadoopWhere(conf, key)],
          remedy: `remove ${key}: a NameNode determines its id from its rpc-address`,
        },
      ];
    },
  },
  {
    id: 'misspelt-key',
    severity: 'warning',
    look: ({ conf }) =>
      judgeKeys(conf)
        .filter(({ verdict }) => verdict === 'misspelt')
        .map(({ key, meant }) => ({
          title: `no such key: ${key}; did you mean ${meant}?`,
          why: 'Hadoop silently ignores unknown keys, so the intended key keeps its default.',
          where: [hadoopWhere(conf, key)],
          remedy: `write ${meant}`,
        })),
  },
  {
    id: 'unknown-suffix',
    severity: 'warning',
    look: ({ conf }) =>
      judgeKeys(conf)
        .filter(({ verdict }) => verdict === 'unknown-id')
        .map(({ key, suffix, meant }) => ({
          title: `${key}: no nameservice or NameNode is called ${suffix}`,
          why: 'The setting is never read and has no effect.',
          where: [hadoopWhere(conf, key), hadoopWhere(conf, 'dfs.nameservices')],
          remedy: meant === undefined ? `remove it, or add ${suffix} to dfs.nameservices` : `write ${meant}`,
        })),
  },
  {
    id: 'unknown-zoo-key',
    severity: 'warning',
    look: ({ zoo }) =>
      zoo.flatMap(({ file }) =>
        [...file.properties.values()].flatMap((line) => {
          const { key } = line;
          if (findFileKey(key) !== undefined || visibleKey(line) !== key) return [];
          const [misplaced, meant] = [misplacedPropertyRemedy(key), meantFileKey(key)];
          const unknown = `unknown ZooKeeper key ${key}${askWhetherMeant(meant)}`;
          return {
            title: misplaced === undefined ? unknown : `${key} has no effect in zoo.cfg`,
            why: 'ZooKeeper silently ignores the line and uses the default.',
            where: [zooWhere(file, key)],
            remedy: misplaced ?? (meant === undefined ? 'remove it' : `write ${meant}`),
          };
        }),
      ),
  },
  {
    id: 'deprecated-key',
    severity: 'note',
    look: ({ conf }) => {
      const old = [...conf.settings().keys()].filter((key) => conf.writtenAs(key) !== key);
      if (old.length === 0) return [];
      return [
        {
          title:
            `${old.length} ${old.length === 1 ? 'key has' : 'keys have'} a new name: ` +
            `${old.map((key) => conf.writtenAs(key)).join(', ')}`,
          why: 'Deprecated names still work. If both names are set, the later one wins, which is easy to overlook.',
          where: old.map((key) => hadoopWhere(conf, key)),
          remedy: `write ${old.join(', ')}`,
        },
      ];
    },
  },
  {
    id: 'without-effect',
    severity: 'warning',
    look: ({ conf, notes }) =>
      conf.warnings
        .filter((text) => !notes.includes(text))
        .map((text) => {
          const found = /^(.*?): line (\d+): (\S+) (.*)$/s.exec(text);
          return {
            title: found === null ? text : `${found[3]} ${found[4]}`,
            why: 'The value in the file is not the effective value.',
            where: found === null ? [] : [{ key: found[3]!, value: undefined, file: found[1], line: Number(found[2]) }],
            remedy: text.includes('<value>')
              ? 'write one <value>; put fencing methods on separate lines in it, and commas between the items of a list'
              : 'set the key once, in the file where it takes effect',
          };
        }),
  },
  {
    id: 'unknown-ha-key',
    severity: 'note',
    look: ({ conf, release }) =>
      judgeKeys(conf)
        .filter(({ key, verdict }) => verdict === 'unknown' && /^(ha|dfs\.(ha|qjournal|journalnode))\./.test(key))
        .map(({ key }) => ({
          title: `Hadoop ${release.version} has no key ${key}`,
          why: 'Hadoop silently ignores it.',
          where: [hadoopWhere(conf, key)],
          remedy: 'look it up in src/KEYS.md, or remove it',
        })),
  },
];
