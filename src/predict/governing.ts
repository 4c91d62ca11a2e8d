/**
 * Which key governs which phase of which failure, and where Apache's programs take longer than the lab's: facts as
 * data. test/predict holds the keys to the simulator: changed, they change the phase.
 */
import type { Drafted } from '../cluster/plan/draft.js';
import type { LoadedConfiguration } from '../config/hadoop/load.js';
import type { Phase } from '../account/failover.js';
import type { FailureName } from './failure-name.js';

export interface Governor {
  readonly key: string;
  readonly of: 'hadoop' | 'zoo';
  /** Its effect shows with Apache's programs, or under load, and not in a simulated run. */
  readonly unseen?: true;
  /** It says nothing where this does not hold. */
  readonly when?: (drafted: Drafted) => boolean;
}

const hadoop = (...keys: readonly string[]): readonly Governor[] => keys.map((key) => ({ key, of: 'hadoop' }));
const unseen = (key: string): Governor => ({ key, of: 'hadoop', unseen: true });

const SESSION: readonly Governor[] = [...hadoop('ha.zookeeper.session-timeout.ms'), { key: 'tickTime', of: 'zoo' }];
const REFUSED = hadoop('ipc.client.connect.retry.interval', 'ha.failover-controller.graceful-fence.connection.retries');
const DARK: readonly Governor[] = [
  ...hadoop('ipc.client.connect.timeout', 'ha.failover-controller.graceful-fence.connection.retries'),
  { key: 'dfs.ha.fencing.ssh.connect-timeout', of: 'hadoop', when: hasSshFence },
];
const BEHIND: readonly Governor[] = [unseen('dfs.ha.tail-edits.period'), unseen('dfs.ha.log-roll.period')];

function hasSshFence({ cluster: { conf } }: Drafted): boolean {
  return [...conf.settings()].some(([key, value]) => key.startsWith('dfs.ha.fencing.methods') && /ssh/i.test(value));
}

/** Of a leader that goes dark with the host: so long its followers wait before they elect another. */
const LEADER_TOO: Governor = { key: 'syncLimit', of: 'zoo', when: carriesBoth };

function carriesBoth({ draft }: Drafted): boolean {
  return draft.hosts.some(({ roles }) =>
    (['namenode', 'zookeeper'] as const).every((kind) => roles.some((role) => role.kind === kind)),
  );
}

export const GOVERNORS: Readonly<Record<FailureName, Readonly<Partial<Record<Phase, readonly Governor[]>>>>> = {
  'active-killed': {
    detect: [unseen('ha.health-monitor.check-interval.ms')],
    fence: REFUSED,
    catchUp: BEHIND,
  },
  'zkfc-killed': { expire: SESSION, catchUp: BEHIND },
  'host-killed': { expire: SESSION, fence: REFUSED, catchUp: BEHIND },
  'host-dark': { expire: [...SESSION, LEADER_TOO], fence: DARK, catchUp: BEHIND },
  'active-frozen': {
    // The ZKFC requests a thread dump from the NameNode before it leaves the election.
    detect: hadoop('ha.health-monitor.rpc-timeout.ms', 'dfs.ha.zkfc.nn.http.timeout.ms'),
    fence: hadoop('ha.failover-controller.graceful-fence.rpc-timeout.ms'),
    catchUp: BEHIND,
  },
  'session-expired': { catchUp: BEHIND },
  'graceful-failover': {},
  'zookeeper-leader-killed': {},
  'journal-majority-dark': { detect: hadoop('dfs.qjournal.write-txns.timeout.ms') },
};

/** What Apache's programs add to a simulated time, for this reason. */
export interface Addition {
  readonly phase: Phase;
  readonly leastMs: number;
  readonly mostMs: number;
  readonly why: string;
}

/** Measured beside Apache's cluster: what a JVM takes that runs through becoming active for the first time. */
const FIRST_TIME: Addition = {
  phase: 'serve',
  leastMs: 300,
  mostMs: 1200,
  why: 'the first transition to active is slower in a JVM that has not warmed up (measured)',
};

export function additionsOf(failure: FailureName, conf: LoadedConfiguration): readonly Addition[] {
  switch (failure) {
    case 'active-killed':
      return [
        {
          phase: 'detect',
          leastMs: 0,
          mostMs: conf.getTimeMs('ha.health-monitor.check-interval.ms'),
          why: 'Hadoop detects a broken connection at the next health check; the lab detects it at once',
        },
        FIRST_TIME,
      ];
    case 'zookeeper-leader-killed':
      return [
        {
          phase: 'serve',
          leastMs: 300,
          mostMs: 1500,
          why: 'Apache ZooKeeper waits longer between election rounds (measured)',
        },
      ];
    case 'journal-majority-dark':
      return [];
    default:
      return [FIRST_TIME];
  }
}

/** What decides when an application writes again that was connected to the lost NameNode. */
export const APPLICATION_KEYS: readonly Governor[] = hadoop(
  'ipc.client.rpc-timeout.ms',
  'dfs.client.failover.sleep.base.millis',
);
