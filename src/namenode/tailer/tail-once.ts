/** One reading of the shared journal. Mirrors EditLogTailer.doTailEdits and catchupDuringFailover. */
import type { SharedEdits } from '../edit-log/shared-edits.js';
import { replay } from '../edit-log/replay.js';
import type { Namespace } from '../namespace/namespace.js';

/**
 * Applies everything that the shared journal offers now. Resolves with how many edits that were. Once `interrupted` has
 * resolved nothing more is waited for or applied, as when Hadoop's tailer is interrupted. `found` is called once, when
 * it is known what there is, or the listing has failed.
 */
export async function tailOnce(
  namespace: Namespace,
  sharedEdits: SharedEdits,
  options: { inProgressOk: boolean; onlyDurable: boolean; found?(): void },
  interrupted: Promise<void> = new Promise(() => {}),
): Promise<number> {
  const { journal } = sharedEdits;
  if (journal === undefined) return 0;
  let edits = 0;
  let { found: tellFound } = options;
  const ranges = journal.readEdits(namespace.lastTxid + 1n, options)[Symbol.asyncIterator]();
  try {
    for (;;) {
      const next = ranges.next();
      const found = await Promise.race([next, interrupted]);
      tellFound?.();
      tellFound = undefined;
      // Nobody hears what becomes of what is under way.
      if (found === undefined) next.catch(() => {});
      if (found === undefined || found.done === true) return edits;
      const { bytes, source, layout } = found.value;
      edits += replay(namespace, bytes, source, 0, undefined, layout);
    }
  } finally {
    tellFound?.();
    ranges.return?.().catch(() => {});
  }
}
