/** Groups messages into streams, one per daemon and set of rotated files, and finds each stream's NameNode. */
import type { DaemonKind } from '../incident.js';
import type { Log } from '../input/record.js';
import type { Match } from '../../logs/messages/match.js';
import { firstValue, groupBy, type Member, named } from '../observation.js';
import type { Members } from './members.js';
import { hostInName, kindInName, mentionsHost, stemOf } from './names.js';
import type { LogRoles } from './roles.js';

export interface Stream {
  readonly kind: DaemonKind;
  readonly stem: string;
  /** The role id in a log of the lab. */
  readonly labId: string | undefined;
  readonly logs: Log[];
  readonly matches: Match[];
  member?: Member;
}

export function streamsOf(logs: ReadonlyMap<Log, LogRoles>): readonly Stream[] {
  const streams = new Map<string, Stream>();
  const streamOf = (log: Log, kind: DaemonKind, logger = ''): Stream => {
    const labId = /(?:nn|zkfc|jn|zk)\d+$/.test(logger) ? logger : undefined;
    const stem = labId?.replace(/nn|zkfc/, '*') ?? stemOf(log);
    const stream = streams.get(`${kind} ${stem}`) ?? { kind, stem, labId, logs: [], matches: [] };
    streams.set(`${kind} ${stem}`, stream);
    if (!stream.logs.includes(log)) stream.logs.push(log);
    return stream;
  };
  for (const [log, { messages, origins }] of logs) {
    for (const group of groupBy(messages, ({ kind, match }) => streamOf(log, kind, match.record.logger)))
      for (const { match } of group[1]) group[0].matches.push(match);
    for (const origin of origins)
      if (origin !== 'other' && !messages.some(({ kind }) => kind === origin)) streamOf(log, origin, log.first?.logger);
  }
  return [...streams.values()];
}

const fileHost = ({ logs }: Stream): string | undefined => logs.map(hostInName).find(Boolean);
export const hostOf = (stream: Stream): string | undefined => firstValue(stream.matches, 'host') ?? fileHost(stream);

/** Returns the streams with their members. A paste of several ZKFCs' lines becomes several streams. */
export function withMembers(streams: readonly Stream[], members: Members): readonly Stream[] {
  const split = streams.flatMap((stream) => (stream.kind === 'zkfc' ? splitZkfcs(stream, members) : [stream]));
  const paired = split.filter(({ kind }) => kind === 'namenode' || kind === 'zkfc');
  // The NameNode lines of a paste that names two NameNodes can be from either, or from both.
  for (const stream of paired) if (isAmbiguous(stream, paired, members)) stream.member = members.add();
  for (const stream of paired)
    stream.member ??= endpointsOf(stream)
      .map((it) => members.find(it))
      .find(Boolean);
  for (const stream of paired) stream.member ??= byAddress(stream, paired, members);
  for (const stream of paired) stream.member ??= byContext(stream, paired, members) ?? members.add();
  for (const stream of paired) {
    const { member, matches, labId } = stream;
    if (member === undefined) continue;
    member.otherPorts = [...(member.otherPorts ?? []), ...endpointsOf(stream).flatMap((it) => it.split(':').slice(1))];
    member.nameservice ??= firstValue(matches, 'nameservice');
    if (labId !== undefined) member.id = labId.replace('zkfc', 'nn');
  }
  return split;
}

function isAmbiguous({ kind, labId, logs, matches }: Stream, all: readonly Stream[], members: Members): boolean {
  const isPaste = all.some((other) => other.kind === 'zkfc' && other.logs[0] === logs[0]);
  if (kind !== 'namenode' || labId !== undefined) return false;
  return (isPaste && members.all.length > 1) || (!logs.some(kindInName) && skipsDemotion(matches));
}

/** Whether an active NameNode's lines are followed by a standby's, with no transition or restart between them. */
function skipsDemotion(matches: readonly Match[]): boolean {
  const states = matches.map(({ pattern }) => pattern).filter(({ during, enters }) => during ?? enters);
  return states.some(
    ({ during, enters = during }, index) =>
      (enters === 'active' || enters === 'stopped') && states[index + 1]?.during === 'standby',
  );
}

