/** The include and exclude patterns of rsync. */
import { LabError } from '../../../base/errors.js';

export interface Rule {
  readonly includes: boolean;
  readonly isForDirectories: boolean;
  /** `dir/***` matches the directory and everything in it. */
  readonly endsInAll: boolean;
  /** For a path from the root of the transfer, with a leading slash. */
  readonly pattern: RegExp;
}

const WILDCARDS = /\\.|\*{2,}|[*?]|\[[!^]?\]?[^\]]*\]|./gs;

function wildcardSource(part: string): string {
  if (part.startsWith('**')) return '.*';
  if (part === '*' || part === '?') return part === '*' ? '[^/]*' : '[^/]';
  const [, negation, members] = /^\[([!^]?)(.+)\]$/s.exec(part) ?? [];
  if (members === undefined) return RegExp.escape(part.slice(-1));
  if (/\[:|\\/.test(members)) throw new LabError('USAGE', `a lab's rsync does not support the character class ${part}`);
  return `(?!/)[${negation && '^'}${members.replace(/[\]^]/g, '\\$&')}]`;
}

/** `text` may begin with `+ ` or `- `, which overrides `includes`. Throws LabError `USAGE`. */
export function ruleOf(text: string, includes: boolean): Rule {
  const [, sign, whole = ''] = /^(?:([-+]) )?(.*)$/s.exec(text) ?? [];
  const [, anchor, body = '', end] = /^(\/)?(.*?)(\/\*\*\*|\/)?$/s.exec(whole) ?? [];
  // A backslash escapes only in a pattern that has a wildcard.
  const source = /[*?[]/.test(whole) ? body.replace(WILDCARDS, wildcardSource) : RegExp.escape(body);
  const start = anchor ? '^/' : body.startsWith('**') ? '' : '/';
  return {
    includes: sign === undefined ? includes : sign === '+',
    isForDirectories: end === '/',
    pattern: new RegExp(`${start}${source}${end === '/***' ? '/.*' : ''}$`, 's'),
    endsInAll: end === '/***',
  };
}

/** The first rule that matches decides. `path` is relative to the root of the transfer. */
export function isExcluded(rules: readonly Rule[], path: string, isDirectory: boolean): boolean {
  const matches = ({ pattern, isForDirectories, endsInAll }: Rule): boolean =>
    (isDirectory || !isForDirectories) && pattern.test(`/${path}${isDirectory && endsInAll ? '/' : ''}`);
  return rules.find(matches)?.includes === false;
}
