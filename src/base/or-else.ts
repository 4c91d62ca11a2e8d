/** Returns what `read` returns, or `fallback` if it throws. For input that may be missing or damaged. */
export function orElse<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}
