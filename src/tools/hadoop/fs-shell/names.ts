/** `-mkdir`, `-touchz`, `-touch`, `-mv`, `-test`. Mirrors Mkdir, TouchCommands, MoveCommands.Rename and Test. */
import { hasCode } from '../../../base/errors.js';
import { remoteClassName, JavaException } from '../../../wire/hadoop/rpc/exceptions.js';
import { options, popValue, type Commands } from './command.js';
import { Destination } from './destination.js';
import { EXISTS, IO_ERROR, IS_DIRECTORY, LineFault, MISSING, NOT_DIRECTORY, PathFault } from './fault.js';
import { isDirectory, parentExists, parentOf, statusAt, uriOf, type Item } from './items.js';

/** Leaves a time as it is. */
const UNCHANGED = BigInt.asUintN(64, -1n);

export const commands: Commands = {
  mkdir(words) {
    const withParents = options(words, { least: 1, flags: ['p'] }).has('p');
    return {
      async visit({ status, shown }) {
        if (!isDirectory(status)) throw new PathFault(shown, NOT_DIRECTORY);
        if (!withParents) throw new PathFault(shown, EXISTS);
      },
      async missing({ fs, path, shown }) {
        if (!withParents) {
          if (/^[^/]*:\/\/[^/]+$/.test(shown)) throw new PathFault(rootless(shown), MISSING);
          const parent = parentOf(path);
          if ((await statusAt(fs, parent)) === undefined) throw new PathFault(`${fs.uri}${parent}`, MISSING);
        }
        const { result } = await fs.call('mkdirs', { src: path, ...fs.newDirectory });
        if (!result) throw new PathFault(shown, IO_ERROR);
      },
    };
  },
  touchz(words) {
    options(words, { least: 1 });
    return {
      async visit(item) {
        if (isDirectory(item.status)) throw new PathFault(item.shown, IS_DIRECTORY);
        if (item.status!.length > 0n) throw new PathFault(item.shown, 'Not a zero-length file');
        await createEmpty(item);
      },
      missing: createEmpty,
    };
  },
  touch(words, { host }) {
    const stamp = popValue('-t', words);
    const given = options(words, { least: 1, flags: ['t', 'a', 'm', 'c'] });
    const setTimes = async ({ fs, path }: Item): Promise<void> => {
      const at = BigInt(stamp === undefined ? host.clock.wallMs() : timeOf(stamp));
      const only = given.has('m') !== given.has('a');
      await fs.call('setTimes', {
        src: path,
        mtime: only && given.has('a') ? UNCHANGED : at,
        atime: only && given.has('m') ? UNCHANGED : at,
      });
    };
    return {
      async visit(item) {
        if (isDirectory(item.status)) throw new PathFault(item.shown, IS_DIRECTORY);
        await setTimes(item);
      },
      async missing(item) {
        await checkParent(item);
        if (given.has('c')) return;
        await createEmpty(item);
        if (stamp !== undefined) await setTimes(item);
      },
    };
  },
  async mv(words, shell) {
    options(words, { least: 2 });
    const destination = await Destination.remote(words, shell);
    return {
      async all(items, each) {
        await destination.check(items, false);
        await each();
      },
      async argument(item, visit) {
        await destination.checkInside(item);
        await visit(item);
      },
      async visit(item) {
        const to = await destination.of(item, 0);
        if (item.fs.host !== to.fs.host) throw new PathFault(item.shown, 'Does not match target filesystem');
        if (to.status !== undefined) throw new PathFault(to.shown, EXISTS);
        const { result } = await item.fs.call('rename', { src: item.path, dst: to.path });
        if (!result) throw new PathFault(item.shown, IO_ERROR);
      },
    };
  },
  test(words, shell) {
    const flags = ['d', 'e', 'f', 's', 'w', 'r', 'z'];
    const given = options(words, { least: 1, most: 1, flags });
    const asked = flags.filter((flag) => given.has(flag));
    if (asked.length === 0) throw new LineFault('No test flag given');
    if (asked.length > 1) throw new LineFault('Only one test flag is allowed');
    return {
      async visit(item) {
        if (!(await holds(asked[0]!, item))) shell.exitCode = 1;
      },
      async missing() {
        shell.exitCode = 1;
      },
    };
  },
};

/** What a URI without a path is told, which means the user's home. */
function rootless(shown: string): string {
  return `Item: ${shown} parent's path is null. This can happen if mkdir is called on root, so there's no parent.`;
}

async function checkParent(item: Item): Promise<void> {
  if (item.status === undefined && !(await parentExists(item)))
    throw new PathFault(item.shown, MISSING, { whole: uriOf(item) });
}

async function createEmpty(item: Item): Promise<void> {
  await checkParent(item);
  await (await (await item.fs.data()).create(item.path)).close();
}

/** `20261218:150400`, in this machine's zone; what is out of range runs over, as with Java's lenient calendar. */
function timeOf(stamp: string): number {
  const match = /^(\d{4})(\d\d)(\d\d):(\d\d)(\d\d)(\d\d)/.exec(stamp);
  if (match === null) {
    throw new LineFault(`Unable to parse the specified timestamp ${stamp}. The expected format is yyyyMMdd:HHmmss`);
  }
  const [year, month, day, hour, minute, second] = match.slice(1).map(Number) as [
    number,
    number,
    number,
    number,
    number,
    number,
  ];
  return new Date(year, month - 1, day, hour, minute, second).getTime();
}

async function holds(flag: string, { fs, path, status }: Item): Promise<boolean> {
  switch (flag) {
    case 'e':
      return true;
    case 'd':
      return isDirectory(status);
    case 'f':
      return !isDirectory(status);
    case 's':
      return status!.length > 0n;
    case 'z':
      return status!.length === 0n;
    default:
      return allowed(() => fs.call('checkAccess', { path, mode: flag === 'w' ? 2 : 4 }));
  }
}

async function allowed(ask: () => Promise<unknown>): Promise<boolean> {
  try {
    await ask();
    return true;
  } catch (error) {
    const refused = remoteClassName(error);
    if (
      hasCode(error, 'REMOTE') &&
      (refused === JavaException.ACCESS_CONTROL || refused === JavaException.FILE_NOT_FOUND)
    )
      return false;
    throw error;
  }
}
