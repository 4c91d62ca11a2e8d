/** `-getfacl`, `-setfacl`. Mirrors AclCommands, AclEntry.parseAclSpec and AclUtil. */
import {
  AclEntryProto_AclEntryScopeProto as Scope,
  AclEntryProto_AclEntryTypeProto as Type,
  type AclEntryProto,
  type AclEntryProto_FsActionProto as Action,
} from '../../../wire/hadoop/gen/acl.js';
import { ACTION_SYMBOLS, TextFault, aclEntryText, parseAclSpec } from '../../../wire/hadoop/attribute-text.js';
import { options, type Commands, type Shell } from './command.js';
import { LineFault } from './fault.js';
import { hasAcl, isDirectory, type Item } from './items.js';

export const commands: Commands = {
  getfacl(words, shell) {
    const given = options(words, { least: 0, flags: ['R'] });
    onePath(words);
    return { recursive: given.has('R'), visit: (item) => show(item, shell) };
  },
  setfacl(words) {
    const given = options(words, { least: 0, flags: ['b', 'k', 'R', 'm', 'x', '-set'] });
    const chosen = ['b', 'k', 'm', 'x', '-set'].filter((flag) => given.has(flag));
    if (chosen.length > 1) throw new LineFault('Specified flags contains both remove and modify flags');
    const how = chosen[0];
    let entries: readonly AclEntryProto[] = [];
    if (how === 'm' || how === 'x' || how === '-set') {
      if (words.length === 0) throw new LineFault('Missing arguments: <acl_spec> <path>');
      if (words.length < 2) throw new LineFault('Missing either <acl_spec> or <path>');
      entries = parseAcl(words.shift()!, how !== 'x');
      if (entries.length === 0) throw new LineFault('Missing <acl_spec> entry');
    }
    onePath(words);
    if (how === undefined) throw new LineFault('Expected one of -b, -k, -m, -x or --set options');
    const recursive = given.has('R');
    return {
      recursive,
      async visit({ fs, path: src, status }) {
        if (how === 'b') return void (await fs.call('removeAcl', { src }));
        if (how === 'k') return void (await fs.call('removeDefaultAcl', { src }));
        // Only directories have a default.
        const aclSpec = entries.filter(({ scope }) => !recursive || isDirectory(status) || scope === Scope.ACCESS);
        if (aclSpec.length === 0) return;
        if (how === 'm') await fs.call('modifyAclEntries', { src, aclSpec });
        else if (how === 'x') await fs.call('removeAclEntries', { src, aclSpec });
        else await fs.call('setAcl', { src, aclSpec });
      },
    };
  },
};

function onePath(words: readonly string[]): void {
  if (words.length === 0) throw new LineFault('<path> is missing');
  if (words.length > 1) throw new LineFault('Too many arguments');
}

async function show(item: Item, { print }: Shell): Promise<void> {
  const { owner, group, permission } = item.status!;
  const { perm } = permission;
  print(`# file: ${item.shown}`);
  print(`# owner: ${owner}`);
  print(`# group: ${group}`);
  if ((perm & 0o1000) !== 0) print(`# flags: --${(perm & 1) === 0 ? 'T' : 't'}`);
  const { entries, mode } = await aclOf(item);
  for (const scope of [Scope.ACCESS, Scope.DEFAULT]) {
    const scoped = fullAcl(perm, entries).filter((entry) => entry.scope === scope);
    // The mask is the last but one, and of the access entries the group's bits are it.
    const mask = scope === Scope.ACCESS ? (mode >> 3) & 7 : (scoped.at(-2)?.permissions ?? 7);
    for (const entry of scoped) {
      const masked = scoped.length > 3 && (entry.name !== undefined || entry.type === Type.GROUP);
      const effective = masked ? entry.permissions & mask : entry.permissions;
      print(
        `${aclEntryText(entry)}${effective === entry.permissions ? '' : `\t#effective:${ACTION_SYMBOLS[effective]}`}`,
      );
    }
  }
  print('');
}

async function aclOf(item: Item): Promise<{ entries: readonly AclEntryProto[]; mode: number }> {
  const { perm } = item.status!.permission;
  if (!hasAcl(item.status!)) return { entries: [], mode: perm };
  const { result } = await item.fs.call('getAclStatus', { src: item.path });
  const entries = result.entries.map((entry) => ({ ...entry, name: entry.name === '' ? undefined : entry.name }));
  return { entries, mode: result.permission?.perm ?? perm };
}

/** With the entries that a mode stands for. */
export function fullAcl(mode: number, entries: readonly AclEntryProto[]): readonly AclEntryProto[] {
  const access = entries.filter(({ scope }) => scope === Scope.ACCESS);
  const base = (type: AclEntryProto['type'], shift: number): AclEntryProto => ({
    type,
    scope: Scope.ACCESS,
    permissions: ((mode >> shift) & 7) as Action,
  });
  return [
    base(Type.USER, 6),
    ...access,
    base(access.length > 0 ? Type.MASK : Type.GROUP, 3),
    base(Type.OTHER, 0),
    ...entries.filter(({ scope }) => scope === Scope.DEFAULT),
  ];
}

/** All entries of a file, to give them to another one. */
export async function wholeAcl(item: Item): Promise<readonly AclEntryProto[]> {
  return fullAcl(item.status!.permission.perm, (await aclOf(item)).entries);
}

/** Throws LineFault. */
function parseAcl(text: string, withPermission: boolean): readonly AclEntryProto[] {
  try {
    return parseAclSpec(text, withPermission);
  } catch (error) {
    throw error instanceof TextFault ? new LineFault(error.message) : error;
  }
}
