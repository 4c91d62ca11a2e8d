/**
 * A command uses a small part of what it imports, so load.cjs loads a chunk or a module of Node when one of its exports
 * is first read. A module must therefore not rely on the side effects of loading another one.
 */

const IMPORT = /^((?:const|let) ([\w$]+) = )?require\(("(?:\.\/|node:)[^"]+")\);$/gm;
/** Inside a CommonJS package, only this module is known to be safe to defer. commander never uses it here. */
const CHILD_PROCESS = /^(\t+const [\w$]+ = )require(\("node:child_process"\);)$/gm;
/** How rolldown imports names from a CommonJS package, such as yaml. */
const PACKAGE_IMPORT = /^(var import_[\w$]+ = )((?:[\w$]+\.)?require_[\w$]+\(\));$/gm;

/** A default or namespace import is left alone, because rolldown copies its exports at once. */
export function withDeferredImports(code) {
  return code
    .replace(IMPORT, (statement, declaration = '', name, id) =>
      name !== undefined && code.includes(`__toESM(${name}`) ? statement : `${declaration}require.deferred(${id});`,
    )
    .replace(CHILD_PROCESS, '$1require.deferred$2')
    .replace(PACKAGE_IMPORT, '$1require.later(() => $2);');
}
