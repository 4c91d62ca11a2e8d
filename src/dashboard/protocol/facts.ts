/**
 * The protocol state that events reveal, for a live lab and for a recording alike. Folding is pure, and every
 * collection is bounded, so memory does not grow with the number of events.
 */
import type { StampedEvent, TimerName } from '../../base/events.js';
import { foldElections, type Election } from './election-facts.js';
import { foldJournal, NO_JOURNAL_FACTS, type JournalFacts } from './journal-facts.js';
import { foldZkfc, NO_ZKFC_FACTS, type ZkfcFacts } from './zkfc-facts.js';
import { foldZooKeeper, NO_ZOOKEEPER_FACTS, type ZooKeeperFacts } from './zookeeper-facts.js';

export interface RunningTimer {
  /** The role that is waiting. */
  readonly role: string;
  readonly timer: TimerName;
  readonly target: string;
  /** Wall clock. */
  readonly startedMs: number;
  /** 0 if there is no limit. */
  readonly timeoutMs: number;
  readonly key?: string;
  readonly method?: string;
  readonly call?: string;
}

export interface ProtocolFacts {
  readonly timers: readonly RunningTimer[];
  readonly zookeeper: ZooKeeperFacts;
  /** ZooKeeper's last leader election, and a later one that is undecided or in which a server only rejoined. */
  readonly elections: readonly Election[];
  readonly journal: JournalFacts;
  readonly zkfc: ZkfcFacts;
}

export function noFacts(): ProtocolFacts {
  return { timers: [], zookeeper: NO_ZOOKEEPER_FACTS, elections: [], journal: NO_JOURNAL_FACTS, zkfc: NO_ZKFC_FACTS };
}

/** `events` must be in time order, and later than those already folded. */
export function foldEvents(facts: ProtocolFacts, events: Iterable<StampedEvent>): ProtocolFacts {
  let { timers, zookeeper, elections, journal, zkfc } = facts;
  for (const event of events) {
    const ended = endedRole(event);
    timers = foldTimers(timers, event, ended);
    zookeeper = foldZooKeeper(zookeeper, event);
    elections = foldElections(elections, event, ended);
    journal = foldJournal(journal, event);
    zkfc = foldZkfc(zkfc, event, ended);
  }
  return { timers, zookeeper, elections, journal, zkfc };
}

/** The timers that have started and not ended, oldest first. */
export function runningTimers(facts: ProtocolFacts): readonly RunningTimer[] {
  return facts.timers;
}

/** The role whose process the event shows to be gone or replaced. */
function endedRole(event: StampedEvent): string | undefined {
  if (event.type === 'RoleStopped') return event.role;
  const isEnd = event.type === 'RoleKilled' || event.type === 'RoleGone' || event.type === 'RoleLaunched';
  return isEnd ? event.target : undefined;
}

function foldTimers(
  timers: readonly RunningTimer[],
  event: StampedEvent,
  ended: string | undefined,
): readonly RunningTimer[] {
  const gone = event.type === 'RoleStarted' ? event.role : ended;
  if (gone !== undefined) return timers.filter(({ role }) => role !== gone);
  if (event.type !== 'TimerStarted' && event.type !== 'TimerEnded') return timers;
  const others = timers.filter(({ role, timer }) => role !== event.role || timer !== event.timer);
  if (event.type === 'TimerEnded') return others;
  const { type: _type, wallMs, elapsedMs, ...timer } = event;
  return [...others, { ...timer, startedMs: wallMs - elapsedMs }];
}
