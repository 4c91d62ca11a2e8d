/**
 * Who a connection's client is: what an auth or SASL packet makes of it, its answer, and whether requests of somebody
 * unknown are taken. Mirrors the providers of org.apache.zookeeper.server.auth, AuthenticationHelper, and
 * ZooKeeperServer.processSasl.
 */
import { ByteReader } from '../../base/bytes.js';
import { hasCode } from '../../base/errors.js';
import type { QuorumPeerConfig } from '../../config/quorum-peer-config.js';
import type { Host } from '../../host/host.js';
import { writeBuffer } from '../../wire/jute/jute.js';
import { CLIENT_SERVICE, DigestMd5Server, randomText } from '../../wire/sasl/digest-md5.js';
import { readAuthPacket } from '../../wire/zookeeper/client/auth.js';
import { readSaslRequest } from '../../wire/zookeeper/client/sasl.js';
import { ErrorCode } from '../../wire/zookeeper/error-code.js';
import { Op } from '../../wire/zookeeper/op.js';
import { digestIdentity } from '../tree/access.js';
import type { ClientConnection } from './connection.js';
import type { ServerStats } from './stats.js';

export class Authentication {
  readonly #host: Host;
  readonly #config: QuorumPeerConfig;
  readonly #stats: ServerStats;
  /** Conversations that have begun. */
  readonly #sasl = new WeakMap<ClientConnection, DigestMd5Server>();

  constructor(host: Host, config: QuorumPeerConfig, stats: ServerStats) {
    this.#host = host;
    this.#config = config;
    this.#stats = stats;
  }

  /** False: after the answer the connection is to be closed. Throws LabError MALFORMED. */
  packet(connection: ClientConnection, op: number, xid: number, body: Buffer): boolean {
    const isKnown = op === Op.sasl ? this.#saslPacket(connection, xid, body) : this.#authPacket(connection, xid, body);
    if (!isKnown) this.#stats.authFailures++;
    return isKnown;
  }

  /** Whether requests are taken from there; false: it has been told so, and the connection is to be closed. */
  admits(connection: ClientConnection, xid: number): boolean {
    const { isEnforced, enforcedSchemes } = this.#config.authentication;
    if (!isEnforced || connection.identities.some(({ scheme }) => enforcedSchemes.includes(scheme))) return true;
    this.#host.log.warn(`${connection.address}: has to authenticate by ${enforcedSchemes.join(' or ')}, and did not`);
    connection.replyHeader(xid, 0n, ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH);
    return false;
  }

  #authPacket(connection: ClientConnection, xid: number, body: Buffer): boolean {
    const { scheme, auth } = readAuthPacket(new ByteReader(body));
    const text = (auth ?? Buffer.alloc(0)).toString('utf8');
    const { schemes, digestAlgorithm, ensembleNames } = this.#config.authentication;
    let isKnown = schemes.includes(scheme);
    if (!isKnown) {
      this.#host.log.warn(`${connection.address}: no authentication provider for scheme ${JSON.stringify(scheme)}`);
    } else if (scheme === 'digest' && auth === null) {
      isKnown = false;
    } else if (scheme === 'digest') {
      const id = digestIdentity(text, digestAlgorithm);
      if (id === this.#config.superDigest) connection.addIdentity({ scheme: 'super', id: '' });
      connection.addIdentity({ scheme: 'digest', id });
    } else if (scheme === 'ip') {
      connection.addIdentity({ scheme: 'ip', id: connection.address });
    } else if (scheme === 'ensemble') {
      const is =
        text === '' || ensembleNames === undefined ? 'skip' : ensembleNames.includes(text) ? 'success' : 'fail';
      this.#stats.ensembleAuth[is]++;
      if (is === 'fail') {
        // Closed without a word, so that the client tries another server.
        this.#host.log.warn(`${connection.address}: expects the ensemble ${JSON.stringify(text)}`);
        return false;
      }
    } else {
      // Who has a certificate, or speaks SASL, is known by other means.
      isKnown = scheme === 'x509' && connection.identities.some((one) => one.scheme === 'x509');
    }
    connection.replyHeader(xid, 0n, isKnown ? ErrorCode.OK : ErrorCode.AUTHFAILED);
    return isKnown;
  }

  #saslPacket(connection: ClientConnection, xid: number, body: Buffer): boolean {
    const { token } = readSaslRequest(new ByteReader(body));
    const { authentication } = this.#config;
    const { saslUsers, saslSuperUsers, allowSaslFailedClients, isEnforced, enforcedSchemes } = authentication;
    // Without passwords there is nothing to say, and the client stays who it was.
    let answer: Buffer | null = null;
    try {
      if (saslUsers !== undefined) answer = this.#conversation(connection, saslUsers).answer(token ?? Buffer.alloc(0));
      const user = this.#sasl.get(connection)?.user;
      if (user !== undefined) {
        connection.addIdentity({ scheme: 'sasl', id: user });
        if (saslSuperUsers.includes(user)) connection.addIdentity({ scheme: 'super', id: '' });
      }
    } catch (error) {
      if (!hasCode(error, 'AUTH_FAILED')) throw error;
      this.#host.log.warn(`${connection.address}: ${error.message}`);
      const isRequired = isEnforced && enforcedSchemes.includes('sasl');
      if (isRequired || !allowSaslFailedClients) {
        const code = isRequired ? ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH : ErrorCode.AUTHFAILED;
        reply(connection, xid, code, null);
        return false;
      }
    }
    reply(connection, xid, ErrorCode.OK, answer);
    return true;
  }

  #conversation(connection: ClientConnection, users: ReadonlyMap<string, string>): DigestMd5Server {
    let conversation = this.#sasl.get(connection);
    if (conversation === undefined) {
      const nonce = randomText(this.#host.random);
      const passwordOf = (user: string): string | undefined => users.get(user);
      conversation = new DigestMd5Server({ ...CLIENT_SERVICE, nonce, passwordOf });
      this.#sasl.set(connection, conversation);
    }
    return conversation;
  }
}

function reply(connection: ClientConnection, xid: number, code: number, token: Buffer | null): void {
  const at = connection.mark;
  writeBuffer(connection.begin().i32(xid).i64(0n).i32(code), token);
  connection.finish(at);
}
