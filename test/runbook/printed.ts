/** Reads the commands that a script prints for the operator. Each is `[host, line]`. */

/** What follows "To put them back". */
export const wayBackIn = (output) =>
  [...(/^To put them back:\n((?: .*\n)*)/m.exec(output)?.[1] ?? '').matchAll(/^ {2}On (\S+):\n((?: {4}.*\n)*)/gm)].map(
    ([, host, lines]) => [host, lines],
  );

/** What follows "Still stopped". */
export const startsIn = (output) =>
  [...(/^Still stopped.*\n((?: .*\n)*)/m.exec(output)?.[1] ?? '').matchAll(/^ {2}On (\S+): (.*)/gm)].map((match) =>
    match.slice(1),
  );

/** What follows "Do not start these", as `[host, daemon]`. */
export const reservedIn = (output) =>
  [...(/^Do not start these.*\n((?: .*\n)*)/m.exec(output)?.[1] ?? '').matchAll(/^ {2}The (\S+) on (.*)/gm)].map(
    ([, daemon, host]) => [host, daemon],
  );

/** What follows "The old contents are kept", as `[host, path]`. */
export const asideIn = (output) =>
  [...(/^The old contents are kept.*\n((?: .*\n)*)/m.exec(output)?.[1] ?? '').matchAll(/^ {2}([^:]+):(.*)/gm)].map(
    (match) => match.slice(1),
  );
