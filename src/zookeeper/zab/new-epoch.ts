/**
 * How a leader's epoch comes to be: it is one greater than any that a quorum has accepted; then a quorum says that it
 * has accepted this one; then a quorum acknowledges NEWLEADER. A part of Leader (leader.ts). Mirrors getEpochToPropose,
 * waitForEpochAck and waitForNewLeaderAck of org.apache.zookeeper.server.quorum.Leader.
 */
import { makeZxid } from '../../base/zxid.js';
import type { Electorate } from '../electorate.js';

/** No ensemble lives to see so many leaders, and as many epochs again are left behind it. */
const BELIEVED_EPOCHS = 1n << 30n;
/** Beyond those: so often a server may have been elected and not followed. */
const BELIEVED_LEAD = 1000n;

export class NewEpoch {
  readonly #sid: number;
  readonly #members: Electorate;
  #number = 0n;
  #chosen = false;
  readonly #connecting = new Set<number>();
  readonly #electing = new Set<number>();
  readonly #synchronized = new Set<number>();

  constructor(sid: number, members: Electorate) {
    this.#sid = sid;
    this.#members = members;
  }

  /** Greater than all accepted so far; it may still grow until it is chosen. */
  get number(): bigint {
    return this.#number;
  }

  get chosen(): boolean {
    return this.#chosen;
  }

  /** NEWLEADER's: the zxid with which the epoch begins. */
  get zxid(): bigint {
    return makeZxid(this.#number, 0);
  }

  /** Takes a server's accepted epoch into account. True: with it there is a quorum, and the epoch is chosen. */
  propose(sid: number, acceptedEpoch: bigint): boolean {
    if (this.#chosen) return false;
    if (acceptedEpoch >= this.#number) this.#number = acceptedEpoch + 1n;
    if (this.#members.isVoter(sid)) this.#connecting.add(sid);
    if (!this.#connecting.has(this.#sid) || !this.#members.isQuorum(this.#connecting)) return false;
    this.#chosen = true;
    this.#electing.add(this.#sid);
    return true;
  }

  /**
   * A voter has accepted a later epoch, as the leader of one that never came to be: it may not follow an earlier one,
   * now or ever. (Apache's server stays out until the next election: "Leaders epoch is less than accepted epoch".)
   */
  leavesOut(sid: number, acceptedEpoch: bigint): boolean {
    return this.#chosen && acceptedEpoch > this.#number && this.#members.isVoter(sid);
  }

  /**
   * Why nobody can have accepted this epoch. There are 2^31 of them: behind one packet that names the last, we could
   * never lead or follow again.
   */
  disbelief(sid: number, acceptedEpoch: bigint): string | undefined {
    if (acceptedEpoch <= BELIEVED_EPOCHS || acceptedEpoch <= this.#number + BELIEVED_LEAD) return undefined;
    return `server ${sid} claims epoch ${acceptedEpoch}, but ours is ${this.#number}: check its acceptedEpoch file`;
  }

  /** A voter has accepted the epoch. */
  acknowledge(sid: number): void {
    this.#electing.add(sid);
  }

  /** A quorum has accepted it. */
  get elected(): boolean {
    return this.#chosen && this.#members.isQuorum(this.#electing);
  }

  /** This voter's disk has our history and the epoch. */
  acknowledgeNewLeader(sid: number): void {
    this.#synchronized.add(sid);
  }

  /** Whose disks have it: a quorum, and we are among them; undefined before. */
  get supporters(): readonly number[] | undefined {
    if (!this.#synchronized.has(this.#sid) || !this.#members.isQuorum(this.#synchronized)) return undefined;
    return [...this.#synchronized].filter((sid) => this.#members.isVoter(sid)).sort((a, b) => a - b);
  }

  /** What it has waited for, `limitMs` long. */
  missing(limitMs: number): string {
    if (this.elected)
      return `no quorum acknowledged NEWLEADER within ${limitMs} ms, only ${[...this.#synchronized].join(', ')}`;
    return this.#chosen
      ? `no quorum acknowledged epoch ${this.#number} within ${limitMs} ms`
      : `no quorum of followers within ${limitMs} ms, only ${[...this.#connecting].join(', ')}`;
  }
}
