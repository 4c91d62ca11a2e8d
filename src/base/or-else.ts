/** The engine throws these for a mistake in the code. Node's own, as for a path with a NUL, have a `code`. */
const isProgrammingError = (error: unknown): boolean =>
  (error instanceof TypeError || error instanceof ReferenceError) && !('code' in error);

/**
 * Returns what `read` returns, or `fallback` if it throws. For input that may be missing or damaged. A programming
 * error is thrown again, so `read` must check the shape of parsed input before it uses it.
 */
export function orElse<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch (error) {
    if (isProgrammingError(error)) throw error;
    return fallback;
  }
}
