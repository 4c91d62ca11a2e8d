/** The list of outages as data, text and HTML. The dashboard uses the same words. Pure. */
import type { Holdup, Phase } from '../account/failover.js';
import { causesOf, holdupsOf, lengthOf, prolongedBy, startOf, type Outage, type Share } from '../account/outage.js';
import { causeText, distinctParts, names, type Named } from '../account/parts.js';
import { timesOf } from '../account/takeover.js';
import { durationText } from '../base/duration.js';
import { damageText, type FileDamage } from '../base/file-damage.js';
import { localTime } from '../base/java-date.js';
import { table } from '../base/table.js';
import { PHASE_WORDS, plural } from './words.js';

export type OutageBasis = 'writer' | 'events' | 'polls';

/** An outage of a list. */
export interface ListedOutage {
  readonly nameservice: string;
  readonly outage: Outage;
}

export interface OutageList {
  /** Oldest first. */
  readonly outages: readonly ListedOutage[];
  readonly nowMs: number;
  readonly isPolled: boolean;
  /** Set if earlier events are no longer kept. */
  readonly sinceMs?: number | undefined;
  /** The number of earlier outages that a long-running dashboard has dropped. */
  readonly dropped?: number | undefined;
  /** If there is any, outages can be absent or wrong. */
  readonly damage?: readonly FileDamage[] | undefined;
}

export const basisOf = ({ measured }: Outage, isPolled: boolean): OutageBasis =>
  isPolled ? 'polls' : measured === undefined ? 'events' : 'writer';

export const BASIS_TEXTS: Readonly<Record<OutageBasis, string>> = {
  writer: 'measured by the writer',
  events: 'derived from events, without a writer',
  polls: 'derived from polls',
};

/** A `~` marks a duration that no writer has measured. */
export function lengthText(outage: Outage, { nowMs, isPolled }: OutageList): string {
  const decimals = isPolled ? 0 : outage.endedMs === undefined ? 1 : undefined;
  return `${outage.measured === undefined ? '~' : ''}${durationText(lengthOf(outage, nowMs), decimals)}`;
}

export function transitionText({ from, to, takeovers, endedMs }: Outage): string {
  if (endedMs === undefined) return 'not over';
  if (to === undefined) return 'end unknown';
  if (from !== to) return `${from} → ${to}`;
  return takeovers.length === 0 ? 'no failover' : `${from} again`;
}

/** One sentence for the faults that cost the same time in the same phase. `omitted` have been stated already. */
export function holdupSentences(outage: Outage, omitted: Named = { parts: [] }): readonly string[] {
  const shares = holdupsOf(outage).filter((each) => !names(omitted, each));
  const groups = Map.groupBy(shares, ({ phase, ms }) => `${phase} ${Math.round(ms / 1000)}`);
  return [...groups.values()].flatMap(([first, ...rest]) =>
    first === undefined ? [] : `${causeText({ parts: distinctParts([first, ...rest]) })} ${costText(first)}`,
  );
}

function costText({ ms, phase, effect }: Share): string {
  const what = phase === undefined ? 'blocked progress' : `held up ${PHASE_WORDS[phase].name}`;
  return `${what} for about ${durationText(ms, 0)}${effect === undefined ? '' : ` (${effect})`}`;
}

/** A failover has a cause of its own if something else had stopped the writes already, or if it was healed by then. */
export function failoverNotes(outage: Outage): readonly string[] {
  const cause = outage.takeovers[0]?.cause;
  if (cause === undefined || cause.isSymptom || names(outage.cause, cause)) return [];
  const named = { parts: distinctParts([outage.cause, ...holdupsOf(outage)]) };
  return names(named, cause) ? [] : [`failover: ${causeText(cause)}`];
}

/** The faults that the headline of a failover or an outage does not name. Nothing if it had only one. */
export function furtherSentences(outage: Outage, cause: Named): readonly string[] {
  if (holdupsOf(outage).every((each) => names(cause, each))) return [];
  return holdupSentences(outage, cause.parts.length === 1 ? cause : undefined);
}

