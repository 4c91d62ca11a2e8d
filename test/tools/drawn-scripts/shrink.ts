/** Removes the entries of a failed case's lists, and simplifies its other fields, as long as it still fails. */
export function shrink<Case extends object>(
  drawn: Case,
  simplifications: readonly Partial<Case>[],
  fails: (it: Case) => boolean,
): Case {
  let smallest = drawn;
  const attempt = (change: object): void => {
    if (fails({ ...smallest, ...change })) smallest = { ...smallest, ...change };
  };
  for (const change of simplifications) attempt(change);
  for (const [key, list] of Object.entries(drawn).filter(([, value]) => Array.isArray(value)))
    for (let at = list.length - 1; at >= 0; at--) attempt({ [key]: smallest[key].toSpliced(at, 1) });
  return smallest;
}
