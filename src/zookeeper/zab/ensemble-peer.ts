/**
 * One server of an ensemble: it looks for a leader, leads or follows until that ends, and looks again. Election,
 * leading and learning are each their own; this joins them, and is the Consensus of the server half. Mirrors the main
 * loop of org.apache.zookeeper.server.quorum.QuorumPeer.
 */
import { assert, messageOf } from '../../base/errors.js';
import { zxidText } from '../../base/zxid.js';
import { sleep, type Host, type Timer } from '../../host/host.js';
import { startRelay, type Relay } from '../../host/relay.js';
import type { ReconfigRequest } from '../../wire/zookeeper/client/reconfig.js';
import { ErrorCode } from '../../wire/zookeeper/error-code.js';
import { PeerState } from '../../wire/zookeeper/election/notification.js';
import type { QuorumPeerConfig, QuorumServer } from '../../config/quorum-peer-config.js';
import type { Consensus, ReplicatedServer, Request } from '../contract.js';
import { Distribution } from '../latency.js';
import { FastLeaderElectionShell } from '../election/fast-leader-election-shell.js';
import type { Vote } from '../election/vote.js';
import { Electorate } from '../electorate.js';
import { listenAsPeer } from '../listen.js';
import type { Membership } from '../membership.js';
import { isReachedAlike } from '../peer-endpoints.js';
import type { MemberFiles } from '../storage/member-files.js';
import type { SnapshotSchedule } from '../storage/snapshot-schedule.js';
import type { Storage } from '../storage/storage.js';
import { LeaderShell } from './leader-shell.js';
import { LearnerShell } from './learner-shell.js';
import type { MembersEffect } from './members-effect.js';
import { PeerCounts, type AfterTheEnd, type PeerContext } from './peer-context.js';

const STATE_NAMES = { leader: 'leading', follower: 'following', observer: 'observing' } as const;

/** After fruitless attempts in a row: none for the first ones, then longer and longer. */
const FIRST_PAUSE_MS = 50;
const LONGEST_PAUSE_MS = 1000;
const LONGEST_LEADER_PAUSE_MS = 200;
const LEAST_PATIENCE_MS = 2000;
/** Between two attempts to open the election port. */
const PORT_PAUSE_MS = 1000;

export class EnsemblePeer implements Consensus {
  readonly sid: number;
  readonly isBusy = false;
  readonly #host: Host;
  readonly #config: QuorumPeerConfig;
  readonly #members: Electorate;
  readonly #memberFiles: MemberFiles | undefined;
  #own: QuorumServer;
  readonly #storage: Storage;
  readonly #election: FastLeaderElectionShell;
  #server: ReplicatedServer | undefined;
  #snapshots: SnapshotSchedule | undefined;
  #mode: 'looking' | 'read-only' | 'leader' | 'follower' | 'observer' = 'looking';
  #epoch: bigint;
  #leaderSid: number | undefined;
  #leading: LeaderShell | undefined;
  #learning: LearnerShell | undefined;
  #observers: Promise<Relay | undefined> | undefined;
  #pause: Timer | undefined;
  /** Until we serve reads without an ensemble. */
  #patience: Timer | undefined;
  #fruitless = 0;
  readonly #elections = new Distribution();
  readonly #syncs = { follower: new Distribution(), observer: new Distribution() };
  readonly #absences = { all: new Distribution(), leader: new Distribution() };
  readonly #counts = new PeerCounts();
  #lookingSinceMs = 0;
  /** Undefined while we serve. */
  #awaySinceMs: number | undefined;
  #electedMs = 0;
  #servingSinceMs = 0;
  #then: AfterTheEnd = {};
  #stopped = false;

