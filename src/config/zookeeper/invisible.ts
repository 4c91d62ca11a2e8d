/**
 * Characters in zoo.cfg that editors do not show. ZooKeeper reads the file as ISO 8859-1 and keeps them as part of a
 * key or value. The lab does the same, so that a rehearsal matches production, and names the cause.
 */
import { javaTrim, type JavaProperty } from '../properties.js';
import { firstStrayIn, withoutStrays } from '../stray-characters.js';

export interface Invisible {
  readonly problem: string;
  readonly remedy: string;
}

/** Text that was read byte by byte, as its author sees it. */
export function readable(text: string): string {
  if (!/[\x80-\xff]/.test(text) || /[^\0-\xff]/.test(text)) return text;
  const found = Buffer.from(text, 'latin1').toString('utf8');
  return found.includes('\ufffd') ? text : found;
}

/** The key as an editor shows it. After a stray separator, ZooKeeper's key includes the value, which is cut off. */
export function visibleKey({ key }: JavaProperty): string {
  const text = readable(key);
  return firstStrayIn(text) === undefined ? key : javaTrim(withoutStrays(text)).replace(/[=: ].*/s, '');
}

/** Whether the line is a comment or empty, apart from invisible characters. It has no effect either way. */
export function isHiddenComment(property: JavaProperty): boolean {
  const key = visibleKey(property);
  return key !== property.key && (/^[#!]/.test(key) || key + property.value === '');
}

export function invisibleIn(property: JavaProperty): Invisible | undefined {
  const key = visibleKey(property) || 'this line';
  if (readable(property.key).startsWith('\ufeff'))
    return {
      problem: `a byte order mark hides ${key} from ZooKeeper`,
      remedy: 'save the file as UTF-8 without a byte order mark',
    };
  const inKey = firstStrayIn(readable(property.key));
  if (inKey) return { problem: `${inKey.name} hides ${key} from ZooKeeper`, remedy: inKey.remedy };
  const inValue = firstStrayIn(readable(property.raw));
  return inValue && { problem: `the value of ${key} contains ${inValue.name}`, remedy: inValue.remedy };
}

export function invisibleWarning(property: JavaProperty): string | undefined {
  const found = invisibleIn(property);
  return found && `${property.file}: line ${property.line}: ${found.problem}; ${found.remedy}`;
}
