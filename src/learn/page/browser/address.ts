/**
 * The fragment of the page's address. A click on a link changes it at once, but `hashchange` comes later, and a timer
 * that rewrote the address in between would undo the click.
 */
let known = location.hash;

/** Returns the fragment, which the caller is about to show. */
export function takeAddress(): string {
  known = location.hash;
  return known;
}

/** Does nothing while the reader has gone to an address that the page does not show yet. */
export function replaceAddress(fragment: string): void {
  if (location.hash !== known || fragment === known) return;
  history.replaceState(null, '', fragment);
  known = location.hash;
}
