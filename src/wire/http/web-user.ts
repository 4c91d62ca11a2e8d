/**
 * Who asks over HTTP: `user.name`, or the web's own user, or whom that one may stand for (`doas`). Mirrors
 * JspHelper.getUGI.
 */
import { JavaException, remoteException } from '../hadoop/rpc/exceptions.js';
import { impersonationFault, type ProxyUsers } from '../hadoop/rpc/proxy-users.js';
import type { HttpRequest } from './server.js';

/** Of whoever does not say who it is. */
export function staticUser(conf: { get(key: string): string | undefined }): string {
  return conf.get('hadoop.http.staticuser.user') ?? 'dr.who';
}

/** Whoever a proxy speaks for, if `hadoop.proxyservers` knows it. Mirrors JspHelper.getRemoteAddr. */
export function clientAddress(
  conf: { get(key: string): string | undefined },
  { headers, remoteAddress }: Pick<HttpRequest, 'headers' | 'remoteAddress'>,
): string {
  const isProxy =
    conf
      .get('hadoop.proxyservers')
      ?.split(/[ \t\r\n,]+/)
      .includes(remoteAddress) === true;
  const [client = ''] = (isProxy ? (headers.get('x-forwarded-for') ?? '') : '').split(',');
  return client.trim() || remoteAddress;
}

/** These two names count as they are written here only. Throws the exception that the client gets. */
export function webUser(users: ProxyUsers, query: URLSearchParams, remoteAddress: string): string {
  const user = query.get('user.name') || staticUser(users);
  const other = query.get('doas');
  if (other === null || other === '' || other === user) return user;
  const fault = impersonationFault(users, user, other, remoteAddress);
  if (fault !== undefined) throw remoteException(JavaException.AUTHORIZATION, fault);
  return other;
}
