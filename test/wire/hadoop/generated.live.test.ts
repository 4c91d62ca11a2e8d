/** src/wire/hadoop/gen is what `npm run gen` makes of the .proto files. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { root } from '../../lab/pages.js';

test('the committed messages are current', async () => {
  const scratch = mkdtempSync(join(tmpdir(), 'halab-gen-'));
  // The generator writes to ../gen from here.
  const output = join(scratch, 'proto');
  mkdirSync(output);
  await execa('npm', ['run', '--silent', 'gen', '--', '--output', output], { cwd: root });

  const [committed, generated] = [join(root, 'src/wire/hadoop/gen'), join(scratch, 'gen')];
  const names = readdirSync(generated);
  expect(readdirSync(committed)).toEqual(names);
  const differs = (name: string): boolean =>
    !readFileSync(join(committed, name)).equals(readFileSync(join(generated, name)));
  expect(names.filter(differs), 'These files are outdated. Run `npm run gen`.').toEqual([]);
});
