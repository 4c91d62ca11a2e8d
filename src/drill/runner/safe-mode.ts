/** The periods that NameNodes spent in safe mode during a run. */
import { rolesOf, type ClusterState } from '../../observe/cluster-state.js';
import type { SafeModePeriod } from '../../report/result.js';
import type { Story } from './story.js';

export function safeModePeriods(before: ClusterState | undefined, story: Story): readonly SafeModePeriod[] {
  const changes = [
    ...story.events
      .filter(({ type }) => type === 'SafeModeEntered' || type === 'SafeModeLeft')
      .map(({ role, type, wallMs }) => ({ role, isOn: type === 'SafeModeEntered', atMs: story.sinceZero(wallMs) })),
    ...story.ends.map(({ end, atMs }) => ({ role: end.role, isOn: false, atMs: Math.round(atMs) })),
  ].sort((a, b) => a.atMs - b.atMs);
  const initial = before === undefined ? [] : rolesOf(before).filter(({ safeMode }) => safeMode === true);
  const open = new Map(initial.map(({ id }) => [id, 0]));
  const periods: SafeModePeriod[] = [];
  for (const { role, isOn, atMs } of changes) {
    const fromMs = open.get(role);
    if (isOn) open.set(role, fromMs ?? Math.max(0, atMs));
    else if (fromMs !== undefined) {
      open.delete(role);
      if (atMs > fromMs) periods.push({ nameNode: role, fromMs, toMs: atMs });
    }
  }
  for (const [nameNode, fromMs] of open) periods.push({ nameNode, fromMs });
  return periods.sort((a, b) => a.fromMs - b.fromMs);
}
