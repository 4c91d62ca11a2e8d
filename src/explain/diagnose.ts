/** From log records to incidents: identify the daemons, align their clocks, split the timeline, apply the rules. */
import type { Bug } from '../bugs/bug.js';
import { assess } from './assess.js';
import { doubtsOf, fileList } from './doubts.js';
import { episodesOf } from './episodes.js';
import type { Analysis, DaemonKind, Evidence, Incident, LoggedDaemon } from './incident.js';
import { isError } from './input/complaints.js';
import type { Log, LogRecord } from './input/record.js';
import type { TimeRange } from './input/repeats.js';
import type { HostSetting } from './input/settings.js';
import { byTime, type Daemon, firstValue, groupBy, lengthMs, named, type Observation } from './observation.js';
import { overlaps } from './output/time-range.js';
import { failuresAfter, withDataFailures } from './problems/data-failures.js';
import { type Citation, findProblems } from './problems/find-problems.js';
import { findBugs, withKnownBugs } from './problems/known-bugs.js';
import { NOTICE_MS } from './problems/periods.js';
import { isFault } from './problems/uncited.js';
import { dropRepeatedElections, withUnnoticedLoss } from './rules/unnoticed.js';
import { type Scene, scenesOf } from './scene.js';
import { identifyDaemons, type Sources } from './sources/daemons.js';
import { entriesOf } from './sources/entries.js';
import { markStandbys } from './standings.js';
import { alignClocks } from './timing/clocks.js';

/** `range` limits the problems. The incidents are numbered before they are selected, so all are returned. */
export function diagnose(
  logs: readonly Log[],
  range: TimeRange = {},
  settings: readonly HostSetting[] = [],
  bugs: readonly Bug[] = [],
): Analysis {
  const sources = identifyDaemons(logs);
  const { daemons, members, foreign } = sources;
  const clocks = alignClocks(daemons);
  const assessed = byNameservice(daemons).flatMap(incidentsOf);
  const incidents = assessed.map(({ incident }) => incident).sort((a, b) => (a.startMs ?? 0) - (b.startMs ?? 0));
  const entries = entriesOf(sources);
  const failures = failuresAfter(incidents, entries);
  // An incident that the report leaves out explains nothing in it.
  const reported = assessed.filter(({ incident }) => overlaps(incident, range));
  const explained = new Set(
    reported.flatMap(({ incident, records }) => [
      ...records,
      ...(failures.get(incident) ?? []).map(({ entry }) => entry.record),
    ]),
  );
  const hostNames = [...daemons.map(({ host }) => host), ...members.flatMap(({ host, address }) => [host, address])];
  const ignored =
    foreign.length === 0
      ? []
      : [`Only errors are read from the logs of other services, such as YARN or DataNodes: ${fileList(foreign)}`];
  const citations = reported.flatMap((each) => each.citations);
  const sightings = findBugs(bugs, entries);
  const input = { entries, daemons, incidents: reported.map(({ incident }) => incident), settings };
  const problems = findProblems(input, { explained, citations }, range, sightings);
  const isClean = incidents.length + problems.length === 0;
  return {
    incidents: incidents.map((incident) =>
      withKnownBugs(withDataFailures(incident, failures.get(incident)), sightings),
    ),
    problems,
    doubts: doubtsOf(entries, sources, range),
    daemons: describe(sources),
    clocks,
    hostNames: [...new Set(hostNames)].filter((name) => name !== undefined),
    notes: [
      ...ignored,
      ...sources.undated.map((file) => `${file} has no timestamps, so it is part of no incident. Explain it alone.`),
      ...(isClean ? warningsOf(daemons) : []),
    ],
  };
}

/** In a federation each nameservice has its own election. JournalNodes and ZooKeeper servers can serve all of them. */
function byNameservice(daemons: readonly Daemon[]): readonly (readonly Daemon[])[] {
  const shared = daemons.filter(({ member }) => member === undefined);
  const groups = groupBy(
    daemons.filter(({ member }) => member !== undefined),
    ({ member }) => member?.nameservice,
  );
  if ([...groups.keys()].filter(Boolean).length <= 1) return [daemons];
  return [...groups.values()].map((group) => [...group, ...shared]);
}

/** How long after a takeover a daemon can still notice its effects. */
const latestEffectMs = (kind: DaemonKind): number => (kind === 'zkfc' ? 0 : NOTICE_MS);

interface Assessed {
  readonly incident: Incident;
  /** The records that the incident accounts for. */
  readonly records: readonly LogRecord[];
  readonly citations: readonly Citation[];
}

