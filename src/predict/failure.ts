/**
 * The kinds of failure that are predicted: what is done to an Arena, and what is waited for. How long it takes is
 * measured in measure.ts.
 */
import { controllerOf, mappedRoles, type MappedRole } from '../base/cluster-map.js';
import type { FailureName } from './failure-name.js';
import type { Stage } from './stage.js';
import { zkfcProtocol } from '../wire/hadoop/protocols/zkfc.js';
import { createRpcClient } from '../wire/hadoop/rpc/client.js';

/**
 * `takeover`: until another NameNode acknowledges a write. `silence`: the longest time without a write that HDFS
 * acknowledged. `ensemble`: the same of ZooKeeper. `end`: until the active NameNode is no more. `pause`: the longest
 * fault that causes no failover.
 */
export type Measured = 'takeover' | 'silence' | 'ensemble' | 'end' | 'pause';

/** The pauses whose longest survived length is the price of shorter timers. */
export const PAUSE_NAMES = ['gc-pause', 'zkfc-pause', 'network-pause'] as const;
export type PauseName = (typeof PAUSE_NAMES)[number];

export interface Failure {
  readonly name: FailureName | PauseName;
  readonly title: string;
  readonly measured: Measured;
  /** What the time means, where that is not the time to the next write. */
  readonly meaning?: string;
  readonly needsZkfc: boolean;
  /** The periodic timer whose phase decides how soon the failure is detected. */
  readonly timer?: 'session' | 'health';
  readonly losesHost?: true;
  readonly strike: (stage: Stage) => Promise<unknown>;
}

const rolesWhere = ({ arena }: Stage, is: (role: MappedRole) => boolean): readonly MappedRole[] =>
  mappedRoles(arena.map).filter(is);

export const FAILURES: readonly Failure[] = [
  {
    name: 'active-killed',
    title: 'the active NameNode is killed',
    measured: 'takeover',
    needsZkfc: true,
    strike: ({ arena, active }) => arena.kill([active]),
  },
  {
    name: 'zkfc-killed',
    title: "the active's ZKFC is killed",
    measured: 'takeover',
    meaning: 'until the other NameNode serves; the old active serves until it is fenced',
    needsZkfc: true,
    timer: 'session',
    strike: ({ arena, zkfc }) => arena.kill([zkfc!]),
  },
  {
    name: 'host-killed',
    title: "the active's host has all processes killed",
    measured: 'takeover',
    needsZkfc: true,
    timer: 'session',
    losesHost: true,
    strike: (stage) => stage.arena.kill(rolesWhere(stage, ({ host }) => host === stage.active.host)),
  },
  {
    name: 'host-dark',
    title: "the active's host loses power",
    measured: 'takeover',
    needsZkfc: true,
    timer: 'session',
    losesHost: true,
    strike: ({ arena, active }) => arena.losePower([active.host]),
  },
  {
    name: 'active-frozen',
    title: 'the active NameNode is frozen',
    measured: 'takeover',
    needsZkfc: true,
    timer: 'health',
    strike: ({ arena, active }) => arena.pause([active]),
  },
  {
    name: 'session-expired',
    title: "the session of the active's ZKFC expires",
    measured: 'takeover',
    needsZkfc: true,
    strike: ({ arena, zkfc }) => arena.expireSession(zkfc!),
  },
  {
    name: 'graceful-failover',
    title: 'an operator runs hdfs haadmin -failover',
    measured: 'silence',
    meaning: 'the longest time without an acknowledged write',
    needsZkfc: true,
    strike: gracefulFailover,
  },
  {
    name: 'zookeeper-leader-killed',
    title: "ZooKeeper's leader is killed",
    measured: 'ensemble',
    meaning: 'the longest time without a write that ZooKeeper acknowledged; HDFS is unaffected',
    needsZkfc: false,
    strike: ({ arena, leader }) => arena.kill([leader()!]),
  },
  {
    name: 'journal-majority-dark',
    title: 'a JournalNode majority is unreachable',
    measured: 'end',
    meaning: 'until the active NameNode aborts; HDFS stays down until a majority answers and a NameNode is running',
    needsZkfc: false,
    strike: (stage) => {
      const all = rolesWhere(stage, ({ kind }) => kind === 'journalnode').map(({ id }) => id);
      return stage.arena.inflict({ type: 'cut', from: all.slice(0, Math.ceil(all.length / 2)), to: ['*'] });
    },
  },
  {
    name: 'active-stopped',
    title: 'the active NameNode is stopped',
    measured: 'takeover',
    needsZkfc: true,
    strike: ({ arena, active }) => arena.stop([active]),
  },
  {
    name: 'host-stopped',
    title: "the active's host is shut down in order",
    measured: 'takeover',
    meaning: "until the next write, which waits for the stopped ZKFC's session; handing over first avoids that",
    needsZkfc: true,
    timer: 'session',
    losesHost: true,
    strike: (stage) => stage.arena.stop(rolesWhere(stage, ({ host }) => host === stage.active.host)),
  },
  {
    name: 'gc-pause',
    title: 'the longest GC pause without a failover',
    measured: 'pause',
    meaning: 'the longest pause that the active survives, whenever it begins',
    needsZkfc: true,
    timer: 'health',
    strike: ({ arena, active }) => arena.pause([active]),
  },
  {
    name: 'zkfc-pause',
    title: "the active's ZKFC pauses",
    measured: 'pause',
    needsZkfc: true,
    timer: 'session',
    strike: ({ arena, zkfc }) => arena.pause(zkfc === undefined ? [] : [zkfc]),
  },
  {
    name: 'network-pause',
    title: "the active's host is cut off from the other hosts",
    measured: 'pause',
    needsZkfc: true,
    timer: 'session',
    losesHost: true,
    strike: ({ arena, active }) => {
      const others = arena.map.hosts.map(({ name }) => name).filter((name) => name !== active.host);
      return arena.inflict({ type: 'cut', from: [active.host], to: others });
    },
  },
];

export function failureOf(name: Failure['name']): Failure {
  return FAILURES.find((failure) => failure.name === name)!;
}

/** What haadmin asks of the ZKFC beside the NameNode that is to become active. */
async function gracefulFailover({ arena, standby, user }: Stage): Promise<void> {
  const zkfc = controllerOf(arena.map, standby.id)!;
  const rpc = createRpcClient(arena.client('admin'), { user });
  const timeoutMs = (await arena.configuration()).getTimeMs('ha.failover-controller.new-active.rpc-timeout.ms');
  try {
    await rpc.call(zkfcProtocol, 'gracefulFailover', { host: zkfc.address, port: zkfc.ports[0]! }, {}, { timeoutMs });
  } finally {
    rpc.close();
  }
}
