/** In which groups a role has a user: those of hadoop.user.group.static.mapping.overrides, else its machine's. */
import type { Configuration } from './contract.js';

/** Of the role's machine; undefined: there is no such file, or no machine. */
export type ReadFile = (path: string) => string | undefined;
export type GroupsOf = (user: string) => readonly string[];

export function groupsFrom(conf: Configuration, readFile: ReadFile): GroupsOf {
  const fixed = staticGroups(conf.getText('hadoop.user.group.static.mapping.overrides') ?? '');
  return (user) => fixed.get(user) ?? systemGroups(readFile, user);
}

/** `user=group,group;user=;`, as Groups.java reads it: without trimming. */
function staticGroups(text: string): ReadonlyMap<string, readonly string[]> {
  const map = new Map<string, readonly string[]>();
  for (const part of text.split(';')) {
    const [user, groups] = part.split('=');
    if (user !== undefined && user !== '')
      map.set(
        user,
        (groups ?? '').split(',').filter((group) => group !== ''),
      );
  }
  return map;
}

/** His own group first; none for somebody it does not know. Where there is no machine, a group of his own name. */
export function systemGroups(readFile: ReadFile, user: string): readonly string[] {
  const rowsOf = (file: string): string[][] | undefined =>
    readFile(file)
      ?.split('\n')
      .map((line) => line.split(':'));
  const users = rowsOf('/etc/passwd');
  if (users === undefined) return [user];
  const [, , , ownId] = users.find(([name]) => name === user) ?? [];
  if (ownId === undefined) return [];
  const groups = rowsOf('/etc/group') ?? [];
  const own = groups.filter(([, , id]) => id === ownId);
  const others = groups.filter(([, , , members]) => members?.split(',').includes(user) === true);
  return [...new Set([...own, ...others].map(([name]) => name!))];
}
