/**
 * The SASL exchange with which an RPC connection to a Kerberized daemon begins. At the protection level
 * `authentication`, what follows it is the same as without security. Mirrors org.apache.hadoop.security.SaslRpcClient.
 */
import { LabError } from '../../../base/errors.js';
import type { Credentials, Host, SaslClient } from '../../../host/host.js';
import { tokenClient } from '../../sasl/token.js';
import { RpcSaslProto, RpcSaslProto_SaslState as State, type RpcSaslProto_SaslAuth } from '../gen/rpc-header.js';
import { encodeSasl } from './client-connection.js';
import { decodeMessage } from './frame.js';

const EMPTY = Buffer.alloc(0);

export class ClientSasl {
  readonly #host: Host;
  readonly #credentials: Credentials;
  #client: SaslClient | undefined;
  #firstToken: Buffer | undefined;

  constructor(host: Host, credentials: Credentials) {
    this.#host = host;
    this.#credentials = credentials;
  }

  /** Obtains a ticket before the connection is made, so that this does not count against the server's timeouts. */
  async prepare(): Promise<void> {
    if (this.#credentials.type !== 'kerberos') return;
    this.#client = this.#credentials.gssapi('hdfs');
    this.#firstToken = await this.#client.answer(EMPTY);
  }

  /** The first packet after the connection header. */
  negotiate(): Buffer {
    return encodeSasl({ state: State.NEGOTIATE, auths: [] });
  }

  /** The packet that answers the server's, or undefined after its SUCCESS. Rejects LabError `AUTH_FAILED`. */
  async answer(payload: Buffer): Promise<Buffer | undefined> {
    const { state, token = EMPTY, auths } = decodeMessage(RpcSaslProto, payload);
    if (state === State.NEGOTIATE) return this.#initiate(auths);
    if (state === State.CHALLENGE && this.#client !== undefined)
      return encodeSasl({ state: State.RESPONSE, token: await this.#client.answer(token), auths: [] });
    if (state !== State.SUCCESS) throw new LabError('AUTH_FAILED', `unexpected SASL state ${state}`);
    if (token.length > 0) await this.#client?.answer(token);
    return undefined;
  }

  async #initiate(offered: readonly RpcSaslProto_SaslAuth[]): Promise<Buffer> {
    const credentials = this.#credentials;
    const method = credentials.type.toUpperCase();
    const found = offered.find((auth) => auth.method === method);
    if (found === undefined)
      throw new LabError(
        'AUTH_FAILED',
        `Client cannot authenticate via:[${offered.map((it) => it.method).join(', ')}]`,
      );
    const { challenge = EMPTY, ...auth } = found;
    if (credentials.type === 'token') {
      const server = { service: auth.protocol ?? '', serverName: auth.serverId ?? '' };
      this.#client = tokenClient(this.#host.random, credentials, server);
      this.#firstToken = await this.#client.answer(challenge);
    }
    return encodeSasl({ state: State.INITIATE, token: this.#firstToken, auths: [auth] });
  }
}
