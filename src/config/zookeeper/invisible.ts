/**
 * Characters in zoo.cfg that editors do not show. ZooKeeper reads the file as ISO 8859-1 and keeps them as part of a
 * key or value. The lab does the same, so that a rehearsal matches production, and names the cause.
 */
import { javaTrim, type JavaProperty } from '../properties.js';

/** The UTF-8 bytes of each character, read as ISO 8859-1. */
const BYTE_ORDER_MARK = '\u00ef\u00bb\u00bf';
const NO_BREAK_SPACE = '\u00c2\u00a0';

export interface Invisible {
  readonly problem: string;
  readonly remedy: string;
}

/** The key as an editor shows it. */
export function visibleKey({ key }: JavaProperty): string {
  return javaTrim(key.replace(BYTE_ORDER_MARK, '').replaceAll(NO_BREAK_SPACE, ' '));
}

/** Whether the line is a comment or empty, apart from invisible characters. It has no effect either way. */
export function isHiddenComment(property: JavaProperty): boolean {
  const key = visibleKey(property);
  return key !== property.key && (/^[#!]/.test(key) || key + property.value === '');
}

export function invisibleIn(property: JavaProperty): Invisible | undefined {
  const key = visibleKey(property) || 'this line';
  if (property.key.startsWith(BYTE_ORDER_MARK))
    return {
      problem: `a byte order mark hides ${key} from ZooKeeper`,
      remedy: 'save the file as UTF-8 without a byte order mark',
    };
  const remedy = 'replace the no-break space (U+00A0) with an ordinary space';
  if (property.key.includes(NO_BREAK_SPACE)) return { problem: `a no-break space hides ${key} from ZooKeeper`, remedy };
  if (property.raw.includes(NO_BREAK_SPACE))
    return { problem: `the value of ${key} contains a no-break space`, remedy };
  return undefined;
}
