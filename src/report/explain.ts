/** What happened in a run, in sentences drawn from its events, and the timers that its failovers waited for. Pure. */
import { durationText } from '../base/duration.js';
import { timesText } from './words.js';
import { mappedRoles, type ClusterMap } from '../base/cluster-map.js';
import type { StampedEvent } from '../base/events.js';
import type { RoleEnded } from '../arena/arena.js';
import type { Configuration } from '../config/hadoop/contract.js';
import { explainFailover } from './explain-failover.js';
import type { RunResult } from './result.js';
import { waitsOf } from './waits.js';

export interface ExplainFacts {
  readonly result: Pick<RunResult, 'failovers' | 'startedAtMs' | 'client'>;
  /** Of the run, in their order. */
  readonly events: readonly StampedEvent[];
  readonly ends: readonly { readonly atMs: number; readonly end: RoleEnded }[];
  readonly map: ClusterMap;
  readonly conf: Configuration;
  /** Who says so: `profile fast`, `the drill`, `default`. */
  readonly whence: (key: string) => string;
}

/** The parts of a result that are derived from the events and the configuration. */
export function explained(facts: ExplainFacts): Pick<RunResult, 'failovers' | 'explanation'> {
  const { result, map } = facts;
  const told = result.failovers.map((timed) => {
    const sinceMs = result.startedAtMs + timed.beganMs;
    const events = facts.events.filter(({ wallMs }) => wallMs >= sinceMs && wallMs <= sinceMs + timed.times.totalMs);
    const failover = { ...timed, waits: waitsOf(timed, { ...facts, events }) };
    return { failover, sentences: explainFailover(failover, events, map) };
  });
  return {
    failovers: told.map(({ failover }) => failover),
    explanation: [
      ...told.flatMap(({ sentences }) => sentences),
      ...(told.length === 0 ? withoutFailover(facts) : []),
      ...refusedWriters(facts),
      ...ended(facts),
      ...(map.automaticFailover ? [] : ['Automatic failover is disabled, so every transition was manual.']),
    ],
  };
}

export function explain(facts: ExplainFacts): readonly string[] {
  return explained(facts).explanation;
}

/** Nobody took over: either nobody had to, or nobody could. */
function withoutFailover({ events, result }: ExplainFacts): readonly string[] {
  const failures = events.filter((event) => event.type === 'FencingFailed');
  const [first] = failures;
  if (first?.type === 'FencingFailed')
    return [
      `${first.role} held the lock and could not fence ${first.target}. It tried ${timesText(failures.length)} ` +
        `(${first.reason}). No NameNode can become active until ${first.target} is fenced.`,
    ];
  const begun = events.find((event) => event.type === 'FencingStarted');
  const over = events.some((event) => event.type === 'ActiveFenced');
  if (begun?.type === 'FencingStarted' && !over)
    return [
      `${begun.role} started fencing ${begun.target} and did not finish. It holds the lock meanwhile, so no other ` +
        'NameNode can become active.',
    ];
  const failed = events.filter((event) => event.type === 'ActivationFailed');
  if (failed[0]?.type === 'ActivationFailed')
    return [`${failed[0].target} failed to become active: ${quotedError(failed[0].reason)}`];
  const outageMs = result.client?.longestOutageMs;
  if (outageMs === undefined || outageMs > CALM_MS) return [];
  return ['No failover was needed, and writes continued.'];
}

/** No outage that a client would notice. */
const CALM_MS = 2000;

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
