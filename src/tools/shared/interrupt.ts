/** Ctrl-C, SIGTERM and a closed terminal, for commands that undo their work before they exit. */
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** As a shell reports a program that SIGINT ended. */
const INTERRUPTED = 130;

/**
 * On the first signal, awaits `undo` and exits with code 130. A second signal ends the process at once.
 * Returns a function that removes the handlers.
 */
export function onInterrupt(undo: () => Promise<unknown>): () => void {
  const remove = (): void => {
    for (const signal of SIGNALS) process.off(signal, handle);
  };
  const handle = (): void => {
    remove();
    // The terminal may be gone.
    process.stderr.on('error', () => {});
    void undo().finally(() => process.exit(INTERRUPTED));
  };
  for (const signal of SIGNALS) process.on(signal, handle);
  return remove;
}