function incidentsOf(daemons: readonly Daemon[]): readonly Assessed[] {
  dropRepeatedElections(daemons);
  markStandbys(daemons);
  const timeline = daemons.flatMap(({ observations }) => observations).sort(byTime);
  return scenesOf(withUnnoticedLoss(episodesOf(timeline), timeline), timeline, daemons).flatMap((scene) => {
    const incident = assess(scene);
    return incident === undefined
      ? []
      : { incident, records: accountedFor(incident, scene), citations: citationsOf(incident, scene) };
  });
}

/** The records that each cause of the incident cites. */
function citationsOf({ claims }: Incident, { all }: Scene): Assessed['citations'] {
  return claims
    .filter(({ part }) => part !== 'consequence')
    .flatMap((claim) =>
      all
        .filter(({ record }) => claim.evidence.some(({ file, line }) => file === record.file && line === record.line))
        .map(({ record }) => ({ record, claim })),
    );
}

/**
 * The scene's known messages. An error or exit counts only if it is cited, and a fault only if a cause cites it. So
 * does what is logged after the takeover, unless the old active is waking up. A citation covers the repetitions of its
 * message only until then, because a later one is a new failure.
 */
function accountedFor({ claims, failure }: Incident, { all, episode }: Scene): readonly LogRecord[] {
  const causes = claims.flatMap(({ part, evidence }) => (part === 'consequence' ? [] : evidence));
  const quoted = [...claims.flatMap(({ evidence }) => evidence), ...(failure ? [failure] : [])];
  const isCited = (seen: Observation, evidence: readonly Evidence[]): boolean =>
    evidence.some(
      ({ message, daemon: id, file, line }) =>
        (message === seen.name && id === seen.daemon.id && !isLater(seen)) ||
        (file === seen.record.file && line === seen.record.line),
    );
  const isLater = (seen: Observation): boolean =>
    seen.at - (episode.promotion?.at ?? Infinity) > latestEffectMs(seen.daemon.kind) &&
    !episode.aftermath.includes(seen);
  const needsCitation = (seen: Observation): boolean =>
    isLater(seen) ||
    isFault(seen) ||
    named('exited', 'zkfc-fatal')(seen) ||
    (isError(seen.record) && seen.daemon.kind !== 'zkfc');
  const known = all.filter(({ pattern }) => pattern.meaning !== undefined);
  return [...groupBy(known, ({ record }) => record)]
    .filter(
      ([, own]) => own.some((seen) => isCited(seen, own.some(isFault) ? causes : quoted)) || !own.some(needsCitation),
    )
    .map(([record]) => record);
}

function describe({ daemons, members }: Sources): readonly LoggedDaemon[] {
  const logged = daemons.map(({ id, displayName, kind, host, member, observations, logs }) => ({
    id,
    displayName,
    kind,
    host: members.find((each) => each.host?.startsWith(`${host}.`))?.host ?? host ?? null,
    nameservice: member?.nameservice ?? null,
    version: firstValue(observations, 'version') ?? null,
    files: [...new Set(logs.map(({ file }) => file))],
  }));
  const mentioned = members
    .filter(({ id }) => !logged.some((daemon) => daemon.id === id))
    .map(
      ({ id, displayName, host = null, nameservice = null }): LoggedDaemon => ({
        id,
        displayName,
        kind: 'namenode',
        host,
        nameservice,
        version: null,
        files: [],
      }),
    );
  return [...logged, ...mentioned].sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
}

const isWarning = named(
  'pause',
  'lock-held',
  'journal-waiting',
  'journal-dropped',
  'journal-corrupt',
  'journal-mismatch',
  'sync-slow',
  'zk-fsync-slow',
  'low-space',
  'disconnected',
  'start-failed',
  'safe-mode-refusal',
);

/** Trouble that the cluster outlived, with the worst record of each kind. */
function warningsOf(daemons: readonly Daemon[]): readonly string[] {
  const warnings = daemons.flatMap(({ observations }) => observations.filter(isWarning));
  return [...groupBy(warnings, ({ name }) => name).values()].map((group) => {
    const worst = group.reduce((a, b) => (lengthMs(b) > lengthMs(a) ? b : a));
    const length = lengthMs(worst) > 0 ? ` (${lengthMs(worst)} ms)` : '';
    const { file, line } = worst.record;
    return `${worst.pattern.meaning} See ${file}:${line}${length}. The logs show no resulting failover.`;
  });
}
