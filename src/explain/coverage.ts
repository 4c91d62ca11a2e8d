/**
 * Whether the logs cover the cluster: they include every log that would show the loss of the active NameNode. Logs
 * that report no trouble prove nothing otherwise.
 */
import { durationText } from '../base/duration.js';
import type { TimeRange } from './input/repeats.js';
import { type Daemon, lastBefore, type Member, messagesOf, MINUTE_MS, type Observation } from './observation.js';
import { hasHa } from './problems/final-state.js';
import { duringShutdowns, NOTICE_MS } from './problems/periods.js';
import type { Entry } from './problems/problem.js';
import { endOf, showsOwnService } from './problems/service.js';
import { mayLead } from './rules/ensemble.js';
import { listText } from './words.js';

/** A NameNode logs at every edit log roll, which is every two minutes by default. */
export const SILENCE_MS = 10 * MINUTE_MS;

/** Gap is a log, or a part of one, that is needed to cover the cluster. */
export type Gap =
  /** Other logs mention this NameNode. */
  | { readonly of: 'namenode'; readonly member: Member }
  /** HA needs at least two NameNodes, and the logs know only this one. */
  | { readonly of: 'peer'; readonly daemon: Daemon }
  /** The log begins too late for the specified period. */
  | { readonly of: 'beginning'; readonly daemon: Daemon }
  /** It served after it had entered another state, and its promotion is not in the log. */
  | { readonly of: 'promotion'; readonly daemon: Daemon }
  /** No NameNode's own log shows it active at the end. */
  | { readonly of: 'active' }
  /** A NameNode became active, and the logs do not show the one that was active before. */
  | { readonly of: 'predecessor'; readonly epoch: Observation }
  /** The active has logged nothing of late, so only ZKFCs and ZooKeeper would show that it was lost. */
  | {
      readonly of: 'witnesses';
      readonly active: Daemon;
      readonly silenceMs: number;
      readonly withoutZkfc: readonly Daemon[];
      readonly lacksLeader: boolean;
    };

interface Logs {
  readonly entries: readonly Entry[];
  readonly daemons: readonly Daemon[];
  /** Every NameNode that a log mentions. */
  readonly members: readonly Member[];
}

/** gapsOf is empty if the logs cover every nameservice. */
export function gapsOf(logs: Logs, range: TimeRange): readonly Gap[] {
  const nameNodes = logs.daemons.filter(({ kind }) => kind === 'namenode');
  const unlogged = logs.members.filter((member) => !nameNodes.some((daemon) => daemon.member === member));
  const groups = Map.groupBy(nameNodes, ({ member }) => member?.nameservice);
  const isFederated = [...groups.keys()].filter(Boolean).length > 1;
  const gaps = (isFederated ? [...groups.values()] : [nameNodes]).flatMap((own) => gapsOfService(own, logs, range));
  return [
    ...unlogged.map((member): Gap => ({ of: 'namenode', member })),
    // A NameNode that is known to be missing also accounts for these.
    ...gaps.filter(({ of }) => unlogged.length === 0 || !['peer', 'active', 'predecessor'].includes(of)),
  ];
}

