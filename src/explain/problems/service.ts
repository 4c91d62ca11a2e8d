/** Problems that no error reports: no NameNode is active, or a daemon ended without a message. */
import { durationText } from '../../base/duration.js';
import { isWork } from '../activity.js';
import { type Daemon, groupBy, lastBefore, messagesOf, MINUTE_MS, named } from '../observation.js';
import { isStart } from '../rules/conditions.js';
import { TICK_MS } from '../rules/ensemble.js';
import { listText } from '../words.js';
import { duringIncidents, duringShutdowns } from './periods.js';
import type { Entry, Finding, ProblemInput } from './problem.js';
import { subjectOf } from './unexplained.js';

const needsActive = named('writing', 'activated', 'services-started', 'roll-received', 'segment-finalized');
/** A standby logs these only while another NameNode writes or holds the lock. */
const impliesActive = named('election-lost', 'replaying');

export function showsActive({ daemon, command, record, observations }: Entry): boolean {
  if (command !== undefined) return false;
  return (
    (daemon?.kind === 'namenode' && (isWork(record) || record.message.startsWith('Checkpoint finished'))) ||
    observations.some(
      (seen) =>
        (needsActive(seen) &&
          (seen.name !== 'segment-finalized' || !['starting', 'promoting'].includes(seen.standing))) ||
        (impliesActive(seen) &&
          seen.standing !== 'promoting' &&
          (seen.standing !== 'starting' || daemon?.kind === 'zkfc')),
    )
  );
}

/** Whether a NameNode logged it, and was itself active then. */
export const showsOwnService = ({ daemon, command, record, observations }: Entry): boolean =>
  command === undefined &&
  daemon?.kind === 'namenode' &&
  (isWork(record) || observations.some((seen) => needsActive(seen) && ['active', 'unknown'].includes(seen.standing)));

/** The time of the last record of these daemons. */
export const endOf = (daemons: readonly Daemon[]): number =>
  daemons
    .flatMap(({ logs, offsetMs }) => logs.map(({ last }) => (last?.time ?? -Infinity) - offsetMs))
    .reduce((a, b) => Math.max(a, b), -Infinity);

const entryOf = (entries: readonly Entry[], record: Entry['record']): Entry[] =>
  entries.filter((entry) => entry.record === record);

/** The NameNodes are all standby, and no later record shows an active one. */
export function noActive({ entries, daemons, incidents, isExplained }: ProblemInput): readonly Finding[] {
  const isInShutdown = duringShutdowns(daemons);
  const nameNodes = daemons.filter(({ kind }) => kind === 'namenode');
  const states = nameNodes.flatMap(
    ({ observations }) =>
      observations.findLast(({ at, pattern }) => pattern.enters !== undefined && !isInShutdown(at)) ?? [],
  );
  const sinceMs = Math.max(...states.map(({ at }) => at));
  const hasStoodDown = states.some(({ standing }) => standing === 'active');
  const lengthMs = endOf(daemons) - sinceMs;
  const cited = states.flatMap(({ record }) => entryOf(entries, record));
  if (
    states.length < Math.max(2, nameNodes.length) ||
    states.some(({ name }) => name !== 'standby-started') ||
    !(hasStoodDown || lengthMs >= MINUTE_MS) ||
    duringIncidents(incidents)(sinceMs) ||
    incidents.some(({ to, endMs }) => to === null && (endMs ?? Infinity) >= sinceMs) ||
    cited.some(isExplained) ||
    entries.some((entry) => (entry.at ?? Infinity) > sinceMs && showsActive(entry))
  )
    return [];
  const hasZkfcs = daemons.some(({ kind }) => kind === 'zkfc');
  const names = listText(nameNodes.map(({ displayName }) => displayName));
  const length = lengthMs >= 1000 ? `, ${durationText(lengthMs)} later` : '';
  return [
    {
      cause: 'no-active',
      summary: `${names} became standby, and no NameNode is active when the logs end${length}.`,
      entries: cited,
      missingLogs: [hasZkfcs ? "the ZooKeeper servers' logs" : "the ZKFCs' logs"],
    },
  ];
}

/** ZooKeeper expired the last session of a ZKFC, which is how a standby's ZKFC that was killed shows. */
export function lostZkfcs({ entries, daemons, incidents, isExplained }: ProblemInput): readonly Finding[] {
  const expiries = daemons.flatMap((daemon) => messagesOf(daemon, 'session-expiring'));
  const isInShutdown = duringShutdowns(daemons);
  return daemons.flatMap((daemon): Finding | [] => {
    const last = lastBefore(messagesOf(daemon, 'session-established'), Infinity);
    const expiry = last?.values.session && expiries.find(({ values }) => values.session === last.values.session);
    if (!expiry || isInShutdown(expiry.at) || endOf([daemon]) > expiry.at) return [];
    if (duringIncidents(incidents, Number(expiry.values.timeout ?? 0) + TICK_MS)(expiry.at)) return [];
    return {
      cause: null,
      summary: `The session of ${daemon.displayName} expired, and it opened no other. Its NameNode cannot be elected.`,
      entries: entryOf(entries, expiry.record).filter((entry) => !isExplained(entry)),
      missingLogs: [`more of the log of ${daemon.displayName}`],
    };
  });
}

/** A start that follows no logged stop. */
export function silentRestarts({ entries, daemons, incidents }: ProblemInput): readonly Finding[] {
  // The end of a daemon in an incident needs no second report.
  const endedInIncident = (fromMs: number, toMs: number, beganAfterMs: number): boolean =>
    incidents.some(
      ({ startMs, endMs }) =>
        (startMs ?? -Infinity) <= toMs && (endMs ?? Infinity) >= fromMs && (startMs ?? Infinity) >= beganAfterMs,
    );
  const starts = daemons.flatMap((daemon) =>
    daemon.observations.filter(isStart).filter(({ name, at, record }) => {
      const previous = lastBefore(daemon.observations, at);
      const state = lastBefore(daemon.observations, at, ({ pattern }) => pattern.enters !== undefined);
      const wasActive = daemon.kind === 'namenode' && state?.pattern.enters === 'active';
      return (
        // A log may lack the banner. The other marks of a start count only where the NameNode was in service.
        (name === 'started' || wasActive || (daemon.kind === 'namenode' && state?.name === 'standby-started')) &&
        record.time !== undefined &&
        previous?.record.file === record.file &&
        state?.pattern.enters !== 'stopped' &&
        // The incident that made a NameNode active does not explain its end.
        !endedInIncident(previous.at - MINUTE_MS, at, wasActive ? state.at : -Infinity)
      );
    }),
  );
  const records = new Set(starts.map(({ record }) => record));
  const restarts = entries.filter(({ record }) => records.has(record));
  return [...groupBy(restarts, ({ daemon }) => daemon).values()].map((own) => ({
    cause: null,
    summary:
      `${subjectOf(own, true)} started again without having logged a stop. ` +
      'It was killed, its host failed, or the log is incomplete.',
    entries: own,
    positions: ({ record }) => [Math.max(0, record.message.indexOf('STARTUP_MSG: Starting'))],
    missingLogs: ['the .out file of that process', 'the system log of its host'],
  }));
}
