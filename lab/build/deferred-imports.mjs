/**
 * A command uses a small part of what it imports, so load.cjs loads a chunk or a module of Node when one of its exports
 * is first read. A module must therefore not rely on the side effects of loading another one.
 */

const IMPORT = /^((?:const|let) ([\w$]+) = )?require\(("(?:\.\/|node:)[^"]+")\);$/gm;
/** How rolldown gives a module of Node its default export. It would copy all the others too. */
const DEFAULT_IMPORT = /^(node_[\w$]+) = [\w$.]*__toESM\(\1, 1\);$/gm;
/** How rolldown imports names from a CommonJS package, such as yaml. */
const PACKAGE_IMPORT = /^(var import_[\w$]+ = )((?:[\w$]+\.)?require_[\w$]+\(\));$/gm;

export function withDeferredImports(code) {
  const wrapped = new Set(Array.from(code.matchAll(DEFAULT_IMPORT), ([, name]) => name));
  const importOf = (name, id) => {
    if (wrapped.has(name))
      return `require.later(() => Object.create(require(${id}), { default: { value: require(${id}) } }))`;
    // rolldown copies the exports of any other default or namespace import at once.
    return name !== undefined && code.includes(`__toESM(${name}`) ? `require(${id})` : `require.deferred(${id})`;
  };
  return code
    .replace(IMPORT, (_, declaration = '', name, id) => `${declaration}${importOf(name, id)};`)
    .replace(DEFAULT_IMPORT, '')
    .replace(PACKAGE_IMPORT, '$1require.later(() => $2);');
}
