/**
 * The I/O around FastLeaderElection (fast-leader-election.ts): its connections and its timers. Who is elected, it tells
 * ensemble-peer.ts. Mirrors the Messenger of org.apache.zookeeper.server.quorum.FastLeaderElection.
 */
import { Driver } from '../../base/machine.js';
import type { Carried } from '../../base/machine.js';
import type { QuorumPeerConfig, QuorumServer } from '../../config/quorum-peer-config.js';
import type { Host } from '../../host/host.js';
import { PeerState, type Notification } from '../../wire/zookeeper/election/notification.js';
import type { Electorate } from '../electorate.js';
import type { Membership } from '../membership.js';
import { ElectionConnections } from './connections.js';
import { FastLeaderElection } from './fast-leader-election.js';
import type { ElectionEffect, ElectionInput } from './fast-leader-election.js';
import type { Vote } from './vote.js';

export interface ElectionOwner {
  elected(vote: Vote, state: PeerState): void;
  /** One of those who elected the leader looks for one again. */
  voterLooks(sid: number): void;
  /** Others know of a later ensemble. */
  adopted(members: Membership): void;
  /** Our own line, whether or not we are in the ensemble. */
  own(): QuorumServer;
}

export class FastLeaderElectionShell {
  readonly #host: Host;
  readonly #connections: ElectionConnections;
  readonly #driver: Driver<ElectionInput, ElectionEffect>;
  readonly #members: Electorate;
  readonly #owner: ElectionOwner;
  /** Who elected the leader; nobody while we look for one. */
  #supporters: readonly number[] = [];
  /** The vote that was last emitted as an event. */
  #reportedVote = '';

  constructor(host: Host, config: QuorumPeerConfig, members: Electorate, owner: ElectionOwner) {
    this.#host = host;
    this.#members = members;
    this.#owner = owner;
    const { reconfigEnabled, minNotificationIntervalMs, maxNotificationIntervalMs } = config;
    const machine = new FastLeaderElection(config.sid, members.active, {
      reconfigEnabled,
      minNotificationIntervalMs,
      maxNotificationIntervalMs,
    });
    this.#driver = new Driver(machine, {
      clock: host.clock,
      carryOut: (effect) => this.#carryOut(effect),
    });
    this.#connections = new ElectionConnections(
      host,
      {
        sid: config.sid,
        members,
        own: () => owner.own(),
        listenOnAllIPs: config.quorumListenOnAllIPs,
        timeouts: {
          connectMs: config.cnxTimeoutMs,
          reachabilityMs: config.reachabilityTimeoutMs,
          handshakeMs: config.quorumCnxnTimeoutMs || config.syncLimit * config.tickTimeMs,
        },
      },
      (from, notification) => {
        host.log.info(notificationText(machine.state, from, notification));
        this.#driver.feed({ type: 'notification', from, notification });
        if (notification.state === PeerState.LOOKING && this.#supporters.includes(from)) owner.voterLooks(from);
      },
    );
  }

  /** Opens the election port. Rejects LabError ADDRESS_IN_USE, ADDRESS_NOT_AVAILABLE. */
  start(): Promise<void> {
    return this.#connections.start();
  }

  /** Our own line has changed. Rejects as `start` does. */
  move(): Promise<void> {
    return this.#connections.move();
  }

  /** Resolves when the port is free again. */
  async stop(): Promise<void> {
    this.#driver.stop();
    await this.#connections.stop();
  }

  look(lastZxid: bigint, currentEpoch: bigint): void {
    this.#connections.setLooking(true);
    this.#driver.feed({ type: 'look', lastZxid, currentEpoch });
  }

  appointed(leader: number, lastZxid: bigint, currentEpoch: bigint): void {
    this.#driver.feed({ type: 'appointed', leader, lastZxid, currentEpoch });
  }

  leave(): void {
    this.#driver.feed({ type: 'leave' });
  }

  established(epoch: bigint): void {
    this.#driver.feed({ type: 'established', epoch });
  }

  /** Who is in the ensemble has changed, or is about to. */
  membersChanged(): void {
    const { active, next } = this.#members;
    this.#driver.feed({ type: 'members', active, next });
  }

  #reportVote({ round, leader, zxid, peerEpoch: epoch }: Notification): void {
    const vote = `${round} ${leader} ${zxid} ${epoch}`;
    if (vote === this.#reportedVote) return;
    this.#reportedVote = vote;
    this.#host.emit({ type: 'VoteChanged', round, leader, zxid, epoch });
  }

  #carryOut(effect: Carried<ElectionEffect>): void {
    switch (effect.type) {
      case 'looking':
        this.#supporters = [];
        this.#host.emit({ type: 'LookingStarted', round: effect.round });
        return;
      case 'send': {
        const { state, leader, round } = effect.notification;
        if (state === PeerState.LOOKING && leader >= 0) {
          this.#host.trace?.({ type: 'VoteTold', round });
          this.#reportVote(effect.notification);
        }
        this.#connections.send(effect.to, effect.notification);
        return;
      }
      case 'connectAll':
        this.#host.log.info(`Notification time out: ${effect.intervalMs} ms`);
        this.#connections.connectAll();
        return;
      case 'adopt':
        this.#owner.adopted(effect.members);
        return;
      case 'elected': {
        const { vote, state, supporters } = effect;
        this.#connections.setLooking(false);
        this.#supporters = supporters ?? [];
        if (supporters !== undefined) this.#host.trace?.({ type: 'VotesCounted', leader: vote.leader, supporters });
        this.#owner.elected(vote, state);
      }
    }
  }
}

/** As ZooKeeper's log has it: whoever looks into an election that does not end reads these lines. */
function notificationText(own: PeerState, from: number, n: Notification): string {
  const names = Object.keys(PeerState);
  const hex = (value: bigint): string => `0x${BigInt.asUintN(64, value).toString(16)}`;
  return (
    `Notification: my state:${names[own]}; n.sid:${from}, n.state:${names[n.state]}, n.leader:${BigInt(n.leader)}, ` +
    `n.round:${hex(n.round)}, n.peerEpoch:${hex(n.peerEpoch)}, n.zxid:${hex(n.zxid)}`
  );
}
