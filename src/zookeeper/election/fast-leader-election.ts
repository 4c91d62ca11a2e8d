/**
 * FastLeaderElection as a machine: notifications and time-outs in, effects out. It owns the votes and the round; the
 * connections are connections.ts's, the consequences of an election ensemble-peer.ts's. Mirrors
 * org.apache.zookeeper.server.quorum.FastLeaderElection.
 *
 * Calling order: `look` opens a round; then `notification` and `timer` as things happen. When an `elected` effect comes
 * out, the machine has left LOOKING and only answers those who look, with the vote it settled on, until `leave`; then
 * `look` again. Before the first `look`, and between `leave` and `look`, it has no vote to give (history may still be
 * on its way to the disk): what arrives waits.
 *
 * | while LOOKING, a notification from a voter that is | does |
 * |---|---|
 * | LOOKING, later round | we join its round, with the better of its vote and our own; tell all |
 * | LOOKING, earlier round | it is told our vote; no more, unless we have no candidate: then we join it |
 * | LOOKING, same round | a better vote becomes ours, and all are told; a quorum for ours starts the final wait |
 * | FOLLOWING or LEADING, same round | counts among this round's votes |
 * | FOLLOWING or LEADING, any round | a quorum with a leader who says it leads: we join that ensemble |
 * | OBSERVING | nothing |
 *
 * A server whose zxid is -1 has perhaps lost its history (`db.autocreate`): it only joins an ensemble that stands, and
 * nobody counts its vote.
 *
 * Where members come and go, a notification may tell of a later ensemble than ours: while LOOKING, it is ours from then
 * on, and a new round begins. Votes are counted in the ensemble in force and in the one that is to come.
 *
 * Two things are quicker than Apache's. When every voter has voted for the same server in this round, nobody is left
 * who could bring a better vote, and the final wait is left out. And the vote of a server that says it has another
 * leader by now counts no more: Apache's would go on to lead or follow in vain.
 */
import type { Machine, TimerEffect, TimerInput } from '../../base/machine.js';
import { PeerState, NOTIFICATION_VERSION } from '../../wire/zookeeper/election/notification.js';
import type { Notification } from '../../wire/zookeeper/election/notification.js';
import { hasCode } from '../../base/errors.js';
import { Electorate } from '../electorate.js';
import { Membership } from '../membership.js';
import { supporters, type Vote } from './vote.js';

/** What an observer votes for: nobody, with a history that loses against all. */
const NOBODY = Number(-(2n ** 63n));
const LOWEST = -(2n ** 63n);

/** After a quorum for our vote, silence this long ends the round. */
const FINALIZE_WAIT_MS = 200;

/** `resend`: nobody answered, the vote is told again. `settle`: no better vote has come; the round is over. */
export type ElectionTimer = 'resend' | 'settle';

export type ElectionInput =
  /** Begins a round of our own, with our history: the zxid last logged and the current epoch. */
  | { readonly type: 'look'; readonly lastZxid: bigint; readonly currentEpoch: bigint }
  | { readonly type: 'notification'; readonly from: number; readonly notification: Notification }
  /** The epoch was established: from now on those who look are told of it. */
  | { readonly type: 'established'; readonly epoch: bigint }
  /** A change of the ensemble has named the leader: nobody votes. */
  | { readonly type: 'appointed'; readonly leader: number; readonly lastZxid: bigint; readonly currentEpoch: bigint }
  /** Who is in the ensemble has changed, or is about to. */
  | { readonly type: 'members'; readonly active: Membership; readonly next: Membership | undefined }
  /** Leading or following is over; `look` comes as soon as our history is known. */
  | { readonly type: 'leave' }
  | TimerInput<ElectionTimer>;

export type ElectionEffect =
  | { readonly type: 'looking'; readonly round: bigint }
  | { readonly type: 'send'; readonly to: number; readonly notification: Notification }
  /** Others know of a later ensemble than we do. */
  | { readonly type: 'adopt'; readonly members: Membership }
  /** Make a connection to every server that has none: too few answer. `intervalMs`: until votes are told again. */
  | { readonly type: 'connectAll'; readonly intervalMs: number }
  /** `supporters`: who voted so in this round; undefined when an ensemble that stands was joined. */
  | {
      readonly type: 'elected';
      readonly vote: Vote;
      readonly state: PeerState;
      readonly supporters?: readonly number[];
    }
  | TimerEffect<ElectionTimer>;

