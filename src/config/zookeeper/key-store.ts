/**
 * Keys and certificates from the files that Java keeps them in: PEM, PKCS12 and JKS, by what is inside, whatever the
 * file is called. Mirrors what java.security.KeyStore reads; a store's key has the store's own password.
 */
import { createDecipheriv, createHash, createPrivateKey, pbkdf2Sync, X509Certificate } from 'node:crypto';
import { LabError } from '../../base/errors.js';

export interface KeyStore {
  /** PEM, unencrypted; undefined where there are certificates alone. */
  readonly key: string | undefined;
  /** PEM, that of the key first. */
  readonly certificates: readonly string[];
}

/** Throws LabError `BAD_CONFIG`. */
export function readKeyStore(bytes: Buffer, password: string, file: string): KeyStore {
  const bad = (what: string, remedy: string): LabError =>
    new LabError('BAD_CONFIG', `${file}: ${what}`, { remedy, data: { file } });
  try {
    if (bytes.length > 4 && bytes.readUInt32BE(0) === JKS_MAGIC) return ordered(readJks(bytes, password));
    if (bytes[0] === 0x30) return ordered(readPkcs12(bytes, password));
    const text = bytes.toString('latin1');
    const certificates = [...text.matchAll(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g)];
    const key = /-----BEGIN ([A-Z ]*)PRIVATE KEY-----[\s\S]*?-----END \1PRIVATE KEY-----/.exec(text)?.[0];
    if (certificates.length === 0) throw bad('holds no certificate', 'give a PEM, PKCS12 or JKS file');
    return ordered({
      keys: key === undefined ? [] : [createPrivateKey({ key, passphrase: password }).export(PKCS8)],
      certificates: certificates.map((match) => new X509Certificate(match[0]).raw),
    });
  } catch (error) {
    if (error instanceof LabError) throw error;
    if (error instanceof Unknown)
      throw bad(
        `is encrypted by ${error.message}, which is not offered`,
        `write it anew: keytool -importkeystore -srckeystore ${file} -destkeystore new.p12 -deststoretype PKCS12`,
      );
    throw bad('cannot be read: its password is another one, or it is damaged', 'see the password beside its location');
  }
}

/** An algorithm. */
class Unknown extends Error {}

interface Found {
  /** DER of PKCS8. */
  readonly keys: readonly Buffer[];
  readonly certificates: readonly Buffer[];
}

const PKCS8 = { type: 'pkcs8', format: 'der' } as const;

function ordered({ keys, certificates }: Found): KeyStore {
  const all = certificates.map((der) => new X509Certificate(der));
  if (keys[0] === undefined) return { key: undefined, certificates: all.map(String) };
  const key = createPrivateKey({ key: keys[0], ...PKCS8 });
  const own = all.filter((one) => one.checkPrivateKey(key));
  const rest = all.filter((one) => !own.includes(one));
  return { key: key.export({ type: 'pkcs8', format: 'pem' }).toString(), certificates: [...own, ...rest].map(String) };
}

// --- JKS

const JKS_MAGIC = 0xfeedfeed;

const utf16 = (password: string): Buffer => Buffer.from(password, 'utf16le').swap16();
const sha1 = (...parts: readonly (string | Buffer)[]): Buffer =>
  createHash('sha1')
    .update(Buffer.concat(parts.map((part) => Buffer.from(part))))
    .digest();

/** The last twenty bytes vouch for all others. */
function readJks(bytes: Buffer, password: string): Found {
  const sum = sha1(utf16(password), 'Mighty Aphrodite', bytes.subarray(0, -20));
  if (!sum.equals(bytes.subarray(-20))) throw new RangeError('wrong password');
  let at = 12;
  const take = (length: number): Buffer => {
    if (length < 0 || at + length > bytes.length) throw new RangeError('cut short');
    at += length;
    return bytes.subarray(at - length, at);
  };
  const text = (): Buffer => take(take(2).readUInt16BE(0));
  const block = (): Buffer => take(take(4).readUInt32BE(0));
  const keys: Buffer[] = [];
  const certificates: Buffer[] = [];
  const certificate = (): void => {
    text();
    certificates.push(block());
  };
  for (let left = bytes.readUInt32BE(8); left > 0; left--) {
    const isKey = take(4).readUInt32BE(0) === 1;
    text();
    take(8);
    if (!isKey) certificate();
    else {
      keys.push(openJksKey(children(read(block()).body)[1]!.body, password));
      for (let chain = take(4).readUInt32BE(0); chain > 0; chain--) certificate();
    }
  }
  return { keys, certificates };
}

