/** What keeps logs without an incident or a problem from being called healthy. */
import { durationText } from '../base/duration.js';
import { plural } from '../report/words.js';
import { gapsOf, gapText, SILENCE_MS } from './coverage.js';
import type { Log } from './input/record.js';
import { isInRange, type TimeRange } from './input/repeats.js';
import { between, type Daemon, messagesOf, MINUTE_MS, named, type Observation } from './observation.js';
import { deadDataNodes, hasHa, lastingStops } from './problems/final-state.js';
import { duringShutdowns } from './problems/periods.js';
import type { Entry } from './problems/problem.js';
import { endOf, showsActive } from './problems/service.js';
import type { Sources } from './sources/daemons.js';

const PROMOTION_MS = 2 * MINUTE_MS;
const NAMED_FILES = 3;
/** Lines of a JVM, which have a time but no level. */
const JVM_LINE = /GC|CMS|ParNew|[Hh]eap|\bgc\b|Pause|[Ss]afepoint|[Aa]pplication (?:threads|time)|Metaspace|Concurrent/;

export function fileList(files: readonly string[]): string {
  const all = [...new Set(files)];
  const more = all.length > NAMED_FILES ? ` and ${all.length - NAMED_FILES} more` : '';
  return all.slice(0, NAMED_FILES).join(', ') + more;
}

export function doubtsOf(
  entries: readonly Entry[],
  { daemons, members }: Sources,
  range: TimeRange,
): readonly string[] {
  const command = entries[0]?.command;
  if (command !== undefined && entries.every((entry) => entry.command !== undefined))
    return [`The input is the output of \`${command}\`, which exits when it is done. It has no daemon's log.`];
  if (daemons.length === 0)
    return ['The input has no log of a NameNode, ZKFC, JournalNode or ZooKeeper server that could be recognized.'];
  return [
    ...unknownLogs(entries),
    ...serviceDoubts(entries, daemons, range),
    ...absences(entries, daemons, range),
    ...unseenPromotions(daemons, range),
    ...new Set(gapsOf({ entries, daemons, members }, range).map(gapText)),
  ];
}

/** A stop that is too recent to be a problem, or that precedes the specified period, still lasts at its end. */
function absences(entries: readonly Entry[], daemons: readonly Daemon[], { untilMs }: TimeRange): readonly string[] {
  const dead = deadDataNodes(entries, untilMs).size;
  return [
    ...lastingStops(daemons, untilMs).map(({ daemon }) => `${daemon.displayName} stopped, and has not started again.`),
    ...(dead === 0 ? [] : [`${plural(dead, 'DataNode is', 'DataNodes are')} dead.`]),
  ];
}

function unknownLogs(entries: readonly Entry[]): readonly string[] {
  const known = new Set<Log>(entries.filter(({ daemon, origin }) => daemon ?? origin).map(({ log }) => log));
  const lines = entries.filter(
    ({ record, observations }) => observations.length === 0 && !JVM_LINE.test(record.message),
  );
  const isForeign = ({ loggers }: Log): boolean =>
    [...loggers.keys()].some((name) => /datanode|yarn|hbase/i.test(name));
  const anonymous = lines.filter(({ log }) => !known.has(log) && !isForeign(log)).map(({ log }) => log.file);
  const levelless = [
    ...lines.map(({ record }) => record),
    ...[...known].flatMap(({ last }) => (last === undefined || JVM_LINE.test(last.message) ? [] : last)),
  ].filter(({ file, time, level }) => time !== undefined && level === undefined && !anonymous.includes(file));
  return [
    ...(anonymous.length === 0 ? [] : [`No line shows which program wrote ${fileList(anonymous)}.`]),
    ...(levelless.length === 0
      ? []
      : [`Errors cannot be recognized in ${fileList(levelless.map(({ file }) => file))}: no level is known.`]),
  ];
}

function serviceDoubts(entries: readonly Entry[], daemons: readonly Daemon[], range: TimeRange): readonly string[] {
  const { sinceMs = -Infinity, untilMs = Infinity } = range;
  const isCovered = daemons.some(({ logs, offsetMs }) =>
    logs.some(
      ({ first, last }) =>
        (first?.time ?? -Infinity) - offsetMs <= untilMs && (last?.time ?? Infinity) - offsetMs >= sinceMs,
    ),
  );
  if (!isCovered) return ['The logs do not cover the specified period.'];
  const signs = entries.filter((entry) => (entry.at ?? -Infinity) <= untilMs && showsActive(entry));
  if (signs.length === 0)
    return ['No record shows that a NameNode was active. Add the logs of the NameNodes and ZKFCs.'];

  const activeMs = signs.reduce((last, { at = Infinity }) => Math.max(last, at), -Infinity);
  const isInShutdown = duringShutdowns(daemons);
  const endMs = Math.min(untilMs, endOf(daemons));
  return daemons.flatMap((daemon) => {
    const { displayName, kind, observations } = daemon;
    const state = observations.findLast(({ at, pattern }) => at <= untilMs && pattern.enters !== undefined);
    if (kind === 'zookeeper' || isInShutdown(endMs)) return [];
    const left = between(observations, activeMs, untilMs).find(
      (seen) => seen.standing === 'active' && seen.pattern.enters !== undefined && seen.pattern.enters !== 'active',
    );
    if (left !== undefined && hasHa(daemon))
      return `${displayName} left the active state, and no later record shows an active NameNode.`;
    if (kind !== 'namenode' || state?.pattern.enters === 'stopped') return [];
    if (state?.pattern.enters === 'starting') return `The log of ${displayName} ends before it has finished starting.`;
    if (state?.pattern.enters === 'promoting' && hasHa(daemon))
      return `The log of ${displayName} ends during its transition to active.`;
    const silenceMs = endMs - endOf([daemon]);
    return Number.isFinite(silenceMs) && silenceMs > SILENCE_MS
      ? `The log of ${displayName} ends ${durationText(silenceMs)} before the others, without a stop.`
      : [];
  });
}

/** A new epoch proves that a NameNode became active. Without an incident, only a start of the cluster explains it. */
function unseenPromotions(daemons: readonly Daemon[], range: TimeRange): readonly string[] {
  const isPromotion = named('promotion-started', 'epoch-started', 'activating', 'activated');
  const logged = (fromMs: number, toMs: number, test: (seen: Observation) => boolean): boolean =>
    daemons.some(({ observations }) => between(observations, fromMs, toMs).some(test));
  const isRestart = ({ daemon, pattern }: Observation): boolean =>
    daemon.kind === 'namenode' && (pattern.enters === 'starting' || pattern.enters === 'stopped');
  const [unseen] = daemons.flatMap((daemon) =>
    messagesOf(daemon, 'epoch-promised').filter(({ at, values }, index, all) => {
      const previous = all[index - 1];
      const isSameJournal = previous !== undefined && previous.values.nameservice === values.nameservice;
      if (values.epoch === '1' || !isInRange(at, range)) return false;
      if (isSameJournal && !logged(previous.at, at, isRestart)) return true;
      return !logged(at - PROMOTION_MS, at + PROMOTION_MS, isPromotion);
    }),
  );
  if (unseen === undefined) return [];
  const { file, line } = unseen.record;
  return [`A NameNode became active (${file}:${line}), but the logs that show why are missing.`];
}
