/**
 * How a learner comes to its leader: FOLLOWERINFO (OBSERVERINFO) out, LEADERINFO in, the epoch to the disk, ACKEPOCH
 * out. A part of Learner (learner.ts). Mirrors registerWithLeader of org.apache.zookeeper.server.quorum.Learner.
 */
import { epochOf, makeZxid } from '../../base/zxid.js';
import {
  decodeLeaderInfo,
  encodeAckEpoch,
  encodeLearnerInfo,
  ZAB_PROTOCOL_VERSION,
} from '../../wire/zookeeper/quorum/payloads.js';
import { packet } from '../../wire/zookeeper/quorum/packet.js';
import type { QuorumPacket } from '../../wire/zookeeper/quorum/packet.js';
import { packetTypeName, PacketType } from '../../wire/zookeeper/quorum/packet-type.js';
import type { LearnerConfig, LearnerEffect } from './learner-io.js';

/**
 * What we say our last zxid is when our log begins after the point the leader wants us to go back to: before every
 * history, so that the answer is a snapshot. 1 is in the history of an ensemble that began as one server alone.
 */
const WANT_SNAPSHOT = -1n;

export class Registration {
  readonly #config: LearnerConfig;
  #acceptedEpoch = 0n;
  #currentEpoch = 0n;
  #epoch = 0n;

  constructor(config: LearnerConfig) {
    this.#config = config;
  }

  /** As the disk has them. */
  load(acceptedEpoch: bigint, currentEpoch: bigint): void {
    this.#acceptedEpoch = acceptedEpoch;
    this.#currentEpoch = currentEpoch;
  }

  /** The leader's, once it has told it. */
  get epoch(): bigint {
    return this.#epoch;
  }

  get info(): QuorumPacket {
    const { sid, observer, members } = this.#config;
    const info = encodeLearnerInfo({ sid, protocolVersion: ZAB_PROTOCOL_VERSION, configVersion: members.version });
    const type = observer ? PacketType.OBSERVERINFO : PacketType.FOLLOWERINFO;
    return packet(type, makeZxid(this.#acceptedEpoch, 0), info);
  }

  /** Answers LEADERINFO. Gives back why we cannot learn from this leader, if so. */
  accept(p: QuorumPacket, lastZxid: bigint, effects: LearnerEffect[]): string | undefined {
    if (p.type !== PacketType.LEADERINFO)
      return `${packetTypeName(p.type)} from the leader where LEADERINFO was expected`;
    const { protocolVersion } = decodeLeaderInfo(p);
    const epoch = epochOf(p.zxid);
    if (protocolVersion < ZAB_PROTOCOL_VERSION)
      return `the leader speaks protocol version 0x${protocolVersion.toString(16)}, older than ZooKeeper 3.4`;
    if (epoch < this.#acceptedEpoch)
      return (
        `the leader's epoch ${epoch} is less than the one we accepted, ${this.#acceptedEpoch}: a later one has to ` +
        `begin, as it does where server ${this.#config.leader} is started again`
      );
    this.#epoch = epoch;
    let vote = -1n;
    let told = lastZxid;
    if (epoch > this.#acceptedEpoch) {
      vote = this.#currentEpoch;
      this.#acceptedEpoch = epoch;
      effects.push({ type: 'storeAcceptedEpoch', epoch });
    } else if (this.#config.wantSnapshot) {
      // Our vote for this epoch is given: what we say now is only for the synchronization.
      told = WANT_SNAPSHOT;
    }
    effects.push({ type: 'send', packet: packet(PacketType.ACKEPOCH, told, encodeAckEpoch(vote)), after: 'sync' });
    return undefined;
  }
}
