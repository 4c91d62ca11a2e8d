/**
 * Reads PKCS12 key stores (RFC 7292) with node-forge, which supplies the ASN.1 parser, the key derivation and the
 * ciphers. Its `pkcs12FromAsn1` is not used: it re-encodes certificates, rejects stores that also contain secret keys,
 * and uses one password encoding for both the MAC and PBES2, which fails for passwords that are not ASCII.
 */
import { createHmac, createPrivateKey } from 'node:crypto';
import { createRequire } from 'node:module';
import type Forge from 'node-forge';

type Asn1 = Forge.asn1.Asn1;

/** The entries of a key store, in DER. Keys are unencrypted PKCS8. */
export interface StoreEntries {
  readonly keys: readonly Buffer[];
  readonly certificates: readonly Buffer[];
}

/** The store's MAC or checksum does not match its content and the password. */
export class IntegrityError extends Error {}

/** The store uses an algorithm that cannot be read. The message is the algorithm's object identifier. */
export class UnsupportedAlgorithmError extends Error {}

/** Parts of node-forge that its type declarations omit. */
interface Undeclared {
  readonly asn1: { fromDer(bytes: string, options: { decodeBitStrings: boolean }): Asn1 };
  readonly pki: { pbe: { getCipher(oid: string, parameters: Asn1, password: string): Forge.cipher.BlockCipher } };
}

/** Loads node-forge on first use, so that a role without TLS does not pay for it. */
const forge = (): Undeclared & typeof Forge => createRequire(import.meta.url)('node-forge');

/** Java's limit. */
const MAX_ITERATIONS = 5_000_000;
/** The purpose byte that makes the key derivation produce a MAC key. */
const MAC_KEY = 3;

const parse = (bytes: Buffer): Asn1 => forge().asn1.fromDer(bytes.toString('latin1'), { decodeBitStrings: false });
const encode = (node: Asn1): Buffer => Buffer.from(forge().asn1.toDer(node).getBytes(), 'latin1');
const binary = (bytes: Buffer): Forge.util.ByteStringBuffer => forge().util.createBuffer(bytes.toString('latin1'));

function children({ value }: Asn1): readonly Asn1[] {
  if (typeof value === 'string') throw new RangeError('expected a constructed ASN.1 value');
  return value;
}

/** Follows child indexes down from `node`. */
function at(node: Asn1, ...path: readonly number[]): Asn1 {
  return path.reduce((parent, index) => {
    const child = children(parent)[index];
    if (child === undefined) throw new RangeError('missing ASN.1 value');
    return child;
  }, node);
}

/** Returns the content of a value. BER allows an octet string to come in pieces. */
const content = ({ value }: Asn1): Buffer =>
  typeof value === 'string' ? Buffer.from(value, 'latin1') : Buffer.concat(value.map(content));

const integer = (node: Asn1): number => Number.parseInt(content(node).toString('hex'), 16);
const oid = (node: Asn1): string => forge().asn1.derToOid(binary(content(node)));
/** Returns node-forge's name for the object identifier that a sequence starts with. */
const typeOf = (sequence: Asn1): string | undefined => forge().pki.oids[oid(at(sequence, 0))];

/** Returns the ciphertext of an EncryptedPrivateKeyInfo, which is also how JKS wraps a key. */
export const encryptedKeyData = (der: Buffer): Buffer => content(at(parse(der), 1));

/** Verifies the MAC, if the store has one, and returns the private keys and certificates. */
export function readPkcs12(bytes: Buffer, password: string): StoreEntries {
  const pfx = parse(bytes);
  if (integer(at(pfx, 0)) !== 3 || typeOf(at(pfx, 1)) !== 'data') throw new RangeError('not a PKCS12 store');
  const safes = content(at(pfx, 1, 1, 0));
  const macData = children(pfx)[2];
  if (macData !== undefined) verifyMac(macData, safes, password);

  const keys: Buffer[] = [];
  const certificates: Buffer[] = [];
  for (const safe of children(parse(safes))) {
    const bags = typeOf(safe) === 'data' ? content(at(safe, 1, 0)) : decrypt(at(safe, 1, 0, 1), password);
    for (const bag of children(parse(bags))) {
      const [type, value] = [typeOf(bag), at(bag, 1, 0)];
      if (type === 'certBag') certificates.push(content(at(value, 1, 0)));
      if (type === 'keyBag') keys.push(encode(value));
      if (type === 'pkcs8ShroudedKeyBag') {
        const format = { type: 'pkcs8', format: 'der' } as const;
        keys.push(createPrivateKey({ key: encode(value), ...format, passphrase: password }).export(format));
      }
    }
  }
  return { keys, certificates };
}

/** MacData is a sequence of (algorithm, digest), the salt and an optional iteration count. */
function verifyMac(macData: Asn1, safes: Buffer, password: string): void {
  const algorithm = at(macData, 0, 0);
  const digest = (['sha1', 'sha256', 'sha384', 'sha512', 'md5'] as const).find((name) => name === typeOf(algorithm));
  if (digest === undefined) throw new UnsupportedAlgorithmError(oid(at(algorithm, 0)));
  const count = children(macData)[2];
  const iterations = count === undefined ? 1 : integer(count);
  if (!(iterations <= MAX_ITERATIONS)) throw new RangeError('too many iterations');
  const expected = content(at(macData, 0, 1));
  const matches = (secret: string | null): boolean => {
    const salt = binary(content(at(macData, 1)));
    const md = forge().md[digest].create();
    const key = forge().pkcs12.generateKey(secret, salt, MAC_KEY, iterations, md.digestLength, md);
    return createHmac(digest, Buffer.from(key.getBytes(), 'latin1')).update(safes).digest().equals(expected);
  };
  // Some tools encode an empty password as no bytes at all, others as a terminator.
  if (!matches(password) && !(password === '' && matches(null))) throw new IntegrityError();
}

/** EncryptedContentInfo is a sequence of the content type, (algorithm, parameters) and the ciphertext. */
function decrypt(info: Asn1, password: string): Buffer {
  const algorithm = at(info, 1);
  // PBES2 takes the password as UTF-8. The older schemes take it as UTF-16, which node-forge derives itself.
  const secret = typeOf(algorithm) === 'pkcs5PBES2' ? Buffer.from(password).toString('latin1') : password;
  let cipher: Forge.cipher.BlockCipher;
  try {
    cipher = forge().pki.pbe.getCipher(oid(at(algorithm, 0)), at(algorithm, 1), secret);
  } catch (error) {
    const { oid: unsupported } = error as { oid?: string };
    throw unsupported === undefined ? error : new UnsupportedAlgorithmError(unsupported);
  }
  cipher.update(binary(content(at(info, 2))));
  if (!cipher.finish()) throw new RangeError('bad padding');
  return Buffer.from(cipher.output.getBytes(), 'latin1');
}
