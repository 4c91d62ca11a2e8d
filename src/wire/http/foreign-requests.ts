/**
 * Keeps web pages of other sites away from a lab. The ports listen on loopback addresses without authentication, but
 * the user's browser can reach them: by DNS rebinding, which shows in `Host`, or by a cross-site request, which shows
 * in `Origin`, `Referer` or `Sec-Fetch-Site`. Apache has no such check.
 */
import { isAddress, isLoopback, parseHostPort } from '../../base/host-port.js';
import type { Host } from '../../host/host.js';
import type { RequestHead } from './parser.js';

export const REFUSAL_HEADERS = { 'Content-Type': 'text/plain;charset=utf-8', 'X-Content-Type-Options': 'nosniff' };

/** The start pages. Opening one changes nothing, and the page that links to it cannot read it. */
const START_PAGE = /^\/(\w+\.html)?$/;

/** Returns why the request is refused, or undefined if it may be served. */
export function foreignRequestReason(
  { isLocalName }: Pick<Host, 'isLocalName'>,
  head: Pick<RequestHead, 'method' | 'target' | 'headers'>,
): string | undefined {
  const isLocal = (name: string): boolean =>
    isAddress(name) ? isLoopback(name) : /(^|\.)localhost$/.test(name) || isLocalName?.(name) === true;

  const authority = head.headers.get('host') ?? '';
  const own = hostNameOf(authority);
  // An address cannot be rebound. HTTP/1.0 clients, such as the health checks of load balancers, send no Host.
  const isOwnHost = authority === '' || (own !== undefined && (isAddress(own) || isLocal(own)));
  if (isLocalName !== undefined && !isOwnHost) {
    return (
      `halab refused this request: Host "${authority}" is not a host of this lab.\n` +
      "Use a lab host's name or address (see halab status), or map this name to that address in /etc/hosts."
    );
  }

  const page = head.headers.get('origin') ?? head.headers.get('referer');
  if (page === undefined) {
    if (head.headers.get('sec-fetch-site') !== 'cross-site') return undefined;
  } else {
    const name = hostNameOf(/^https?:\/\/([^/?#]+)/i.exec(page)?.[1] ?? '');
    if (name !== undefined && (name === own || isLocal(name))) return undefined;
  }
  if (head.method === 'GET' && !head.headers.has('origin') && START_PAGE.test(head.target)) return undefined;
  const evidence =
    page === undefined ? 'Sec-Fetch-Site: cross-site' : `${head.headers.has('origin') ? 'Origin' : 'Referer'}: ${page}`;
  return (
    `halab refused this request: it comes from a web page outside the lab (${evidence}).\n` +
    'Enter the URL in the address bar, or serve your page from localhost.'
  );
}

/** The host of `host[:port]` in lower case, without the final dot of an absolute name. */
function hostNameOf(authority: string): string | undefined {
  return parseHostPort(authority)?.host.toLowerCase().replace(/\.$/, '');
}
