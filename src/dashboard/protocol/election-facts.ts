/** ZooKeeper's leader elections, vote by vote, from events. */
import type { StampedEvent } from '../../base/events.js';
import { withLast } from './collections.js';

const MAX_BALLOTS = 40;
const MAX_VOTES = 16;

export interface Vote {
  readonly leader: number;
  readonly zxid: bigint;
  readonly epoch: bigint;
  readonly wallMs: number;
}

/** One server's votes in one round. */
export interface Ballot {
  readonly role: string;
  readonly round: bigint;
  /** Empty in recordings that have no VoteChanged events. */
  readonly votes: readonly Vote[];
  /** The server id that it settled on. */
  readonly elected?: number;
  /** It has settled, moved on to another round, or stopped. */
  readonly over: boolean;
}

export interface Election {
  readonly startedMs: number;
  readonly ballots: readonly Ballot[];
  /** 'joined': servers only found the leader that the others already had. Absent while it is undecided. */
  readonly outcome?: {
    readonly kind: 'established' | 'joined';
    /** The new leader, or the server that joined. */
    readonly role: string;
    readonly epoch: bigint;
    readonly wallMs: number;
  };
}

type Elections = readonly Election[];

/** `ended` is the role whose process the event ends. */
export function foldElections(elections: Elections, event: StampedEvent, ended: string | undefined): Elections {
  const { role, wallMs } = event;
  switch (event.type) {
    case 'LookingStarted':
      return withBallot(elections, { role, round: event.round, votes: [], over: false }, wallMs);
    case 'VoteChanged': {
      const { round, leader, zxid, epoch } = event;
      const vote = { leader, zxid, epoch, wallMs };
      if (!elections.some(({ ballots }) => ballots.some((ballot) => isOpen(ballot, role) && ballot.round === round)))
        return withBallot(elections, { role, round, votes: [vote], over: false }, wallMs);
      return withOpenBallot(elections, role, ({ votes }) => ({ votes: withLast(votes, vote, MAX_VOTES) }));
    }
    case 'LeaderElected':
      return withOpenBallot(elections, role, () => ({ elected: event.leader, over: true }));
    case 'LeaderEstablished':
    case 'FollowingEstablished': {
      const last = elections.at(-1);
      if (last === undefined) return elections;
      const kind = event.type === 'LeaderEstablished' ? 'established' : 'joined';
      const decided: Election = { ...last, outcome: { kind, role, epoch: event.epoch, wallMs } };
      // A follower's event can be stamped just before its leader's, and then looks like a join.
      if (kind === 'established') return last.outcome?.kind === 'established' ? elections : [decided];
      const isJoin = last.outcome === undefined && last.ballots.every(({ over }) => over);
      return isJoin ? [...elections.slice(0, -1), decided] : elections;
    }
    default:
      return ended === undefined ? elections : withOpenBallot(elections, ended, () => ({ over: true }));
  }
}

const isOpen = (ballot: Ballot, role: string): boolean => ballot.role === role && !ballot.over;

function withOpenBallot(elections: Elections, role: string, change: (ballot: Ballot) => Partial<Ballot>): Elections {
  return elections.map((election) => ({
    ...election,
    ballots: election.ballots.map((ballot) => (isOpen(ballot, role) ? { ...ballot, ...change(ballot) } : ballot)),
  }));
}

/** Adds the ballot to the undecided election, or starts a new election with it. */
function withBallot(before: Elections, ballot: Ballot, wallMs: number): Elections {
  const elections = withOpenBallot(before, ballot.role, () => ({ over: true }));
  const undecided = elections.find(({ outcome }) => outcome === undefined) ?? { startedMs: wallMs, ballots: [] };
  const established = elections.filter(({ outcome }) => outcome?.kind === 'established');
  return [...established, { ...undecided, ballots: withLast(undecided.ballots, ballot, MAX_BALLOTS) }];
}
