/** What the NameNodes' directories show of a rolling upgrade. It needs no running daemon and no credentials. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { namesIn, versionField } from '../state/storage-files.js';

export interface NameNodeDisk {
  readonly id: string;
  /** Undefined if it is not formatted. A newer layout has a lower number. */
  readonly layout: number | undefined;
  /** The txids of its rollback images. Finalizing or rolling back renames them. */
  readonly rollbackImages: readonly number[];
  /** The first txid of its newest edit log segment, which only an active NameNode writes. */
  readonly lastSegment: number;
  readonly seenTxid: number;
}

export function readNameNodeDisk(id: string, directories: readonly string[]): NameNodeDisk {
  const names = directories.flatMap((directory) => namesIn(join(directory, 'current')));
  const txids = (pattern: RegExp): number[] => names.flatMap((name) => pattern.exec(name)?.[1] ?? []).map(Number);
  const numbers = (read: (directory: string) => string | undefined): number[] =>
    directories.map((directory) => Number(orElse(() => read(directory), undefined))).filter(Number.isInteger);
  return {
    id,
    layout: numbers((directory) => versionField(directory, 'layoutVersion'))[0],
    rollbackImages: [...new Set(txids(/^fsimage_rollback_(\d+)$/))],
    lastSegment: Math.max(0, ...txids(/^edits_(?:inprogress_)?(\d+)(?:-\d+)?$/)),
    seenTxid: Math.max(0, ...numbers((directory) => readFileSync(join(directory, 'current', 'seen_txid'), 'utf8'))),
  };
}

/**
 * The NameNode of one nameservice that is or was active last. Its disk decides, as it does for
 * `dfsadmin -rollingUpgrade query`, because a standby learns of a finalization late.
 */
export function lastActive(disks: readonly NameNodeDisk[]): NameNodeDisk | undefined {
  const formatted = disks.filter(({ layout }) => layout !== undefined);
  return formatted.sort((a, b) => b.lastSegment - a.lastSegment || b.seenTxid - a.seenTxid)[0];
}

export const isPrepared = (disks: readonly NameNodeDisk[]): boolean =>
  (lastActive(disks)?.rollbackImages.length ?? 0) > 0;

/** Whether the upgrade that had these rollback images is still the prepared one. */
export function isStillPrepared(disks: readonly NameNodeDisk[], images: readonly number[]): boolean {
  // Each of several standbys may have saved its image at another txid.
  const current = disks.filter(({ layout }) => layout === lastActive(disks)?.layout);
  return isPrepared(disks) && current.some(({ rollbackImages }) => rollbackImages.some((id) => images.includes(id)));
}

/** Whether this NameNode has not yet applied the finalization of the upgrade that had these rollback images. */
export function isBehind(disks: readonly NameNodeDisk[], id: string, images: readonly number[]): boolean {
  const { layout, rollbackImages = [] } = disks.find((disk) => disk.id === id) ?? {};
  const newest = lastActive(disks)?.layout;
  const hasOldLayout = layout !== undefined && newest !== undefined && layout > newest;
  return hasOldLayout || rollbackImages.some((txid) => images.includes(txid));
}
