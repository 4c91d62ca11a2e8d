/** The settings that expose a cluster to a bug. */
import { LabError } from '../base/errors.js';
import { isAddress } from '../base/host-port.js';
import type { Configuration } from '../config/hadoop/contract.js';
import { configurationOf } from '../config/hadoop/load.js';
import { isHadoopKey } from '../config/hadoop/names.js';
import { keySet, nameNodeIds, SHARED_EDITS } from '../config/hadoop/nameservice.js';
import { may, object, type Shape } from '../drill/file/shape.js';
import { count, text } from '../drill/file/words.js';

export interface Exposure {
  readonly key?: string;
  readonly is?: string;
  readonly atLeast?: string;
  readonly nameNodes?: number;
  readonly journalNodes?: number;
  readonly zooKeepers?: number;
  readonly hostNamesIn?: string;
}

export const exposure: Shape<Exposure> = object(
  'a setting that exposes the bug',
  {
    key: may(text, 'A configuration key.'),
    is: may(text, 'With `key`: its value.'),
    atLeast: may(text, 'With `key`: its lowest value, or another key that has it.'),
    nameNodes: may(count(2), 'A nameservice has at least this many NameNodes.'),
    journalNodes: may(count(1), 'Its shared edits are on at least this many JournalNodes.'),
    zooKeepers: may(count(1), 'The ensemble has at least this many servers.'),
    hostNamesIn: may(text, 'The addresses in this key are host names.'),
  },
  { oneOf: ['key', 'nameNodes', 'journalNodes', 'zooKeepers', 'hostNamesIn'] },
);

/** Such as `dfs.ha.tail-edits.in-progress is true`. */
export function exposureText(given: Exposure): string {
  const { key, is, atLeast, nameNodes, journalNodes, zooKeepers, hostNamesIn } = given;
  if (journalNodes !== undefined) return journalNodes > 1 ? `${journalNodes} or more JournalNodes` : 'JournalNodes';
  if (nameNodes !== undefined) return `${nameNodes} or more NameNodes`;
  if (zooKeepers !== undefined) return `${zooKeepers} or more ZooKeeper servers`;
  if (hostNamesIn !== undefined) return `host names in ${hostNamesIn}`;
  return `${key} is ${is ?? `at least ${atLeast}`}`;
}

/** Site is a cluster as one NameNode is configured to see it. */
export interface Site {
  /** Includes the defaults of the NameNode's release. */
  readonly conf: Configuration;
  /** The keys that its release does not read. */
  readonly unreadKeys: readonly string[];
  readonly nameservice: string;
  readonly nameNodeId: string;
  readonly zooKeepers: number;
}

/** A value that cannot be parsed rules nothing out. */
export const isExposed = (exposedBy: readonly Exposure[], site: Site): boolean =>
  exposedBy.every((each) => {
    try {
      return holds(each, site);
    } catch (error) {
      if (error instanceof LabError) return true;
      throw error;
    }
  });

/** Whether the smallest HA cluster is exposed, with default settings and without host names. */
export const isExposedByDefault = (exposedBy: readonly Exposure[]): boolean =>
  isExposed(exposedBy, {
    conf: configurationOf({
      'dfs.ha.namenodes.ns': 'nn1,nn2',
      [SHARED_EDITS]: 'qjournal://127.0.0.1;127.0.0.2;127.0.0.3/ns',
    }),
    unreadKeys: [],
    nameservice: 'ns',
    nameNodeId: 'nn1',
    zooKeepers: 3,
  });

function holds(given: Exposure, site: Site): boolean {
  const { key = '', is = '', atLeast, nameNodes, journalNodes, zooKeepers, hostNamesIn } = given;
  const { nameservice, nameNodeId } = site;
  const conf = site.unreadKeys.includes(key) ? configurationOf({}) : site.conf;
  // Hadoop ignores the suffix of any other key.
  const effective = (name: string): string => keySet(conf, name, nameservice, nameNodeId);
  const hostsIn = (name: string): readonly string[] => hostsOf(conf.get(effective(name)) ?? '');
  if (nameNodes !== undefined) return nameNodeIds(conf, nameservice).length >= nameNodes;
  if (journalNodes !== undefined) return hostsIn(SHARED_EDITS).length >= journalNodes;
  if (zooKeepers !== undefined) return site.zooKeepers >= zooKeepers;
  if (hostNamesIn !== undefined) return hostsIn(hostNamesIn).some((host) => !isAddress(host));
  if (atLeast !== undefined && isHadoopKey(atLeast)) return amountOf(conf, key) >= amountOf(conf, atLeast);
  if (atLeast !== undefined)
    return amountOf(conf, effective(key)) >= amountOf(configurationOf({ [key]: atLeast }), key);
  return hasValue(conf, effective(key), is);
}

/** The hosts in a list of addresses, or in a URI. A directory has none. */
function hostsOf(value: string): readonly string[] {
  const [authority = ''] = value.replace(/^\w+:(?=\/)(?:\/\/)?/, '').split('/');
  const hosts = authority.split(/[;,]/).map((address) => address.trim().replace(/:\d+$|[[\]]/g, ''));
  return hosts.filter((host) => host !== '');
}

function hasValue(conf: Configuration, key: string, expected: string): boolean {
  if (expected !== 'true' && expected !== 'false') return conf.get(key) === expected;
  return String(conf.get(key) !== undefined && conf.getBoolean(key)) === expected;
}

/** A time in milliseconds, or a plain number. */
const amountOf = (conf: Configuration, key: string): number => conf.getTimeMs(key);
