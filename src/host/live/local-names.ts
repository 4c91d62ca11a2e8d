/** The names by which a program on this machine can reach a lab. They are looked up in tables, never in DNS. */
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { isLoopback } from '../../base/host-port.js';

/**
 * Returns `Host.isLocalName` for a lab with these `hosts`. The machine's own names count too, because Apache's Java
 * programs put the result of a reverse lookup in their URLs.
 */
export function localNames(hosts: ReadonlyMap<string, string>, hostsFile = '/etc/hosts'): (name: string) => boolean {
  return (name) => hosts.has(name) || name === hostname().toLowerCase() || loopbackNames(hostsFile).includes(name);
}

function loopbackNames(hostsFile: string): readonly string[] {
  let text: string;
  try {
    text = readFileSync(hostsFile, 'utf8');
  } catch {
    return [];
  }
  const entries = text.toLowerCase().replace(/#.*/g, '').split('\n');
  return entries
    .map((entry) => entry.trim().split(/\s+/))
    .flatMap(([at = '', ...names]) => (isLoopback(at) ? names : []));
}
