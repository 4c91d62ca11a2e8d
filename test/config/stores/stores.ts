/** Key stores for tests, made by keytool: a server, a client, and both as trusted; each valid for a hundred years. */
import { cpSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readKeyStore, type KeyStore } from '../../../src/config/zookeeper/key-store.js';

// As in Apache, zoo.cfg is read as Latin-1 and JVM flags are split at spaces. The checkout's path may suit neither.
const copy = mkdtempSync(join(tmpdir(), 'halab-stores-'));
cpSync(import.meta.dirname, copy, { recursive: true });

export const storePath = (name: string): string => join(copy, name);
export const storeBytes = (name: string): Buffer => readFileSync(storePath(name));
export const store = (name: string): KeyStore => readKeyStore(storeBytes(name), 'secret', name);
