/** What simulated runs cannot show: the time that Apache's programs add, and keys that matter only there. */
import type { Phase } from '../account/failover.js';
import { CHECK_INTERVAL } from '../base/timer-keys.js';
import type { FailureName } from './failure-name.js';
import { failureOf } from './failure.js';
import type { Growth, Scale } from './scale.js';

/** Keys that have no effect in a simulated run, which has few edits and detects a broken connection at once. */
export function unseenKeys(failure: FailureName, phase: Phase): readonly string[] {
  if (phase === 'catchUp' && failureOf(failure).measured === 'takeover')
    return ['dfs.ha.tail-edits.period', 'dfs.ha.log-roll.period'];
  const endsActive = failure === 'active-killed' || failure === 'active-stopped';
  return phase === 'detect' && endsActive ? [CHECK_INTERVAL] : [];
}

/** What Apache's programs add to a simulated time, for this reason. */
export interface Addition {
  readonly phase: Phase;
  readonly leastMs: number;
  readonly mostMs: number;
  readonly why: string;
  /** Set for a step that grows with the namespace or the edit rate: whether it is beyond the measured range. */
  readonly extrapolated?: boolean;
}

/** Measured beside Apache's cluster: what a JVM takes that runs through becoming active for the first time. */
const FIRST_TIME: Addition = {
  phase: 'serve',
  leastMs: 300,
  mostMs: 2500,
  why: 'the first transition to active is slower in a JVM that has not warmed up (measured)',
};

export function additionsOf(failure: FailureName, checkIntervalMs: number, scale: Scale): readonly Addition[] {
  const hasTakeover = ['takeover', 'silence'].includes(failureOf(failure).measured);
  return [...fixedAdditions(failure, checkIntervalMs), ...(hasTakeover ? scale.growth.map(additionOf) : [])];
}

export function additionOf({ step, count, leastMs, mostMs, measuredUpTo, extrapolated }: Growth): Addition {
  const number = (value: number): string => value.toLocaleString('en-US');
  const what =
    step === 'edit-replay'
      ? `the standby replays up to ${number(count)} edits`
      : `the standby initializes the quotas of ${number(count)} files and directories`;
  const basis = extrapolated ? `extrapolated from measurements up to ${number(measuredUpTo)}` : 'measured rate';
  return { phase: 'catchUp', leastMs, mostMs, why: `${what} (${basis})`, extrapolated };
}

function fixedAdditions(failure: FailureName, checkIntervalMs: number): readonly Addition[] {
  switch (failure) {
    case 'active-killed':
    case 'active-stopped':
      return [
        {
          phase: 'detect',
          leastMs: 0,
          mostMs: checkIntervalMs,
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
    case 'gc-pause':
      return [];
    default:
      return [FIRST_TIME];
  }
}

/** What decides when an application writes again that was connected to the lost NameNode. */
export const APPLICATION_KEYS: readonly string[] = [
  'ipc.client.rpc-timeout.ms',
  'dfs.client.failover.sleep.base.millis',
];