function gapsOfService(nameNodes: readonly Daemon[], { entries, daemons }: Logs, range: TimeRange): readonly Gap[] {
  const { sinceMs = -Infinity, untilMs = Infinity } = range;
  const [first, second] = nameNodes;
  if (first !== undefined && second === undefined && hasHa(first)) return [{ of: 'peer', daemon: first }];
  const signs = entries.filter(
    (entry) => nameNodes.some((each) => each === entry.daemon) && (entry.at ?? 0) <= untilMs && showsOwnService(entry),
  );
  const beginsLate = ({ logs, offsetMs }: Daemon): boolean =>
    logs.every((log) => (log.first?.time ?? -Infinity) - offsetMs > sinceMs + SILENCE_MS);
  const late = Number.isFinite(sinceMs) ? nameNodes.filter(beginsLate) : [];
  const gaps = [
    ...late.map((daemon): Gap => ({ of: 'beginning', daemon })),
    ...firstEpochs(nameNodes.filter(hasHa), signs, range).map((epoch): Gap => ({ of: 'predecessor', epoch })),
  ];
  const endMs = Math.min(untilMs, endOf(daemons));
  if (!nameNodes.every(hasHa) || duringShutdowns(daemons)(endMs)) return gaps;
  const stateOf = ({ observations }: Daemon): Observation | undefined =>
    lastBefore(observations, untilMs + 1, ({ pattern }) => pattern.enters !== undefined);
  const actives = nameNodes.filter((daemon) => isActive(daemon, stateOf(daemon), signs));
  if (actives.length === 0) return [...gaps, { of: 'active' }];
  for (const daemon of actives)
    if ((stateOf(daemon)?.pattern.enters ?? 'active') !== 'active') gaps.push({ of: 'promotion', daemon });

  const withoutZkfc = nameNodes.filter(
    ({ member }) => !daemons.some((daemon) => daemon.kind === 'zkfc' && daemon.member === member),
  );
  const lacksLeader = !daemons.some((daemon) => daemon.kind === 'zookeeper' && mayLead(daemon, endMs));
  return gaps.concat(
    actives.flatMap((active): Gap | [] => {
      const silenceMs = endMs - endOf([active]);
      const isUnwatched =
        Number.isFinite(silenceMs) && silenceMs > NOTICE_MS && (withoutZkfc.length > 0 || lacksLeader);
      return isUnwatched ? { of: 'witnesses', active, silenceMs, withoutZkfc, lacksLeader } : [];
    }),
  );
}

/** Whether its last change of state was a promotion, or it has served since then. */
const isActive = (daemon: Daemon, state: Observation | undefined, signs: readonly Entry[]): boolean =>
  state?.pattern.enters === 'active' ||
  (state?.pattern.enters !== 'stopped' &&
    signs.some((sign) => sign.daemon === daemon && (state === undefined || (sign.at ?? 0) > state.at)));

/** The first promotion, if an earlier epoch existed and no log shows its writer. */
function firstEpochs(nameNodes: readonly Daemon[], signs: readonly Entry[], range: TimeRange): readonly Observation[] {
  const { sinceMs = -Infinity, untilMs = Infinity } = range;
  const [first] = nameNodes.flatMap((daemon) => messagesOf(daemon, 'epoch-started')).sort((a, b) => a.at - b.at);
  if (first === undefined || first.values.epoch === '1' || first.at < sinceMs || first.at > untilMs) return [];
  return signs.some(({ at = Infinity }) => at < first.at) ? [] : [first];
}

export function gapText(gap: Gap): string {
  switch (gap.of) {
    case 'namenode':
      return `The NameNode log of ${gap.member.displayName} is missing.`;
    case 'peer':
      return `Only ${gap.daemon.displayName} has a NameNode log here. Add the logs of the other NameNodes.`;
    case 'beginning':
      return `The log of ${gap.daemon.displayName} begins after the specified period does. Add its older files.`;
    case 'promotion':
      return `${gap.daemon.displayName} became active, but that part of its log is missing.`;
    case 'active':
      return "No NameNode's own log shows it active at the end. Either none was, or the active's log is missing.";
    case 'predecessor': {
      const { daemon, record } = gap.epoch;
      const promotion = `${daemon.displayName} became active (${record.file}:${record.line})`;
      return `${promotion}, but the log of the NameNode that was active before is missing or begins too late.`;
    }
    case 'witnesses': {
      const missing = [
        ...gap.withoutZkfc.map(({ displayName }) => `the ZKFC of ${displayName}`),
        ...(gap.lacksLeader ? ['the ZooKeeper leader'] : []),
      ];
      const silence = `${gap.active.displayName} logged nothing in the last ${durationText(gap.silenceMs)}`;
      const logs = `the ${missing.length > 1 ? 'logs' : 'log'} of ${listText(missing)}`;
      return `${silence}. Add ${logs}, to show that it was not lost.`;
    }
  }
}
