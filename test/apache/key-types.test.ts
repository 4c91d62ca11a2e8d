/** The table of key types is what Apache's bytecode says. `vitest -u` on this file writes it again. */
import { expect, test } from 'vitest';
import { directoryOf } from '../../src/cluster/runtime/apache/release.js';
import { keyTypesOf, keyTypesSource } from './key-calls.js';

test('each key has the type of the getter that Hadoop 3.3.6 calls for it', { timeout: 120_000 }, async () => {
  const types = keyTypesOf(directoryOf({ product: 'hadoop', version: '3.3.6' }, process.env), '3.3.6');
  await expect(keyTypesSource(types)).toMatchFileSnapshot('../../src/config/hadoop/gen/key-types.ts');
});
