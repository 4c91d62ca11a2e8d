/** The hosts that the user's files name, whether or not the lab runs them. They may be a real cluster's. */
import { isIP } from 'node:net';
import { basename, join, resolve } from 'node:path';
import { isWildcard } from '../base/host-port.js';
import { orElse } from '../base/or-else.js';
import { readWorkers } from '../config/hadoop/workers.js';
import { lenientTextIn } from '../config/text-file.js';
import { describeLab } from './host-conf/apply.js';
import { hadoopVersions, sourcesOf } from './host-conf/versions.js';
import type { Lab } from './plan/plan.js';
import { confPlace } from './process/environment.js';
import { contentOf, selectFiles } from './state/conf-files.js';
import { labScripts } from './state/script-choice.js';
import { confCopyDir } from './state/state-dir.js';

/** Both are in lower case. */
export interface NamedHosts {
  /** The lab's hosts, those in lists such as `workers`, and those in configured addresses. */
  readonly hosts: readonly string[];
  /** Those of any key or list of hosts, also in files that the lab does not read, such as yarn-site.xml. */
  readonly others: readonly string[];
}

type Setting = readonly [key: string, value: string];

const HOST_LIST = /^dfs\.hosts(\.exclude)?$|^net\.topology\.table\.file\.name$/;
const IN_ADDRESS = /(?<=:\/\/)[\w.-]+|(?<![\w.-])[\w.-]+(?=:\d)/g;
/** A key or a file has hosts if its name has one of these words. */
const HOST_WORDS = [
  '(host|hostname|master|slave|worker|include|exclude|rack)s?',
  '[a-z]*(node|server)s',
  'address(es)?|inventory|quorum|topology',
];
const FOR_HOSTS = new RegExp(`(?<![a-z])(${HOST_WORDS.join('|')})(?![a-z])`, 'i');
const KEY_FILE = /\.(cfg|conf|env|ini|properties|sh|ya?ml)$|\.cfg\.dynamic/;
const NO_LIST = /^readme|\.(adoc|html|md|py|rst|sh|xml)$/i;
/** A file may be a template or malformed, so these do not depend on a parser. */
const XML_PROPERTY = /<name>([^<]*)<\/name>(?:(?!<name>|<\/property>).)*?<value>([^<]*)</gs;
const ASSIGNMENT = /^[ \t-]*(?:export )?([\w.*-]+)[ \t]*[=:](.*)/gm;

const wordsIn = (text: string): readonly string[] => text.toLowerCase().match(/\w(?:[\w.-]*\w)?/g) ?? [];
const textOf = (path: string): string => lenientTextIn(contentOf(path) ?? Buffer.of());
const withoutComments = (text: string): string => text.replace(/(^|\s)#.*/gm, '');

/** Paths, racks and variables are left out. */
const listedIn = (text: string): readonly string[] => wordsIn(text.replace(/[^\s,;]*[/$][^\s,;]*/g, ''));

function settingsIn(file: string): readonly Setting[] {
  const isXml = /\.xml(\.|$)/.test(basename(file));
  if (!isXml && !KEY_FILE.test(basename(file))) return [];
  const text = isXml ? textOf(file).replace(/<!--.*?(-->|$)/gs, '') : withoutComments(textOf(file));
  return [...text.matchAll(isXml ? XML_PROPERTY : ASSIGNMENT)].map(([, key = '', value = '']) => [key.trim(), value]);
}

/** The hosts in these settings, in these files, and in the lists that a key names by a path relative to `dir`. */
function hostsNamedBy(given: readonly Setting[], files: readonly string[], dir: string): readonly string[] {
  const settings = [...given, ...files.flatMap(settingsIn)];
  const ofHostKeys = settings.flatMap(([key, value]) => (FOR_HOSTS.test(key) ? value.trim() : []));
  const lists = [
    ...files.filter((file) => FOR_HOSTS.test(basename(file))),
    ...ofHostKeys.map((value) => resolve(dir, value)),
  ].filter((file) => !NO_LIST.test(basename(file)));
  return [
    ...settings.flatMap(([, value]) => value.toLowerCase().match(IN_ADDRESS) ?? []),
    ...[...ofHostKeys, ...lists.map((file) => withoutComments(textOf(file)))].flatMap(listedIn),
  ];
}

/** Rejects LabError if the files do not load. */
export async function namedHosts(lab: Lab): Promise<NamedHosts> {
  const { dir, plan } = lab;
  const { cluster, inputs } = await describeLab({ lab, scripts: labScripts(dir) });
  const settings = [...cluster.conf.settings(), ...(inputs?.conf.settings() ?? [])];
  const dirs = new Set([
    ...hadoopVersions(lab, plan.hosts[0]?.name ?? ''),
    ...plan.hosts.map(({ name }) => confCopyDir(confPlace(lab, name, 'hadoop'))),
  ]);
  const lists = settings.flatMap(([key, path]) => (HOST_LIST.test(key) ? textOf(resolve(cluster.conf.dir, path)) : []));
  const zooFiles = sourcesOf(lab).flatMap((source) => source.zooFiles);
  const values = [...settings.map(([, value]) => value), ...zooFiles.map(textOf)];
  const hosts = [
    ...plan.hosts.flatMap(({ name, aliases = [] }) => [name, ...aliases]),
    ...[...dirs].flatMap((each) => orElse(() => readWorkers(each)?.hosts, []) ?? []),
    ...lists.flatMap((text) => text.match(/(?<=^[ \t]*)[\w.-]+/gm) ?? []),
    ...values.flatMap((text) => text.replace(/^\s*#.*/gm, '').match(IN_ADDRESS) ?? []),
  ].map((name) => name.replace(/^.*@/, '').toLowerCase());
  const noHosts = [
    'localhost',
    '127.0.0.1',
    ...(inputs ?? cluster).conf.getList('dfs.nameservices').filter((id) => !plan.hosts.some(({ name }) => name === id)),
  ];
  const files = [...dirs].flatMap((each) => selectFiles(each, 'hadoop').names.map((name) => join(each, name)));
  return {
    hosts: [...new Set(hosts)].filter((name) => !noHosts.includes(name) && !isWildcard(name) && /\D/.test(name)),
    others: [...new Set(hostsNamedBy(settings, [...files, ...zooFiles], cluster.conf.dir))],
  };
}

const spaced = (name: string): string => ` ${name.split(/[._-]+/).join(' ')} `;

/**
 * The words of a command that could mean such a host: a destination that the files name as one, and any word that
 * contains a known host's short name, as `hadoop-m1` and `m1.example.com` do.
 */
export function wordsNamingHosts(
  { hosts, others }: NamedHosts,
  argv: readonly string[],
  destinations: readonly string[],
): readonly string[] {
  const shortNames = hosts.map((name) => spaced(isIP(name) ? name : name.replace(/\..*/, '')));
  const contained = argv.flatMap(wordsIn).filter((word) => shortNames.some((name) => spaced(word).includes(name)));
  const found = destinations
    .flatMap(wordsIn)
    .filter((name) => others.some((host) => `${host}.`.startsWith(`${name}.`)));
  return [...new Set([...found, ...contained])];
}
