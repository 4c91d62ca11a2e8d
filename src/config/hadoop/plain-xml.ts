/**
 * Recognizes the usual form of a site file, so that a short command need not load, run and optimize the XML parser.
 * It rejects nothing: any other text, well-formed or not, is left to that parser.
 */

/** A PlainProperty has the texts of its elements as they are written, and the offset of its start tag. */
export interface PlainProperty {
  readonly name: string;
  readonly value: string;
  readonly at: number;
}

/** Characters that stand for themselves in any place, apart from the control characters that XML forbids. */
const TEXT = '[^<>&\\0-\\x08\\v-\\x1f]*';
const SPACE = '[ \\t\\n]*';
const DECLARATION = /<\?xml version="1\.0"(?: encoding="(?:UTF|utf)-8")?(?: standalone="(?:yes|no)")?\?>/y;
const STYLESHEET = /[ \t\n]*<\?xml-stylesheet type="text\/xsl" href="configuration\.xsl"\?>/y;
/** White space, or a comment without markup. */
const GAP = new RegExp(`[ \\t\\n]+|<!--(${TEXT})-->`, 'y');
const PROPERTY = new RegExp(
  [
    '<property>',
    `<name>(${TEXT})</name>`,
    `<value>(${TEXT})</value>`,
    `(?:<description>${TEXT}</description>${SPACE})?</property>`,
  ].join(SPACE),
  'y',
);

/** Returns undefined unless the whole text has that form. Its line ends must be `\n`. */
export function plainProperties(text: string): readonly PlainProperty[] | undefined {
  let at = 0;
  const take = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = at;
    const match = pattern.exec(text);
    if (match !== null) at = pattern.lastIndex;
    return match;
  };
  let hasBadComment = false;
  const next = (pattern: RegExp): RegExpExecArray | null => {
    for (let gap = take(GAP); gap !== null; gap = take(GAP)) hasBadComment ||= /--|-$/.test(gap[1] ?? '');
    return take(pattern);
  };
  take(DECLARATION);
  take(STYLESHEET);
  if (next(/<configuration>/y) === null) return undefined;
  const properties: PlainProperty[] = [];
  for (let match = next(PROPERTY); match !== null; match = next(PROPERTY)) {
    const [, name = '', value = ''] = match;
    properties.push({ name, value, at: match.index });
  }
  const isComplete = next(/<\/configuration>/y) !== null && next(/$/y) !== null;
  return isComplete && !hasBadComment ? properties : undefined;
}
