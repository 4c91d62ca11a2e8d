/** Which settings matter to a failover, and their values in a form that can be compared. Pure. */
import { isAddress, parseHostPort } from '../../base/host-port.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import { ID_KEYS } from '../../config/hadoop/key-scopes.js';
import { isNumberType, keyTypeOf } from '../../config/hadoop/key-types.js';
import { splitsOf } from '../../config/hadoop/names.js';
import { SHARED_EDITS, keySet, suffixed } from '../../config/hadoop/nameservice.js';
import { parseList, parseNumber } from '../../config/hadoop/values.js';
import type { AddressList } from '../cluster-state.js';
import { parseAddressList } from './address-lists.js';

/**
 * - `members`: the NameNodes and their addresses, which clients know too.
 * - `servers`: the JournalNodes or the ZooKeeper servers.
 * - `service`: what a NameNode accepts from clients and daemons, so a successor may refuse what works now.
 * - `behaviour`: how and how fast a failover proceeds.
 * - `secret`, `fencing`: the value, or a method's arguments, can contain a password.
 */
export type SettingKind = 'members' | 'servers' | 'service' | 'behaviour' | 'secret' | 'fencing';

/** The first match counts. Directories, key files, bind hosts and thread counts belong to a host, and match none. */
const KINDS: readonly (readonly [RegExp, SettingKind | undefined])[] = [
  [/^dfs\.(ha\.namenodes|namenode\.(service)?rpc-address)$/, 'members'],
  [/^(dfs\.namenode\.shared\.edits\.dir|ha\.zookeeper\.quorum)$/, 'servers'],
  [/^ha\.zookeeper\.(auth|acl)$/, 'secret'],
  [/^dfs\.ha\.fencing\.methods$/, 'fencing'],
  [/^(ha\.zookeeper\.parent-znode|hadoop\.(security\.auth(entication|orization)|rpc\.protection))$/, 'service'],
  [/^dfs\.(block\.access\.token\.enable|encrypt\.data\.transfer|permissions\.(enabled|superusergroup))$/, 'service'],
  [
    /^dfs\.(replication\.max$|namenode\.(replication\.min$|max\.objects$|fs-limits\.|(acls|xattrs)\.enabled$))/,
    'service',
  ],
  [/\.cli-check\./, undefined],
  [/^ha\.(health-monitor|failover-controller|zookeeper\.session-timeout)\./, 'behaviour'],
  [/^dfs\.(qjournal|namenode\.safemode|ha\.(automatic-failover|log-roll|tail-edits|nn))\./, 'behaviour'],
];

export interface FailoverSetting {
  /** Without a suffix. */
  readonly name: string;
  /** Set if the key has this NameNode's suffix. */
  readonly nameNodeId?: string | undefined;
  readonly kind: SettingKind;
}

/** A configuration: that of a running NameNode, or the given files. */
export interface SettingsView {
  readonly conf: Configuration;
  /** The keys that are not just defaults, which differ between releases. */
  readonly keys: readonly string[];
  readonly nameservice: string;
  /** Absent for the files. */
  readonly nameNodeId?: string;
}

export interface SettingValue {
  /** Absent if it must not be printed. */
  readonly shown: string | undefined;
  readonly compared: string | AddressList;
  readonly isDefault?: boolean;
}

/** Undefined for a key that does not matter, or that belongs to another nameservice. */
export function failoverSettingOf(key: string, nameservice: string): FailoverSetting | undefined {
  const { name = key, suffix = nameservice } = splitsOf(key).find((each) => ID_KEYS.includes(each.name)) ?? {};
  const kind = KINDS.find(([pattern]) => pattern.test(name))?.[1];
  if (kind === undefined || !`${suffix}.`.startsWith(`${nameservice}.`)) return undefined;
  // A NameNode sets the addresses without a suffix to its own. Its JournalNodes must be the others' under any key.
  const nameNodeId = name === SHARED_EDITS ? undefined : suffix.slice(nameservice.length + 1) || undefined;
  return name.endsWith('-address') && nameNodeId === undefined ? undefined : { name, nameNodeId, kind };
}

/** Undefined if the value cannot be compared. */
export function valueIn(view: SettingsView, { name, nameNodeId, kind }: FailoverSetting): SettingValue | undefined {
  const { conf, nameservice } = view;
  const own = keySet(conf, name, nameservice, view.nameNodeId);
  const key = nameNodeId === undefined ? own : suffixed(name, nameservice, nameNodeId);
  const text = conf.get(key) ?? '';
  const isSet = view.keys.includes(key);
  // Files may be incomplete, and a NameNode does not need what only its ZKFC reads.
  const mayOmit = (view.nameNodeId === undefined && text === '') || kind === 'secret' || kind === 'fencing';
  if ((isSet ? text === '' : mayOmit) || /^(<redacted>|\*+)$/.test(text)) return undefined;
  if (text === '') return { shown: 'no value', compared: '' };
  if (kind === 'secret') return text.startsWith('@') ? undefined : { shown: undefined, compared: plainOf(name, text) };
  if (kind === 'fencing') {
    // The arguments often name the other host.
    const methods = text.match(/(?<=^[ \t]*)[\w.]+(?=\(|[ \t]*$)/gm)?.join(', ') ?? '';
    return { shown: methods, compared: methods };
  }
  if (name === SHARED_EDITS && !text.startsWith('qjournal:')) return undefined;
  if (kind !== 'servers' && !name.endsWith('-address'))
    return { shown: text, compared: plainOf(name, text), isDefault: !isSet };
  const rpc = conf.get(suffixed('dfs.namenode.rpc-address', nameservice, view.nameNodeId));
  const port = name === SHARED_EDITS ? 8485 : kind === 'servers' ? 2181 : 8020;
  return { shown: text, compared: parseAddressList(text, port, parseHostPort(rpc ?? '')?.host) };
}

/** `60` equals `1m`, `TRUE` equals `true`, and the order of a list does not matter. */
function plainOf(name: string, text: string): string {
  const type = keyTypeOf(name);
  const number = parseNumber(text, isNumberType(type) ? type : 'decimal');
  const isWord = /^(true|false)$/i.test(text) || name.startsWith('hadoop.');
  return String(number ?? parseList(isWord ? text.toLowerCase() : text).sort());
}

/** `status` is the NameNode's NameJournalStatus, which has the addresses that it has resolved, in the same order. */
export function journalListOf(view: SettingsView, status: unknown): AddressList | undefined {
  const list = valueIn(view, { name: SHARED_EDITS, kind: 'servers' })?.compared;
  if (typeof list !== 'object') return undefined;
  const resolved = /QJM to \[([^"]*)\]/.exec(String(status))?.[1]?.split(', ') ?? [];
  if (resolved.length !== list.servers.length) return list;
  const servers = list.servers.map((server, index) => {
    const ip = parseHostPort(resolved[index] ?? '')?.host ?? '';
    return isAddress(ip) ? { ...server, ip } : server;
  });
  return { ...list, servers };
}
