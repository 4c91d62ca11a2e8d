/** Host names for places that have no room for the full ones. */
import type { HostStatus } from '../../cluster/status.js';

export type HostNamer = (host: string) => string;

const fullName: HostNamer = (host) => host;
const firstLabel: HostNamer = (host) => (/^[\d.]+$/.test(host) ? host : host.replace(/\..*/, ''));

/** The full names, and then those without their domains if they are shorter and still tell the hosts apart. */
export function hostNamers(hosts: readonly HostStatus[]): readonly HostNamer[] {
  if (hosts.every(({ name }) => firstLabel(name) === name)) return [fullName];
  return new Set(hosts.map(({ name }) => firstLabel(name))).size < hosts.length ? [fullName] : [fullName, firstLabel];
}
