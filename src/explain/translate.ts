/** Passes an incident's records to the translator of logs/events. */
import type { StampedEvent } from '../base/events.js';
import { DaemonLog } from '../logs/events/daemon-log.js';
import { matchRecord, type Match } from '../logs/messages/match.js';
import type { Incident, LoggedDaemon } from './incident.js';
import { groupBy, isTimed, type Observation } from './observation.js';

type Source = Pick<LoggedDaemon, 'id' | 'kind'> & { readonly host?: string | null | undefined };
type Add = (daemon: string, matches: readonly Match[], atMs: number) => readonly StampedEvent[];

function translatorOf(daemons: readonly Source[], journal: string): Add {
  const roles = daemons.map(({ id, kind, host }) => {
    return { id, kind, host: host ?? id, address: '', ports: [0], nameNodeId: id.replace('zkfc', 'nn') };
  });
  const nameNodes = roles.filter(({ kind }) => kind === 'namenode');
  const hosts = nameNodes.map((role) => ({ name: role.host, address: '', roles: [role] }));
  const map = { name: '', nameservice: journal, journal, automaticFailover: true, electionZnode: '', hosts };
  const logs = new Map(
    roles.map((role) => [role.id, new DaemonLog({ role, map, isExcerpt: true, settings: () => ({}), onJournal() {} })]),
  );
  return (daemon, matches, atMs) => logs.get(daemon)?.addRecord(matches, atMs) ?? [];
}

/** An event with the record that shows it. */
export interface LoggedEvent {
  readonly event: StampedEvent;
  readonly seen: Observation;
}

/** The events of a record without a timestamp have the time NaN. Such a record can hold several messages. */
export function eventsOfRecords(observations: readonly Observation[]): readonly LoggedEvent[] {
  const add = translatorOf([...new Set(observations.map(({ daemon }) => daemon))], '');
  const records = groupBy(observations, (seen) => (isTimed(seen) || seen.pattern.nested ? seen.record : seen));
  return [...records.values()].flatMap((own) => {
    const seen = own.find(({ pattern }) => !pattern.nested) ?? own[0];
    if (seen === undefined) return [];
    return add(seen.daemon.id, own, isTimed(seen) ? seen.at : Number.NaN).map((event) => ({ event, seen }));
  });
}

/**
 * Translates the quoted lines, so that a redacted incident has redacted events. Timers are left out, because the
 * timeline omits repetitions and does not show the limits of running timers.
 */
export function eventsOfIncident(
  { evidence, nameservice, to, endMs }: Pick<Incident, 'evidence' | 'nameservice' | 'to' | 'endMs'>,
  daemons: readonly Source[],
): readonly StampedEvent[] {
  const add = translatorOf(daemons, nameservice ?? '');
  const events = evidence.flatMap(({ file, line, text, message, daemon, atMs }, index) => {
    const isRepeat = file === evidence[index - 1]?.file && line === evidence[index - 1]?.line;
    // A NameNode can still abort its promotion after it has started its services.
    const isAborted = message === 'services-started' && (to === null || atMs !== endMs);
    if (atMs === null || isRepeat || isAborted) return [];
    return add(daemon, matchRecord({ file, line, message: text }), atMs).filter((event) => !('timer' in event));
  });
  const isLogged = events.some((event) => event.type === 'StepLogged' && event.step === 'BecameActive');
  if (to === null || endMs === null || isLogged) return events;
  // The NameNode's own record is missing, and the diagnosis has dated the promotion from another.
  return [...events, { type: 'StepLogged', step: 'BecameActive', text: 'is ACTIVE', role: to, wallMs: endMs }];
}
