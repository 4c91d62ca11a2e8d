/** Caches the result of a pure function for the arguments of its last call, which are compared by identity. */
export function rememberLast<A, R>(compute: (a: A) => R): (a: A) => R;
export function rememberLast<A, B, R>(compute: (a: A, b: B) => R): (a: A, b: B) => R;
export function rememberLast<A, B, R>(compute: (a: A, b: B) => R): (a: A, b: B) => R {
  let last: { readonly a: A; readonly b: B; readonly result: R } | undefined;
  return (a, b) => {
    if (last === undefined || last.a !== a || last.b !== b) last = { a, b, result: compute(a, b) };
    return last.result;
  };
}
