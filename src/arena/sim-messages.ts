/**
 * The latest messages between the roles of a simulated lab. Unlike a lesson's tap, it delays and holds nothing, so it
 * cannot change a run. A message is what one process wrote in one turn, and is named by its first frame.
 */
import { mappedRoles, type MappedRole } from '../base/cluster-map.js';
import type { Sent } from '../host/sim/kernel.js';
import { RequestHeaderProto } from '../wire/hadoop/gen/protobuf-rpc-engine.js';
import { RpcRequestHeaderProto } from '../wire/hadoop/gen/rpc-header.js';
import { CONNECTION_HEADER_LENGTH } from '../wire/hadoop/rpc/constants.js';
import { PacketReader } from '../wire/hadoop/rpc/frame.js';
import { Op } from '../wire/zookeeper/op.js';
import { PacketType } from '../wire/zookeeper/quorum/packet-type.js';
import type { SimLab } from './sim-lab.js';

type Protocol = 'election' | 'zab' | 'zookeeper' | 'rpc' | 'http' | 'data' | 'ssh';

export interface SimMessage {
  /** It grows with each message of a run. */
  readonly id: number;
  /** Role ids. A command, a writer or an sshd is `client`. */
  readonly from: string;
  readonly to: string;
  readonly sentMs: number;
  readonly arrivesMs: number;
  readonly protocol: Protocol;
  /** Such as `PROPOSAL`, `monitorHealth` or `reply`. */
  readonly label: string;
  /** It is sent on a timer, or answers such a message. */
  readonly heartbeat: boolean;
  /** It was sent into a link that is cut. */
  readonly blocked: boolean;
}

const KEPT = 200;
const SSH_PORT = 22;
/** In the order of `MappedRole.ports`. Further ports speak Hadoop RPC. */
const PROTOCOLS: Readonly<Record<MappedRole['kind'], readonly Protocol[]>> = {
  zookeeper: ['zookeeper', 'zab', 'election'],
  journalnode: ['rpc', 'http'],
  namenode: ['rpc', 'http'],
  zkfc: ['rpc'],
  datanode: ['data', 'rpc', 'http'],
  kdc: [],
};
const ROUTINE = /^(ping|monitorHealth|getServiceStatus|(send)?heartbeat|getEditLogManifest.*|getJournaledEdits)$/i;

export class SimMessages {
  /** The ZooKeeper server that each ZKFC last sent to. */
  readonly servers = new Map<string, string>();
  readonly #roles: ReadonlyMap<string, MappedRole>;
  #unread: Sent[] = [];
  #read: readonly SimMessage[] = [];
  #count = 0;

  constructor({ map, world }: SimLab) {
    this.#roles = new Map(mappedRoles(map).map((role) => [role.id, role]));
    world.observe({
      onSend: (sent) => {
        // The probes are not part of the cluster.
        if (sent.from.role === 'arena' || sent.to.role === 'arena') return;
        const [from, to] = [this.#roles.get(sent.from.role), this.#roles.get(sent.to.role)];
        if (from?.kind === 'zkfc' && to?.kind === 'zookeeper') this.servers.set(from.id, to.id);
        this.#count++;
        if (this.#unread.push(sent) > 2 * KEPT) this.#unread = this.#unread.slice(-KEPT);
      },
    });
  }

  /** Oldest first. */
  get latest(): readonly SimMessage[] {
    const unread = this.#unread.splice(0).slice(-KEPT);
    const messages = [...this.#read];
    for (const [index, sent] of unread.entries())
      messages.push(this.#describe(sent, this.#count - unread.length + index, messages));
    this.#read = messages.slice(-KEPT);
    return this.#read;
  }

  #describe(sent: Sent, id: number, earlier: readonly SimMessage[]): SimMessage {
    const { sentMs, arrivesMs, isCut: blocked, bytes } = sent;
    const [sender, receiver] = [this.#roles.get(sent.from.role), this.#roles.get(sent.to.role)];
    const [from, to] = [sender?.id ?? 'client', receiver?.id ?? 'client'];
    const requested = protocolAt(receiver, sent.toPort);
    const protocol = requested ?? protocolAt(sender, sent.fromPort) ?? 'http';
    const label = labelOf(protocol, bytes, requested !== undefined);
    const isAnswered = (each: SimMessage): boolean =>
      each.from === to && each.to === from && each.protocol === protocol;
    const heartbeat = label === 'reply' ? (earlier.findLast(isAnswered)?.heartbeat ?? true) : ROUTINE.test(label);
    return { id, from, to, sentMs, arrivesMs, protocol, label, heartbeat, blocked };
  }
}

function protocolAt(role: MappedRole | undefined, port: number): Protocol | undefined {
  if (port === SSH_PORT) return 'ssh';
  const index = role?.ports.indexOf(port) ?? -1;
  return role === undefined || index < 0 ? undefined : (PROTOCOLS[role.kind][index] ?? 'rpc');
}

const nameOf = (codes: Readonly<Record<string, number>>, code: number): string | undefined =>
  Object.keys(codes).find((name) => codes[name] === code);

/** Bytes that continue a frame, or that are encrypted, are `data`. */
function labelOf(protocol: Protocol, bytes: Buffer, isRequest: boolean): string {
  try {
    if (protocol === 'election') return 'vote';
    if (protocol === 'zab') return nameOf(PacketType, bytes.readInt32BE(0)) ?? 'data';
    if (protocol === 'zookeeper' && !isRequest) return bytes.readInt32BE(4) === -1 ? 'watch' : 'reply';
    if (!isRequest) return 'reply';
    if (protocol === 'zookeeper')
      return bytes.readInt32BE(4) === 0 ? 'connect' : (nameOf(Op, bytes.readInt32BE(8)) ?? 'data');
    if (protocol === 'rpc') return methodIn(bytes);
    return protocol === 'ssh' ? 'ssh' : (/^[A-Z]+ \/[A-Za-z]*/.exec(bytes.toString('latin1', 0, 40))?.[0] ?? 'data');
  } catch {
    return 'data';
  }
}

function methodIn(bytes: Buffer): string {
  const isFirst = bytes.toString('latin1', 0, 4) === 'hrpc';
  for (let at = isFirst ? CONNECTION_HEADER_LENGTH : 0; at < bytes.length; at += 4 + bytes.readUInt32BE(at)) {
    const reader = new PacketReader(bytes.subarray(at + 4));
    // Negative ids are the connection context and pings.
    if (reader.message(RpcRequestHeaderProto).callId >= 0) return reader.message(RequestHeaderProto).methodName;
  }
  return isFirst ? 'connect' : 'ping';
}
