/** Merges the copies of one cluster's files (copies.ts) into the first one, and reports what that leaves out. */
import type { LoadedConfiguration } from './load.js';
import { getSuffixed, keySet, ownNameserviceIds, SHARED_EDITS, suffixed } from './nameservice.js';
import { storageKeyOf } from './storage-keys.js';

export interface NameNodeCopy {
  /** Of its nameservice. */
  readonly id: string;
  readonly nameNodeId: string;
  /** Undefined if no copy can be identified as its own. */
  readonly copy: LoadedConfiguration | undefined;
}

/** Keys that a NameNode, or the ZKFC beside it, can have to itself by a suffix. */
const NAMENODE_KEYS = [
  'dfs.namenode.name.dir',
  'dfs.namenode.edits.dir',
  'dfs.namenode.http-address',
  'dfs.namenode.https-address',
  'dfs.namenode.servicerpc-address',
  'dfs.namenode.lifeline.rpc-address',
  'dfs.ha.zkfc.port',
  'ha.zookeeper.session-timeout.ms',
];

/** Keys that a nameservice can have to itself, if its NameNodes agree. */
const NAMESERVICE_KEYS = [
  SHARED_EDITS,
  'dfs.ha.automatic-failover.enabled',
  'dfs.ha.fencing.methods',
  'ha.zookeeper.parent-znode',
  'ha.zookeeper.acl',
  'ha.zookeeper.auth',
];

const SUFFIXED_KEYS = [...NAMENODE_KEYS, ...NAMESERVICE_KEYS];
const NAMESERVICE_ID = 'dfs.nameservice.id';
const INTERNAL = 'dfs.internal.nameservices';
/** Keys that say whose copy it is, or which the lab sets on every host. */
const IDENTITY = /^dfs\.(ha\.namenode\.id|nameservice\.id|internal\.nameservices|datanode\.hostname)|-bind-host/;
const OF_OTHER_ROLES = /^dfs\.(datanode|journalnode)\./;
/** Keys that may name one host's own place. */
const PLACES = /[.-](dir|address)(\.|$)/;
const MOST_WARNINGS = 10;

export function mergeCopies(
  all: readonly LoadedConfiguration[],
  nameNodes: readonly NameNodeCopy[],
): LoadedConfiguration {
  let merged = ofAllNameservices(all);
  /** Sets `as` to the value that these NameNodes' copies agree on. */
  const adopt = (owners: readonly NameNodeCopy[], key: string, as: string, isSuffixed: boolean): void => {
    const read = (conf: LoadedConfiguration | undefined, { id, nameNodeId }: NameNodeCopy): string | undefined =>
      conf && (isSuffixed ? getSuffixed(conf, key, id, nameNodeId) : conf.settings().get(key));
    const [first] = owners;
    const value = first && read(first.copy, first);
    if (first?.copy === undefined || value === undefined || value === read(merged, first)) return;
    if (owners.some((owner) => read(owner.copy, owner) !== value)) return;
    const source = first.copy.sourceOf(keySet(first.copy, key, first.id, first.nameNodeId));
    merged = merged.amended(new Map([[as, value]]), source, []);
  };
  // The first copy may be another role's, which lacks the settings of the NameNodes.
  for (const key of nameNodes[0]?.copy?.settings().keys() ?? [])
    if (![IDENTITY, OF_OTHER_ROLES, PLACES].some((keys) => keys.test(key))) adopt(nameNodes, key, key, false);
  const withHa = nameNodes.filter(({ nameNodeId }) => nameNodeId !== '');
  for (const each of withHa) {
    const { id, nameNodeId } = each;
    const service = withHa.filter((other) => other.id === id);
    for (const key of NAMESERVICE_KEYS) adopt(service, key, suffixed(key, id), true);
    for (const key of NAMENODE_KEYS) adopt([each], key, suffixed(key, id, nameNodeId), true);
  }
  return merged;
}

/** The first copy, serving every nameservice that any copy serves. */
function ofAllNameservices(all: readonly LoadedConfiguration[]): LoadedConfiguration {
  const [base] = all as [LoadedConfiguration];
  const served = [...new Set(all.flatMap(ownNameserviceIds))].join(',');
  const settings = [NAMESERVICE_ID, INTERNAL]
    .filter((key) => base.get(key) && all.some((conf) => conf.get(key) && conf.get(key) !== base.get(key)))
    .map((key): [string, string] => [key, key === INTERNAL ? served : '']);
  return base.amended(new Map(settings), base.dir, []);
}

/**
 * One warning for each key whose value in a copy does not reach that copy's role. `ownKeys` reach it by other means.
 * Values are left out, because some are secrets.
 */
export function unappliedValues(
  merged: LoadedConfiguration,
  all: readonly LoadedConfiguration[],
  nameNodes: readonly NameNodeCopy[],
  ownKeys: readonly string[],
): readonly string[] {
  const warnings = new Map<string, string>();
  const areAllKnown = nameNodes.every(({ copy }) => copy !== undefined);
  for (const copy of all) {
    const owners = nameNodes.filter((each) => each.copy === copy);
    const compare = (key: string, inCopy: string, inMerged: string): void => {
      const valueIn = (conf: LoadedConfiguration, name: string): string | undefined =>
        conf.settings().get(name) ?? conf.get(name);
      if (warnings.has(key) || valueIn(copy, inCopy) === valueIn(merged, inMerged)) return;
      const here = copy.settings().has(inCopy) ? copy.sourceOf(inCopy) : copy.dir;
      const used = merged.settings().has(inMerged) ? `the value of ${merged.sourceOf(inMerged)}` : 'the default';
      warnings.set(key, `${here}: ${key} differs between the copies; the lab uses ${used} here too`);
    };
    const unset = owners.length === 0 ? [] : [...merged.settings().keys()].filter((key) => !OF_OTHER_ROLES.test(key));
    for (const key of new Set([...copy.settings().keys(), ...unset])) {
      const name = SUFFIXED_KEYS.find(
        (each) => `${key}.`.startsWith(`${each}.`) && storageKeyOf(key) === storageKeyOf(each),
      );
      if (IDENTITY.test(key) || ownKeys.includes(key)) continue;
      if (name === undefined || (owners.length === 0 && !areAllKnown)) compare(key, key, key);
      else
        for (const { id, nameNodeId } of owners)
          compare(name, keySet(copy, name, id, nameNodeId), keySet(merged, name, id, nameNodeId));
    }
  }
  const keys = [...warnings.keys()];
  const more = keys.slice(MOST_WARNINGS);
  return [
    ...[...warnings.values()].slice(0, MOST_WARNINGS),
    ...(more.length === 0
      ? []
      : [`one value is also used for these keys, on which the copies differ: ${more.join(', ')}`]),
  ];
}
