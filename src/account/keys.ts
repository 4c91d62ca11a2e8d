/** The configuration keys that governed a phase: those of its expired timers, and those that scale or repeat them. */
import { CONNECT_TIMEOUT, GRACEFUL_FENCE_RETRIES, isInTicks, SESSION_TIMEOUT } from '../base/timer-keys.js';
import type { Phase } from './failover.js';
import type { EndedPhase } from './takeover.js';

export function governingKeys({ phase, waits }: Pick<EndedPhase, 'phase' | 'waits'>): readonly string[] {
  return [...new Set(waits.flatMap(({ key }) => [key, ...companionsOf(key, phase)]))];
}

function companionsOf(key: string, phase: Phase): readonly string[] {
  if (key === SESSION_TIMEOUT || isInTicks(key)) return ['tickTime'];
  return key === CONNECT_TIMEOUT && phase === 'fence' ? [GRACEFUL_FENCE_RETRIES] : [];
}
