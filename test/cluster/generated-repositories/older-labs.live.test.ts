/** The lab that an earlier release made of a generated repository opens unchanged. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { checkoutOf, COMMITS } from './checkouts.js';
import { reopen } from './open.js';
import { generateRepository } from './repository.js';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'halab-repositories-')));
afterAll(() => rmSync(root, { recursive: true }));

const SEEDS = Array.from({ length: 200 }, (_, at) => at + 1);

describe.for(Object.keys(COMMITS) as (keyof typeof COMMITS)[])('%s', (version) => {
  test('its labs keep their hosts, settings and data directories, also those that were not intended', async () => {
    let count = 0;
    for (const seed of SEEDS) {
      const { dir, argument } = generateRepository(join(root, version, 'labs'), seed);
      const [first, ...later] = await reopen(dir, argument, checkoutOf(version));
      for (const each of later) expect.soft(each, `seed ${seed}`).toEqual(first);
      count += Math.sign(later.length);
    }
    console.log(`${version} made ${count} labs`);
    expect(count).toBeGreaterThan(40);
  });
});
