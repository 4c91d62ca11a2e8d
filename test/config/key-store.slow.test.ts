/** Stores that Java's keytool has written; their password is `secret`. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readKeyStore } from '../../src/config/zookeeper/key-store.js';
import { store, storeBytes } from './stores/stores.js';

const subjects = (certificates: readonly string[]): string[] =>
  certificates.map((pem) => new X509Certificate(pem).subject.split('\n').at(-1)!);

test('a key and its certificate, from PKCS12, JKS and PEM', () => {
  const server = store('server.p12');
  const client = store('client.jks');
  expect(subjects(server.certificates)).toEqual(['CN=server']);
  expect(subjects(client.certificates)).toEqual(['CN=alice']);
  const pem = Buffer.from(`${server.certificates[0]}\n${server.key}`);
  expect(readKeyStore(pem, '', 'server.pem')).toEqual(server);
  expect(() => readKeyStore(Buffer.from(server.key!), '', 'k.pem')).toThrow(/^k\.pem: contains no certificate/);
});

test('certificates that are trusted, without a key', () => {
  for (const name of ['trust.p12', 'trust.jks'])
    expect(subjects(store(name).certificates).sort(), name).toEqual(['CN=alice', 'CN=server']);
});

test('another password, a truncated file, and bytes of any kind are refused by the name of the file', async () => {
  for (const name of ['server.p12', 'client.jks', 'trust.p12']) {
    const bytes = storeBytes(name);
    expect(() => readKeyStore(bytes, 'guess', name)).toThrow(`${name}: cannot be read`);
    for (let length = 0; length < bytes.length; length += 61)
      expect(() => readKeyStore(bytes.subarray(0, length), 'secret', name)).toThrow(`${name}: `);
  }
  // A sequence of anything: of a tag without a length, for one.
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), (body) => {
      expect(() => readKeyStore(Buffer.of(0x30, body.length, ...body), '', 'x')).toThrow('x: cannot be read');
    }),
    { numRuns: 2000, examples: [[Uint8Array.of(2)]] },
  );
});

test.each([
  ['keytool-legacy.p12', 'secret'], // The defaults of Java 8: RC2, 3DES and a SHA-1 MAC.
  ['keytool-secret-key.p12', 'secret'], // An RSASSA-PSS key, and an AES key that is ignored.
  ['openssl.p12', 'secret'],
  ['openssl-legacy.p12', 'secret'],
  ['openssl-unicode.p12', 'sécret€'],
  ['openssl-empty.p12', ''],
  ['openssl-no-mac.p12', 'secret'],
  ['openssl-unencrypted.p12', 'secret'],
])('reads the key and the unchanged certificate of %s', (name, password) => {
  const { key, certificates } = readKeyStore(storeBytes(name), password, name);
  expect(subjects(certificates)).toEqual(['CN=other']);
  const certificate = new X509Certificate(certificates[0]);
  expect(certificate.checkPrivateKey(createPrivateKey(key))).toBe(true);
  expect(certificate.verify(certificate.publicKey)).toBe(true);
});

test('the MAC detects a wrong password and any changed content byte, even if nothing is encrypted', () => {
  const bytes = storeBytes('openssl-unencrypted.p12');
  const failed = 'x.p12: cannot be read: the integrity check failed';
  expect(() => readKeyStore(bytes, 'guess', 'x.p12')).toThrow(failed);
  // The MAC covers the octet string that starts at offset 30.
  for (let at = 30; at < 30 + bytes.readUInt16BE(28); at++) {
    const changed = Buffer.from(bytes);
    changed[at] ^= 1;
    expect(() => readKeyStore(changed, 'secret', 'x.p12'), `byte ${at}`).toThrow(failed);
  }
});

test('names an unsupported algorithm', () => {
  expect(() => store('openssl-camellia.p12')).toThrow('the algorithm 1.2.392.200011.61.1.1.1.2 is not supported');
});
