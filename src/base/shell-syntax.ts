/** Parses a text for bash without running it. */
import { parse, type SyntaxNode } from 'unbash';

/** The nodes of a syntax tree. The parser computes some fields on demand, which only `toJSON` lists. */
export function nodesOf(text: string): readonly SyntaxNode[] {
  const nodes: SyntaxNode[] = [];
  JSON.stringify(parse(text), (_key, value: unknown) => {
    if (typeof value === 'object' && value !== null && 'type' in value) nodes.push(value as SyntaxNode);
    return value;
  });
  return nodes;
}
