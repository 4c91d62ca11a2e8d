/** rolldown exports everything of a CommonJS chunk through getters, which each use in another chunk has to call. */

const GETTER =
  /^Object\.defineProperty\(exports, "([\w$]+)", \{\s*enumerable: true,[^{]*\{\s*return ([\w$]+);[\s}]*\);/gm;
const CONSTANT = /^(?:(?:async )?function\*?|const|var(?= \S+ = class\b)) ([\w$]+)/gm;

/** Exports the chunk's functions, classes and constants as values. A variable keeps its getter. */
export function withPlainExports(code) {
  const constants = new Set(Array.from(code.matchAll(CONSTANT), ([, name]) => name));
  return code.replace(GETTER, (getter, name, local) => (constants.has(local) ? `exports.${name} = ${local};` : getter));
}
