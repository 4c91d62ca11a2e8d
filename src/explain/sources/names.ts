/** Hints from file names and labels, for logs whose content does not name the daemon or its host. */
import type { DaemonKind } from '../incident.js';
import type { Log } from '../input/record.js';
import type { Daemon } from '../observation.js';

const KINDS: readonly (readonly [DaemonKind | 'other', RegExp])[] = [
  ['other', /resourcemanager|nodemanager|datanode|secondarynamenode/i],
  ['zkfc', /zkfc|failover-?controller/i],
  ['journalnode', /journalnode|\bjn\d*\b/i],
  ['namenode', /namenode|\bnn\d*\b/i],
  ['zookeeper', /zookeeper|\bzk\d*\b/i],
];

const baseName = (file: string): string => file.split(/[/\\!]/).at(-1) ?? file;

export const kindInName = ({ file, label }: Log): DaemonKind | 'other' | undefined =>
  KINDS.find(([, expression]) => expression.test(label ?? baseName(file)))?.[0];

export function hostInName({ file, label = '' }: Log): string | undefined {
  const standard =
    /(?:-namenode|-zkfc|-failovercontroller|-journalnode|zookeeper(?:-.*-server)?)-([\w.-]+?)\.(?:log|out)/i;
  return (standard.exec(label) ?? standard.exec(baseName(file)))?.[1];
}

/**
 * The names of files such as `jn1.log`, if every daemon has its own. Otherwise none. A NameNode's id is an argument of
 * commands, so only the logs themselves can show it.
 */
export function idsInFileNames(prefix: string, daemons: readonly Daemon[]): readonly string[] {
  const expression = new RegExp(`^${prefix}\\d+(?=\\.(?:log|out)\\b)`);
  const ids = daemons.flatMap(({ member, logs }) =>
    member === undefined && logs[0] !== undefined ? (expression.exec(baseName(logs[0].file))?.[0] ?? []) : [],
  );
  return new Set(ids).size === daemons.length ? ids : [];
}

/** A key that the rotated files of a daemon share, and that a NameNode's files share with its ZKFC's. */
export function stemOf({ file, label = '' }: Log): string {
  const unrotated = (name: string): string => name.replace(/\.(?:log|out)\b[^/!]*$/, '');
  return `${unrotated(file)} ${unrotated(label)}`.replace(/namenode|zkfc|failovercontroller|nn(?![a-z])/gi, '*');
}

/** The first label of a host name, or a whole IP address. */
export const shortHost = (host: string): string =>
  /^[\d.]+$/.test(host) ? host : host.replace(/\..*/, '').toLowerCase();

export function mentionsHost({ file, label = '' }: Log, host: string): boolean {
  const words = (text: string): string => ` ${text.toLowerCase().replace(/[^a-z\d]+/g, ' ')} `;
  return words(`${file} ${label}`).includes(words(shortHost(host)));
}
