/** Calls into the C library, for the system calls that Node lacks. Nothing is loaded before the first use. */
import type * as Ffi from 'node:ffi';

let loaded: typeof Ffi | undefined;

/** `node:ffi` announces itself with an ExperimentalWarning, on which halab's users cannot act. */
function ffi(): typeof Ffi {
  if (loaded !== undefined) return loaded;
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    loaded = process.getBuiltinModule('node:ffi');
  } finally {
    process.emitWarning = emitWarning;
  }
  if (loaded === undefined) throw new Error('this Node was built or started without node:ffi');
  return loaded;
}

/**
 * Binds functions by their signatures, such as `{ close: { arguments: ['i32'], return: 'i32' } }`. Throws if one is
 * missing, or if Node does not allow foreign calls.
 */
export function libc<const T extends Ffi.FunctionDefinitions>(signatures: T): Ffi.WrappedFunctionsFromDefinitions<T> {
  return ffi().dlopen(null, signatures).functions;
}

/** Returns a reader of this thread's `errno` on Linux. Create it before a call, and use it directly after. */
export function errnoReader(): () => number {
  const address = libc({ __errno_location: { arguments: [], return: 'pointer' } }).__errno_location();
  return () => ffi().getInt32(address);
}