interface Proposal {
  readonly leader: number;
  readonly zxid: bigint;
  readonly peerEpoch: bigint;
}

interface ElectionOptions {
  readonly next?: Membership;
  readonly reconfigEnabled?: boolean;
  /** Votes are told again when so long none has come: at first, and at most. */
  readonly minNotificationIntervalMs?: number;
  readonly maxNotificationIntervalMs?: number;
}

export class FastLeaderElection implements Machine<ElectionInput, ElectionEffect> {
  readonly #sid: number;
  #members: Electorate;
  readonly #reconfigEnabled: boolean;
  #state: PeerState = PeerState.LOOKING;
  /** The logical clock: once we have voted it never goes back, not even to join an ensemble of an earlier round. */
  #round = 0n;
  #proposed: Proposal;
  /** What we would vote for if we were alone: ourselves, with our history. */
  #initial: Proposal;
  /** Where we settled; while LOOKING, what we last voted for. */
  #current: Vote;
  #history = { lastZxid: 0n, currentEpoch: 0n };
  #votes = new Map<number, Vote>();
  /** Votes of those who follow or lead, from any round. */
  #outOfElection = new Map<number, Vote>();
  #finalizing = false;
  readonly #minIntervalMs: number;
  readonly #maxIntervalMs: number;
  #intervalMs: number;
  /** The latest from each server while we have no vote; undefined while we have one. */
  #early: Map<number, Notification> | undefined = new Map();

  constructor(sid: number, members: Membership, options: ElectionOptions = {}) {
    this.#sid = sid;
    this.#members = new Electorate(members, options.next);
    this.#reconfigEnabled = options.reconfigEnabled === true;
    this.#intervalMs = this.#minIntervalMs = options.minNotificationIntervalMs ?? 200;
    this.#maxIntervalMs = options.maxNotificationIntervalMs ?? 60_000;
    this.#initial = this.#proposed = { leader: NOBODY, zxid: LOWEST, peerEpoch: LOWEST };
    this.#current = this.#voteOf(this.#proposed);
  }

  get state(): PeerState {
    return this.#state;
  }

  get vote(): Vote {
    return this.#current;
  }

  step(input: ElectionInput): readonly ElectionEffect[] {
    const effects: ElectionEffect[] = [];
    switch (input.type) {
      case 'look':
        this.#look(input.lastZxid, input.currentEpoch, effects);
        break;
      case 'notification':
        this.#receive(input.from, input.notification, effects);
        break;
      case 'timer':
        if (input.timer === 'resend') this.#resend(effects);
        else this.#settled(effects);
        break;
      case 'appointed':
        this.#appointed(input.leader, input.lastZxid, input.currentEpoch, effects);
        break;
      case 'members':
        this.#members = new Electorate(input.active, input.next);
        break;
      case 'established':
        this.#current = { ...this.#current, peerEpoch: input.epoch };
        break;
      case 'leave':
        this.#state = PeerState.LOOKING;
        this.#early = new Map();
    }
    return effects;
  }

