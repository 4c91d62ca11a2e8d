/**
 * This folder decides what halab may show of a user's input. It allows what is known to be harmless and hides the
 * rest, so an unknown key or program fails safely. This file has the forms that are harmless wherever they appear.
 */

/** Hadoop's own marker. Unlike asterisks, which a shell would expand, it makes a pasted command fail. */
export const REDACTED = '<redacted>';

export const wordsOf = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

export const VARIABLE = String.raw`\$(?:\w+|\{[\w.]+\}|[?@#*!$])`;
const SEGMENT = String.raw`(?:[\p{L}\d_.@*-]|${VARIABLE})`;
/** A key in Base64 can begin with a slash, but not with a directory such as /opt or /data1. */
const ROOT = String.raw`(?:file:(?://)?)?/(?:[a-z_-]+\d{0,2}|Users|Library|Volumes)|~|\.\.?|${VARIABLE}`;
const PATH = new RegExp(`^(?:(?:${ROOT})(?:/${SEGMENT}*)+|/(?:tmp|data|opt|etc|var|home|srv)?|\\.\\.?)$`, 'u');
const IPV4 = /^\d{1,3}(\.\d{1,3}){3}(:\d{1,5})?$/;
const CLASS_NAME = /^(?:[a-z][a-z\d]*\.){2,}[A-Z][\w$]*$/;
const REFERENCE = new RegExp(`^${VARIABLE}$`);

export const isHarmlessForm = (text: string): boolean =>
  [PATH, IPV4, CLASS_NAME, REFERENCE].some((form) => form.test(text));

const URL_PARTS = /^([a-z][a-z\d+]*:\/\/)(.*@)?((?:[\w.${}-]+|\[[\da-f:]+\])(?::\d+)?)([/?#].*)?$/s;

/** A URL's scheme, host and port. A path outside HDFS can be a token, as a webhook's is. Undefined for other text. */
export function shownUrl(text: string, hide: (part: string) => string = () => REDACTED): string | undefined {
  const [, scheme, login, host, rest = ''] = URL_PARTS.exec(text) ?? [];
  // With an @ in the path or query, the end of the login is uncertain.
  if (scheme === undefined || /[/?#]/.test(login ?? '')) return undefined;
  const isFile = /^(hdfs|viewfs|s?webhdfs|qjournal):/.test(scheme) && !/[?#]/.test(rest);
  const path = rest.length > 1 && !isFile ? `${rest[0]}${hide(rest.slice(1))}` : rest;
  return `${scheme}${login === undefined ? '' : `${hide(login.slice(0, -1))}@`}${host}${path}`;
}

/** Removes values that were hidden elsewhere from a program's output, which may repeat its arguments. */
export function withoutValues(text: string, values: Iterable<string>): string {
  // Shorter values are parts of too many words.
  const found = [...values].filter((value) => value.length >= 4 && text.includes(value));
  return found
    .sort((a, b) => b.length - a.length)
    .reduce(
      (rest, value) =>
        rest
          .split(REDACTED)
          .map((part) => part.replaceAll(value, REDACTED))
          .join(REDACTED),
      text,
    );
}
