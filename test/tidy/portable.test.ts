/** The simulated arena and the lesson engine use nothing of the operating system, so that they can run in a browser. */
import { expect, test } from 'vitest';
import { srcImports } from './import-graph.js';
import { src } from './sources.js';

/** These only compute. `node:module` loads the PKCS12 reader, for a configuration that names such a key store. */
const ALLOWED = ['node:crypto', 'node:module', 'node:path', 'node:zlib', 'fast-xml-parser', 'yaml'];

/** The import chains from `entry` to other modules and packages, dynamic imports included. */
function forbiddenImports(entry) {
  expect(src.map(({ path }) => path)).toContain(entry);
  const chains = new Map([[entry, entry]]);
  for (const [path, chain] of chains)
    for (const { from, to, typeOnly } of srcImports)
      if (from === path && !typeOnly && !chains.has(to)) chains.set(to, `${chain} -> ${to}`);
  return [...chains].flatMap(([path, chain]) => (path.startsWith('src/') || ALLOWED.includes(path) ? [] : chain));
}

test.each([
  'src/arena/sim.ts',
  'src/cluster/plan/draft-values.ts',
  'src/learn/engine/run.ts',
  'src/learn/format/lesson.ts',
])('%s reaches no files, processes, sockets or threads', (entry) => {
  expect(forbiddenImports(entry)).toEqual([]);
});

test('the walk finds indirect and dynamic imports', () => {
  const chains = forbiddenImports('src/cluster/plan/hadoop-conf.ts').join('\n');
  expect(chains).toMatch(/ -> src\/.* -> node:fs$/m);
  expect(chains).toMatch(/env-files\.ts -> execa$/m);
});

test.each(['screen', 'sim/source', 'sim/services', 'sim/picture'])('the dashboard: %s can run in a worker', (name) => {
  // These only compute. The page's worker has a shim for the modules that commander imports.
  const harmless = / -> (commander|node:buffer|string-width|wrap-ansi)$/;
  expect(forbiddenImports(`src/dashboard/${name}.ts`).filter((chain) => !harmless.test(chain))).toEqual([]);
});