/** Local time: `2026-11-25 16:59:02`. */
export const startText = (wallMs: number): string => localTime(wallMs).slice(0, 19).replace('T', ' ');

export function listNotes({ outages, isPolled, sinceMs, dropped = 0, damage = [] }: OutageList): readonly string[] {
  const isEstimated = outages.some(({ outage }) => outage.measured === undefined);
  return [
    ...(outages.length > 0 && damage.length > 0 ? ['This list may be incomplete or wrong.'] : []),
    ...damage.map(damageText),
    ...(isEstimated ? [`~ marks a duration ${BASIS_TEXTS[isPolled ? 'polls' : 'events']}.`] : []),
    ...(sinceMs === undefined ? [] : [`The events before ${startText(sinceMs)} are no longer kept.`]),
    ...(dropped === 0 ? [] : [`The dashboard has dropped ${plural(dropped, 'earlier outage')}.`]),
  ];
}

/** What an empty list means. */
export function noOutageText({ damage = [], sinceMs }: OutageList): string {
  if (damage.length > 0) return 'Whether an outage has occurred is unknown.';
  return sinceMs === undefined ? 'No outage has occurred.' : `No outage has begun since ${startText(sinceMs)}.`;
}

/** The titles, and then the cells of each outage. Only a federated lab has a column for the nameservice. */
export function outageCells(list: OutageList): readonly (readonly string[])[] {
  const isFederated = new Set(list.outages.map(({ nameservice }) => nameservice)).size > 1;
  const rows = list.outages.map(({ nameservice, outage }) => [
    startText(startOf(outage)),
    lengthText(outage, list),
    transitionText(outage),
    ...(isFederated ? [nameservice] : []),
    [causeText(outage.cause), ...furtherSentences(outage, outage.cause), ...failoverNotes(outage)].join('; '),
  ]);
  return [['START', 'DURATION', 'TRANSITION', ...(isFederated ? ['NAMESERVICE'] : []), 'CAUSES'], ...rows];
}

export const outagesText = (list: OutageList): string =>
  [list.outages.length === 0 ? noOutageText(list) : table(outageCells(list)), ...listNotes(list)].join('\n');

export interface OutageRecord {
  readonly nameservice: string;
  /** Milliseconds since 1970. */
  readonly startMs: number;
  readonly durationMs: number;
  readonly durationFrom: OutageBasis;
  readonly isOver: boolean;
  readonly from: string;
  /** Null while it lasts, and if its end was not observed. */
  readonly to: string | null;
  readonly cause: string;
  readonly causes: readonly string[];
  /** The `cause` of its first failover. Null without one. */
  readonly failoverCause: string | null;
  readonly prolongedBy: readonly Holdup[];
  /** The phases of the last failover, without those that did not occur. Null without a failover. */
  readonly phases: Readonly<Partial<Record<Phase, number>>> | null;
}

export function outageRecords({ outages, nowMs, isPolled }: OutageList): readonly OutageRecord[] {
  return outages.map(({ nameservice, outage }) => {
    const last = isPolled ? undefined : outage.takeovers.at(-1);
    const phases = Object.entries(last === undefined ? {} : timesOf(last).phases);
    return {
      nameservice,
      startMs: Math.round(startOf(outage)),
      durationMs: Math.round(lengthOf(outage, nowMs)),
      durationFrom: basisOf(outage, isPolled),
      isOver: outage.endedMs !== undefined,
      from: outage.from,
      to: outage.to ?? null,
      cause: causeText(outage.cause),
      causes: causesOf(outage),
      failoverCause: outage.takeovers[0] ? causeText(outage.takeovers[0].cause) : null,
      prolongedBy: prolongedBy(outage),
      phases:
        last === undefined
          ? null
          : Object.fromEntries(phases.flatMap(([name, ms]) => (ms === undefined ? [] : [[name, Math.round(ms)]]))),
    };
  });
}
