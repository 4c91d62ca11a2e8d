/** Conditions of automatic failover: the ZKFCs, the ZooKeeper quorum, the lock and the breadcrumb. */
import { citeRunbook } from '../base/runbooks.js';
import { SESSION_TIMEOUT } from '../base/timer-keys.js';
import type { ConditionTable } from './condition.js';
import { AUTOMATIC, ZOOKEEPER_QUORUM } from './keys.js';

const RUN_ZKFC = 'Run a ZKFC beside every NameNode, under a supervisor.';
const CHECK_SESSION = "Check that ZooKeeper is up and reachable, and the ZKFC's host for pauses.";

export const ELECTION = {
  'automatic-failover-off': {
    name: 'Automatic failover is off',
    consequence: 'No standby takes over until an operator promotes it.',
    remedies: [`Plan for a manual promotion. ${citeRunbook('enable-automatic-failover', 'Otherwise')}`],
    keys: [AUTOMATIC],
  },
  'no-zkfc': {
    name: 'Standby without a working ZKFC',
    consequence: 'Without a working ZKFC, {standby} cannot take over.',
    remedies: [RUN_ZKFC, citeRunbook('enable-automatic-failover', 'If failover is manual')],
    keys: [AUTOMATIC],
    variants: {
      'start-scripts': { remedies: [`Also set ${AUTOMATIC} to true, unless a service manager starts the ZKFCs.`] },
    },
  },
  'active-zkfc-lost': {
    name: 'Active with an impaired ZKFC',
    consequence: 'If {active} fails, its lock may be released only after a timeout.',
    remedies: [RUN_ZKFC],
    keys: [SESSION_TIMEOUT],
  },
  'zkfc-session-lost': {
    name: 'ZKFC out of contact with ZooKeeper',
    consequence: 'Without a session, {zkfc} can neither keep nor take the lock.',
    remedies: [CHECK_SESSION],
    keys: [SESSION_TIMEOUT, ZOOKEEPER_QUORUM],
    variants: {
      'frozen': {
        remedies: ['If the ZKFC is still frozen, take a thread dump and restart it. Check its host for pauses.'],
      },
      'slow-disk': { remedies: ["Put ZooKeeper's dataLogDir on a dedicated disk.", CHECK_SESSION] },
      'ensemble': {
        remedies: [
          'Find out why the ZooKeeper servers lost contact. A follower waits syncLimit ticks for its leader.',
          CHECK_SESSION,
        ],
      },
    },
  },
  'zookeeper-quorum-lost': {
    name: 'No ZooKeeper quorum',
    consequence: 'Without a quorum, no ZKFC can take the lock, so no standby is promoted.',
    remedies: [
      'Ask each server for its mode with `echo srvr | nc HOST 2181`, and start or reconnect servers until a majority ' +
        'is serving. Afterwards check that every ZKFC still runs.',
      'If running servers elect no leader, check that server.N and myid agree on all hosts, that the names resolve, ' +
        'and that the quorum and election ports are open and not bound to a loopback address.',
    ],
    keys: [ZOOKEEPER_QUORUM, 'server.N', 'quorumListenOnAllIPs'],
    variants: {
      synchronization: {
        remedies: [
          'Compare initLimit times tickTime with the time to load and send a snapshot, and check the quorum port.',
        ],
        keys: ['initLimit', 'tickTime'],
      },
    },
  },
  'zookeeper-leader-lost': {
    name: 'ZooKeeper leader lost',
    consequence: 'The lock cannot move until the other servers have noticed that and elected a new leader.',
    remedies: [
      "Check the old leader's log and host for a crash, a long pause or a network fault.",
      'Followers wait syncLimit ticks for an unresponsive leader. A lower value shortens that wait.',
    ],
    keys: ['syncLimit', 'tickTime', SESSION_TIMEOUT],
  },
  'zookeeper-degraded': {
    name: 'Impaired ZooKeeper server',
    consequence: 'A failover is slower or has less redundancy.',
    remedies: ['Repair the server before you stop another.'],
    keys: [],
  },
  'lock-mismatch': {
    name: 'Active without the lock',
    consequence: 'A ZKFC that holds the lock tries to promote its own NameNode.',
    remedies: ["Check that the active's ZKFC is running, and let the election settle."],
    keys: [],
  },
  'breadcrumb-mismatch': {
    name: 'Breadcrumb with another address',
    consequence: '{zkfc} can take the lock, but cannot promote its NameNode.',
    remedies: [
      "Compare the NameNodes' RPC addresses in the configuration of every host.",
      citeRunbook('reset-election', 'If they agree'),
    ],
    keys: ['dfs.namenode.rpc-address', 'dfs.namenode.servicerpc-address'],
  },
} as const satisfies ConditionTable;
