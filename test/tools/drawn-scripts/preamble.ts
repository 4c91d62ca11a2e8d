/** The first lines of a drawn script, which set its options and traps, and the way in which it is started. */
import * as fc from 'fast-check';
import { STARTS } from './machine.js';

export interface Preamble {
  readonly start: string;
  readonly shebang: string;
  readonly options: readonly string[];
  readonly traps: readonly string[];
}

export const SIMPLER_PREAMBLES = [{ start: './s.sh' }, { shebang: '#!/bin/bash' }];

const OPTIONS = [
  ...[...'xxxxeuETvfCa'].map((letter) => `set -${letter}`),
  'set -eu',
  'set -euxo pipefail',
  'set -Eeuo pipefail',
  'set -o pipefail',
  ...['nullglob', 'failglob', 'extglob'].map((name) => `shopt -s ${name}`),
  "IFS=$'\\n\\t'",
  'IFS=,',
  `PS4='+ \${BASH_SOURCE[0]-}:$LINENO \${FUNCNAME[0]-main}: '; set -x`,
];

export const someOf = <T>(values: readonly T[], maxLength: number): fc.Arbitrary<T[]> =>
  fc.uniqueArray(fc.constantFrom(...values), { maxLength });

/** A new `halab shell` costs more than most scripts do, so it is drawn less often. */
export function preamble(starts: readonly string[]) {
  const weighted = starts.flatMap((name) => Array(STARTS[name]('').opens?.length ? 1 : 3).fill(name));
  return {
    start: fc.constantFrom(...weighted),
    shebang: fc.constantFrom('#!/bin/bash', '#!/bin/bash', '#!/usr/bin/env bash', '#!/bin/bash -eu'),
    options: someOf(OPTIONS, 3),
    traps: fc.oneof(fc.constant([]), someOf(['EXIT', 'ERR', 'RETURN', 'DEBUG'], 3)),
  };
}

export function preambleLines({ start, shebang, options, traps }: Preamble): string[] {
  // Before the EXIT trap of `bash -c`, bash resets BASH_COMMAND to the last command of any startup file.
  const command = traps.includes('EXIT') && start.endsWith('-c TEXT') ? '' : ': $BASH_COMMAND';
  return [shebang, ...options, ...traps.map((name) => `trap 'echo "${name} $? at $LINENO${command}" >&2' ${name}`)];
}
