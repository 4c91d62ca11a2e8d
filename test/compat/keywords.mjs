/** The keywords of the drill schema, each with the keywords that enclose it: `steps net cut oneWay`. */
export function keywordsOf(schema) {
  const found = new Set();
  const visit = (node, path, references) => {
    if (typeof node !== 'object' || node === null) return;
    if (typeof node.$ref === 'string' && !references.includes(node.$ref)) {
      const target = node.$ref
        .split('/')
        .slice(1)
        .reduce((parent, key) => parent[key], schema);
      visit(target, path, [...references, node.$ref]);
    }
    for (const value of node.enum ?? ('const' in node ? [node.const] : []))
      found.add([...path, `= ${value}`].join(' '));
    for (const [name, child] of Object.entries(node.properties ?? {})) {
      found.add([...path, name].join(' '));
      visit(child, [...path, name], references);
    }
    const alternatives = [...(node.oneOf ?? []), ...(node.anyOf ?? []), ...(node.allOf ?? [])];
    for (const child of [node.items, node.additionalProperties, ...alternatives]) visit(child, path, references);
  };
  visit(schema, [], []);
  return [...found];
}
