/** Checks an XML text against the input limits in one linear pass, before a parser builds anything from it. */
import { checkLimit, limitError, LIMITS } from '../../base/limits.js';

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

/** Returns the number of characters that internal entities add. Throws LabError `TOO_LARGE`. */
export function checkXmlLimits(text: string, file: string): number {
  const entities = new Map<string, number>();
  const tokens = new RegExp(TOKEN);
  let depth = 0;
  let expansion = 0;
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    const { opaque, declared, value, open, close, used } = token.groups!;
    if (opaque !== undefined) {
      const end = text.indexOf(OPAQUE[opaque]!, tokens.lastIndex);
      if (end < 0) break;
      tokens.lastIndex = end;
    } else if (declared !== undefined) entities.set(declared, value!.length);
    else if (used !== undefined) expansion += entities.get(used) ?? 0;
    else if (close !== undefined) depth = Math.max(0, depth - 1);
    else if (open !== undefined && ++depth > LIMITS.nesting.max)
      throw limitError('nesting', `${file}: line ${text.slice(0, token.index).split('\n').length}`);
  }
  checkLimit('fileBytes', text.length + expansion, `${file} with its entities`);
  return expansion;
}
