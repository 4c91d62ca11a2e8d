/** Ctrl-C, SIGTERM and a closed terminal, for commands that undo their work before they exit. */
import { embedding } from '../tools/shared/embedding.js';
import { notice } from '../tools/shared/terminal.js';

export const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** As a shell reports a program that SIGINT ended. */
const INTERRUPTED = 130;

/** Lets a command that is ending finish its cleanup. A terminal that closes may cause several SIGHUPs. */
function outliveTerminal(): void {
  process.on('SIGHUP', () => {});
  process.stderr.on('error', () => {});
}

/**
 * Runs `work` with a signal that aborts on the first interruption. The process then exits with code 130 once `work` has
 * settled. A second SIGINT or SIGTERM ends it at once.
 */
export function interruptible<T>(
  work: (signal: AbortSignal) => Promise<T>,
  message = 'interrupted; stopping the processes that this command started',
): Promise<T> {
  let wasInterrupted = false;
  return untilInterrupted(work, () => {
    wasInterrupted = true;
    notice(`halab: ${message}`);
  }).finally(() => wasInterrupted && process.exit(INTERRUPTED));
}

/** Runs `work` with a signal that aborts on the first interruption, which is then a normal way to end. */
export async function untilInterrupted<T>(
  work: (signal: AbortSignal) => Promise<T>,
  onFirst = (): void => {},
): Promise<T> {
  const outer = embedding.getStore();
  if (outer !== undefined) return work(outer.signal);
  const interruption = new AbortController();
  const remove = (): void => {
    for (const signal of SIGNALS) process.off(signal, handle);
  };
  const handle = (): void => {
    outliveTerminal();
    remove();
    onFirst();
    interruption.abort();
  };
  for (const signal of SIGNALS) process.on(signal, handle);
  try {
    return await work(interruption.signal);
  } finally {
    remove();
  }
}
