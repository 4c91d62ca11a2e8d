/** What roles do with files that takes several calls of a Disk. */
import type { Disk } from './host.js';

const PIECE_BYTES = 1 << 20;

/** The file as it was when it was opened, piece by piece. It may be renamed or removed meanwhile. Rejects NOT_FOUND. */
export async function* piecesOf(disk: Disk, path: string): AsyncGenerator<Buffer, void, void> {
  const file = await disk.openRead(path);
  try {
    for (let at = 0; at < file.size;) {
      const piece = await file.read(at, Math.min(PIECE_BYTES, file.size - at));
      if (piece.length === 0) return;
      at += piece.length;
      yield piece;
    }
  } finally {
    await file.close();
  }
}

/** Drops what lies behind the first `size` bytes; what is left is durable. */
export async function trimFile(disk: Disk, path: string, size: number): Promise<void> {
  const file = await disk.openAppend(path);
  try {
    if (file.size > size) await file.truncate(size);
    else await file.sync();
  } finally {
    await file.close();
  }
}

/** A look costs less than the sync of a removal. */
export async function removeIfThere(disk: Disk, path: string): Promise<void> {
  if ((await disk.stat(path)) !== undefined) await disk.remove(path);
}
