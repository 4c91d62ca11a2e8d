/** Rules about what Hadoop 3.4 and 3.5 and ZooKeeper 3.9 added or changed. */
import { startsAsObserver, STARTS_AS_OBSERVER, zkfcTlsKey } from '../../config/hadoop/later-settings.js';
import { sameHost, type HostPort } from '../../config/hadoop/nameservice.js';
import { parseBoolean, parseNumber } from '../../config/hadoop/values.js';
import { formAmong } from '../../config/host-forms.js';
import { minorOf } from '../../config/release-keys.js';
import { findFileKey } from '../../config/zookeeper/keys.js';
import type { HaTarget } from '../../zkfc/config.js';
import type { Rule, Where } from '../finding.js';
import { hasKey } from '../release.js';
import { controllers, hadoopWhere, zooWhere, type Service, type Subject, type ZooSubject } from '../subject.js';

const METHODS = 'dfs.ha.fencing.methods';
const QUORUM = 'ha.zookeeper.quorum';
const CACHE_FRACTION = 'dfs.journalnode.edit-cache-size.fraction';

/** SecurityUtil.validateSslConfiguration requires all four. */
const STORE_KEYS = ['keystore', 'truststore'].flatMap((store) =>
  ['location', 'password'].map((part) => `hadoop.zk.ssl.${store}.${part}`),
);

/** The NameNodes whose own files are known, and make them start as observers. */
function observersOf({ release, filesOf }: Subject, { id, nameNodeIds }: Service): readonly Where[] {
  if (!hasKey(release, STARTS_AS_OBSERVER)) return [];
  return nameNodeIds.flatMap((nameNodeId) => {
    const files = filesOf(id, nameNodeId);
    return files !== undefined && startsAsObserver(files) ? hadoopWhere(files, STARTS_AS_OBSERVER) : [];
  });
}

export const hasOnlyObservers = (subject: Subject, service: Service): boolean =>
  service.nameNodeIds.length > 1 && observersOf(subject, service).length === service.nameNodeIds.length;

/** The key that turns on TLS between the ZKFCs and ZooKeeper, if the release has it. */
export function tlsKeyOf(subject: Subject): string | undefined {
  const key = zkfcTlsKey(subject.conf);
  return key !== undefined && hasKey(subject.release, key) && controllers(subject).length > 0 ? key : undefined;
}

/** The zoo.cfg that shows that this address accepts only plain connections. */
function plainOnly({ servers, zoo, quorum }: Subject, { host, port }: HostPort): ZooSubject | undefined {
  const own = zoo.find((each) => each.host === undefined || sameHost(formAmong(each.host, quorum), host));
  const unified =
    own?.file.properties.get('client.portUnification') ?? own?.flags.get('zookeeper.client.portUnification');
  const isClientPort = servers.some((server) => sameHost(server.host, host) && server.clientPort === port);
  return isClientPort && parseBoolean(unified?.value ?? '') !== true ? own : undefined;
}

/** The variables that a fence command spells as another release does, each with this release's spelling. */
function unsetVariables({ release }: Subject, target: HaTarget): readonly (readonly [string, string])[] {
  const keepsHyphens = minorOf(release.version) < minorOf('3.5');
  const words = new Set(target.fencingMethods?.match(/[\w-]+_[\w-]+/g));
  if (words.size === 0) return [];
  return Object.keys(target.environment()).flatMap((old) => {
    const later = old.replaceAll('-', '_');
    const [set, unset] = keepsHyphens ? [old, later] : [later, old];
    return unset !== set && words.has(unset) ? [[unset, set] as const] : [];
  });
}

