/**
 * The keys of Hadoop 3.3.6 that would change what is served and are not offered: a role that is asked
 * for one does not start, and a lab does without (for-lab.ts). A value that asks for nothing is taken.
 */
import { LabError } from '../../base/errors.js';
import type { Configuration } from './contract.js';
import { shownHadoopValue } from './shown.js';

export interface RefusedKey {
  readonly key: string;
  readonly note: string;
  readonly remedy: string;
  /** What a lab sets, which has to do without (for-lab.ts). */
  readonly instead: string;
  /** A Kerberized lab provides it. */
  readonly comesWithKerberos?: boolean;
  readonly asks: (value: string) => boolean;
}

export const REFUSED_KEYS: readonly RefusedKey[] = [
  {
    key: 'hadoop.security.authentication',
    note: 'only simple authentication is supported, not Kerberos',
    remedy: 'set it to simple, in a copy of these files',
    instead: 'simple',
    comesWithKerberos: true,
    asks: (value) => value.toLowerCase() !== 'simple',
  },
  {
    key: 'dfs.http.policy',
    note: 'there is no HTTPS',
    remedy: 'set it to HTTP_ONLY, in a copy of these files',
    instead: 'HTTP_ONLY',
    asks: (value) => value === 'HTTPS_ONLY',
  },
  {
    key: 'dfs.encrypt.data.transfer',
    note: 'data transfer is not encrypted',
    remedy: 'set it to false, in a copy of these files',
    instead: 'false',
    asks: (value) => value.toLowerCase() === 'true',
  },
  {
    key: 'dfs.block.access.token.enable',
    note: 'block access tokens are not supported',
    comesWithKerberos: true,
    remedy: 'set it to false, in a copy of these files',
    instead: 'false',
    asks: (value) => value.toLowerCase() === 'true',
  },
  {
    key: 'dfs.datanode.fsdataset.factory',
    note: 'custom dataset classes cannot be loaded',
    remedy: 'remove it: blocks are files below dfs.datanode.data.dir',
    instead: '',
    asks: (value) => value !== '',
  },
  {
    key: 'dfs.namenode.rpc-address.auxiliary-ports',
    note: 'a NameNode has no auxiliary ports',
    remedy: 'remove it, and let clients use the RPC port',
    instead: '',
    asks: (value) => value !== '',
  },
  {
    key: 'dfs.namenode.inode.attributes.provider.class',
    note: 'custom authorization classes cannot be loaded',
    remedy: "Remove it. The files' own permissions apply.",
    instead: '',
    asks: (value) => value !== '',
  },
];

/** Throws LabError `UNSUPPORTED` naming file, line and key. */
export function refuseUnsupported(conf: Configuration): void {
  for (const { key, note, remedy, asks } of REFUSED_KEYS) {
    const value = conf.get(key);
    if (value !== undefined && asks(value))
      throw new LabError('UNSUPPORTED', `${conf.sourceOf(key)}: ${key}: ${shownHadoopValue(key, value)}: ${note}`, {
        remedy,
        data: { key },
      });
  }
}
