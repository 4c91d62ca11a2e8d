/** halab against what Hadoop 3.5.0 did on drawn production clusters. production-on-apache.mjs records it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { compareWithApache } from './compare.mjs';

const DIRECTORY = 'test/oracle/production/apache';
const names = readdirSync(DIRECTORY);

test('twenty clusters are recorded', () => expect(names).toHaveLength(20));

test.for(names)("the outcomes, times and incidents are Apache's: %s", async (name) => {
  const recorded = JSON.parse(gunzipSync(readFileSync(join(DIRECTORY, name))));
  expect((await compareWithApache(Number.parseInt(name, 10), recorded)).differences).toEqual([]);
});
