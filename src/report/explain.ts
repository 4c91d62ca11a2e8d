/** What happened in a run, in sentences drawn from its account and its events. Pure. */
import { causeText } from '../account/parts.js';
import type { Progress } from '../account/progress.js';
import { outageOf, type RunFailovers } from '../account/run.js';
import type { Promoted } from '../account/takeover.js';
import type { RoleEnded } from '../arena/arena.js';
import { mappedRoles } from '../base/cluster-map.js';
import { durationText } from '../base/duration.js';
import { explainFailover, fencingText, type RunEvents } from './explain-failover.js';
import type { ClientView } from './result.js';
import { furtherSentences } from './outages.js';
import { CALM_MS } from './outcome.js';
import { phaseWords, timesText } from './words.js';

export interface ExplainFacts extends RunEvents, RunFailovers {
  readonly ends: readonly { readonly atMs: number; readonly end: RoleEnded }[];
  readonly client: ClientView | undefined;
}

export const NO_FAILOVER_NEEDED = 'No failover was needed, and writes continued.';

export function explain(facts: ExplainFacts): readonly string[] {
  const { finished, unfinished, map } = facts;
  return [
    ...finished.flatMap((takeover) => [...explainFailover(takeover, facts), ...explainHoldups(takeover, facts)]),
    ...(unfinished === undefined ? withoutFailover(facts) : explainUnfinished(unfinished)),
    ...refusedWriters(facts),
    ...ended(facts),
    ...(map.automaticFailover ? [] : ['Automatic failover is disabled, so every transition was manual.']),
  ];
}

function explainHoldups(takeover: Promoted, facts: ExplainFacts): readonly string[] {
  const outage = outageOf(facts, takeover);
  const costs = outage === undefined ? [] : furtherSentences(outage, takeover.cause);
  return costs.length === 0 ? [] : [`During the outage, ${costs.join('; ')}.`];
}

function explainUnfinished({ takeover, phase, isUnderWay }: Progress): readonly string[] {
  const { from, cause, fencing, setback } = takeover;
  const state = isUnderWay
    ? `The failover was still in its ${phaseWords(takeover, phase, false).name} phase.`
    : 'No failover was under way.';
  const lost = from === undefined ? '' : ` from ${from} (${causeText(cause)})`;
  const sentences = [`When the run ended, no NameNode had taken over${lost}. ${state}`, fencingText(fencing)].filter(
    (sentence) => sentence !== '',
  );
  if (setback === undefined) return sentences;
  const { step, target, count, reason } = setback;
  return [
    ...sentences,
    step === 'fencing'
      ? `Fencing failed ${timesText(count)} (${reason}). No other NameNode can become active until ${target} is fenced.`
      : `${target} failed to become active: ${quotedError(reason)}`,
  ];
}

function withoutFailover({ finished, events, client }: ExplainFacts): readonly string[] {
  if (finished.length > 0) return [];
  const failures = events.filter((event) => event.type === 'FencingFailed');
  const [first] = failures;
  if (first !== undefined)
    return [`Fencing of ${first.target} failed ${timesText(failures.length)} (${first.reason}).`];
  if (client?.hdfs === undefined || client.outageOpen === true || client.longestOutageMs > CALM_MS) return [];
  return [NO_FAILOVER_NEEDED];
}

function ended({ ends, map }: ExplainFacts): readonly string[] {
  const roles = new Set(mappedRoles(map).map(({ id }) => id));
  return ends
    .filter(({ end }) => roles.has(end.role) && (end.how === 'exit' || end.how === 'crash') && end.code !== 0)
    .slice(0, 4)
    .map(
      ({ atMs, end }) =>
        `${end.role} exited with code ${end.code} at ${durationText(atMs)}: ${quotedError(end.reason)}`,
    );
}

const QUOTED_LINES = 8;
const QUOTED_LINE_LENGTH = 600;

/**
 * An error message without its stack frames. The later lines are kept, because a quorum error lists the response of
 * each JournalNode there, and that is its cause.
 */
export function quotedError(reason: string): string {
  const lines = reason
    .split('\n')
    .filter((line) => !/^\s+at /.test(line) && line.trim() !== '')
    .map((line) => line.trim())
    .map((line) => (line.length <= QUOTED_LINE_LENGTH ? line : `${line.slice(0, QUOTED_LINE_LENGTH)}...`));
  const more = lines.length - QUOTED_LINES;
  return [...lines.slice(0, QUOTED_LINES), ...(more > 0 ? [`... and ${more} more`] : [])].join('\n');
}

function refusedWriters({ events }: ExplainFacts): readonly string[] {
  const refused = events.filter((event) => event.type === 'WriterRefused');
  const [first] = refused;
  if (first?.type !== 'WriterRefused') return [];
  const nodes = [...new Set(refused.map(({ role }) => role))].sort();
  return [
    `${nodes.join(', ')} rejected the writer of epoch ${first.epoch} after promising epoch ${first.promised} to its ` +
      'successor, so the old active could not change the edit log.',
  ];
}
