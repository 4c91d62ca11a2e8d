/**
 * A storage directory that keeps what there was before an upgrade, by Hadoop's names:
 *
 *     DIR/current         in use; whole once it has its VERSION
 *     DIR/current.new     one that is being made (only here: Hadoop makes it in place)
 *     DIR/previous        what there was before an upgrade that is not finalized
 *     DIR/previous.tmp    the same, until the new `current` is there
 *     DIR/removed.tmp     what a rollback does away with
 *     DIR/finalized.tmp   what a finalization does away with
 *
 * Each change is a row of renames: after a crash between any two, `mendDirectory` goes on or back. Mirrors
 * Storage.StorageDirectory and NNUpgradeUtil.
 */
import { LabError } from '../base/errors.js';
import type { Disk, Host } from './host.js';

const TEMPORARY: readonly string[] = ['previous.tmp', 'removed.tmp', 'finalized.tmp'];
/** All that a directory may hold of before. */
export const OLDER: readonly string[] = ['previous', ...TEMPORARY];

/** `current.new` takes the place of `current`, which stays as `previous`. */
export async function upgradeDirectory(disk: Disk, dir: string): Promise<void> {
  await disk.rename(`${dir}/current`, `${dir}/previous.tmp`);
  await disk.rename(`${dir}/current.new`, `${dir}/current`);
  await disk.rename(`${dir}/previous.tmp`, `${dir}/previous`);
}

/** There is no way back any more. */
export async function finalizeDirectory({ disk, log }: Host, dir: string): Promise<void> {
  if ((await disk.stat(`${dir}/previous`)) === undefined) return;
  log.info(`Finalizing upgrade of storage directory ${dir}`);
  await disk.rename(`${dir}/previous`, `${dir}/finalized.tmp`);
  await disk.remove(`${dir}/finalized.tmp`);
}

/** What there was before is there again, and all since is gone. */
export async function rollBackDirectory({ disk, log }: Host, dir: string): Promise<void> {
  if ((await disk.stat(`${dir}/previous`)) === undefined) return;
  log.info(`Rolling back storage directory ${dir}`);
  await disk.rename(`${dir}/current`, `${dir}/removed.tmp`);
  await disk.rename(`${dir}/previous`, `${dir}/current`);
  await disk.remove(`${dir}/removed.tmp`);
}

/** There may be something to mend. */
export async function isTorn(disk: Disk, dir: string): Promise<boolean> {
  const names = (await disk.list(dir)) ?? [];
  return names.some((name) => TEMPORARY.includes(name)) || (names.includes('previous') && !names.includes('current'));
}

/** To be called with the directory's lock. Rejects INCONSISTENT where no crash can have left it so. */
export async function mendDirectory({ disk, log }: Host, dir: string): Promise<void> {
  const names = (await disk.list(dir)) ?? [];
  const [torn, ...more] = TEMPORARY.filter((name) => names.includes(name));
  const hasPrevious = names.includes('previous');
  if (torn === undefined && !hasPrevious) return;
  const isWhole = (await disk.stat(`${dir}/current/VERSION`)) !== undefined;
  const inconsistent = (why: string): LabError =>
    new LabError('INCONSISTENT', `Directory ${dir} is in an inconsistent state: ${why}`, {
      remedy: 'Find out which of its directories is the right one, and move the others away.',
    });
  if (torn === undefined) {
    if (isWhole) return;
    throw inconsistent('version file in current directory is missing.');
  }
  if (more.length > 0) throw inconsistent('too many temporary directories.');
  if (torn === 'removed.tmp' ? isWhole === hasPrevious : hasPrevious)
    throw inconsistent(
      torn === 'removed.tmp'
        ? 'one and only one directory current or previous must be present when removed.tmp exists.'
        : `previous and ${torn} cannot exist together.`,
    );
  const goesOn = isWhole || torn === 'finalized.tmp';
  log.info(`${goesOn ? 'Completing' : 'Undoing'} an interrupted operation in storage directory ${dir}: ${torn}`);
  if (goesOn && torn !== 'previous.tmp') return disk.remove(`${dir}/${torn}`);
  if (goesOn) return disk.rename(`${dir}/${torn}`, `${dir}/previous`);
  await disk.remove(`${dir}/current`);
  await disk.rename(`${dir}/${torn}`, `${dir}/current`);
}
