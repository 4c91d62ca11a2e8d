/** Finds the signatures of known bugs, and compares them with the release that the daemon ran at the time. */
import { conditionOfBug, fixAfter, bareVersion } from '../../bugs/advice.js';
import type { Bug } from '../../bugs/bug.js';
import { parseRelease, statusOf } from '../../bugs/releases.js';
import { occurrencesOf, type Logged, type Signature } from '../../bugs/signature.js';
import { conditionOf } from '../../conditions/catalogue.js';
import type { Condition } from '../../conditions/condition.js';
import type { BugMatch, Claim, Incident } from '../incident.js';
import { groupBy } from '../observation.js';
import type { Entry } from './problem.js';

/** A Sighting is all occurrences of one bug in daemons of one release. */
export interface Sighting {
  readonly bug: Bug;
  readonly knownBug: BugMatch;
  readonly condition: Condition;
  /** The records of each occurrence, in the order of the signature. */
  readonly occurrences: readonly (readonly Entry[])[];
}

const LAUNCH = /STARTUP_MSG: Starting \w|Reading configuration from:/;
const VERSION = /(?:STARTUP_MSG: +version = |Server environment:zookeeper\.version=)(\d[^\s,]{0,200})/;

export function findBugs(catalogue: readonly Bug[], entries: readonly Entry[]): readonly Sighting[] {
  const programs = [...groupBy(entries, ({ command, daemon, log }) => (command ? log : (daemon ?? log))).values()];
  const timelines = programs.map(inTimeOrder);
  const versions = new Map(timelines.flatMap(versionsIn));
  const logs = timelines.map((timeline) => timeline.map(loggedOf));
  const find = (signature: Signature): readonly (readonly Entry[])[] =>
    logs.flatMap((log) => occurrencesOf(signature, log)).map((own) => own.map(({ entry }) => entry));
  return catalogue.flatMap((bug) => {
    const all = find(bug.signature.filter(({ optional }) => !optional));
    const whole = new Set(all.length === 0 ? [] : find(bug.signature).map((own) => own.at(-1)));
    const byVersion = groupBy(all, (own) => versions.get(own.at(-1) as Entry));
    return [...byVersion].flatMap(([version, occurrences]) => {
      const confirmed = occurrences.filter((own) => whole.has(own.at(-1)));
      const isWhole = confirmed.length > 0 && !bug.signature.some(({ ambiguous }) => ambiguous);
      const knownBug = matchOf(bug, version, isWhole);
      if (knownBug === undefined) return [];
      const condition = conditionOfBug(bug, knownBug.fixedIn);
      return { bug, knownBug, condition, occurrences: confirmed.length > 0 ? confirmed : occurrences };
    });
  });
}

/** Undefined if the release does not have the bug. */
function matchOf(bug: Bug, version: string | undefined, isWhole: boolean): BugMatch | undefined {
  const status = statusOf(bug, version ?? '');
  if (status === 'fixed' || status === 'unaffected') return undefined;
  const release = parseRelease(version ?? '');
  const ofRelease = version === undefined ? 'no-version' : release?.isVendor === true ? 'vendor' : 'unlisted';
  const doubt = status === 'unknown' ? ofRelease : isWhole ? null : 'partial';
  const fixedIn = fixAfter(bug, release?.number) ?? (status === 'affected' ? null : fixAfter(bug, undefined));
  const { id, title, product } = bug;
  return {
    id,
    title,
    match: doubt === null ? 'identified' : 'resembles',
    doubt,
    product,
    version: version ?? null,
    fixedIn,
    workaroundCost: bug.workaround?.cost ?? null,
  };
}

function loggedOf(entry: Entry): Logged & { readonly entry: Entry } {
  const { record, at, daemon, origin } = entry;
  const kind = origin === 'other' ? 'datanode' : (origin ?? daemon?.kind);
  return { entry, message: record.message, omitted: record.omitted ?? 0, at, kind };
}

/** A daemon's rotated files can be read in any order. A record without a timestamp stays behind its neighbor. */
function inTimeOrder(entries: readonly Entry[]): readonly Entry[] {
  const logs = [...groupBy(entries, ({ log }) => log)];
  return logs.sort(([a], [b]) => (a.first?.time ?? 0) - (b.first?.time ?? 0)).flatMap(([, own]) => own);
}

/** A version holds for one process only, because any restart can be an upgrade. */
function versionsIn(timeline: readonly Entry[]): readonly (readonly [Entry, string])[] {
  const processes: Entry[][] = [[]];
  let hasVersion = false;
  for (const entry of timeline) {
    const { message } = entry.record;
    const isVersion = VERSION.test(message);
    // If the start of a process is missing, the records before its version may be those of an earlier process.
    if (LAUNCH.test(message) || (isVersion && (hasVersion || processes.length === 1))) {
      processes.push([]);
      hasVersion = false;
    }
    hasVersion ||= isVersion;
    processes.at(-1)?.push(entry);
  }
  return processes.flatMap((own) => {
    const reported = own.map(({ record }) => VERSION.exec(record.message)?.[1]).find(Boolean);
    return reported === undefined ? [] : own.map((entry) => [entry, bareVersion(reported)] as const);
  });
}

/** These say that a NameNode ended, and advise only to find the error. */
const isOpen = ({ name, variant }: Claim): boolean => name === 'promotion-failed' || variant === 'aborted';

/** Marks each cause that cites the last record of a signature, and adds the advice of a bug that is identified. */
export function withKnownBugs(incident: Incident, sightings: readonly Sighting[]): Incident {
  const claims = incident.claims.map((claim): Claim => {
    const isCited = ({ record }: Entry): boolean =>
      claim.evidence.some(({ file, line }) => file === record.file && line === record.line);
    const sighting = sightings.find(({ occurrences }) => occurrences.some((own) => own.slice(-1).some(isCited)));
    if (sighting === undefined || claim.part === 'consequence') return claim;
    const { knownBug, condition } = sighting;
    if (knownBug.match === 'resembles') return { ...claim, knownBug };
    const own = isOpen(claim) ? conditionOf('namenode-died').remedies : claim.remedies;
    return { ...claim, knownBug, remedies: [...own, ...condition.remedies] };
  });
  return { ...incident, claims };
}
