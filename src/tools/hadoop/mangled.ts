/**
 * Text in the XML of Hadoop's viewers: what XML cannot say stands as `\0001;`, and so does the backslash itself.
 * Mirrors org.apache.hadoop.hdfs.util.XMLUtils.
 */
const UNSAYABLE = /[^\t\n\r\u{20}-\u{5b}\u{5d}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/gu;
const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '"': '&quot;',
  "'": '&apos;',
  '<': '&lt;',
  '>': '&gt;',
};

export function mangled(text: string): string {
  return text.replace(UNSAYABLE, (character) => `\\${character.codePointAt(0)!.toString(16).padStart(4, '0')};`);
}

/** For where the text is written as it is, and no library puts the entities in. */
export function mangledWithEntities(text: string): string {
  return mangled(text).replace(/[&"'<>]/g, (character) => ENTITIES[character]!);
}

/** Throws for a backslash that begins nothing. */
export function unmangled(text: string): string {
  return text.replace(/\\(?:([0-9a-fA-F]{4});)?/g, (_, hex?: string) => {
    if (hex === undefined) throw new Error('error parsing unmangling escape code');
    return String.fromCodePoint(Number.parseInt(hex, 16));
  });
}
