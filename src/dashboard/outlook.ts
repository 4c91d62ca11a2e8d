/** What may be said about a failover that has not finished. The panel and the playground's picture both use it. */
import type { Progress } from '../account/progress.js';
import { isPast } from '../account/takeover.js';
import type { FindingId } from '../readiness/readiness.js';
import { readinessOf } from './readiness.js';
import { isPolled, type Scene } from './scene.js';

/**
 * | Outlook | Meaning |
 * |---|---|
 * | `proceeding` | No known fault is in its way |
 * | `attempting` | It is under way, but an unreliable link or a finding may stop it |
 * | `stuck` | An attempt has failed, and the ZKFCs keep trying |
 * | `impossible` | Attempts are made, but none can succeed without a repair |
 * | `possible` | No successor is trying yet, and it is not certain that one will |
 * | `leaderless` | ZooKeeper has no leader, and may or may not elect one |
 * | `none` | Nothing happens without a repair or a command |
 */
export type Outlook = 'proceeding' | 'attempting' | 'stuck' | 'impossible' | 'possible' | 'leaderless' | 'none';

const FENCING: readonly FindingId[] = ['fencing', 'breadcrumb-mismatch'];
const PROMOTION: readonly FindingId[] = ['journal-quorum', 'journal-unresolved', 'edits-gap', 'standby-storage'];

export function outlookOf(scene: Scene, name: string, { takeover, isUnderWay, mayResume, chance }: Progress): Outlook {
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
  return chance === 'maybe' || finds(PROMOTION) || (needsFencing && finds(FENCING)) ? 'attempting' : 'proceeding';
}
