/** The course page's size, and the types and globals of its script. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildPageScript } from '../../../lab/build/page.mjs';
import { packageRoot } from '../../../src/config/package-root.js';
import { listLessons } from '../../../src/learn/format/catalogue.js';
import { coursePage } from '../../../src/learn/page/page.js';

test('the page is under 4 MB and names no local path', async () => {
  const course = await coursePage(listLessons(), 'en');
  expect(Buffer.byteLength(course)).toBeLessThan(4_000_000);
  expect(course.includes(join(packageRoot, 'lab'))).toBe(false);
});

test('its script agrees with the types of the DOM', () => {
  const args = ['node_modules/typescript/bin/tsc', '-p', 'src/learn/page/browser'];
  expect(spawnSync(process.execPath, args, { cwd: packageRoot, encoding: 'utf8' })).toMatchObject({
    status: 0,
    stdout: '',
  });
});

test.each(['Buffer', 'process', 'setImmediate'])('a script that imports a use of %s fails the build', async (name) => {
  const directory = mkdtempSync(join(tmpdir(), 'halab-page-'));
  writeFileSync(join(directory, 'main.js'), "import { rare } from './shared.js'; onclick = rare;");
  writeFileSync(join(directory, 'shared.js'), `export const rare = () => ${name}.name;`);
  await expect(buildPageScript(join(directory, 'main.js'), join(directory, 'out.js'))).rejects.toThrow(
    `a browser has no ${name}`,
  );
});
