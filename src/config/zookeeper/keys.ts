/**
 * Every key that ZooKeeper 3.8.4 reads, and what it does here. A key stands in zoo.cfg; one that QuorumPeerConfig does
 * not know becomes the system property `zookeeper.<key>`, which `-D` sets as well; some properties have another name
 * and come by `-D` alone. What a server does with a key is read in load.ts; src/KEYS.md is made of this table.
 */
import { nearestSpelling, spellingIndex } from '../../base/nearest.js';
import { ZOOKEEPER_RELEASE_KEYS } from '../release-keys.js';
import { GUIDE_NAMES } from './guide-names.js';
import { NO_MEANING_KEYS } from './keys-no-meaning.js';
import { REFUSED_KEYS } from './keys-refused.js';
import { WORKING_KEYS } from './keys-working.js';

export const KEY_STATES = ['works', 'refused', 'no meaning here'] as const;
export type KeyState = (typeof KEY_STATES)[number];

/**
 * `both`: the key in the file is `key`, the property `zookeeper.<key>`. `property`: `key` is the property's own name.
 */
export type KeyPlace = 'zoo.cfg' | 'property' | 'both';

export interface ZooKeeperKey {
  /** With a `*` at its end it stands for all keys that begin so. */
  readonly key: string;
  readonly where: KeyPlace;
  readonly state: KeyState;
  readonly note: string;
  /** What QuorumPeerConfig takes it for: anything else is refused, whether or not the key means something here. */
  readonly type?: 'integer' | 'long' | 'boolean' | 'text';
  /** Whether a value asks for something else than what is done anyway; without it, every value does. */
  readonly asks?: (value: string) => boolean;
  /** The release that added the key, if it is later than 3.8.4. */
  readonly since?: string;
}

export const ZOOKEEPER_KEYS: readonly ZooKeeperKey[] = [...WORKING_KEYS, ...REFUSED_KEYS, ...NO_MEANING_KEYS];

const exact = new Map(ZOOKEEPER_KEYS.filter(({ key }) => !key.endsWith('*')).map((entry) => [nameOf(entry), entry]));
const families = ZOOKEEPER_KEYS.filter(({ key }) => key.endsWith('*'));

/** What may stand in zoo.cfg. */
const fileKeys = ZOOKEEPER_KEYS.flatMap(({ key, where }) => (where === 'property' || key.endsWith('*') ? [] : [key]));
const fileKeysNear = spellingIndex(fileKeys);

function nameOf({ key, where }: ZooKeeperKey): string {
  return where === 'both' ? `zookeeper.${key}` : key;
}

function laterKey(name: string): ZooKeeperKey | undefined {
  const since = ZOOKEEPER_RELEASE_KEYS.since(name);
  if (since === undefined) return undefined;
  const note = `Apache ZooKeeper ${since} reads this key, but 3.8.4 and halab's own server do not`;
  return { key: name.slice('zookeeper.'.length), where: 'both', state: 'no meaning here', note, since };
}

/** The warning about a key that halab's own server ignores. A lab may run a release that reads it. */
export const ignoredKeyWarning = ({ note, since }: ZooKeeperKey): string =>
  since === undefined ? `has no effect here: ${note}` : note;

function find(name: string, where: readonly KeyPlace[]): ZooKeeperKey | undefined {
  const entry = exact.get(name) ?? (where.includes('both') ? laterKey(name) : undefined);
  if (entry !== undefined && where.includes(entry.where)) return entry;
  return families.find((family) => where.includes(family.where) && name.startsWith(nameOf(family).slice(0, -1)));
}

/** What a line of zoo.cfg is: a key of QuorumPeerConfig's own, or one that becomes a property. */
export function findFileKey(key: string): ZooKeeperKey | undefined {
  return find(key, ['zoo.cfg']) ?? find(`zookeeper.${key}`, ['both']);
}

/** What a system property is, by its whole name. */
export function findProperty(name: string): ZooKeeperKey | undefined {
  return find(name, ['property', 'both']);
}

/** The key of zoo.cfg that an unknown one was meant to be: at most two letters away, and one in a short word. */
export function meantFileKey(key: string): string | undefined {
  return GUIDE_NAMES.get(key) ?? nearestSpelling(key, fileKeysNear(key));
}

/** The same of a system property that begins with `zookeeper.`, by what follows that. */
export function meantProperty(key: string): string | undefined {
  const meant = meantFileKey(key);
  return meant !== undefined && findProperty(`zookeeper.${meant}`) !== undefined ? `zookeeper.${meant}` : undefined;
}

/** How to set a system property whose name is written in zoo.cfg, where it has no effect. */
export function misplacedPropertyRemedy(key: string): string | undefined {
  const where = findProperty(key)?.where;
  if (where === 'both') return `write ${key.slice('zookeeper.'.length)}, without "zookeeper."`;
  return where && `set the system property, SERVER_JVMFLAGS=-D${key}=... in zookeeper-env.sh`;
}

/** What to say of an unknown key. */
export function askWhetherMeant(meant: string | undefined): string {
  return meant === undefined ? '' : `; did you mean ${meant}?`;
}
