/** Where each command of `hdfs dfs` is: a family of them is loaded when one is asked for. */
import type { Command, Commands } from './command.js';

const FAMILIES: readonly (readonly [names: string, load: () => Promise<{ readonly commands: Commands }>])[] = [
  ['ls lsr', () => import('./ls.js')],
  ['mkdir touchz touch mv test', () => import('./names.js')],
  ['rm rmr rmdir expunge', () => import('./delete.js')],
  ['chmod chown chgrp', () => import('./permissions.js')],
  ['getfacl setfacl', () => import('./acl.js')],
  ['getfattr setfattr', () => import('./xattr.js')],
  ['createSnapshot deleteSnapshot renameSnapshot', () => import('./snapshots.js')],
  ['count', () => import('./count.js')],
  ['df du dus', () => import('./space.js')],
  ['stat', () => import('./stat.js')],
  ['find', () => import('./find.js')],
  ['setrep truncate concat', () => import('./blocks.js')],
  ['cat text checksum head tail', () => import('./display.js')],
  ['cp get put copyFromLocal copyToLocal moveFromLocal moveToLocal', () => import('./copy.js')],
  ['getmerge appendToFile', () => import('./merge.js')],
];

export async function loadCommand(name: string): Promise<Command> {
  const [, load] = FAMILIES.find(([names]) => names.split(' ').includes(name))!;
  return (await load()).commands[name]!;
}
