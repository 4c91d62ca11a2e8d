/** Checks the configuration files that a learner writes. They must describe the default cluster. */
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { LabError } from '../../base/errors.js';
import { nearestWord } from '../../base/nearest.js';
import { orElse } from '../../base/or-else.js';
import { storageOn } from '../../cluster/directory/storage-dirs.js';
import type { Described } from '../../cluster/plan/draft.js';
import type { Lab } from '../../cluster/plan/plan.js';
import { hostPath, hostRoot } from '../../cluster/state/state-dir.js';
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { keySet, parseHostPort, parseQuorumJournal, zooKeeperQuorum } from '../../config/hadoop/nameservice.js';
import type { HostPort } from '../../config/hadoop/nameservice.js';
import { loadConfiguration } from '../../config/hadoop/read.js';
import { clientOf, readMyId, readZooFile, zooConfigOf, type ZooFile } from '../../config/zoo.js';
import { zkfcConfigFrom } from '../../zkfc/config.js';
import { verbatim } from '../engine/fields.js';
import type { Text } from '../types.js';
import { HOSTS, type Review, type Reviews } from './lesson.js';

const NAMESERVICE = 'hdfs-cluster';
const PROVIDER = 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider';
const MOST_TYPOS = 3;
const FENCING = 'shell(/bin/true)';

/** What the lesson needs of a key. */
interface Requirement {
  readonly key: string;
  /** The value to suggest. Without it, any value will do. */
  readonly wanted?: string;
  /** Brings a value into the form of `wanted`. `place` is its file and line. Throws LabError. */
  readonly normalized?: (value: string, place: string, conf: LoadedConfiguration) => string;
}

const addresses = (all: readonly HostPort[], separator: string): string =>
  all
    .map(({ host, port }) => `${host}:${port}`)
    .sort()
    .join(separator);
const everyHost = (port: number, separator: string): string => HOSTS.map((host) => `${host}:${port}`).join(separator);
const address: Requirement['normalized'] = (value, place) => addresses([parseHostPort(value, undefined, place)], '');

const REQUIREMENTS: Readonly<Record<string, readonly Requirement[]>> = {
  'core-site.xml': [
    { key: 'fs.defaultFS', wanted: `hdfs://${NAMESERVICE}`, normalized: (value) => value.replace(/\/$/, '') },
    {
      key: 'ha.zookeeper.quorum',
      wanted: everyHost(2181, ','),
      normalized: (_value, _place, conf) => addresses(zooKeeperQuorum(conf), ','),
    },
  ],
  nameservice: [
    { key: 'dfs.nameservices', wanted: NAMESERVICE },
    {
      key: `dfs.ha.namenodes.${NAMESERVICE}`,
      wanted: 'nn1,nn2',
      normalized: (_value, _place, conf) => conf.getList(`dfs.ha.namenodes.${NAMESERVICE}`).toSorted().join(','),
    },
    ...[1, 2].flatMap((n) => [
      { key: `dfs.namenode.rpc-address.${NAMESERVICE}.nn${n}`, wanted: `m${n}:9000`, normalized: address },
      { key: `dfs.namenode.http-address.${NAMESERVICE}.nn${n}`, wanted: `m${n}:50070`, normalized: address },
    ]),
  ],
  journal: [
    {
      key: 'dfs.namenode.shared.edits.dir',
      wanted: `qjournal://${everyHost(8485, ';')}/${NAMESERVICE}`,
      normalized: (value, place) => {
        const { nodes, journal } = parseQuorumJournal(value, place);
        return `qjournal://${addresses(nodes, ';')}/${journal}`;
      },
    },
    { key: 'dfs.journalnode.edits.dir' },
    { key: 'dfs.namenode.name.dir' },
    { key: 'dfs.datanode.data.dir' },
  ],
  failover: [
    { key: 'dfs.ha.automatic-failover.enabled', wanted: 'true', normalized: (value) => value.toLowerCase() },
    { key: `dfs.client.failover.proxy.provider.${NAMESERVICE}`, wanted: PROVIDER },
    {
      key: 'dfs.ha.fencing.methods',
      wanted: FENCING,
      normalized: (value) => (/^(sshfence(\(.*\))?\s*\n\s*)?shell\(\/bin\/true\)$/.test(value) ? FENCING : value),
    },
  ],
};

