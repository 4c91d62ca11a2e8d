/** Compares the servers that two configurations list. Each may spell a host in its own way. Pure. */
import { isAddress, isWildcard, parseHostPort } from '../../base/host-port.js';
import { sameHost } from '../../config/hadoop/nameservice.js';
import type { AddressList, ListedServer, ServiceState } from '../cluster-state.js';

export type Resolved = ServiceState['resolvedHosts'];

/** Reads `a:1,b:2/chroot` or `qjournal://a:1;b:2/journal`. A wildcard or `localhost` stands for `ownHost`. */
export function parseAddressList(text: string, defaultPort: number, ownHost?: string): AddressList {
  const [authority = '', ...path] = text.replace(/^\w+:\/\/|\s/g, '').split('/');
  const servers = authority.split(/[,;]/).flatMap((each): readonly ListedServer[] => {
    const { host, port = defaultPort } = parseHostPort(each) ?? {};
    if (!host) return [];
    return [{ host: isWildcard(host) || sameHost(host, 'localhost') ? (ownHost ?? host) : host, port }];
  });
  return { servers, path: path.filter(Boolean).join('/') };
}

function spellingsOf({ host, ip }: ListedServer, resolved: Resolved = {}): readonly string[] {
  const known = Object.hasOwn(resolved, host) ? resolved[host] : undefined;
  return [host.toLowerCase().replace(/\.$/, ''), ...(ip === undefined ? [] : [ip]), ...(known ?? [])];
}

const addsDomain = (long: string, short: string): boolean => !isAddress(long) && long.startsWith(`${short}.`);

function isSameHost(a: ListedServer, b: ListedServer, resolved: Resolved): boolean {
  const others = spellingsOf(b, resolved);
  return spellingsOf(a, resolved).some((x) => others.some((y) => x === y || addsDomain(x, y) || addsDomain(y, x)));
}

export const isSameServer = (a: ListedServer, b: ListedServer, resolved: Resolved): boolean =>
  a.port === b.port && isSameHost(a, b, resolved);

/**
 * Lists that have no host in common may name the same servers, as seen from another network or through a balancer.
 * They count as different only if both NameNodes have reported their IP addresses.
 */
export function areDifferent(a: AddressList, b: AddressList, resolved: Resolved): boolean {
  if (a.path !== b.path) return true;
  const isComparable =
    [...a.servers, ...b.servers].every(({ ip }) => ip !== undefined) ||
    a.servers.some((x) => b.servers.some((y) => isSameHost(x, y, resolved)));
  const covers = (outer: AddressList, inner: AddressList): boolean =>
    inner.servers.every((x) => outer.servers.some((y) => isSameServer(x, y, resolved)));
  return isComparable && !(covers(a, b) && covers(b, a));
}
