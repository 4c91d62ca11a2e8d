/**
 * A transaction as zkTxnLogToolkit.sh prints it. Mirrors TxnLogToolkit.printTxn, and the parts of a multi as they are
 * written since 3.9.3 (ZOOKEEPER-4864): until then they were raw bytes.
 */
import { unreachable } from '../../../base/errors.js';
import { zxidText } from '../../../base/zxid.js';
import type { Acl } from '../../../wire/zookeeper/data/acl.js';
import { Op } from '../../../wire/zookeeper/op.js';
import { readMultiParts, type DecodedTxn, type TxnRecord } from '../../../wire/zookeeper/txn/txn.js';

const names = new Map<number, string>(Object.entries(Op).map(([name, code]) => [code, name]));
names.set(Op.createTTL, 'createTtl');

/** Tells the time as TxnLogToolkit does. */
export function txnMoments(): Intl.DateTimeFormat {
  return new Intl.DateTimeFormat('en-US', { dateStyle: 'short', timeStyle: 'long' });
}

export function txnText({ header, record }: DecodedTxn, moments: Intl.DateTimeFormat): string {
  const when = moments.format(Number(header.time)).replace('\u202f', ' ');
  const who = `session ${zxidText(header.clientId)} cxid ${zxidText(BigInt(header.cxid))}`;
  return `${when} ${who} zxid ${zxidText(header.zxid)} ${names.get(header.type)} ${recordText(record)}`;
}

function recordText(record: TxnRecord): string {
  switch (record.kind) {
    case 'create':
      return `${created(record.txn)},${record.txn.ephemeral},${record.txn.parentCVersion}`;
    case 'createContainer':
      return `${created(record.txn)},${record.txn.parentCVersion}`;
    case 'createTTL':
      return `${created(record.txn)},${record.txn.parentCVersion},${record.txn.ttl}`;
    case 'setData':
      return `${record.txn.path},${dataText(record.txn.data)},${record.txn.version}`;
    case 'delete':
      return quoted(record.txn.path);
    case 'setACL': {
      const acls = record.txn.acl.map((acl) => `s{${aclText(acl)}}`);
      return `${quoted(record.txn.path)},v{${acls.join()}},${record.txn.version}`;
    }
    case 'check':
      return `${record.txn.path},${record.txn.version}`;
    case 'multi': {
      const parts = readMultiParts(record.txn);
      return parts.map((part, at) => `${names.get(record.txn.txns[at]!.type)}:${partText(part)}`).join(';');
    }
    case 'createSession':
      return String(record.txn.timeOut);
    case 'closeSession':
      return record.txn === undefined ? '' : `v{${record.txn.paths2Delete.map(quoted).join()}}`;
    case 'error':
      return String(record.txn.err);
    default:
      return unreachable(record);
  }
}

function partText(part: TxnRecord): string {
  return part.kind === 'delete' ? part.txn.path : recordText(part);
}

function created({ path, data, acl }: { path: string; data: Buffer | null; acl: readonly Acl[] }): string {
  return `${path},${dataText(data)},[${acl.map((entry) => `${aclText(entry)}\n`).join(', ')}]`;
}

function dataText(data: Buffer | null): string {
  return data?.toString('utf8') ?? '';
}

function aclText({ perms, id: { scheme, id } }: Acl): string {
  return `${perms},s{${quoted(scheme)},${quoted(id)}}`;
}

/** As jute's records print a string. */
function quoted(text: string): string {
  const escaped = text.replace(/[\0\n\r,}%]/g, (letter) => {
    const code = letter.charCodeAt(0).toString(16).toUpperCase();
    return `%${code.padStart(2, '0')}`;
  });
  return `'${escaped}`;
}
