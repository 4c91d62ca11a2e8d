/** Each role's process reads its configuration, so that code must not load the YAML parser before it needs it. */
import { expect, test } from 'vitest';
import { importsOf } from './import-graph.js';
import { src } from './sources.js';

const texts = new Map(src.map(({ path, text }) => [path, text]));

function loadedWith(entry: string): ReadonlySet<string> {
  const loaded = new Set([entry]);
  for (const path of loaded) {
    const text = (texts.get(path) ?? '').replaceAll(/\bawait import\(/g, 'await load(');
    for (const { to, typeOnly } of texts.has(path) ? importsOf({ path, text }) : []) if (!typeOnly) loaded.add(to);
  }
  return loaded;
}

test.each([
  ['src/cluster/plan/hadoop-conf.ts', false],
  ['src/config/zoo.ts', false],
  ['src/config/hadoop/config-maps.ts', true],
])('%s loads the YAML parser: %s', (entry, loads) => {
  expect(loadedWith(entry).has('yaml')).toBe(loads);
});
