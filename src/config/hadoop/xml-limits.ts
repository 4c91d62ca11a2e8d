/** Checks an XML text against the input limits in one linear pass, before a parser builds anything from it. */
import { LabError } from '../../base/errors.js';
import { checkLimit, limitError, LIMITS } from '../../base/limits.js';
import { SAME_LINE } from '../files.js';

/** Constructs that may contain `<` and `&` without meaning, with their terminators. */
const OPAQUE: Readonly<Record<string, string>> = { '<!--': '-->', '<![CDATA[': ']]>', '<?': '?>' };

const TOKEN = new RegExp(
  [
    '(?<opaque><!--|<!\\[CDATA\\[|<\\?)',
    '<!ENTITY\\s+(?<declared>[^\\s%<]+)\\s+(?<value>"[^"]*"|\'[^\']*\')',
    '(?<open><(?![!/]))',
    '(?<close></|/>)',
    '&(?<used>[^\\s&;<]+);',
  ].join('|'),
  'g',
);

/** The line and column of an offset, counted from 1. */
export function positionOf(text: string, at: number): [line: number, column: number] {
  const before = text.slice(0, at);
  return [before.split('\n').length, at - before.lastIndexOf('\n')];
}

/** Returns the number of characters that internal entities add. Throws LabError `TOO_LARGE`, `BAD_CONFIG`. */
export function checkXmlLimits(text: string, file: string, lineOf = SAME_LINE): number {
  const entities = new Map<string, string>();
  const nested = new Set<string>();
  const place = (at: number): string => `${file}: line ${lineOf(...positionOf(text, at))}`;
  const tokens = new RegExp(TOKEN);
  let depth = 0;
  let expansion = 0;
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    const { opaque, declared, value = '', open, close, used } = token.groups ?? {};
    if (opaque !== undefined) {
      const end = text.indexOf(OPAQUE[opaque] ?? '>', tokens.lastIndex);
      if (end < 0) break;
      tokens.lastIndex = end;
    } else if (declared !== undefined) {
      entities.set(declared, value);
      if (value.includes('&')) nested.add(declared);
    } else if (used !== undefined) {
      const replacement = entities.get(used) ?? '';
      // The parser would leave such a reference in the value, unexpanded.
      if (nested.has(used))
        throw new LabError('BAD_CONFIG', `${place(token.index)}: the entity &${used}; contains another reference`, {
          remedy: `Nested entities are not supported. Write the text directly, or use a \${variable}.`,
          data: { file },
        });
      expansion += replacement.length;
    } else if (close !== undefined) depth = Math.max(0, depth - 1);
    else if (open !== undefined && ++depth > LIMITS.nesting.max) throw limitError('nesting', place(token.index));
  }
  checkLimit('fileBytes', text.length + expansion, `${file} with its entities`);
  return expansion;
}
