/** Stores that Java's keytool has written; their password is `secret`. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { X509Certificate } from 'node:crypto';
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
  expect(() => readKeyStore(Buffer.from(server.key!), '', 'k.pem')).toThrow(/^k\.pem: holds no certificate/);
});

test('certificates that are trusted, without a key', () => {
  for (const name of ['trust.p12', 'trust.jks'])
    expect(subjects(store(name).certificates).sort(), name).toEqual(['CN=alice', 'CN=server']);
});

test('another password, a file that is cut short, and bytes of any kind are refused by the name of the file', () => {
  for (const name of ['server.p12', 'client.jks', 'trust.p12']) {
    const bytes = storeBytes(name);
    expect(() => readKeyStore(bytes, 'guess', name)).toThrow(`${name}: cannot be read`);
    for (let length = 0; length < bytes.length; length += 61)
      expect(() => readKeyStore(bytes.subarray(0, length), 'secret', name)).toThrow(`${name}: `);
  }
  // A sequence of anything: of a tag without a length, for one.
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), (body) => {
      expect(() => readKeyStore(Buffer.of(0x30, body.length, ...body), '', 'x')).toThrow('x: cannot be read');
    }),
    { numRuns: 2000, examples: [[Uint8Array.of(2)]] },
  );
});