/** The message of one of halab's configuration readers. Like all errors, it is in English. */
export function errorText(error: unknown): Text {
  if (!(error instanceof LabError)) throw error;
  const { message, remedy } = error;
  return verbatim(remedy === undefined ? message : `${message.replace(/\.$/, '')}. Fix: ${remedy}`);
}

function attempt(check: () => readonly Text[]): readonly Text[] {
  try {
    return check();
  } catch (error) {
    return [errorText(error)];
  }
}

/** A file's text, or nothing if it cannot be read. Its reader reports why. */
function contentOf(file: string): string {
  return orElse(() => readFileSync(file, 'latin1'), '');
}

const differs = (place: string, actual: string, wanted: string): Text => ({
  en: `${place} is ${JSON.stringify(actual)}, but this cluster needs \`${wanted}\`.`,
  zh: `${place} 的值是 ${JSON.stringify(actual)}，而本集群需要 \`${wanted}\`。`,
});

const unset = (keys: readonly string[]): Text => ({
  en: `Not set yet: ${keys.join(', ')}.`,
  zh: `尚未设置：${keys.join('、')}。`,
});

function zooProblems(zoo: ZooFile): readonly Text[] {
  const wanted = HOSTS.map((host, index) => [`server.${index + 1}`, `${host}:2888:3888`] as const);
  const keys = ['tickTime', 'initLimit', 'syncLimit', ...wanted.map(([key]) => key)];
  const missing = keys.filter((key) => !zoo.properties.has(key));
  if (HOSTS.some((_host, index) => clientOf(zoo, index + 1) === undefined)) missing.push('clientPort');
  const place = (key: string): string => `${zoo.file}: line ${zoo.properties.get(key)?.line}: ${key}`;
  const problems = zoo.servers.flatMap(({ sid, host, quorumPort, electionPort, type }): Text[] => {
    const [key, value] = wanted[sid - 1] ?? [`server.${sid}`];
    const actual = `${host}:${quorumPort}:${electionPort}${type === 'participant' ? '' : `:${type}`}`;
    if (value !== undefined) return actual === value ? [] : [differs(place(key), actual, value)];
    return [
      {
        en: `${place(key)}: this cluster has only the servers 1, 2 and 3.`,
        zh: `${place(key)}：本集群只有 1、2、3 号服务器。`,
      },
    ];
  });
  const port = HOSTS.map((_host, index) => clientOf(zoo, index + 1)?.port ?? 2181).find((each) => each !== 2181);
  if (port !== undefined) problems.push(differs(`${zoo.file}: clientPort`, String(port), '2181'));
  if (missing.length > 0) problems.push(unset(missing));
  if (problems.length === 0) zooConfigOf(zoo, 1);
  // A warning often explains the problem, such as a misspelled key.
  const warnings = zoo.warnings.filter((warning) => /did you mean|comment|invisible/i.test(warning));
  return problems.length === 0 ? [] : [...warnings.map(verbatim), ...problems];
}

function reviewZoo(file: string): Review {
  const missing = { en: '`$CONF/zoo.cfg` does not exist yet.', zh: '`$CONF/zoo.cfg` 还不存在。' };
  if (!existsSync(file)) return { problems: [missing] };
  return { problems: attempt(() => zooProblems(readZooFile(file))), revision: contentOf(file) };
}

