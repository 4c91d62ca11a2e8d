/**
 * Which pages of other sites may ask a daemon from within a browser: `hadoop.http.cross-origin.*`, where
 * hadoop.http.filter.initializers names HttpCrossOriginFilterInitializer. Mirrors CrossOriginFilter.
 */
import type { HttpRequest } from './server.js';

const PREFIX = 'hadoop.http.cross-origin.';

type Headers = Readonly<Record<string, string>>;

/** What is said to such a page; undefined: nothing. */
export type CrossOrigin = (request: Pick<HttpRequest, 'headers'>) => Headers | undefined;

export function crossOrigin(properties: ReadonlyMap<string, string>): CrossOrigin {
  const filters = properties.get('hadoop.http.filter.initializers') ?? '';
  const isEnabled = properties.get('hadoop.http.cross-origin.enabled')?.toLowerCase() === 'true';
  if (!isEnabled || !filters.includes('.HttpCrossOriginFilterInitializer')) return () => undefined;
  const list = (name: string, otherwise: string): readonly string[] =>
    (properties.get(PREFIX + name) ?? otherwise).trim().split(/\s*,\s*/);
  const origins = list('allowed-origins', '*').map(originMatcher);
  const methods = list('allowed-methods', 'GET,POST,HEAD');
  const headers = list('allowed-headers', 'X-Requested-With,Content-Type,Accept,Origin');
  const maxAge = properties.get(`${PREFIX}max-age`) ?? '1800';
  return (request) => {
    const origin = request.headers.get('origin');
    if (origin === undefined || !origin.split(/\s+/).some((one) => origins.some((fits) => fits(one)))) return undefined;
    const method = request.headers.get('access-control-request-method');
    if (method !== undefined && !methods.includes(method)) return undefined;
    const asked =
      request.headers
        .get('access-control-request-headers')
        ?.trim()
        .split(/\s*,\s*/) ?? [];
    if (!asked.every((header) => headers.includes(header))) return undefined;
    return {
      'Access-Control-Allow-Origin': origin,
      'Access-Control-Allow-Credentials': 'true',
      'Access-Control-Allow-Methods': methods.join(),
      'Access-Control-Allow-Headers': headers.join(),
      'Access-Control-Max-Age': maxAge,
    };
  };
}

/** `*`, `http://*.example.com`, `regex:https?://.*`, or the origin itself. */
function originMatcher(allowed: string): (origin: string) => boolean {
  const pattern = allowed.startsWith('regex:')
    ? allowed.slice('regex:'.length)
    : allowed.replace(/[.+?^${}()|[\]\\]/g, '\\$&').replaceAll('*', '.*');
  const whole = new RegExp(`^(?:${pattern})$`);
  return (origin) => whole.test(origin);
}
