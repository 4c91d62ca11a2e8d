/**
 * The elements of an edits file in XML as a tree, with Hadoop's layout on the way out and its complaints on the way in.
 * Mirrors XMLUtils.Stanza and what XmlEditsVisitor asks of its serializer.
 */
import { mangled, unmangled } from '../mangled.js';

/** A name and the text, or the elements, within. */
export type Node = readonly [name: string, within: string | readonly Node[]];

export class XmlFault extends Error {}

const SPECIAL = /[&<>\r]|[\u{10000}-\u{10ffff}]/gu;
const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '\r': '&#13;' };

/** With a line end after it. */
export function nodeText([name, within]: Node, indent: string): string {
  if (within.length === 0) return `${indent}<${name}/>\n`;
  if (typeof within !== 'string')
    return `${indent}<${name}>\n${within.map((node) => nodeText(node, `${indent}  `)).join('')}${indent}</${name}>\n`;
  const text = mangled(within).replace(
    SPECIAL,
    (character) => ENTITIES[character] ?? `&#${character.codePointAt(0)!};`,
  );
  return `${indent}<${name}>${text}</${name}>\n`;
}

/** What stands within an element. */
export class Stanza {
  readonly name: string;
  value = '';
  readonly children: Stanza[] = [];

  constructor(name: string) {
    this.name = name;
  }

  all(name: string): readonly Stanza[] {
    return this.children.filter((child) => child.name === name);
  }

  child(name: string): Stanza {
    const found = this.all(name)[0];
    if (found === undefined) throw new XmlFault(`no entry found for ${name}`);
    return found;
  }

  maybe(name: string): string | undefined {
    const found = this.all(name);
    if (found.length > 1) throw new XmlFault(`More than one value found for ${name}`);
    return found[0] === undefined ? undefined : unmangled(found[0].value).trim();
  }

  text(name: string): string {
    const value = this.maybe(name);
    if (value === undefined) throw new XmlFault(`no entry found for ${name}`);
    return value;
  }

  long(name: string): bigint {
    const text = this.text(name);
    if (!/^[+-]?\d{1,19}$/.test(text)) throw new XmlFault(`For input string: "${text}"`);
    return BigInt(text);
  }

  number(name: string): number {
    return Number(this.long(name));
  }
}
