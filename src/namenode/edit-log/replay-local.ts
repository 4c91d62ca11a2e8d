/** Without HA the local segments are the log: a start applies them all. Mirrors FSImage.loadEdits. */
import { LabError, messageOf } from '../../base/errors.js';
import type { Host } from '../../host/host.js';
import { SEGMENT_HEADER_SIZE } from '../../wire/edits/segment/header.js';
import type { NameDirectories } from '../image/name-directories.js';
import type { Namespace } from '../namespace/namespace.js';
import type { EditLogWriter } from './edit-log-writer.js';
import { replay } from './replay.js';

export interface LocalReplayParts {
  readonly host: Host;
  readonly namespace: Namespace;
  readonly directories: NameDirectories;
  readonly writer: EditLogWriter;
}

/** Rejects EDITS_GAP if what was promised to be there is not. */
export async function replayLocal(parts: LocalReplayParts): Promise<void> {
  const { namespace, host, writer, directories } = parts;
  // By transaction, not by directory: what one lacks, or has damaged, another may have.
  let damaged: { readonly lastTxid: bigint; readonly error: unknown } | undefined;
  let beyond: bigint | undefined;
  for (const { firstTxid, lastTxid, path } of await writer.localSegments()) {
    if (lastTxid <= namespace.lastTxid) continue;
    if (firstTxid > namespace.lastTxid + 1n) {
      beyond = firstTxid;
      break;
    }
    try {
      const bytes = await host.disk.readFile(path);
      if (bytes !== undefined) replay(namespace, bytes, path, SEGMENT_HEADER_SIZE);
    } catch (error) {
      host.log.error(`Error reading edits; another copy is tried: ${messageOf(error)}`);
      damaged ??= { lastTxid, error };
    }
  }
  if (damaged !== undefined && namespace.lastTxid < damaged.lastTxid) throw damaged.error;
  const seen = await directories.readSeenTxid();
  const next = namespace.lastTxid + 1n;
  if (next <= seen || beyond !== undefined) {
    throw new LabError(
      'EDITS_GAP',
      next <= seen
        ? `Gap in transactions. Expected to be able to read up until at least txid ${seen} but unable to find any ` +
            `edit logs containing txid ${next}`
        : `There appears to be a gap in the edit log.  We expected txid ${next}, but got txid ${beyond}.`,
      { remedy: `Restore the missing edits_* file to one of ${directories.editsDirs.join(', ')}.` },
    );
  }
}