function splitZkfcs(stream: Stream, members: Members): readonly Stream[] {
  const { matches } = stream;
  const selves = matches.map(({ values }) => (values.self === undefined ? undefined : members.at(values.self)));
  const targets = matches.map(({ values }) => (values.target === undefined ? undefined : members.at(values.target)));
  const known = [...new Set(selves)].filter((member) => member !== undefined);
  let current: Member | undefined = known[0];
  if (current === undefined || (known.length === 1 && !targets.includes(current)))
    return [{ ...stream, member: current }];

  const owned = matches.map((match, index) => {
    // A takeover or a lost session names its own NameNode only at its end, and a ZKFC never fences itself.
    if (
      named('lock-won', 'session-silent', 'disconnected', 'session-expired', 'cede-requested')(match) ||
      targets[index] !== undefined
    ) {
      const next = selves.findIndex((self, later) => later > index && self !== undefined);
      const target = targets.slice(index, next < 0 ? undefined : next).find(Boolean);
      const isLoser = target !== undefined && match.name !== 'lock-won' && targets[index] === undefined;
      if (!isLoser) current = [selves[next], current, ...known].find((each) => each !== undefined && each !== target);
    }
    current = selves[index] ?? current;
    return { match, member: current };
  });
  return [...groupBy(owned, ({ member }) => member)].map(([member, group]) => ({
    ...stream,
    member,
    matches: group.map(({ match }) => match),
  }));
}

const only = <T>(items: readonly T[]): T | undefined => (new Set(items).size === 1 ? items[0] : undefined);

const OWN_ADDRESS = /host = [\w.-]+\/((?!127\.0\.[01]\.1\b)[\d.]+)/;

/** The addresses of a stream's own NameNode. The one that the ZKFCs use comes last. */
function endpointsOf({ matches }: Stream): readonly string[] {
  const logged = [...new Set(matches.flatMap(({ values }) => values.self ?? []))];
  const lifeline = matches.find(named('lifeline-bound'))?.values.port;
  return [...logged, ...(lifeline ? logged.slice(0, 1).map((it) => it.replace(/\d+$/, lifeline)) : [])];
}

function byAddress(stream: Stream, all: readonly Stream[], members: Members): Member | undefined {
  const endpoint = endpointsOf(stream).at(-1);
  if (endpoint !== undefined) {
    const near = members.near(endpoint);
    const isTaken = all.some(({ kind, member }) => kind === stream.kind && member === near);
    return near === undefined || isTaken ? members.at(endpoint) : near;
  }
  const hosts = [firstValue(stream.matches, 'host'), fileHost(stream)].filter((host) => host !== undefined);
  // The JVM's name for its host can differ from the configured one.
  const address = stream.matches
    .map(({ name, record }) => name === 'started' && OWN_ADDRESS.exec(record.message)?.[1])
    .find(Boolean);
  const onHost = [...hosts, ...(address ? [address] : [])].map((host) => only(members.onHost(host))).find(Boolean);
  if (onHost !== undefined || hosts[0] === undefined) return onHost;
  return byContext(stream, all, members) ?? members.add({ host: hosts[0] });
}

const COINCIDENCE_MS = 3000;

function byContext(stream: Stream, all: readonly Stream[], members: Members): Member | undefined {
  const fenced = stream.matches.flatMap(({ values }) => (values.target === undefined ? [] : members.at(values.target)));
  const free = members.all.filter(
    (member) => !fenced.includes(member) && !all.some((each) => each.kind === stream.kind && each.member === member),
  );
  const partners = all.filter(({ member }) => member !== undefined && free.includes(member));
  const isPaste = partners.some(({ logs }) => logs[0] === stream.logs[0]);
  const promotions = ({ matches }: Stream): readonly number[] =>
    matches.filter(named('activating', 'promotion-started')).flatMap(({ record }) => record.time ?? []);
  const own = promotions(stream);
  const coincides = (other: Stream): boolean =>
    promotions(other).some((time) => own.some((each) => Math.abs(each - time) < COINCIDENCE_MS));

  if (isPaste && stream.kind === 'namenode' && members.all.length > 1) return undefined;
  const sibling = only(partners.filter(({ stem }) => stem === stream.stem))?.member;
  if (isPaste) return own.length === 0 || partners.some(coincides) || sibling?.host === undefined ? sibling : undefined;
  return (
    sibling ??
    only(
      members.all.filter(
        (each) => !fenced.includes(each) && stream.logs.some((log) => each.host && mentionsHost(log, each.host)),
      ),
    ) ??
    only(partners.filter(coincides))?.member ??
    (hostOf(stream) === undefined && stream.matches.length > 0 && members.all.length === 2
      ? byElimination(stream, free, partners)
      : undefined)
  );
}

/** Of two NameNodes, a log without a promotion belongs to the one that was not promoted. */
function byElimination(stream: Stream, free: readonly Member[], partners: readonly Stream[]): Member | undefined {
  const isPromoted = ({ matches }: Stream): boolean => matches.some(named('activating', 'promotion-started'));
  const promoted = partners.filter(isPromoted).map(({ member }) => member);
  return only(free) ?? only(free.filter((member) => promoted.includes(member) === isPromoted(stream)));
}
