/** The hosts that the user's files name, whether or not the lab runs them. They may be a real cluster's. */
import { isIP } from 'node:net';
import { join, resolve } from 'node:path';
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
  /** Every word of every file, which covers yarn-site.xml, a rack table and whatever else the user keeps there. */
  readonly words: readonly string[];
}

const HOST_LIST = /^dfs\.hosts(\.exclude)?$|^net\.topology\.table\.file\.name$/;
const IN_ADDRESS = /(?<=:\/\/)[\w.-]+|(?<![\w.-])[\w.-]+(?=:\d)/g;

const wordsIn = (text: string): readonly string[] => text.toLowerCase().match(/\w(?:[\w.-]*\w)?/g) ?? [];
const textOf = (path: string): string => lenientTextIn(contentOf(path) ?? Buffer.of());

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
  const values = [
    ...settings.map(([, value]) => value),
    ...sourcesOf(lab).flatMap(({ zooFiles }) => zooFiles.map(textOf)),
  ];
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
  const files = [...dirs].flatMap((each) => selectFiles(each, 'hadoop').names.map((name) => textOf(join(each, name))));
  return {
    hosts: [...new Set(hosts)].filter((name) => !noHosts.includes(name) && !isWildcard(name) && /\D/.test(name)),
    words: [...new Set([...values, ...lists, ...new Set(files)].flatMap(wordsIn))],
  };
}

const spaced = (name: string): string => ` ${name.split(/[._-]+/).join(' ')} `;

/**
 * The words of a command that could mean such a host: a destination that the files have anywhere, and any word that
 * contains a known host's short name, as `hadoop-m1` and `m1.example.com` do.
 */
export function wordsNamingHosts(
  { hosts, words }: NamedHosts,
  argv: readonly string[],
  destinations: readonly string[],
): readonly string[] {
  const shortNames = hosts.map((name) => spaced(isIP(name) ? name : name.replace(/\..*/, '')));
  const contained = argv.flatMap(wordsIn).filter((word) => shortNames.some((name) => spaced(word).includes(name)));
  const found = destinations.flatMap(wordsIn).filter((name) => words.some((word) => `${word}.`.startsWith(`${name}.`)));
  return [...new Set([...found, ...contained])];
}
