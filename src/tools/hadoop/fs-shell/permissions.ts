/** `-chmod`, `-chown`, `-chgrp`. Mirrors FsShellPermissions and PermissionParser. */
import { messageOf } from '../../../base/errors.js';
import { options, type Commands, type Walk } from './command.js';
import { CommandFault, LineFault } from './fault.js';
import { isDirectory, type Item } from './items.js';

type Change = (mode: number, directory: boolean) => number;

/** Also with a plus, as directory services have them. */
const OWNER = /^\s*([-+_./@a-zA-Z0-9]+)?(?::([-+_./@a-zA-Z0-9]*))?\s*$/;
const GROUP = /^\s*([-+_./@a-zA-Z0-9]+)\s*$/;

export const commands: Commands = {
  chmod(words) {
    const given = options(words, { least: 2, flags: ['R'], lenient: true });
    const change = changeOf(words.shift()!);
    return {
      recursive: given.has('R'),
      async visit(item) {
        const { perm } = item.status!.permission;
        const changed = change(perm, isDirectory(item.status));
        if (changed !== (perm & 0o1777))
          await changing('permissions', item, () =>
            item.fs.call('setPermission', { src: item.path, permission: { perm: changed } }),
          );
      },
    };
  },
  chown(words) {
    const given = options(words, { least: 2, flags: ['R'] });
    const typed = words.shift()!;
    const match = OWNER.exec(typed);
    if (match === null) throw new LineFault(`'${typed}' does not match expected pattern for [owner][:group].`);
    const [owner, group] = [match[1] || undefined, match[2] || undefined];
    if (owner === undefined && group === undefined) throw new LineFault(`'${typed}' does not specify owner or group.`);
    return ownership(given.has('R'), owner, group);
  },
  chgrp(words) {
    const given = options(words, { least: 2, flags: ['R'] });
    const typed = words.shift()!;
    const match = GROUP.exec(typed);
    if (match === null) throw new LineFault(`'${typed}' does not match expected pattern for group`);
    return ownership(given.has('R'), undefined, match[1]);
  },
};

function ownership(recursive: boolean, owner: string | undefined, group: string | undefined): Walk {
  return {
    recursive,
    async visit(item) {
      const username = owner === item.status!.owner ? undefined : owner;
      const groupname = group === item.status!.group ? undefined : group;
      if (username === undefined && groupname === undefined) return;
      await changing('ownership', item, () => item.fs.call('setOwner', { src: item.path, username, groupname }));
    },
  };
}

async function changing(what: string, item: Item, work: () => Promise<unknown>): Promise<void> {
  try {
    await work();
  } catch (error) {
    throw new CommandFault(`changing ${what} of '${item.shown}': ${messageOf(error)}`);
  }
}

/** What happens to the bits of one class of users. */
interface Part {
  readonly operator: string;
  readonly bits: number;
  /** `X`: execution only where somebody may already, or in directories. */
  readonly careful: boolean;
}

const UNCHANGED: Part = { operator: '+', bits: 0, careful: false };
const OCTAL = /^\s*[+]?([01]?)([0-7])([0-7])([0-7])\s*$/;
const SYMBOLIC = /^(?:\s*[ugoa]*[+=-]+[rwxXt]+[,\s]*(?:(?<=,\s*)|$))+$/;

/** `755`, `1777`, `u+x,go-w`, `a+X`, `+t`. Of several words on the same users the last one counts. Throws LineFault. */
function changeOf(typed: string): Change {
  let parts: Part[] = [UNCHANGED, UNCHANGED, UNCHANGED, UNCHANGED];
  const octal = OCTAL.exec(typed);
  if (octal !== null) {
    parts = octal.slice(1).map((digit) => ({ operator: '=', bits: Number(digit), careful: false }));
  } else if (SYMBOLIC.test(typed)) {
    for (const [, who, operators, letters] of typed.matchAll(/([ugoa]*)([+=-]+)([rwxXt]+)/g)) {
      const operator = operators!.at(-1)!;
      const bits = [...letters!].reduce((sum, letter) => sum | ({ r: 4, w: 2, x: 1, X: 1 }[letter] ?? 0), 0);
      const part = { operator, bits, careful: letters!.includes('X') };
      const all = !/[ugo]/.test(who!);
      for (const [index, letter] of ['u', 'g', 'o'].entries())
        if (all || who!.includes(letter)) parts[index + 1] = part;
      if (all || who!.includes('o')) parts[0] = { operator, bits: letters!.includes('t') ? 1 : 0, careful: false };
    }
  } else throw new LineFault(`chmod : mode '${typed}' does not match the expected pattern.`);
  return (mode, directory) => {
    const executable = directory || (mode & 0o111) !== 0;
    return parts.reduce((sum, part, index) => {
      const old = (mode >> (9 - 3 * index)) & 7;
      return (sum << 3) | applied(part, old, executable);
    }, 0);
  };
}

function applied({ operator, bits, careful }: Part, old: number, executable: boolean): number {
  const changed = operator === '=' ? bits : operator === '+' ? old | bits : old & ~bits;
  return careful && !executable && (old & 1) === 0 ? changed & ~1 : changed;
}
