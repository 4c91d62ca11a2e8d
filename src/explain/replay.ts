/** An incident as a recorded run, which the reports and `halab dash --replay` read. */
import type { LabEvent, LoggedStep, StampedEvent } from '../base/events.js';
import type { Entry } from '../recorder/entry.js';
import type { RunResult } from '../report/result.js';
import { type FailoverTimes, PHASES, type Failover, withUnknownPhases } from '../account/failover.js';
import type { Analysis, Incident, LoggedDaemon } from './incident.js';
import { groupBy, zkfcOf } from './observation.js';
import { shortHost } from './sources/names.js';
import { eventsOfIncident } from './translate.js';

/** The replay shows the cluster for this long before and after the incident. */
const MARGIN_MS = 1000;

export function replayOf(analysis: Analysis, incident: Incident): { result: RunResult; entries: Entry[] } {
  const { from, trigger, obstacle, claims } = incident;
  const startMs = incident.startMs ?? 0;
  const startedAtMs = startMs - MARGIN_MS;
  const daemons = rolesOf(analysis, incident);
  const entries = [
    ...daemons.map(
      (daemon): Entry => ({
        kind: 'state',
        wallMs: startedAtMs,
        role: daemon.id,
        state: stateBefore(daemon, from),
        detail: '',
      }),
    ),
    ...faultEntries(incident, startMs),
    ...eventsOfIncident(incident, daemons).flatMap(entriesOf),
    ...claims
      .filter(({ part }) => part !== 'consequence')
      .flatMap((claim) => claim.evidence)
      .map(
        ({ daemon, atMs, text }): Entry => ({
          kind: 'log',
          role: daemon,
          wallMs: atMs ?? startMs,
          level: 'warn',
          text,
        }),
      ),
  ]
    .filter(({ wallMs }) => wallMs >= startedAtMs)
    .sort((a, b) => a.wallMs - b.wallMs);
  const hosts = groupBy(daemons, ({ host, id }) => (host === null ? id.replace('zkfc', 'nn') : shortHost(host)));
  const name = trigger ?? obstacle ?? 'incident';
  const result: RunResult = {
    id: name,
    drill: name,
    title: incident.summary,
    mode: 'live',
    profile: 'production',
    source: 'logs',
    startedAtMs,
    hosts: [...hosts].map(([host, roles]) => ({ name: host, roles: roles.map(({ id, kind }) => ({ id, kind })) })),
    lesson: claims.flatMap(({ remedies }) => remedies).join(' '),
    repeat: 'halab explain',
    durationMs: (entries.at(-1)?.wallMs ?? startMs) + MARGIN_MS - startedAtMs,
    verdict: incident.to === null ? 'failed' : 'passed',
    steps: [],
    expectations: [],
    violations: [],
    failovers: failoversOf(incident),
    client: undefined,
    explanation: claims.map(({ summary }) => summary),
  };
  return { result, entries };
}

/** The daemons of the incident's nameservice, including ZKFCs whose logs are missing. */
function rolesOf({ daemons }: Analysis, { nameservice }: Incident): readonly LoggedDaemon[] {
  const own = daemons.filter((daemon) => daemon.nameservice === null || daemon.nameservice === nameservice);
  const alone = own.filter(({ kind, id }) => kind === 'namenode' && !own.some((other) => other.id === zkfcOf(id)));
  return [...own, ...alone.map((nameNode): LoggedDaemon => ({ ...nameNode, id: zkfcOf(nameNode.id), kind: 'zkfc' }))];
}

function stateBefore({ id, kind }: LoggedDaemon, from: string | null): string {
  if (kind === 'namenode') return id === from ? 'active' : 'standby';
  if (kind === 'zkfc') return id === zkfcOf(from ?? '') ? 'holds lock' : 'waits';
  return 'running';
}

/** The diagnosed fault, which the affected daemon could not log. */
function faultEntries({ trigger, from, pauseMs }: Incident, wallMs: number): readonly Entry[] {
  if (from === null) return [];
  const entry = (event: LabEvent, afterMs = 0): Entry => ({
    kind: 'event',
    role: 'lab',
    wallMs: wallMs + afterMs,
    event,
  });
  const gone = (target: string): Entry => entry({ type: 'RoleGone', target });
  switch (trigger) {
    case 'namenode-died':
      return [gone(from)];
    case 'zkfc-lost':
      return [gone(zkfcOf(from))];
    case 'host-lost':
      return [gone(from), gone(zkfcOf(from))];
    case 'jvm-pause':
      return [entry({ type: 'RolePaused', target: from }), entry({ type: 'RoleResumed', target: from }, pauseMs ?? 0)];
    case 'namenode-stalled':
      return [{ kind: 'state', role: from, wallMs, state: 'silent', detail: '' }];
    case 'zk-session-lost':
      return [{ kind: 'state', role: zkfcOf(from), wallMs, state: 'silent', detail: '' }];
    default:
      return [];
  }
}

const STATE_AFTER: Readonly<Partial<Record<LoggedStep, string>>> = {
  LockCreated: 'holds lock',
  SessionRejected: 'waits',
  BecameActive: 'active',
  BecameStandby: 'standby',
};

function entriesOf({ role, wallMs, ...event }: StampedEvent): readonly Entry[] {
  const entry: Entry = { kind: 'event', role, wallMs, event };
  const state = event.type === 'StepLogged' ? STATE_AFTER[event.step] : undefined;
  return state === undefined ? [entry] : [entry, { kind: 'state', role, wallMs, state, detail: '' }];
}

function failoversOf({ from, to, durationMs, phases, unknownPhases = [], trigger }: Incident): readonly Failover[] {
  if (to === null || durationMs === null) return [];
  const lengths = PHASES.map((phase) => [phase, phases.find((each) => each.phase === phase)?.durationMs]);
  const times: FailoverTimes = { totalMs: durationMs, phases: Object.fromEntries(lengths) };
  const waits = phases.flatMap(({ phase, waits: own }) =>
    own.flatMap(({ key, valueMs, count }) => (valueMs === null ? [] : { phase, key, valueMs, count, source: 'logs' })),
  );
  const unexplainedMs = Object.fromEntries(phases.map((each) => [each.phase, each.unexplainedMs]));
  const [beganMs, cause] = [MARGIN_MS, trigger ?? undefined];
  return [
    withUnknownPhases({ from: from ?? undefined, to, beganMs, cause, times, waits, unexplainedMs }, unknownPhases),
  ];
}
