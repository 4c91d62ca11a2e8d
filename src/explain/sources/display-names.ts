/**
 * What reports call a daemon. Most ids of an analysis are only numbered by host, and in the user's cluster such an id
 * can belong to another daemon. Reports therefore use an id only if the logs or their names show it.
 */
import type { Analysis } from '../incident.js';
import { mapStrings } from '../../base/map-strings.js';
import { shortHost } from './names.js';

interface Place {
  readonly host?: string | undefined;
  readonly port?: string | undefined;
}

/** `nn@elm`. `peers` are all daemons of the kind: those on one host are distinguished by port, or else numbered. */
export function nameByHost(prefix: string, place: Place, peers: readonly Place[]): string {
  const { host, port } = place;
  const alike = peers.filter((peer) => shortHost(peer.host ?? '') === shortHost(host ?? ''));
  const name = host === undefined ? `${prefix}(unknown)` : `${prefix}@${shortHost(host)}`;
  if (alike.length === 1) return name;
  const hasOwnPort = port !== undefined && alike.filter((peer) => peer.port === port).length === 1;
  return hasOwnPort ? `${name}:${port}` : `${name}#${alike.indexOf(place) + 1}`;
}

const ID_FIELDS = new Set(['id', 'daemon', 'daemons', 'reference', 'from', 'to']);

/** Replaces every daemon id by the daemon's display name, for output that people read. */
export function withDisplayNames<T extends Analysis>(analysis: T): T {
  const names = new Map(analysis.daemons.map(({ id, displayName }) => [id, displayName]));
  return mapStrings(analysis, '', (text, field) => (ID_FIELDS.has(field) ? (names.get(text) ?? text) : text));
}
