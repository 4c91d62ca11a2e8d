/** Turns logs into daemons, each with its observations in order and without duplicates. */
import type { Log } from '../input/record.js';
import type { Match } from '../../logs/messages/match.js';
import type { Standing } from '../../logs/messages/pattern.js';
import { byTime, type Daemon, groupBy, isTimed, type Member, type Observation } from '../observation.js';
import { nameByHost } from './display-names.js';
import { Members } from './members.js';
import { idsInFileNames, shortHost } from './names.js';
import { type LogRoles, rolesIn } from './roles.js';
import { hostOf, type Stream, streamsOf, withMembers } from './streams.js';

export interface Sources {
  readonly daemons: readonly Daemon[];
  readonly members: readonly Member[];
  readonly logs: ReadonlyMap<Log, LogRoles>;
  /** The known messages in the output of commands. They are among no daemon's observations. */
  readonly ofCommands: readonly Observation[];
  /** Files of other programs. */
  readonly foreign: readonly string[];
  /** Files with known messages that cannot be placed among the other logs, because they have no timestamps. */
  readonly undated: readonly string[];
}

const PREFIXES = { namenode: 'nn', zkfc: 'zkfc', journalnode: 'jn', zookeeper: 'zk' } as const;

export function identifyDaemons(logs: readonly Log[]): Sources {
  const all = new Map(logs.map((log) => [log, rolesIn(log)]));
  const roles = new Map(all);
  const undated = removeUndated(roles);
  const places = placesOf([...roles.values()]);
  const members = new Members();
  const streams = withMembers(streamsOf(roles), members);
  const keyOf = (stream: Stream): string =>
    stream.member
      ? `${stream.kind} ${members.all.indexOf(stream.member)}`
      : `${stream.kind} ${shortHost(hostOf(stream) ?? '')} ${stream.stem}`;

  const commanded = new Set([...all.values()].flatMap(({ commands }) => [...commands.keys()]));
  const ofCommands: Observation[] = [];
  const byKey = new Map<string, Daemon>();
  for (const stream of streams) {
    const { kind, member, labId: id = '' } = stream;
    const host = member?.host ?? hostOf(stream);
    const daemon = byKey.get(keyOf(stream)) ?? {
      id,
      displayName: id,
      kind,
      member,
      host,
      logs: [],
      observations: [],
      offsetMs: 0,
    };
    byKey.set(keyOf(stream), daemon);
    daemon.logs.push(...stream.logs);
    for (const match of stream.matches) {
      members.learnPeer(match);
      const { at = 0, order = 0 } = places.get(match) ?? {};
      // Spreading the match would make every later property access several times slower.
      const { name, pattern, record, values, failure, positions } = match;
      (commanded.has(record) ? ofCommands : daemon.observations).push({
        name,
        pattern,
        record,
        values,
        failure,
        positions,
        daemon,
        target: members.targetOf(match),
        at,
        order,
        standing: 'unknown',
      });
    }
  }
  const daemons = [...byKey]
    .sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
    .map(([, daemon]) => daemon);
  members.assignIds();
  for (const [kind, group] of groupBy(daemons, (daemon) => daemon.kind)) {
    const prefix = PREFIXES[kind];
    const fileIds = idsInFileNames(prefix, group);
    for (const [index, daemon] of group.entries()) {
      daemon.displayName ||= fileIds[index] ?? '';
      daemon.id ||= daemon.member?.id.replace('nn', prefix) ?? fileIds[index] ?? `${prefix}${index + 1}`;
      daemon.displayName ||= daemon.member?.displayName.replace('nn', prefix) ?? nameByHost(prefix, daemon, group);
      daemon.observations = withoutDuplicates(daemon.observations.sort(byTime));
      for (const section of sectionsOf(daemon)) markStandings(section);
    }
  }
  const foreign = [...roles].filter(([, { origins, messages }]) => origins.has('other') && messages.length === 0);
  return {
    daemons,
    members: members.all,
    logs: all,
    ofCommands,
    undated,
    foreign: [...new Set(foreign.map(([log]) => log.file))],
  };
}

/** With this many dated files, the input is a collection of logs rather than a few excerpts. */
const COLLECTION_FILES = 3;

function removeUndated(roles: Map<Log, LogRoles>): readonly string[] {
  const dated = new Set([...roles.keys()].filter(({ first }) => first !== undefined).map(({ file }) => file));
  if (dated.size < COLLECTION_FILES) return [];
  const undated = [...roles].filter(([{ file }]) => !dated.has(file));
  for (const [log] of undated) roles.delete(log);
  return undated
    .filter(([, { messages }]) => messages.some(({ match }) => match.pattern.alarm))
    .map(([{ file }]) => file);
}

/** Gives each message a time. One without a timestamp takes the previous one in its log, or else the next. */
function placesOf(logs: readonly LogRoles[]): ReadonlyMap<Match, Pick<Observation, 'at' | 'order'>> {
  const firstTimes = logs.map(({ messages }) => messages.find(({ match }) => isTimed(match))?.match.record.time);
  const places = new Map<Match, Pick<Observation, 'at' | 'order'>>();
  let at = firstTimes.find((time) => time !== undefined) ?? 0;
  for (const [index, { messages }] of logs.entries()) {
    at = firstTimes[index] ?? at;
    for (const { match } of messages) {
      at = match.record.time ?? at;
      places.set(match, { at, order: places.size });
    }
  }
  return places;
}

function withoutDuplicates(observations: readonly Observation[]): Observation[] {
  const seen = new Set<string>();
  return observations.filter(({ name, at, record }, index) => {
    if (at !== observations[index - 1]?.at) seen.clear();
    const key = `${name} ${record.message}`;
    return record.time === undefined || (!seen.has(key) && seen.add(key));
  });
}

/** Where time jumps back in the paste of an unnamed daemon, another daemon's lines may begin. */
function sectionsOf({ host, logs, observations }: Daemon): readonly (readonly Observation[])[] {
  if (host !== undefined || logs.length > 1) return [observations];
  const sections: Observation[][] = [];
  for (const seen of observations.toSorted((a, b) => a.order - b.order)) {
    const section = sections.at(-1);
    if (section !== undefined && seen.at > (section.at(-1)?.at ?? 0) - 1000) section.push(seen);
    else sections.push([seen]);
  }
  return sections;
}

function markStandings(observations: readonly Observation[]): void {
  let standing: Standing = 'unknown';
  let hasPassedStart = false;
  for (const group of groupBy(observations, ({ record }) => record).values()) {
    const nested = group.find(({ pattern }) => pattern.nested && pattern.during);
    const exit = group.find(({ pattern }) => pattern.enters === 'stopped');
    for (const seen of group) {
      const implied = seen.pattern.during ?? nested?.pattern.during;
      // A stopped ZKFC runs no health checks, so its restart is missing or the lines are another ZKFC's.
      if (standing === 'stopped' && seen.name === 'health-failed') standing = 'unknown';
      // The record of an exit also has its reason, which arose in the state before it.
      seen.standing = implied ?? (standing === 'stopped' && exit && exit !== seen ? exit.standing : standing);
      // A log that begins in the middle shows its first state only indirectly.
      if (!hasPassedStart && implied === 'standby')
        for (const earlier of observations.slice(0, observations.indexOf(seen))) earlier.standing = implied;
      standing = seen.pattern.enters ?? seen.standing;
      hasPassedStart ||= standing !== 'unknown';
    }
  }
}
