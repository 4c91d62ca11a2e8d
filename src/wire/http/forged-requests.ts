/**
 * What another site's page has a browser ask in its user's name is refused by WebHDFS, where
 * dfs.webhdfs.rest-csrf.enabled says so: such a page cannot set a header of its own. Mirrors RestCsrfPreventionFilter.
 */
import type { HttpRequest, HttpResponse } from './server.js';

const PREFIX = 'dfs.webhdfs.rest-csrf.';

/** Undefined: the request may go on. */
export function forgedRequestAnswer(
  conf: { get(key: string): string | undefined },
  { method, headers }: Pick<HttpRequest, 'method' | 'headers'>,
): HttpResponse | undefined {
  if (conf.get('dfs.webhdfs.rest-csrf.enabled')?.toLowerCase() !== 'true') return undefined;
  const list = (name: string, otherwise: string): readonly string[] =>
    (conf.get(PREFIX + name) ?? otherwise).split(',').map((entry) => entry.trim());
  const agent = headers.get('user-agent') ?? '';
  const isBrowser = list('browser-useragents-regex', '^Mozilla.*,^Opera.*').some((pattern) =>
    new RegExp(`^(?:${pattern})$`).test(agent),
  );
  const header = (conf.get(`${PREFIX}custom-header`) ?? 'X-XSRF-HEADER').toLowerCase();
  if (!isBrowser || headers.has(header) || list('methods-to-ignore', 'GET,OPTIONS,HEAD,TRACE').includes(method))
    return undefined;
  const body = 'Missing Required Header for CSRF Vulnerability Protection\n';
  return { status: 400, headers: { 'Content-Type': 'text/plain;charset=utf-8' }, body };
}
