/** What may be said about a failover that has not finished. The panel and the playground's picture both use it. */
import { stepCulprits } from '../account/awaited.js';
import { names } from '../account/parts.js';
import type { Progress } from '../account/progress.js';
import type { Account, Disturbance } from '../account/state.js';
import { isPast } from '../account/takeover.js';
import { blockingTimer } from '../account/waits.js';
import type { TimerName } from '../base/events.js';
import type { FindingId } from '../readiness/readiness.js';
import { readinessOf } from './readiness.js';
import { isPolled, type Scene } from './scene.js';

/**
 * | Outlook | Meaning |
 * |---|---|
 * | `proceeding` | No known fault is in its way |
 * | `attempting` | It is under way, but another fault or a finding delays it or may stop it |
 * | `stuck` | An attempt has failed, and the ZKFCs keep trying |
 * | `impossible` | Attempts are made, but none can succeed without a repair |
 * | `possible` | No successor is trying yet, and it is not certain that one will |
 * | `leaderless` | ZooKeeper has no leader, and may or may not elect one |
 * | `none` | Nothing happens without a repair or a command |
 */
export type Outlook = 'proceeding' | 'attempting' | 'stuck' | 'impossible' | 'possible' | 'leaderless' | 'none';

/** The waits of a ZKFC that has the lock. */
const CALLS: readonly (TimerName | undefined)[] = ['graceful-fence', 'fence-method', 'activation'];
const FENCING: readonly FindingId[] = ['fencing', 'breadcrumb-mismatch'];
const PROMOTION: readonly FindingId[] = ['journal-quorum', 'journal-unresolved', 'edits-gap', 'standby-storage'];

/** The faults in force, other than its cause, that the current step of a failover is waiting for. */
export const obstructionsOf = (account: Account, progress: Progress): readonly Disturbance[] =>
  stepCulprits(account, progress).filter((it) => !it.isEffect && !names(progress.takeover.cause, it));

export function outlookOf(scene: Scene, name: string, progress: Progress): Outlook {
  const { takeover, isUnderWay, mayResume, chance } = progress;
  const account = scene.history.services.get(name)?.account;
  const isCalling = account !== undefined && CALLS.includes(blockingTimer(account)?.timer);
  if (!isUnderWay && isCalling) return chance === 'no' ? 'impossible' : 'attempting';
  if (!isUnderWay) return mayResume ? 'leaderless' : chance === 'maybe' ? 'possible' : 'none';
  if (takeover.setback !== undefined) return 'stuck';
  // Logs show neither the faults nor all roles.
  if (scene.replay?.incident !== undefined) return 'proceeding';
  const finds = (ids: readonly FindingId[]): boolean =>
    readinessOf(scene).findings.some(
      ({ id, nameservice, severity }) => nameservice === name && severity === 'not-ready' && ids.includes(id),
    );
  // Polls do not see the failed attempts.
  if (isPolled(scene) && finds(FENCING)) return 'stuck';
  if (chance === 'no') return 'impossible';
  // The last probe may be outdated, so a finding raises only a doubt.
  const needsFencing = takeover.graceful !== true && !isPast(takeover, 'fence');
  const isObstructed = account !== undefined && obstructionsOf(account, progress).length > 0;
  return chance === 'maybe' || isObstructed || finds(PROMOTION) || (needsFencing && finds(FENCING))
    ? 'attempting'
    : 'proceeding';
}