  constructor(
    host: Host,
    config: QuorumPeerConfig,
    storage: Storage,
    members: { readonly files: MemberFiles | undefined; readonly active: Membership; readonly next?: Membership },
  ) {
    this.#host = host;
    this.#config = config;
    this.#storage = storage;
    this.sid = config.sid;
    this.#epoch = 0n;
    this.#members = new Electorate(members.active, members.next);
    this.#memberFiles = members.files;
    this.#own = members.active.server(this.sid)!;
    this.#election = new FastLeaderElectionShell(host, config, this.#members, {
      elected: (vote, state) => this.#elected(vote, state),
      voterLooks: (sid) => this.#leading?.voterLooks(sid),
      adopted: (adopted) => this.#changeMembers({ type: 'activate', members: adopted }),
      own: () => this.#own,
    });
  }

  /**
   * Opens the election port; rejects LabError ADDRESS_IN_USE, ADDRESS_NOT_AVAILABLE. It is tried more than once: our
   * name may not be known yet where a machine has just begun, and who was here before us may still be ending.
   */
  async open(): Promise<void> {
    for (let tries = 1; ; tries++) {
      try {
        await this.#openPorts();
        return;
      } catch (error) {
        if (tries === this.#config.electionPortTries || this.#stopped) throw error;
        this.#host.log.warn(`${messageOf(error)}; retrying in ${PORT_PAUSE_MS} ms`);
        await sleep(this.#host.clock, PORT_PAUSE_MS);
      }
    }
  }

  /** The quorum port is only tried: a leader opens it. */
  async #openPorts(): Promise<void> {
    const { quorumListenOnAllIPs } = this.#config;
    const close = await listenAsPeer(this.#host, this.#own, 'quorumPort', quorumListenOnAllIPs, (stream) => {
      stream.destroy();
      return { onData: () => {}, onClose: () => {} };
    });
    await close();
    await this.#election.start();
  }

  /** History is loaded: begins to look for a leader. */
  start(server: ReplicatedServer, snapshots: SnapshotSchedule): void {
    this.#server = server;
    this.#snapshots = snapshots;
    this.#epoch = this.#storage.currentEpoch;
    server.members.set(this.#members.active);
    const logged = this.#config.reconfigEnabled ? server.members.logged : undefined;
    if (logged !== undefined && logged.version > (this.#members.next ?? this.#members.active).version)
      this.#members.propose(logged);
    this.#election.membersChanged();
    if (this.#config.reconfigEnabled) this.#tellMembers();
    this.#look();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    this.#pause?.cancel();
    this.#patience?.cancel();
    this.#learning?.stop();
    await Promise.all([this.#leaveObservers(), this.#leading?.stop(), this.#election.stop()]);
  }

  /** Leaves the ensemble for good. The server keeps its client port and reports that it is not serving. */
  withdraw(reason: string): Promise<void> {
    this.#reportEnd(reason);
    this.#mode = 'looking';
    this.#leaderSid = undefined;
    const stopped = this.stop();
    this.#leading = undefined;
    this.#learning = undefined;
    this.#server!.setServing('looking');
    return stopped;
  }

  get mode(): Consensus['mode'] {
    return this.#mode;
  }

  get epoch(): bigint {
    return this.#epoch;
  }

  submit(request: Request): void {
    if (this.#leading !== undefined) this.#leading.submit(request);
    else this.#learning?.submit(request);
  }

  reconfigured(request: ReconfigRequest, version: bigint): Membership | ErrorCode {
    return this.#leading?.machine.reconfigured(request, version, this.#config) ?? ErrorCode.UNIMPLEMENTED;
  }

  revalidate(sessionId: bigint, timeoutMs: number): void {
    this.#learning?.revalidate(sessionId, timeoutMs);
  }

  status(): ReturnType<Consensus['status']> {
    const { history, currentEpoch, acceptedEpoch, effort } = this.#storage;
    const leading = this.#leading?.machine.status();
    return {
      leader: this.#leaderSid,
      followers: leading?.followers ?? 0,
      syncedFollowers: leading?.syncedFollowers ?? 0,
      observers: this.#leading?.observers() ?? [],
      pendingSyncs: leading?.pendingSyncs ?? this.#learning?.machine.pendingSyncs ?? 0,
      lastLoggedZxid: history.lastZxid,
      lastCommittedZxid: history.lastCommitted,
      currentEpoch,
      acceptedEpoch,
      ...effort,
      times: {
        ...effort.times,
        election_time: this.#elections,
        follower_sync_time: this.#syncs.follower,
        observer_sync_time: this.#syncs.observer,
        unavailable_time: this.#absences.all,
        leader_unavailable_time: this.#absences.leader,
      },
      counts: { ...this.#counts },
      leadingSinceMs: this.#mode === 'leader' ? this.#servingSinceMs : undefined,
    };
  }

  // --- looking

  /** `delayMs`: until others are asked. */
  #look(delayMs = 0): void {
    this.#mode = 'looking';
    this.#host.log.info('LOOKING');
    this.#lookingSinceMs = this.#host.clock.nowMs();
    this.#awaySinceMs ??= this.#lookingSinceMs;
    this.#counts.looking_count++;
    this.#leaderSid = undefined;
    this.#election.leave();
    this.#server!.setServing('looking');
    // The vote tells of our history, which must not be less after a crash.
    this.#storage.whenDurable(() => {
      if (this.#stopped) return;
      const open = (): void => this.#after(delayMs, () => this.#openRound());
      if (this.#server!.lastProcessedZxid === this.#storage.history.lastCommitted) open();
      // A snapshot that could not be read has left nothing in memory.
      else this.#storage.reload(this.#server!).then(open, (error: unknown) => this.#host.exit(1, String(error)));
    });
  }

  #openRound(): void {
    if (this.#stopped) return;
    if (this.#config.readOnlyEnabled) this.#waitForEnsemble();
    const { electionZxid, currentEpoch } = this.#storage;
    this.#host.log.info(`New election. My id = ${this.sid}, proposed zxid=${zxidText(electionZxid)}`);
    const { successor } = this.#then;
    if (successor === undefined || this.#members.server(successor) === undefined)
      this.#election.look(electionZxid, currentEpoch);
    else this.#election.appointed(successor, electionZxid, currentEpoch);
  }

  /** After a while there may be none: then we serve reads to clients that put up with it. */
  #waitForEnsemble(): void {
    this.#patience = this.#host.clock.after(Math.max(LEAST_PATIENCE_MS, this.#config.tickTimeMs), () => {
      this.#mode = 'read-only';
      // As Apache's: there are scripts that wait for this line.
      this.#host.log.info('Read-only server started');
      this.#server!.setServing('read-only');
    });
  }

  #elected(vote: Vote, state: PeerState): void {
    this.#patience?.cancel();
    this.#electedMs = this.#host.clock.nowMs();
    this.#elections.add(this.#electedMs - this.#lookingSinceMs);
    this.#mode = 'looking';
    this.#server!.setServing('looking');
    assert(this.#leading === undefined && this.#learning === undefined, 'elected while leading or following');
    this.#host.emit({ type: 'LeaderElected', leader: vote.leader, round: vote.round, zxid: vote.zxid });
    const tookMs = Math.round(this.#electedMs - this.#lookingSinceMs);
    this.#host.log.info(
      `${Object.keys(PeerState)[state]} - LEADER ELECTION TOOK - ${tookMs} MS: server ${vote.leader} leads, in round ` +
        `${vote.round}`,
    );
    this.#leaderSid = vote.leader;
    const context = this.#context();
    const begin = (): void => {
      if (state === PeerState.LEADING) {
        this.#leading = new LeaderShell(context);
        this.#leading.start();
      } else {
        this.#learning = new LearnerShell(context, this.#members.server(vote.leader)!, {
          observer: state === PeerState.OBSERVING,
          wantSnapshot: this.#then.wantSnapshot === true,
        });
        this.#then = {};
        this.#learning.start();
      }
    };
    // Where leading or following fails again and again, there is no haste. A leader must not be late for those who
    // knock.
    const longestMs = state === PeerState.LEADING ? LONGEST_LEADER_PAUSE_MS : LONGEST_PAUSE_MS;
    const pauseMs = this.#fruitless < 2 ? 0 : Math.min(FIRST_PAUSE_MS * 2 ** (this.#fruitless - 2), longestMs);
    this.#after(pauseMs + (state === PeerState.OBSERVING ? this.#observerDelayMs('reconnectDelayMs') : 0), begin);
  }

  #after(delayMs: number, go: () => void): void {
    if (delayMs <= 0) go();
    else if (!this.#stopped) this.#pause = this.#host.clock.after(delayMs, go);
  }

  /** So that observers do not all come at once. */
  #observerDelayMs(which: 'reconnectDelayMs' | 'electionDelayMs'): number {
    const longestMs = this.#config.observerThrottle[which];
    return longestMs <= 0 ? 0 : this.#host.random.below(longestMs);
  }

  // --- leading and following

  #context(): PeerContext {
    return {
      host: this.#host,
      config: this.#config,
      members: this.#members,
      own: this.#own,
      storage: this.#storage,
      server: this.#server!,
      counts: this.#counts,
      serving: (mode, epoch) => {
        this.#host.log.info(`Peer state changed: ${STATE_NAMES[mode]} - broadcast`);
        this.#mode = mode;
        this.#epoch = epoch;
        this.#servingSinceMs = this.#host.clock.nowMs();
        this.#back(mode === 'leader');
        if (mode !== 'leader') this.#syncs[mode].add(this.#servingSinceMs - this.#electedMs);
        this.#fruitless = 0;
        this.#election.established(epoch);
        this.#server!.setServing(mode);
        this.#snapshots!.agreed();
        if (mode === 'follower' && this.#config.observerMasterPort > 0) this.#takeObservers();
      },
      ended: (reason, then = {}) => this.#ended(reason, then),
      changeMembers: (effect) => this.#changeMembers(effect),
      applied: () => this.#snapshots!.applied(),
    };
  }

  #back(leads: boolean): void {
    if (this.#awaySinceMs === undefined) return;
    const awayMs = this.#servingSinceMs - this.#awaySinceMs;
    this.#awaySinceMs = undefined;
    this.#absences.all.add(awayMs);
    if (leads) this.#absences.leader.add(awayMs);
  }

  /** On the disk before anything that is logged, and so acknowledged, after it. */
  #changeMembers({ type, members }: MembersEffect): void {
    const files = this.#memberFiles;
    if (type === 'propose') {
      this.#members.propose(members);
      if (files !== undefined && this.#members.next !== undefined) this.#storage.after(() => files.propose(members));
    } else if (this.#members.activate(members)) {
      if (files !== undefined) this.#storage.after(() => files.activate(members));
      this.#server!.members.set(members);
      this.#tellMembers();
      this.#moved(members.server(this.sid));
    }
    this.#election.membersChanged();
  }

  #tellMembers(): void {
    const { version, voters, voting } = this.#members.active;
    this.#host.emit({
      type: 'EnsembleChanged',
      zxid: version,
      voters,
      ...(voting.groups && { groups: voting.groups }),
    });
  }

  /** We may have another address now. */
  #moved(own: QuorumServer | undefined): void {
    const before = this.#own;
    if (own === undefined) return;
    this.#own = own;
    if (!isReachedAlike(own, before, 'electionPort'))
      this.#election.move().catch((error: unknown) => this.#host.exit(1, String(error)));
    const { client } = own;
    if (client !== undefined && client.port !== (before.client ?? this.#config.client)?.port)
      // Others still need it: who is connected stays, and another change may name a port that is free.
      this.#server!.listen(client).catch((error: unknown) =>
        this.#host.log.error(`cannot accept new clients: ${messageOf(error)}`),
      );
  }

  /** An observer that knows followers alone is carried to the leader: to both it is as if it had come by itself. */
  #takeObservers(): void {
    const { net, log } = this.#host;
    const { observerMasterPort: port, quorumListenOnAllIPs } = this.#config;
    const leader = this.#members.server(this.#leaderSid!)!;
    const listen = { host: quorumListenOnAllIPs ? '0.0.0.0' : this.#own.host, port };
    const relay = startRelay(net, net, [{ listen, to: { host: leader.host, port: leader.quorumPort } }]);
    this.#observers = relay.catch((error: unknown) => {
      log.warn(`cannot accept observers: ${messageOf(error)}`);
      return undefined;
    });
  }

  async #leaveObservers(): Promise<void> {
    const relay = this.#observers;
    this.#observers = undefined;
    await (await relay)?.close();
  }

  #ended(reason: string, then: AfterTheEnd): void {
    void this.#leaveObservers();
    if (this.#stopped) return;
    this.#reportEnd(reason);
    this.#leading = undefined;
    this.#learning = undefined;
    this.#then = then;
    this.#fruitless++;
    this.#look(this.#members.isVoter(this.sid) ? 0 : this.#observerDelayMs('electionDelayMs'));
  }

  #reportEnd(reason: string): void {
    const leader = this.#leaderSid;
    const led = this.#leading !== undefined;
    if (led) this.#host.emit({ type: 'LeadershipEnded', reason });
    else if (leader !== undefined) this.#host.emit({ type: 'FollowingEnded', leader, reason });
    this.#host.log.warn(
      `${led ? 'Shutdown called. For the reason' : 'Exception when following the leader'}: ${reason}`,
    );
  }
}