function reviewMyIds(labDir: string, zooFile: string): Review {
  let dataDir: string;
  try {
    ({ dataDir } = readZooFile(zooFile));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return {
      problems: [{ en: 'myid needs the dataDir of a valid zoo.cfg.', zh: 'myid 需要 zoo.cfg 中有效的 dataDir。' }],
    };
  }
  const directories = HOSTS.map((host) => hostPath(labDir, host, dataDir));
  const problems = HOSTS.flatMap((host, index) =>
    attempt(() => {
      const directory = directories[index] ?? '';
      const shown = `$HALAB_ROOT/${relative(hostRoot(labDir, host), directory)}`;
      const sid = readMyId(directory, `${host}: ${shown}`);
      if (sid === undefined)
        return [{ en: `On ${host}, \`${shown}/myid\` is missing.`, zh: `${host} 上还没有 \`${shown}/myid\`。` }];
      if (sid === index + 1) return [];
      return [
        {
          en: `On ${host}, myid contains ${sid}, but zoo.cfg lists ${host} as server.${index + 1}.`,
          zh: `${host} 上的 myid 是 ${sid}，但 zoo.cfg 中 ${host} 是 server.${index + 1}。`,
        },
      ];
    }),
  );
  const files = directories.map((directory) => join(directory, 'myid'));
  return {
    problems,
    ...(files.some((file) => existsSync(file)) && { revision: JSON.stringify(files.map(contentOf)) }),
  };
}

/** Finds a key that the learner may have meant as the `missing` one. */
function misspellingOf(missing: string, conf: LoadedConfiguration): readonly Text[] {
  const required = Object.values(REQUIREMENTS).flatMap((each) => each.map(({ key }) => key));
  const others = [...conf.settings().keys()].filter((key) => !required.includes(key));
  const key = nearestWord(missing, others, MOST_TYPOS);
  if (key === undefined) return [];
  const place = `${conf.sourceOf(key)}: ${conf.writtenAs(key)}`;
  return [{ en: `${place}: did you mean \`${missing}\`?`, zh: `${place}：是不是想写 \`${missing}\`？` }];
}

function reviewKeys(conf: LoadedConfiguration, requirements: readonly Requirement[], revision: string): Review {
  const written = conf.settings();
  const missing: string[] = [];
  const problems = requirements.flatMap(({ key, wanted, normalized = (value: string): string => value }) =>
    attempt(() => {
      const used = keySet(conf, key, NAMESERVICE);
      const value = written.has(used) ? conf.get(used) : undefined;
      if (!value) missing.push(key);
      if (!value || wanted === undefined) return [];
      const place = `${conf.sourceOf(used)}: ${conf.writtenAs(used)}`;
      return normalized(value, place, conf) === wanted ? [] : [differs(place, value, wanted)];
    }),
  );
  const typos = missing.flatMap((key) => misspellingOf(key, conf));
  const hasBegun = missing.length < requirements.length || typos.length > 0;
  return {
    problems: [...typos, ...problems, ...(missing.length > 0 ? [unset(missing)] : [])],
    ...(hasBegun && { revision }),
  };
}

/** Reads a complete configuration as the daemons will. */
export function daemonProblems(lab: Lab, described: Described): readonly Text[] {
  const { conf } = described.cluster;
  const [host] = HOSTS;
  return attempt(() => {
    zkfcConfigFrom(conf, { nameserviceId: NAMESERVICE, nameNodeId: 'nn1' });
    const all = storageOn(lab, host, described).map((path) => `/${relative(hostRoot(lab.dir, host), path)}`);
    const shared = all.find((path, index) => all.indexOf(path) !== index);
    if (shared === undefined) return [];
    return [
      {
        en: `Two daemons would store their data in ${shared}. Give each a directory of its own.`,
        zh: `有两个进程会把数据存放在 ${shared}。请为它们分别指定目录。`,
      },
    ];
  });
}

/** `confDir` holds zoo.cfg and the site files. Each myid is below its host's root in `labDir`. */
export function reviewConfiguration(confDir: string, labDir: string): Reviews {
  const zooFile = join(confDir, 'zoo.cfg');
  const reviews = new Map([
    ['zoo.cfg', reviewZoo(zooFile)],
    ['myid', reviewMyIds(labDir, zooFile)],
  ]);
  const revision = ['core-site.xml', 'hdfs-site.xml'].map((name) => contentOf(join(confDir, name))).join('');
  try {
    const conf = loadConfiguration(confDir);
    for (const [subject, keys] of Object.entries(REQUIREMENTS)) reviews.set(subject, reviewKeys(conf, keys, revision));
  } catch (error) {
    for (const subject of Object.keys(REQUIREMENTS)) reviews.set(subject, { problems: [errorText(error)], revision });
  }
  return reviews;
}
