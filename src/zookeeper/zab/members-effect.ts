/** What leading and learning do to the ensemble alike, as data, and the transaction that a change of it is. */
import { hasCode, LabError } from '../../base/errors.js';
import { decodeTxn } from '../../wire/zookeeper/txn/txn.js';
import type { Txn } from '../contract.js';
import { Membership } from '../membership.js';

export type MembersEffect =
  /** The ensemble is to become this one: until it is agreed on, or refused, nothing is decided without both. */
  | { readonly type: 'propose'; readonly members: Membership }
  /** It is in force from now on. */
  | { readonly type: 'activate'; readonly members: Membership };

/** What this transaction of type reconfig makes of the ensemble. Throws LabError MALFORMED. */
export function membersOf(txn: Txn): Membership {
  const { record } = decodeTxn(txn.bytes);
  if (record.kind !== 'setData') throw new LabError('MALFORMED', 'malformed transaction: a reconfig without members');
  return readMembers(record.txn.data);
}

/** Throws LabError MALFORMED. */
export function readMembers(text: Buffer | null): Membership {
  try {
    return Membership.parse(text?.toString() ?? '', 'members');
  } catch (error) {
    if (!hasCode(error, 'BAD_CONFIG')) throw error;
    throw new LabError('MALFORMED', `malformed members: ${error.message}`);
  }
}
