/** Example values for advice. They have the host names of the user's own files, and placeholders for the rest. */
import { isWildcard } from '../../base/host-port.js';
import type { Configuration } from './contract.js';

const SERVERS = 3;
const NAMES_HOSTS = /^(ha\.zookeeper\.quorum|dfs\.namenode\.(rpc-address|shared\.edits\.dir))(\.|$)/;

/** The hosts of the NameNodes, the JournalNodes and the ZooKeeper servers. */
export function hostsNamedIn(conf: Configuration): readonly string[] {
  const values = [...conf.rawEntries()].flatMap(([key, value]) => (NAMES_HOSTS.test(key) ? value : []));
  const names = values.flatMap((value) => value.match(/(?<=^|[\s,;/])[\w.-]+(?=:\d)/g) ?? []);
  return [...new Set(names)].filter((name) => !isWildcard(name)).sort();
}

const addresses = (hosts: readonly string[], port: number): readonly string[] =>
  Array.from({ length: SERVERS }, (_, index) => `${hosts[index] ?? `HOST${index + 1}`}:${port}`);

export const exampleJournal = (hosts: readonly string[] = [], name?: string): string =>
  `qjournal://${addresses(hosts, 8485).join(';')}/${name || 'JOURNAL'}`;

export const exampleQuorum = (hosts: readonly string[] = []): string => addresses(hosts, 2181).join(',');
