/** Waiting that an AbortSignal or a timeout can end. */

/** Settles as `work` does, or rejects with the signal's reason if that comes first. `work` itself goes on. */
export function untilAborted<T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal?.reason);
    if (signal?.aborted === true) abort();
    signal?.addEventListener('abort', abort);
    work.then(resolve, reject).finally(() => signal?.removeEventListener('abort', abort));
  });
}

/** Settles as `work` does, or resolves with undefined after `timeoutMs`. `work` itself goes on. */
export function withTimeout<T>(
  clock: { after(delayMs: number, callback: () => void): { cancel(): void } },
  timeoutMs: number,
  work: Promise<T>,
): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = clock.after(timeoutMs, () => resolve(undefined));
    work.finally(() => timer.cancel()).then(resolve, reject);
  });
}
