/** Which releases have a bug. */
import { compareVersions } from '../config/runtimes.js';
import { listOf, may, must, object, scalar, turned, type Shape } from '../drill/file/shape.js';
import { text } from '../drill/file/words.js';

export interface ReleaseRange {
  readonly written: string;
  readonly first: string;
  /** Inclusive. Undefined if all later releases are in the range. */
  readonly last: string | undefined;
}

/** A fact about one file of a release's source jar. `has` and `lacks` are regular expressions. */
export interface SourceFact {
  readonly artifact: string;
  readonly file: string;
  readonly has?: string;
  readonly lacks?: string;
}

export interface Releases {
  readonly affected: readonly ReleaseRange[];
  readonly fixed: readonly ReleaseRange[];
  /** Those that precede the faulty code. */
  readonly unaffected: readonly ReleaseRange[];
  readonly evidence: string;
  /** A release is affected exactly if all of these hold. test/bugs/sources.mjs checks that. */
  readonly source: readonly SourceFact[];
}

export type ReleaseStatus = 'affected' | 'fixed' | 'unaffected' | 'unknown';

export interface ParsedRelease {
  /** The Apache release that the version begins with. */
  readonly number: string;
  /** The version has more than Apache's three numbers. Such a build can contain any fix, or lack it. */
  readonly isVendor: boolean;
}

/** Undefined unless the version begins with three numbers. */
export function parseRelease(version: string): ParsedRelease | undefined {
  const [, number, more] = /^(\d+\.\d+\.\d+)(.*)$/s.exec(version) ?? [];
  return number === undefined ? undefined : { number, isVendor: more !== '' };
}

/** The status of a vendor's build is `unknown`. */
export function statusOf({ releases }: { readonly releases: Releases }, version: string): ReleaseStatus {
  if (parseRelease(version)?.isVendor !== false) return 'unknown';
  const contains = ({ first, last }: ReleaseRange): boolean =>
    compareVersions(first, version) <= 0 && (last === undefined || compareVersions(version, last) <= 0);
  return (['affected', 'fixed', 'unaffected'] as const).find((list) => releases[list].some(contains)) ?? 'unknown';
}

/**
 * The range that contains a release, or else the neighbouring range that shares more of its number. Lines are developed
 * in parallel, so 3.1.1 is like 3.1.2 and unlike 2.10.2. Undefined if its line precedes all ranges.
 */
export function nearestRange(all: readonly ReleaseRange[], number: string): ReleaseRange | undefined {
  const sorted = all.toSorted((a, b) => compareVersions(a.first, b.first));
  const before = sorted.findLast(({ first }) => compareVersions(first, number) <= 0);
  const after = sorted.find(({ first }) => compareVersions(first, number) > 0);
  if (after === undefined || (before && compareVersions(number, before.last ?? number) <= 0)) return before;
  const sharedParts = (other: string): number => other.split('.').findIndex((it, at) => it !== number.split('.')[at]);
  return sharedParts(after.first) > (before?.last === undefined ? 1 : sharedParts(before.last)) ? after : before;
}

export const rangesText = (ranges: readonly ReleaseRange[]): string => ranges.map(({ written }) => written).join(', ');

const RANGE = /^(\d+\.\d+\.\d+)(?: to (\d+\.\d+\.\d+)|( and later))?$/;

/** No range of affected releases is open, because any future release may have the fix. */
function ranges(mayBeOpen: boolean): Shape<readonly ReleaseRange[]> {
  const what = `a release, or a range such as 3.3.0 to 3.3.6${mayBeOpen ? ' or 3.4.0 and later' : ''}`;
  return listOf(
    scalar(what, { type: 'string' }, (written): ReleaseRange | undefined => {
      const [, first, last = first, open] = RANGE.exec(written) ?? [];
      if (first === undefined || (open !== undefined && !mayBeOpen)) return undefined;
      return { written, first, last: open === undefined ? last : undefined };
    }),
  );
}

const sourceFact: Shape<SourceFact> = object(
  'a fact about a source file',
  {
    artifact: must(text, 'The Maven artifact.'),
    file: must(text, 'The path in its source jar.'),
    has: may(text, 'A regular expression that matches the file.'),
    lacks: may(text, 'A regular expression that does not match the file.'),
  },
  { oneOf: ['has', 'lacks'] },
);

export const releases: Shape<Releases> = turned(
  object('a mapping with affected, fixed, unaffected, evidence and source', {
    affected: must(ranges(false), 'The releases that have the bug.'),
    fixed: may(ranges(true), 'The releases that have its fix.'),
    unaffected: may(ranges(false), 'The releases that precede the faulty code.'),
    evidence: must(text, 'What shows these boundaries.'),
    source: must(listOf(sourceFact), 'What holds in the sources of exactly the affected releases.'),
  }),
  ({ affected, fixed = [], unaffected = [], evidence, source }) => ({
    affected,
    fixed,
    unaffected,
    evidence: evidence.trim(),
    source,
  }),
);
