/**
 * SASL's mechanism DIGEST-MD5 (RFC 2831), quality of protection `auth` alone: with it ZooKeeper's clients and servers
 * prove their passwords. Both ends are objects that turn a token into the next one; who carries them, and who may come
 * in, is the caller's business. Mirrors com.sun.security.sasl.digest.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import { LabError } from '../../base/errors.js';
import type { Random } from '../../base/prng.js';

/** Between a client and a server of ZooKeeper. */
export const CLIENT_SERVICE = { service: 'zookeeper', serverName: 'zk-sasl-md5' } as const;

/** Longer tokens are nobody's. */
const MAX_TOKEN_BYTES = 4096;

type Directives = ReadonlyMap<string, string>;

const refused = (why: string): LabError => new LabError('AUTH_FAILED', `DIGEST-MD5: ${why}`);

const md5 = (...parts: (string | Buffer)[]): Buffer => {
  const hash = createHash('md5');
  for (const part of parts) hash.update(part);
  return hash.digest();
};

/** Names and passwords are hashed as Latin-1 where that can write them, else as UTF-8. */
function octets(text: string): Buffer {
  return Buffer.from(text, /^[\u0000-\u00ff]*$/.test(text) ? 'latin1' : 'utf8');
}

/** `key=value,key="value"`. Throws LabError AUTH_FAILED. */
function parse(token: Buffer): Directives {
  if (token.length > MAX_TOKEN_BYTES) throw refused(`a token of ${token.length} bytes`);
  const text = token.toString('utf8');
  const found = new Map<string, string>();
  const directive = /\s*([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^",\s]*))\s*(?:,|$)/y;
  while (directive.lastIndex < text.length) {
    const match = directive.exec(text);
    if (match === null) throw refused('a malformed token');
    const [, key, quoted, plain] = match;
    found.set(key!.toLowerCase(), quoted === undefined ? plain! : quoted.replace(/\\(.)/g, '$1'));
  }
  return found;
}

const quote = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`;

interface Proof {
  readonly user: string;
  readonly realm: string;
  readonly password: string;
  readonly nonce: string;
  readonly clientNonce: string;
  readonly count: string;
  readonly uri: string;
  readonly authorizationId: string | undefined;
}

/** `method` is AUTHENTICATE for the client's proof, and empty for the server's. */
function response(proof: Proof, method: string): string {
  const { user, realm, password, nonce, clientNonce, count, uri, authorizationId } = proof;
  const secret = md5(octets(user), ':', octets(realm), ':', octets(password));
  const a1 = md5(secret, `:${nonce}:${clientNonce}${authorizationId === undefined ? '' : `:${authorizationId}`}`);
  const a2 = md5(`${method}:${uri}`);
  return md5(`${a1.toString('hex')}:${nonce}:${count}:${clientNonce}:auth:${a2.toString('hex')}`).toString('hex');
}

/** For a nonce. */
export function randomText(random: Random): string {
  return Buffer.concat([0, 1, 2].map(() => octetsOf(random.bits64()))).toString('base64');
}

function octetsOf(bits: bigint): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt.asUintN(64, bits));
  return bytes;
}

function equal(a: string, b: string): boolean {
  const [left, right] = [Buffer.from(a), Buffer.from(b)];
  return left.length === right.length && timingSafeEqual(left, right);
}

export interface DigestMd5ServerOptions {
  /** Both ends have to know them; whatever a host is called, `serverName` is the same for all. */
  readonly service: string;
  readonly serverName: string;
  readonly nonce: string;
  readonly passwordOf: (user: string) => string | undefined;
}

export class DigestMd5Server {
  readonly #options: DigestMd5ServerOptions;
  #state: 'new' | 'challenged' | 'over' = 'new';
  #user: string | undefined;

  constructor(options: DigestMd5ServerOptions) {
    this.#options = options;
  }

  /** Undefined until it has proved who it is. */
  get user(): string | undefined {
    return this.#user;
  }

  /** What is sent back. Throws LabError AUTH_FAILED: it is nobody we know, and the conversation is over. */
  answer(token: Buffer): Buffer {
    const { service, serverName, nonce } = this.#options;
    if (this.#state === 'new') {
      if (token.length > 0) throw refused('unexpected initial response from the client');
      this.#state = 'challenged';
      const challenge = `realm=${quote(serverName)},nonce=${quote(nonce)},charset=utf-8,algorithm=md5-sess`;
      return Buffer.from(challenge);
    }
    if (this.#state === 'over') throw refused('the exchange has already finished');
    this.#state = 'over';
    const given = parse(token);
    const user = given.get('username');
    const password = user === undefined ? undefined : this.#options.passwordOf(user);
    if (user === undefined || password === undefined) throw refused(`no user ${JSON.stringify(user ?? '')}`);
    const uri = given.get('digest-uri') ?? '';
    const realm = given.get('realm') ?? '';
    if (given.get('nonce') !== nonce) throw refused('the nonce does not match');
    if (given.get('nc') !== '00000001') throw refused('a nonce that was used before');
    if ((given.get('qop') ?? 'auth') !== 'auth') throw refused(`protection ${given.get('qop')} is not supported`);
    if (realm !== '' && realm !== serverName) throw refused(`no realm ${JSON.stringify(realm)}`);
    if (uri.toLowerCase() !== `${service}/${serverName}`) throw refused(`meant for ${JSON.stringify(uri)}`);
    const clientNonce = given.get('cnonce') ?? '';
    const authorizationId = given.get('authzid');
    const proof = { user, realm, password, nonce, clientNonce, count: '00000001', uri, authorizationId };
    if (!equal(given.get('response') ?? '', response(proof, 'AUTHENTICATE')))
      throw refused(`a wrong password for ${JSON.stringify(user)}`);
    this.#user = user;
    return Buffer.from(`rspauth=${response(proof, '')}`);
  }
}

export interface DigestMd5ClientOptions {
  readonly service: string;
  readonly serverName: string;
  readonly clientNonce: string;
  readonly user: string;
  readonly password: string;
}

export class DigestMd5Client {
  readonly #options: DigestMd5ClientOptions;
  #proof: Proof | undefined;

  constructor(options: DigestMd5ClientOptions) {
    this.#options = options;
  }

  /** What is sent next; undefined: the server knows the password too. Throws LabError AUTH_FAILED. */
  answer(token: Buffer): Buffer | undefined {
    const given = parse(token);
    if (this.#proof !== undefined) {
      if (!equal(given.get('rspauth') ?? '', response(this.#proof, '')))
        throw refused('the server has a different password');
      return undefined;
    }
    const { service, serverName, clientNonce, user, password } = this.#options;
    const nonce = given.get('nonce');
    if (nonce === undefined) throw refused('the server sent no challenge');
    const realm = given.get('realm') ?? '';
    const uri = `${service}/${serverName}`;
    const proof = { user, realm, password, nonce, clientNonce, count: '00000001', uri, authorizationId: undefined };
    this.#proof = proof;
    const directives = [
      'charset=utf-8',
      `username=${quote(user)}`,
      `realm=${quote(realm)}`,
      `nonce=${quote(nonce)}`,
      'nc=00000001',
      `cnonce=${quote(clientNonce)}`,
      `digest-uri=${quote(uri)}`,
      'maxbuf=65536',
      `response=${response(proof, 'AUTHENTICATE')}`,
      'qop=auth',
    ];
    return Buffer.from(directives.join(','));
  }
}
