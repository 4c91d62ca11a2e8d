/** Notices that the test runner which forked this process has died. Such a worker can outlive its runner. */

const POLL_MS = 100;

/**
 * Calls `onDeath` once if this process has an IPC channel now, and later loses both the channel and its parent. Returns
 * a function that ends the watch. It polls, because a `disconnect` listener would keep the process alive.
 */
export function watchRunner(onDeath: () => void): () => void {
  if (process.connected !== true) return () => {};
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.connected || process.ppid === parent) return;
    clearInterval(timer);
    onDeath();
  }, POLL_MS).unref();
  return () => clearInterval(timer);
}
