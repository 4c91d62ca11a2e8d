/**
 * The audit log (`zookeeper.audit.enable`): who has changed what, a line each in the server's log. A write is told by
 * the server whose client it was, the end of a session's ephemeral nodes by every server. Mirrors
 * org.apache.zookeeper.audit.AuditHelper and AuditEvent.
 */
import { ByteReader } from '../../base/bytes.js';
import { hasCode } from '../../base/errors.js';
import { printableLine } from '../../base/printable.js';
import type { Log } from '../../host/host.js';
import { readCreateTtlRequest } from '../../wire/zookeeper/client/create-ttl.js';
import { readCreateRequest } from '../../wire/zookeeper/client/create.js';
import { readDeleteRequest } from '../../wire/zookeeper/client/delete.js';
import { CreateMode } from '../../wire/zookeeper/client/modes.js';
import { readMultiRequest } from '../../wire/zookeeper/client/multi.js';
import { readSetAclRequest } from '../../wire/zookeeper/client/set-acl.js';
import { readSetDataRequest } from '../../wire/zookeeper/client/set-data.js';
import { permissionText } from '../../wire/zookeeper/data/acl.js';
import { ErrorCode } from '../../wire/zookeeper/error-code.js';
import { Op } from '../../wire/zookeeper/op.js';
import type { TxnResult } from '../tree/txn-result.js';
import type { ClientConnection } from './connection.js';
import { userOf } from './reads.js';
import { HEADER_BYTES, type ClientRequest } from './request-order.js';
import { sessionText } from './session-id.js';

/** Fields in the order in which they are written; those that are undefined are left out. */
interface Entry {
  readonly session?: string;
  readonly user?: string | undefined;
  readonly ip?: string;
  readonly operation: string;
  readonly znode?: string | undefined;
  readonly znode_type?: string | undefined;
  readonly acl?: string;
  readonly result: 'success' | 'failure' | 'invoked';
}

export class AuditLog {
  readonly #log: Log;
  /** In whose name the server does what no client asks for. */
  readonly #user: string;

  constructor(log: Log, user: string) {
    this.#log = log;
    this.#user = user;
  }

  server(operation: 'serverStart' | 'serverStop', result: Entry['result']): void {
    this.#write({ user: this.#user, operation, result });
  }

  /** The session is over, and this node with it. */
  ephemeralDeleted(path: string, sessionId: bigint): void {
    this.#write({
      session: sessionText(sessionId),
      user: this.#user,
      operation: 'ephemeralZNodeDeletionOnSessionCloseOrExpire',
      znode: path,
      result: 'success',
    });
  }

  /** A client's write is answered. */
  answered({ sessionId, address }: ClientConnection, request: ClientRequest, result: TxnResult): void {
    const users = request.identities.map(userOf).filter((name) => name !== '');
    const who = { session: sessionText(sessionId), user: users.join(',') || undefined, ip: address };
    for (const what of deeds(request, result)) this.#write({ ...who, ...what });
  }

  #write({ session, user, ip, operation, znode, znode_type, acl, result }: Entry): void {
    const fields = Object.entries({ session, user, ip, operation, znode, znode_type, acl, result });
    // Clients choose the names: none may look like the end of its field, or like another line.
    this.#log.info(
      fields
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => `${name}=${printableLine(value!)}`)
        .join('\t'),
    );
  }
}

function deeds({ op, frame }: ClientRequest, { err, path, parts }: TxnResult): readonly Entry[] {
  const failed = err !== ErrorCode.OK;
  const result = failed ? 'failure' : 'success';
  // What failed has no path of its own.
  const at = (asked: { readonly path: string }): string => (failed ? asked.path : path);
  const r = new ByteReader(frame, HEADER_BYTES);
  try {
    switch (op) {
      case Op.create:
      case Op.create2:
      case Op.createContainer:
      case Op.createTTL: {
        const asked = op === Op.createTTL ? readCreateTtlRequest(r) : readCreateRequest(r);
        return [{ operation: 'create', znode: at(asked), znode_type: modeText(asked.flags), result }];
      }
      case Op.delete:
        return [{ operation: 'delete', znode: at(readDeleteRequest(r)), result }];
      case Op.setData:
        return [{ operation: 'setData', znode: at(readSetDataRequest(r)), result }];
      case Op.setACL: {
        const asked = readSetAclRequest(r);
        const acl = asked.acl.map(({ id, perms }) => `${id.scheme}:${id.id}:${permissionText(perms)}`).join('');
        return [{ operation: 'setAcl', znode: at(asked), acl, result }];
      }
      case Op.reconfig:
        return [{ operation: 'reconfig', znode: failed ? undefined : path, result }];
      case Op.multi: {
        if (failed || parts === undefined || parts.some((part) => part.err !== ErrorCode.OK))
          return [{ operation: 'multiOperation', result: 'failure' }];
        const asked = readMultiRequest(r);
        return parts.flatMap((part, index) => {
          const { request } = asked[index]!;
          const mode = 'flags' in request ? modeText(request.flags) : undefined;
          const operation = PARTS.get(part.type);
          return operation === undefined ? [] : [{ operation, znode: part.path, znode_type: mode, result }];
        });
      }
      default:
        return [];
    }
  } catch (error) {
    if (!hasCode(error, 'MALFORMED')) throw error;
    // It was no such request, and its client was told so.
    return [];
  }
}

/** Of a multi; to check a version changes nothing. */
const PARTS: ReadonlyMap<number, string> = new Map([
  [Op.create, 'create'],
  [Op.create2, 'create'],
  [Op.createTTL, 'create'],
  [Op.createContainer, 'create'],
  [Op.delete, 'delete'],
  [Op.setData, 'setData'],
]);

function modeText(mode: number): string | undefined {
  return Object.entries(CreateMode)
    .find(([, number]) => number === mode)?.[0]
    .toLowerCase();
}
