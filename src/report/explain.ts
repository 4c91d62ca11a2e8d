/**
 * Why it took so long, in sentences drawn from what happened: what struck, who noticed how and after which key's
 * time-out, who fenced whom and how, what was recovered, what the client saw. Pure.
 */
import { mappedRoles, type ClusterMap } from '../base/cluster-map.js';
import type { StampedEvent } from '../base/events.js';
import type { RoleEnded } from '../arena/arena.js';
import type { Configuration } from '../config/hadoop/contract.js';
import { explainFailover } from './explain-failover.js';
import type { Failover, RunResult } from './result.js';
import { timesText, timeText } from './time-text.js';

export interface ExplainFacts {
  readonly result: Omit<RunResult, 'explanation'>;
  /** Of the run, in their order. */
  readonly events: readonly StampedEvent[];
  readonly ends: readonly { readonly atMs: number; readonly end: RoleEnded }[];
  readonly map: ClusterMap;
  readonly conf: Configuration;
  /** Who says so: `profile fast`, `the drill`, `default`. */
  readonly whence: (key: string) => string;
}

export function explain(facts: ExplainFacts): readonly string[] {
  const { result, map } = facts;
  const { failovers } = result;
  const told = failovers.flatMap((failover) => explainFailover(failover, facts));
  return [
    ...told,
    ...(failovers.length === 0 ? withoutFailover(facts) : []),
    ...ended(facts),
    ...refusedWriters(facts),
    ...clientSentences(facts, failovers),
    ...(map.automaticFailover ? [] : ['Failover is not automatic here: whoever is active was made so by hand.']),
  ];
}

/** Nobody took over: either nobody had to, or nobody could. */
function withoutFailover({ events, result }: ExplainFacts): readonly string[] {
  const failures = events.filter((event) => event.type === 'FencingFailed');
  const [first] = failures;
  if (first?.type === 'FencingFailed')
    return [
      `${first.role} held the lock and could not fence ${first.target}: it tried ${timesText(failures.length)} ` +
        `(${first.reason}). As long as ${first.target} may be writing nobody else becomes active, so the cluster ` +
        'stayed without one.',
    ];
  const begun = events.find((event) => event.type === 'FencingStarted');
  const over = events.some((event) => event.type === 'ActiveFenced');
  if (begun?.type === 'FencingStarted' && !over)
    return [
      `${begun.role} began to fence ${begun.target} and had not come to an end of it: it holds the lock meanwhile, ` +
        'and nobody else can become active.',
    ];
  const failed = events.filter((event) => event.type === 'ActivationFailed');
  if (failed[0]?.type === 'ActivationFailed')
    return [`${failed[0].target} was to become active and could not: ${failed[0].reason}.`];
  const outageMs = result.client?.longestOutageMs;
  if (outageMs === undefined || outageMs > CALM_MS) return [];
  return [`Nobody had to take over: writes went on, never more than ${timeText(outageMs)} apart.`];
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
        `${end.role} ended itself at ${timeText(atMs)}, with exit code ${end.code}: ${firstOf(end.reason)}`,
    );
}

/** The first sentence or line of what somebody said. */
function firstOf(reason: string): string {
  const [line = ''] = reason.split('\n');
  const short = line.length <= 200 ? line : `${line.slice(0, 200)}…`;
  return /[.!?…]$/.test(short) ? short : `${short}.`;
}

function refusedWriters({ events }: ExplainFacts): readonly string[] {
  const refused = events.filter((event) => event.type === 'WriterRefused');
  const [first] = refused;
  if (first?.type !== 'WriterRefused') return [];
  const nodes = [...new Set(refused.map(({ role }) => role))].sort();
  return [
    `${nodes.join(', ')} refused the writer of epoch ${first.epoch}: they had promised epoch ${first.promised} to ` +
      'its successor. So an old active that still believes in itself can do no harm.',
  ];
}

function clientSentences({ result }: ExplainFacts, failovers: readonly Failover[]): readonly string[] {
  const { client } = result;
  if (client === undefined) return [];
  const { longestOutageMs, longestOutageAtMs, acknowledged, retried, failed, lost } = client;
  if (failovers.length === 0 && longestOutageMs <= CALM_MS && failed === 0 && lost.length === 0) return [];
  const writes = (count: number): string => (count === 1 ? '1 write' : `${count} writes`);
  const rest = [
    retried === 0 ? undefined : `${writes(retried)} ${retried === 1 ? 'was' : 'were'} tried again and went well`,
    failed === 0 ? 'none failed' : `${writes(failed)} failed`,
    lost.length === 0 ? 'nothing acknowledged was lost' : `${writes(lost.length)} acknowledged and LOST`,
  ].filter((part) => part !== undefined);
  return [
    `The client was without an acknowledged write for ${timeText(longestOutageMs)}, from ` +
      `${timeText(longestOutageAtMs)} on; of ${acknowledged} acknowledged writes ${rest.join(', ')}.`,
  ];
}
