/** Rules about who is meant: nameservices, NameNodes, the clients' way to them, keys that nobody reads. */
import type { Rule } from '../finding.js';
import { AUTOMATIC, hadoopWhere, zooWhere, type Subject } from '../subject.js';
import { minutes } from '../finding.js';
import { keySet, sameHost, type HostPort } from '../../config/hadoop/nameservice.js';
import { visibleKey } from '../../config/zookeeper/invisible.js';
import { findProperty, meantFileKey } from '../../config/zookeeper/keys.js';
import { isHadoopKey, isZooKey, nearest, nearestHadoopKey, withoutSuffix } from '../spelling.js';

const PROVIDER = 'dfs.client.failover.proxy.provider';
const DEFAULT_FS = 'fs.defaultFS';

/** What clients that read at observers take for granted, and is off by default. */
const FOR_OBSERVERS = {
  'dfs.namenode.state.context.enabled': {
    title: 'what a client has just written may not be there when it reads at an observer',
    why: 'NameNodes that keep no count of what their clients have seen show them an older state.',
  },
  'dfs.ha.tail-edits.in-progress': {
    title: 'reads at an observer wait until the active closes its segment of edits',
    why: 'Only then an observer can read them: by default that is every two minutes.',
  },
};

/** What may stand behind a key: longer ones first. */
function suffixes({ services, conf, nameserviceIds }: Subject): readonly string[] {
  const ids = nameserviceIds.flatMap((id) => {
    const nodes = conf.getList(`dfs.ha.namenodes.${id}`);
    return [...nodes.map((node) => `${id}.${node}`), id, ...nodes];
  });
  return [...new Set([...ids, ...services.map(({ id }) => id)])].sort((a, b) => b.length - a.length);
}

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
          why: 'There is nobody to take over.',
          where: [hadoopWhere(conf, `dfs.ha.namenodes.${id}`)],
          remedy: `name a second one in dfs.ha.namenodes.${id}, with its addresses`,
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
            'Nobody watches the active NameNode. When it is lost HDFS stands still until a person runs hdfs haadmin ' +
            '-failover, and after a start all NameNodes are standby.',
          where: [hadoopWhere(conf, keySet(conf, AUTOMATIC, id))],
          remedy: `set ${AUTOMATIC} to true, ha.zookeeper.quorum to your ensemble, and run hdfs zkfc -formatZK`,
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
          why: `Without a failover proxy provider hdfs://${id} is taken for the name of a host, which is unknown.`,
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
      const meant =
        nearest(
          host,
          services.map(({ id }) => id),
        ) ?? services[0]!.id;
      return [
        {
          title: `${DEFAULT_FS} is one host, ${authority}, not nameservice ${services.map(({ id }) => id).join(', ')}`,
          why:
            'Clients with this address do not fail over: they get StandbyException from a standby, and try a dark ' +
            'host for ' +
            `${minutes(waitMs)} (${retries}).`,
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
          why: 'hdfs dfs, and whatever is given a path without an address, works on the local disk instead.',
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
            why: 'Two nameservices in one journal fence each other: each start of an active ends the other one.',
            where: [hadoopWhere(conf, journalKey)],
            remedy: `end the address of ${id} with /${id}`,
          },
        ];
      }),
  },
  {
    id: 'journal-port',
    severity: 'warning',
    look: ({ conf, services }) => {
      const key = 'dfs.journalnode.rpc-address';
      const listens = Number(/:(\d+)$/.exec(conf.get(key) ?? '')?.[1] ?? 8485);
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
            title: `JournalNodes listen at ${listens}, ${asked} is asked`,
            why: 'A NameNode finds nobody there. Too few JournalNodes that answer, and it cannot become active.',
            where: [hadoopWhere(conf, journalKey), hadoopWhere(conf, key)],
            remedy: 'give both the same port',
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
          title: `these files are for ${value}'s host alone`,
          why: 'Copied to another host, they make its NameNode and ZKFC take themselves for this one.',
          where: [hadoopWhere(conf, key)],
          remedy: `remove ${key}: a NameNode knows itself by its rpc-address`,
        },
      ];
    },
  },
  {
    id: 'misspelt-key',
    severity: 'warning',
    look: (subject) => {
      const { conf } = subject;
      const known = suffixes(subject);
      return [...conf.settings().keys()].flatMap((key) => {
        if (isHadoopKey(key) || withoutSuffix(key) !== undefined) return [];
        const meant = nearestHadoopKey(key, known);
        if (meant === undefined || meant === key) return [];
        return [
          {
            title: `no such key: ${key}; did you mean ${meant}?`,
            why: 'Hadoop takes a key that it does not know without a word, and the right one keeps its default.',
            where: [hadoopWhere(conf, key)],
            remedy: `write ${meant}`,
          },
        ];
      });
    },
  },
  {
    id: 'unknown-suffix',
    severity: 'warning',
    look: (subject) => {
      const { conf } = subject;
      const known = suffixes(subject);
      return [...conf.settings().keys()].flatMap((key) => {
        const split = withoutSuffix(key);
        if (split === undefined || isHadoopKey(key) || known.includes(split.suffix)) return [];
        const meant = nearest(split.suffix, known);
        return [
          {
            title: `${key}: no nameservice or NameNode is called ${split.suffix}`,
            why: 'Nobody reads it: what it says is as good as not said.',
            where: [hadoopWhere(conf, key), hadoopWhere(conf, 'dfs.nameservices')],
            remedy:
              meant === undefined
                ? `remove it, or name ${split.suffix} in dfs.nameservices`
                : `write ${split.base}.${meant}`,
          },
        ];
      });
    },
  },
  {
    id: 'unknown-zoo-key',
    severity: 'warning',
    look: ({ zoo }) =>
      zoo.flatMap(({ file }) =>
        [...file.properties.values()].flatMap((line) => {
          const { key } = line;
          if (isZooKey(key) || visibleKey(line) !== key) return [];
          const property = findProperty(key);
          const meant = meantFileKey(key);
          return [
            {
              title:
                property !== undefined
                  ? `${key} has no effect in zoo.cfg`
                  : `ZooKeeper knows no key ${key}${meant === undefined ? '' : `; did you mean ${meant}?`}`,
              why: 'ZooKeeper takes the line without a word, and goes on with the default.',
              where: [zooWhere(file, key)],
              remedy:
                property !== undefined
                  ? property.where === 'both'
                    ? `write ${key.slice('zookeeper.'.length)}, without "zookeeper."`
                    : `set the system property: SERVER_JVMFLAGS=-D${key}=... in zookeeper-env.sh`
                  : meant === undefined
                    ? 'remove it'
                    : `write ${meant}`,
            },
          ];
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
          why: 'Old names still work. Where both stand, the later one counts, which is hard to see.',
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
            why: 'What the file says is not what holds.',
            where: found === null ? [] : [{ key: found[3]!, value: undefined, file: found[1], line: Number(found[2]) }],
            remedy: 'say it once, where it counts',
          };
        }),
  },
  {
    id: 'unknown-ha-key',
    severity: 'note',
    look: (subject) => {
      const known = suffixes(subject);
      const mine = /^(ha|dfs\.ha|dfs\.qjournal|dfs\.journalnode)\./;
      return [...subject.conf.settings().keys()]
        .filter(
          (key) =>
            mine.test(key) &&
            !isHadoopKey(key) &&
            withoutSuffix(key) === undefined &&
            nearestHadoopKey(key, known) === undefined,
        )
        .map((key) => ({
          title: `Hadoop 3.3.6 knows no key ${key}`,
          why: 'Hadoop takes it without a word; nothing reads it.',
          where: [hadoopWhere(subject.conf, key)],
          remedy: 'look it up in src/KEYS.md, or remove it',
        }));
    },
  },
];
