import { expect, test } from 'vitest';
import type { Host } from '../../src/host/host.js';
import { isOwnAddress } from '../../src/journal/own-address.js';

const names: Readonly<Record<string, string>> = { jn1: '10.0.0.1', jn2: '10.0.0.2', local: '127.0.1.1' };
const host = {
  net: {
    resolve: async (name: string) => (names[name] === undefined ? Promise.reject(new Error('?')) : [names[name]]),
  },
  machine: () => ({ addresses: ['127.0.0.1', '10.0.0.1'] }),
} as unknown as Host;

test('a node that listens everywhere knows itself by name, and takes nobody else for itself', async () => {
  const own = (bound: string) =>
    Promise.all(['jn1', 'jn2', 'local', 'unknown'].map((name) => isOwnAddress(host, name, bound)));
  expect(await own('0.0.0.0')).toEqual([true, false, true, false]);
  expect(await own('10.0.0.2')).toEqual([false, true, false, false]);
});

test('a node knows the name that it is bound to, and any name with its address among others', async () => {
  expect(await isOwnAddress(host, 'unknown', 'unknown')).toBe(true);
  const dualStack = { net: { resolve: async () => ['fd00::1', '127.0.0.1'] } };
  for (const bound of ['127.0.0.1', '0.0.0.0']) expect(await isOwnAddress(dualStack, 'jn1', bound)).toBe(true);
});