  #look(lastZxid: bigint, currentEpoch: bigint, effects: ElectionEffect[]): void {
    this.#state = PeerState.LOOKING;
    this.#history = { lastZxid, currentEpoch };
    this.#round += 1n;
    this.#initial = this.#members.active.isVoter(this.#sid)
      ? { leader: this.#sid, zxid: lastZxid, peerEpoch: currentEpoch }
      : { leader: NOBODY, zxid: LOWEST, peerEpoch: LOWEST };
    this.#votes.clear();
    this.#outOfElection.clear();
    if (this.#finalizing) effects.push({ type: 'clearTimer', timer: 'settle' });
    this.#finalizing = false;
    this.#intervalMs = this.#minIntervalMs;
    effects.push({ type: 'looking', round: this.#round }, this.#resendLater());
    const early = this.#early ?? new Map<number, Notification>();
    this.#early = undefined;
    this.#propose(this.#initial, effects);
    for (const [from, notification] of early) this.#receive(from, notification, effects);
  }

  #appointed(leader: number, zxid: bigint, peerEpoch: bigint, effects: ElectionEffect[]): void {
    const early = this.#early ?? new Map<number, Notification>();
    this.#early = undefined;
    this.#settle(this.#voteOf({ leader, zxid, peerEpoch }), effects);
    for (const [from, notification] of early) this.#receive(from, notification, effects);
  }

  /** A later ensemble than ours, which others have agreed on. */
  #adopt(text: string, effects: ElectionEffect[]): void {
    const version = /(?:^|\n)version=([0-9a-f]+)$/.exec(text)?.[1];
    if (version === undefined || BigInt(`0x${version}`) <= this.#members.active.version) return;
    let members: Membership;
    try {
      members = Membership.parse(text, 'notification');
    } catch (error) {
      if (!hasCode(error, 'BAD_CONFIG')) throw error;
      return;
    }
    this.#members.activate(members);
    effects.push({ type: 'adopt', members });
    this.#look(this.#history.lastZxid, this.#history.currentEpoch, effects);
  }

  #receive(from: number, n: Notification, effects: ElectionEffect[]): void {
    if (this.#early === undefined && this.#state === PeerState.LOOKING && this.#reconfigEnabled)
      this.#adopt(n.config, effects);
    if (this.#early !== undefined) {
      this.#early.set(from, n);
    } else if (!this.#members.isVoter(from)) {
      // Observers, and whoever is not one of us, are answered at once and never counted. One that has its leader only
      // answers us: the two would go on without end.
      if (n.state !== PeerState.LOOKING) return;
      effects.push(this.#answer(from, this.#state === PeerState.LOOKING ? this.#round : this.#current.round));
    } else if (this.#state !== PeerState.LOOKING) {
      if (n.state === PeerState.LOOKING) effects.push(this.#answer(from, this.#current.round));
    } else {
      if (n.state === PeerState.LOOKING && n.round < this.#round) effects.push(this.#answer(from, this.#round));
      this.#consider(from, n, effects);
    }
  }

  #resend(effects: ElectionEffect[]): void {
    if (this.#state !== PeerState.LOOKING || this.#early !== undefined) return;
    this.#intervalMs = Math.min(this.#intervalMs * 2, this.#maxIntervalMs);
    effects.push({ type: 'connectAll', intervalMs: this.#intervalMs });
    this.#tellAll(effects);
    effects.push(this.#resendLater());
  }

  #resendLater(): ElectionEffect {
    return { type: 'setTimer', timer: 'resend', delayMs: this.#intervalMs };
  }

  /** Nobody has brought a better vote. */
  #settled(effects: ElectionEffect[]): void {
    if (this.#state !== PeerState.LOOKING || this.#early !== undefined) return;
    const ours = this.#voteOf(this.#proposed);
    this.#settle(ours, effects, supporters(this.#votes, ours));
  }

  #consider(from: number, n: Notification, effects: ElectionEffect[]): void {
    if (!this.#members.isVoter(n.leader)) return;
    if (n.state === PeerState.LOOKING) this.#considerLooking(from, n, effects);
    else if (n.state !== PeerState.OBSERVING) this.#considerSettled(from, n, effects);
  }

  /** We may have lost our history: only an ensemble that stands can tell us. */
  get #hasNoSay(): boolean {
    return this.#history.lastZxid === -1n;
  }

  #considerLooking(from: number, n: Notification, effects: ElectionEffect[]): void {
    if (this.#hasNoSay || n.zxid === -1n) return;
    // Nobody joins the round of a server that has no candidate, so such a server joins any.
    if (n.round < this.#round && this.#proposed.leader !== NOBODY) return;
    const theirs = { leader: n.leader, zxid: n.zxid, peerEpoch: n.peerEpoch };
    if (n.round !== this.#round) {
      this.#round = n.round;
      this.#votes.clear();
      this.#votes.set(from, this.#heard(n));
      this.#propose(this.#better(theirs, this.#initial) ? theirs : this.#initial, effects);
      return;
    }
    this.#votes.set(from, this.#heard(n));
    if (this.#better(theirs, this.#proposed)) this.#propose(theirs, effects);
    else this.#checkQuorum(effects);
  }

  #considerSettled(from: number, n: Notification, effects: ElectionEffect[]): void {
    const vote = this.#heard(n);
    if (n.round === this.#round) {
      this.#votes.set(from, vote);
      if (this.#joinable(this.#votes, vote)) {
        this.#settle(vote, effects);
        return;
      }
    }
    this.#outOfElection.set(from, vote);
    if (this.#joinable(this.#outOfElection, vote)) {
      if (n.round > this.#round) this.#round = n.round;
      this.#settle(vote, effects);
    } else if (vote.leader !== this.#proposed.leader) this.#takeBack(from, n.round, effects);
  }

  /** It has another leader by now: a quorum that needs its vote is none. */
  #takeBack(from: number, round: bigint, effects: ElectionEffect[]): void {
    if (round !== this.#round) this.#votes.delete(from);
    if (!this.#members.isQuorum(supporters(this.#votes, this.#voteOf(this.#proposed)))) this.#reopen(effects);
  }

  /** The final wait, if there is one, is called off. */
  #reopen(effects: ElectionEffect[]): void {
    if (!this.#finalizing) return;
    this.#finalizing = false;
    effects.push({ type: 'clearTimer', timer: 'settle' }, this.#resendLater());
  }

  /** A quorum says so, and the leader itself says that it leads (or it is us, in this very round). */
  #joinable(votes: ReadonlyMap<number, Vote>, vote: Vote): boolean {
    // The ensemble stands: a change that is under way may need us to be agreed on.
    if (!this.#members.active.isQuorum(supporters(votes, vote))) return false;
    return vote.leader === this.#sid ? vote.round === this.#round : votes.get(vote.leader)?.state === PeerState.LEADING;
  }

  /** The order of votes: epoch, then history, then sid. Nobody goes over to a server without votes of its own. */
  #better(a: Proposal, b: Proposal): boolean {
    if (this.#members.active.votesOf(a.leader) === 0) return false;
    if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
    if (a.zxid !== b.zxid) return a.zxid > b.zxid;
    return a.leader > b.leader;
  }

  /** Makes this our vote, counts it, and tells all. */
  #propose(proposal: Proposal, effects: ElectionEffect[]): void {
    this.#proposed = proposal;
    this.#current = this.#voteOf(proposal);
    if (this.#members.isVoter(this.#sid)) this.#votes.set(this.#sid, this.#current);
    this.#reopen(effects);
    this.#tellAll(effects);
    this.#checkQuorum(effects);
  }

  #checkQuorum(effects: ElectionEffect[]): void {
    if (this.#proposed.leader === NOBODY || this.#hasNoSay) return;
    const ours = this.#voteOf(this.#proposed);
    const agreed = supporters(this.#votes, ours);
    if (!this.#members.isQuorum(agreed)) return;
    if (agreed.length === this.#members.voters.length) {
      this.#settle(ours, effects, agreed);
    } else if (!this.#finalizing) {
      this.#finalizing = true;
      effects.push(
        { type: 'clearTimer', timer: 'resend' },
        { type: 'setTimer', timer: 'settle', delayMs: FINALIZE_WAIT_MS },
      );
    }
  }

  #settle(vote: Vote, effects: ElectionEffect[], supporters?: readonly number[]): void {
    this.#state =
      vote.leader === this.#sid
        ? PeerState.LEADING
        : this.#members.active.server(this.#sid)?.type === 'observer'
          ? PeerState.OBSERVING
          : PeerState.FOLLOWING;
    this.#current = {
      leader: vote.leader,
      zxid: vote.zxid,
      round: vote.round,
      peerEpoch: vote.peerEpoch,
      state: this.#state,
      version: NOTIFICATION_VERSION,
    };
    const timer = this.#finalizing ? 'settle' : 'resend';
    this.#finalizing = false;
    this.#votes.clear();
    this.#outOfElection.clear();
    effects.push(
      { type: 'clearTimer', timer },
      { type: 'elected', vote: this.#current, state: this.#state, ...(supporters === undefined ? {} : { supporters }) },
    );
  }

  #tellAll(effects: ElectionEffect[]): void {
    for (const sid of this.#members.voters) {
      if (sid !== this.#sid)
        effects.push({
          type: 'send',
          to: sid,
          notification: this.#notification(this.#voteOf(this.#proposed), this.#round),
        });
    }
  }

  #answer(to: number, round: bigint): ElectionEffect {
    return { type: 'send', to, notification: this.#notification(this.#current, round) };
  }

  #notification(vote: Vote, round: bigint): Notification {
    return {
      state: this.#state,
      leader: vote.leader,
      zxid: vote.zxid,
      round,
      peerEpoch: vote.peerEpoch,
      version: NOTIFICATION_VERSION,
      config: this.#members.active.text,
    };
  }

  #voteOf(proposal: Proposal): Vote {
    return { ...proposal, round: this.#round, state: PeerState.LOOKING, version: NOTIFICATION_VERSION };
  }

  #heard({ leader, zxid, round, peerEpoch, state, version }: Notification): Vote {
    return { leader, zxid, round, peerEpoch, state, version };
  }
}
