/** Polls a cluster's readiness. */
import type { ClusterMap } from '../base/cluster-map.js';
import { sleep, type Clock } from '../host/host.js';
import type { ClusterState } from '../observe/cluster-state.js';
import { assessReadiness } from './assess.js';
import type { Readiness } from './readiness.js';
import { readinessLine } from './text.js';
import { strictly } from './unseen-links.js';

/** An Arena is one. */
export interface ReadinessSource {
  /** It is read after each `observe`, which may have discovered the daemons. */
  readonly map: ClusterMap;
  readonly clock: Clock;
  observe(): Promise<ClusterState>;
}

export interface ReadinessWait {
  readonly limitMs: number;
  /** Default: the verdict is `ready`. */
  readonly until?: (readiness: Readiness) => boolean;
  /** Called before waiting, and again whenever the reason for waiting changes. */
  readonly onChange?: ((readiness: Readiness) => void) | undefined;
  /** A link that cannot be seen from outside also makes the verdict `unknown`. */
  readonly isStrict?: boolean | undefined;
  readonly pollMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

const POLL_MS = 250;

/** Resolves with the last assessment, also when the time is up. Rejects with the signal's reason. */
export async function waitForReadiness(
  source: ReadinessSource,
  {
    limitMs,
    until = ({ verdict }) => verdict === 'ready',
    onChange,
    isStrict,
    pollMs = POLL_MS,
    signal,
  }: ReadinessWait,
): Promise<Readiness> {
  const { clock } = source;
  const deadlineMs = clock.nowMs() + limitMs;
  let reported: string | undefined;
  for (;;) {
    signal?.throwIfAborted();
    const state = await source.observe();
    const assessed = assessReadiness(source.map, state);
    const readiness = isStrict === true ? strictly(assessed) : assessed;
    const leftMs = deadlineMs - clock.nowMs();
    if (until(readiness) || leftMs <= 0) return readiness;
    const line = readinessLine(readiness);
    if (line !== reported) onChange?.(readiness);
    reported = line;
    await sleep(clock, Math.min(pollMs, leftMs));
  }
}
