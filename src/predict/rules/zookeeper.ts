/** Rules about zoo.cfg and the servers' system properties that a failover feels sooner or later. */
import type { Finding, Rule } from '../finding.js';
import { zooWhere, type Subject, type ZooSubject } from '../subject.js';

type Said = Omit<Finding, 'id' | 'severity'>;

/** Files that say the same are told of once. */
function each(look: (one: ZooSubject, subject: Subject) => Said | undefined) {
  return (subject: Subject): Said[] => {
    const told = new Map<string, Said>();
    for (const one of subject.zoo) {
      const said = look(one, subject);
      if (said !== undefined && !told.has(said.title)) told.set(said.title, said);
    }
    return [...told.values()];
  };
}

const number = ({ file }: ZooSubject, key: string): number | undefined => {
  const value = file.properties.get(key)?.value;
  return value === undefined ? undefined : Number(value);
};

export const ZOOKEEPER_RULES: readonly Rule[] = [
  {
    id: 'autopurge-off',
    severity: 'warning',
    look: each((one) => {
      if ((number(one, 'autopurge.purgeInterval') ?? 0) > 0) return undefined;
      return {
        title: 'ZooKeeper never removes old snapshots and logs',
        why:
          'They gather in dataDir until its disk is full. A server that cannot write its log ends, and since all ' +
          'have the same age the others follow: no lock, no failover.',
        where: [zooWhere(one.file, 'autopurge.purgeInterval', '0')],
        remedy: 'add autopurge.purgeInterval=24 and autopurge.snapRetainCount=5',
      };
    }),
  },
  {
    id: 'four-letter-words-shut',
    severity: 'note',
    look: each(({ file, settings }) => {
      const key = '4lw.commands.whitelist';
      const value = settings.get(`zookeeper.${key}`);
      const words = (value ?? 'srvr').split(',').map((word) => word.trim());
      if (words.includes('*') || words.includes('ruok') || words.includes('mntr')) return undefined;
      return {
        title: `of the four-letter words only ${words.join(', ')} is enabled`,
        why:
          'Monitoring that asks ruok, stat or mntr is refused and takes a healthy ensemble for a dead one, or sees ' +
          'no metrics: who looks during a failover is blind.',
        where: [zooWhere(file, key, value ?? 'srvr')],
        remedy: `add ${key}=srvr,ruok,mntr,stat,conf`,
      };
    }),
  },
  {
    id: 'few-client-connections',
    severity: 'warning',
    look: each((one) => {
      const most = number(one, 'maxClientCnxns') ?? 60;
      if (most <= 0 || most >= 10) return undefined;
      return {
        title: `one host may have ${most} connections to a ZooKeeper server`,
        why:
          'A ZKFC shares its host with others that use ZooKeeper. After a restart all of them connect at once, and ' +
          'the one that comes too late, perhaps the ZKFC, is refused.',
        where: [zooWhere(one.file, 'maxClientCnxns', '60')],
        remedy: 'set maxClientCnxns to 60 (the default) or more',
      };
    }),
  },
  {
    id: 'sync-is-off',
    severity: 'error',
    look: each(({ file, settings }) => {
      if (settings.get('zookeeper.forceSync') !== 'no') return undefined;
      return {
        title: 'ZooKeeper acknowledges writes before syncing them',
        why:
          'After a loss of power servers come back without transactions that a majority had acknowledged: the lock ' +
          'and the breadcrumb may be those of an earlier time, and two NameNodes may both believe in them.',
        where: [zooWhere(file, 'forceSync', 'no')],
        remedy: 'remove forceSync=no',
      };
    }),
  },
  {
    id: 'acls-are-off',
    severity: 'warning',
    look: each(({ file, settings }) => {
      if (settings.get('zookeeper.skipACL') !== 'yes') return undefined;
      return {
        title: 'ZooKeeper checks no ACL',
        why: 'Whoever reaches its port can remove the lock or the breadcrumb of the active NameNode.',
        where: [zooWhere(file, 'skipACL', 'yes')],
        remedy: 'remove skipACL=yes',
      };
    }),
  },
  {
    id: 'snapshots-too-often',
    severity: 'note',
    look: each(({ file, settings }) => {
      const count = settings.integer('zookeeper.snapCount', 100_000);
      if (count >= 10_000) return undefined;
      return {
        title: `a snapshot every ${count} transactions`,
        why: 'Each writes the whole tree to the disk that the log must be synced to: sessions feel it as a stall.',
        where: [zooWhere(file, 'snapCount', String(count))],
        remedy: 'set snapCount to 100000 (the default)',
      };
    }),
  },
  {
    id: 'snapshots-too-rare',
    severity: 'note',
    look: each(({ file, settings }) => {
      const count = settings.integer('zookeeper.snapCount', 100_000);
      if (count <= 2_000_000) return undefined;
      return {
        title: `a snapshot every ${count} transactions only`,
        why: 'A server that starts reads all of them before it takes part: a quorum that was lost comes back late.',
        where: [zooWhere(file, 'snapCount', String(count))],
        remedy: 'set snapCount to 100000 (the default)',
      };
    }),
  },
  {
    id: 'jute-differs',
    severity: 'warning',
    look: each(({ file, settings }) => {
      const bytes = settings.integer('jute.maxbuffer', 0xfffff);
      if (bytes >= 0xfffff) return undefined;
      return {
        title: `ZooKeeper takes packets of up to ${bytes} bytes only`,
        why: 'Servers synchronise with packets as well: one that is longer keeps a follower from ever coming back.',
        where: [zooWhere(file, 'jute.maxbuffer', String(bytes))],
        remedy: 'leave jute.maxbuffer at its default, 1048575, on servers and clients alike',
      };
    }),
  },
];