/** salt[20], key, check[20]: the key is XORed with a chain of SHA-1 over password and salt. */
function openJksKey(sealed: Buffer, password: string): Buffer {
  const secret = utf16(password);
  const key = Buffer.from(sealed.subarray(20, -20));
  let pad = sealed.subarray(0, 20);
  for (let at = 0; at < key.length; at++) {
    if (at % 20 === 0) pad = sha1(secret, pad);
    key[at]! ^= pad[at % 20]!;
  }
  if (!sha1(secret, key).equals(sealed.subarray(-20))) throw new RangeError('wrong password');
  return key;
}

// --- PKCS12 (RFC 7292)

interface Der {
  readonly tag: number;
  readonly body: Buffer;
  readonly whole: Buffer;
}

function read(bytes: Buffer): Der {
  const first = bytes.readUInt8(1);
  const sizeBytes = first < 0x80 ? 0 : first & 0x7f;
  const length = sizeBytes === 0 ? first : bytes.readUIntBE(2, sizeBytes);
  const end = 2 + sizeBytes + length;
  if (end > bytes.length) throw new RangeError('cut short');
  return { tag: bytes[0]!, body: bytes.subarray(2 + sizeBytes, end), whole: bytes.subarray(0, end) };
}

function children(body: Buffer): readonly Der[] {
  const found: Der[] = [];
  for (let rest = body; rest.length > 0; rest = rest.subarray(found.at(-1)!.whole.length)) found.push(read(rest));
  return found;
}

/** The one thing inside. */
const inner = ({ body }: Der): Der => read(body);
const oid = ({ body }: Der): string => body.toString('hex');

const PKCS7 = '2a864886f70d0107';
const BAG = '2a864886f70d010c0a01';

function readPkcs12(bytes: Buffer, password: string): Found {
  const [, safe] = children(read(bytes).body);
  const keys: Buffer[] = [];
  const certificates: Buffer[] = [];
  // ContentInfo := type OID, [0] content
  for (const part of children(inner(inner(children(safe!.body)[1]!)).body)) {
    const [type, content] = children(part.body);
    const bags =
      oid(type!) === `${PKCS7}01` ? inner(content!).body : decrypt(children(inner(content!).body)[1]!, password);
    for (const bag of children(read(bags).body)) {
      const [kind, value] = children(bag.body);
      const held = inner(value!);
      if (oid(kind!) === `${BAG}01`) keys.push(held.whole);
      if (oid(kind!) === `${BAG}02`)
        keys.push(createPrivateKey({ key: held.whole, ...PKCS8, passphrase: password }).export(PKCS8));
      if (oid(kind!) === `${BAG}03`) certificates.push(inner(children(held.body)[1]!).body);
    }
  }
  return { keys, certificates };
}

const CIPHERS: Readonly<Record<string, readonly [cipher: string, keyBytes: number]>> = {
  '60864801650304012a': ['aes-256-cbc', 32],
  '608648016503040116': ['aes-192-cbc', 24],
  '608648016503040102': ['aes-128-cbc', 16],
};
const DIGESTS: Readonly<Record<string, string>> = {
  '2a864886f70d0207': 'sha1',
  '2a864886f70d0209': 'sha256',
  '2a864886f70d020a': 'sha384',
  '2a864886f70d020b': 'sha512',
};

/** EncryptedContentInfo := type OID, algorithm, [0] bytes; the algorithm is PBES2 (RFC 8018). */
function decrypt(info: Der, password: string): Buffer {
  const [, algorithm, sealed] = children(info.body);
  const [scheme, parameters] = children(algorithm!.body);
  if (oid(scheme!) !== '2a864886f70d01050d') throw new Unknown('an algorithm of old (RC2, 3DES)');
  const [derivation, encryption] = children(parameters!.body);
  const [salt, rounds, ...more] = children(children(derivation!.body)[1]!.body);
  const digestOf = more.find(({ tag }) => tag === 0x30);
  const digest = digestOf === undefined ? 'sha1' : DIGESTS[oid(inner(digestOf))];
  const [method, iv] = children(encryption!.body);
  const cipher = CIPHERS[oid(method!)];
  if (cipher === undefined || digest === undefined) throw new Unknown('an algorithm that is not AES');
  const count = rounds!.body.readUIntBE(0, rounds!.body.length);
  if (count > 10_000_000) throw new RangeError('rounds without end');
  const key = pbkdf2Sync(password, salt!.body, count, cipher[1], digest);
  const opened = createDecipheriv(cipher[0], key, iv!.body);
  return Buffer.concat([opened.update(sealed!.body), opened.final()]);
}