export const LATER_RELEASE_RULES: readonly Rule[] = [
  {
    id: 'only-observers',
    severity: 'error',
    isRehearsed: true,
    condition: 'no-active/observers',
    look: (subject) =>
      subject.services
        .filter((service) => hasOnlyObservers(subject, service))
        .map((service) => ({
          title: `every NameNode of ${service.id} starts as an observer`,
          detail: 'An observer refuses to become active until an administrator has made it a standby.',
          where: [...new Map(observersOf(subject, service).map((where) => [where.file, where])).values()],
          mayWork: !service.automaticFailover,
        })),
  },
  {
    id: 'observers-leave-no-standby',
    severity: 'warning',
    condition: 'no-standby/observer',
    look: (subject) =>
      subject.services.flatMap((service) => {
        const where = observersOf(subject, service);
        if (where.length === 0 || service.nameNodeIds.length - where.length !== 1) return [];
        return { title: `all NameNodes of ${service.id} but one start as observers`, where, origin: 'files' };
      }),
  },
  {
    id: 'zkfc-tls-incomplete',
    severity: 'warning',
    condition: 'invalid-configuration/zkfc-tls',
    look: (subject) => {
      const { conf } = subject;
      const [key, missing] = [tlsKeyOf(subject), STORE_KEYS.filter((each) => !conf.get(each))];
      if (key === undefined || missing.length === 0) return [];
      return [
        {
          title: `the ZKFCs use TLS, but lack ${missing.join(', ')}`,
          where: [hadoopWhere(conf, key)],
        },
      ];
    },
  },
  {
    id: 'zkfc-tls-to-plain-port',
    severity: 'warning',
    condition: 'zookeeper-list-differs/tls',
    look: (subject) => {
      const { conf, quorum } = subject;
      const [key, plain] = [tlsKeyOf(subject), quorum.filter((each) => plainOnly(subject, each))];
      const zoo = plain[0] && plainOnly(subject, plain[0]);
      if (key === undefined || zoo === undefined) return [];
      return [
        {
          title: `the ZKFCs use TLS, but ${QUORUM} lists the plain port of ${plain.map(({ host }) => host).join(', ')}`,
          where: [hadoopWhere(conf, QUORUM), hadoopWhere(conf, key), zooWhere(zoo.file, 'clientPort')],
        },
      ];
    },
  },
  {
    id: 'edit-cache-fraction',
    severity: 'warning',
    condition: 'invalid-configuration/cache-fraction',
    look: ({ conf, release }) => {
      const fraction = parseNumber(conf.get(CACHE_FRACTION) ?? '', 'decimal') ?? 0;
      const hasCache = hasKey(release, CACHE_FRACTION) && conf.getBoolean('dfs.ha.tail-edits.in-progress');
      if (!hasCache || (fraction > 0 && fraction < 1)) return [];
      return [
        {
          title: `${CACHE_FRACTION} is not between 0 and 1`,
          detail: 'A JournalNode then fails to open its journal.',
          where: [hadoopWhere(conf, CACHE_FRACTION)],
        },
      ];
    },
  },
  {
    id: 'fence-variable-unset',
    severity: 'warning',
    condition: 'setting-misread/fence-variable',
    look: (subject) =>
      subject.roles.zkfcs.flatMap(({ config, keyOf }) =>
        unsetVariables(subject, config.local).map(([unset, meant]) => ({
          title: `a fence command uses ${unset}, which Hadoop ${subject.release.version} does not set`,
          detail: "Hadoop 3.5 replaces a key's hyphens with underscores, and earlier releases keep them.",
          where: [hadoopWhere(subject.conf, keyOf(METHODS))],
          values: { meant },
        })),
      ),
  },
];

/** `version` is the release of ZooKeeper that is assumed. */
export const laterZooKeys = (version: string): Rule => ({
  id: 'zoo-key-of-later-release',
  severity: 'note',
  condition: 'setting-ignored/later-zookeeper',
  look: ({ zoo }) =>
    zoo.flatMap(({ file }) =>
      [...file.properties.keys()].flatMap((key) => {
        const since = findFileKey(key)?.since;
        if (since === undefined || minorOf(version) >= minorOf(since)) return [];
        const title = `${key} is a key of ZooKeeper ${since}, but ${version} is assumed`;
        return { title, where: [zooWhere(file, key)], values: { version: since } };
      }),
    ),
});
