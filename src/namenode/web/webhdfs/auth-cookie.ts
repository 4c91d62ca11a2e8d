/**
 * The cookie `hadoop.auth`: a client that gives its name gets it, and need not be given another while it sends that
 * one back. Who asks is told by the request alone. Mirrors AuthenticationFilter with simple authentication.
 */
import { createHmac } from 'node:crypto';
import type { Host } from '../../../host/host.js';
import type { HttpRequest } from '../../../wire/http/server.js';

const secrets = new WeakMap<Host, string>();

/** The header's value; undefined: there is nothing to set. */
export function authCookie(host: Host, { query, headers }: HttpRequest, validityMs: number): string | undefined {
  const user = query.get('user.name');
  // With a token nobody is asked for a name.
  const hasToken = [...query.keys()].some((name) => name.toLowerCase() === 'delegation');
  if (user === null || !/^[!#-~]+$/.test(user) || hasToken) return undefined;
  const secret = secrets.get(host) ?? String(host.random.bits64());
  secrets.set(host, secret);
  const signed = (text: string): string => `${text}&s=${createHmac('sha256', secret).update(text).digest('base64')}`;
  const now = host.clock.wallMs();
  const [, held = '', expires] = /hadoop\.auth="?((?:[^";]*)&e=(\d+))&s=/.exec(headers.get('cookie') ?? '') ?? [];
  if (Number(expires) > now && headers.get('cookie')!.includes(signed(held))) return undefined;
  return `hadoop.auth="${signed(`u=${user}&p=${user}&t=simple&e=${now + validityMs}`)}"; Path=/; HttpOnly`;
}
