import { rolldown } from 'rolldown';
import { expect, test } from 'vitest';
import { withPlainExports } from '../../lab/build/plain-exports.mjs';

const USE = "import { count, add, all, Counter, limits } from 'shared'; console.log(count, add, all, Counter, limits);";
const MODULES = {
  first: USE,
  second: USE,
  shared: `export let count = 0; export function add() { count++; } export async function* all() {}
    export class Counter {} export const limits = [count];`,
};

test('a shared chunk keeps a getter only for its variable', async () => {
  const plugin = { name: 'modules', resolveId: (id) => id, load: (id) => MODULES[id] };
  const bundle = await rolldown({ input: ['first', 'second'], plugins: [plugin] });
  const { output } = await bundle.generate({ format: 'cjs' });
  const exports = {};
  new Function('exports', withPlainExports(output.find(({ isEntry }) => !isEntry).code))(exports);
  const getters = Object.entries(Object.getOwnPropertyDescriptors(exports)).filter(([, { get }]) => get !== undefined);
  expect(getters.map(([name]) => name)).toEqual(['count']);
  expect(Object.keys(exports)).toHaveLength(5);
  exports.add();
  expect(exports.count).toBe(1);
});
