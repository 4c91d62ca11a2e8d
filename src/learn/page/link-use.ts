/** What a link of the playground's picture carries, which decides how much it stands out. */
import type { Picture } from '../../dashboard/sim/picture.js';

/** `session` is that of the lock's holder. `used` is any other regular traffic. */
export type LinkUse = 'writes' | 'session' | 'used' | 'idle';

/** `ids` are in the order of the picture's rows. Network faults are not considered. */
export function linkUseOf({ hosts, writer }: Picture, ids: readonly [string, string]): LinkUse {
  const [upper, lower] = ids.map((id) => hosts.flatMap(({ roles }) => roles).find((role) => role.id === id));
  if (upper?.process !== 'running' || lower?.process !== 'running') return 'idle';
  switch (lower.kind) {
    case 'journalnode':
      return writer?.contacts[upper.id] === 'acknowledged' ? 'writes' : upper.state === 'active' ? 'used' : 'idle';
    case 'zkfc':
      return lower.server !== upper.id ? 'idle' : lower.holdsLock ? 'session' : 'used';
    case 'zookeeper':
      return [upper, lower].some(({ state }) => state === 'leader' || state === 'looking') ? 'used' : 'idle';
    default:
      return 'used';
  }
}
