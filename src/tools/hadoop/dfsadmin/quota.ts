/**
 * `hdfs dfsadmin -setQuota` and its like: each directory of the line has its turn, whatever became of the one before.
 * Mirrors DFSAdmin's quota commands, and Command and CommandFormat of FsShell, on which they stand.
 */
import { LabError, messageOf } from '../../../base/errors.js';
import { StorageTypeProto } from '../../../wire/hadoop/gen/hdfs.js';
import { CommandFault, LineFault, PathFault } from '../fs-shell/fault.js';
import type { Item } from '../fs-shell/items.js';
import type { Admin } from './admin.js';
import { javaLong, NoNumber } from './java-long.js';

const FAILED = 255;

/** HdfsConstants: leave it as it is, and have none. */
const KEEP = 2n ** 63n - 1n;
const NONE = -1n;

interface Quota {
  readonly names?: bigint;
  readonly space?: bigint;
  readonly storageType?: StorageTypeProto | undefined;
}

export const setQuota = (admin: Admin, words: readonly string[]): Promise<number> => {
  const [quota = '', ...directories] = parsed(words, 2);
  return onEach(admin, 'setQuota', directories, { names: javaLong(quota) });
};

export const clrQuota = (admin: Admin, words: readonly string[]): Promise<number> =>
  onEach(admin, 'clrQuota', parsed(words, 1), { names: NONE });

export const setSpaceQuota = (admin: Admin, words: readonly string[]): Promise<number> => {
  const [typed = '', ...rest] = parsed(words, 2);
  const space = spaceOf(typed.trim());
  const at = rest.indexOf('-storageType');
  let storageType: StorageTypeProto | undefined;
  if (at >= 0) {
    const [, name] = rest.splice(at, 2);
    if (name === undefined) throw new LineFault('option -storageType requires 1 argument.');
    storageType = storageTypeOf(name);
    if (storageType === undefined) {
      throw new LineFault(
        `Storage type ${name} is not available. Available storage types are [SSD, DISK, ARCHIVE, PROVIDED]`,
      );
    }
  }
  return onEach(admin, 'setSpaceQuota', rest, { space, storageType });
};

export const clrSpaceQuota = (admin: Admin, words: readonly string[]): Promise<number> => {
  const rest = [...words];
  let name: string | undefined;
  while (rest[0] === '-storageType') {
    rest.shift();
    name = rest.length > 1 && !rest[0]!.startsWith('-') ? rest.shift()! : '';
  }
  const directories = parsed(rest, 1);
  const storageType = name === undefined ? undefined : storageTypeOf(name);
  if (name !== undefined && storageType === undefined)
    throw new LineFault(`No enum constant org.apache.hadoop.fs.StorageType.${name.toUpperCase()}`);
  return onEach(admin, 'clrSpaceQuota', directories, { space: NONE, storageType });
};

function spaceOf(text: string): bigint {
  try {
    return javaLong(text);
  } catch (error) {
    if (error instanceof NoNumber) throw new LineFault(`"${text}" is not a valid value for a quota.`);
    throw error;
  }
}

function storageTypeOf(name: string): StorageTypeProto | undefined {
  const key = name.toUpperCase();
  return Object.hasOwn(StorageTypeProto, key) ? StorageTypeProto[key as keyof typeof StorageTypeProto] : undefined;
}

/** What stands in front with a dash is an option, and none is known. Throws LineFault. */
function parsed(words: readonly string[], least: number): readonly string[] {
  const [first] = words;
  const rest = first === '--' ? words.slice(1) : words;
  if (first !== undefined && first !== '--' && first !== '-' && first.startsWith('-'))
    throw new LineFault(`Illegal option ${first}`);
  if (rest.length < least) throw new LineFault(`Not enough arguments: expected ${least} but got ${rest.length}`);
  return rest;
}

async function onEach(admin: Admin, name: string, directories: readonly string[], quota: Quota): Promise<number> {
  let failed = false;
  for (const word of directories) {
    try {
      for (const { fs, path } of await found(admin, word)) {
        await set(quota, async (namespaceQuota, storagespaceQuota) => {
          const storageType = quota.storageType === undefined ? {} : { storageType: quota.storageType };
          await admin.ask(fs, 'setQuota', { path, namespaceQuota, storagespaceQuota, ...storageType });
        });
      }
    } catch (error) {
      if (!(error instanceof CommandFault) && !(error instanceof LabError && error.code !== 'BAD_CONFIG')) throw error;
      failed = true;
      admin.world.err(`${name}: ${messageOf(error).split('\n')[0]}`);
    }
  }
  return failed ? FAILED : 0;
}

/** A pattern that fits nothing is nothing to do. */
async function found(admin: Admin, word: string): Promise<readonly Item[]> {
  try {
    return await admin.items.expand(word);
  } catch (error) {
    if (error instanceof PathFault) return [];
    throw error;
  }
}

/** Throws LineFault for what no directory can have. */
async function set(
  { names = KEEP, space = KEEP, storageType }: Quota,
  send: (names: bigint, space: bigint) => Promise<void>,
): Promise<void> {
  const fits = (value: bigint, least: bigint): boolean => value >= least || value === NONE;
  if (storageType !== undefined && !fits(space, 1n)) throw new LineFault(`Invalid values for quota :${space}`);
  if (!fits(names, 1n) || !fits(space, 0n)) throw new LineFault(`Invalid values for quota : ${names} and ${space}`);
  await send(BigInt.asUintN(64, names), BigInt.asUintN(64, space));
}
