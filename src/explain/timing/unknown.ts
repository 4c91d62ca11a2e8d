/** Which phases the logs cannot tell apart. The account gives the time of an unreported step to the next one. */
import { PHASES, type Phase } from '../../account/failover.js';
import type { EndedPhase } from '../../account/takeover.js';
import { differ, lastBefore, named, type Observation } from '../observation.js';
import { ensembleTrouble, ensembleWasDown, oldDaemon } from '../rules/conditions.js';
import { forcedTakeover } from '../rules/interventions.js';
import { either } from '../rules/rule.js';
import type { Scene } from '../scene.js';
import { closingSince } from './entries.js';

/** The record that ends each phase. */
type Ends = ReadonlyMap<Phase, Observation>;

/** A request dates the release of the lock if the commit followed within this time. */
const COMMIT_MS = 500;

const isEnsembleTrouble = named('zk-looking', 'zk-peer-lost', 'zk-fsync-slow');

/** No daemon logs the commit that releases the lock, so other records must show that it followed its request. */
export function isReleaseShown(scene: Scene, ends: Ends): boolean {
  const { all } = scene;
  const [request, won] = [ends.get('expire'), ends.get('elect')];
  if (request === undefined || request === won) return false;
  const untilMs = won?.at ?? all.at(-1)?.at ?? request.at;
  if (won !== undefined && untilMs - request.at <= COMMIT_MS) return true;
  const since = all.filter(({ at }) => at >= request.at && at <= untilMs);
  const isExpiry = since.some(({ name, at }) => name === 'session-expiring' && at === request.at);
  const closed = isExpiry ? undefined : closingSince(scene, request.at);
  // A ZKFC also logs this if it has lost its server, which then looks for a leader.
  if (closed !== undefined)
    return (
      closed.at - request.at <= COMMIT_MS &&
      !since.some((seen) => isEnsembleTrouble(seen) && seen.at <= closed.at + COMMIT_MS)
    );
  const wasAway = won === undefined || since.some((seen) => seen.daemon === won.daemon && isReturn(seen));
  return wasAway && !since.some(isEnsembleTrouble);
}

/** A ZKFC may have lost its connection, and with it its session, to the same fault that held up the commit. */
const isReturn = ({ name, daemon, at }: Observation): boolean =>
  name === 'healthy' ||
  (name === 'connected' &&
    lastBefore(daemon.observations, at, named('connected', 'disconnected'))?.name !== 'disconnected');

/** Without a quorum, the request to release the lock may have been committed only after the ZKFC had quit. */
const quitDuringOutage = (scene: Scene): boolean =>
  scene.onset.some(named('election-quit')) &&
  either(ensembleWasDown, ensembleTrouble('zk-looking'))(scene) !== undefined;

export function unknownPhasesOf(
  scene: Scene,
  phases: readonly EndedPhase[],
  ends: Ends,
  hasExpired: boolean,
): readonly Phase[] {
  // A forced promotion skips the ZKFCs' steps, and they lie before an incident that the logs show only from there on.
  const promotion = scene.attempt?.daemon.kind === 'namenode' ? scene.attempt : undefined;
  const isDirect = forcedTakeover(scene) !== undefined || (phases[0]?.beganMs ?? 0) >= (promotion?.at ?? Infinity);
  /** Whether the phase occurred, or may have, although no record shows its end. */
  const isOpen = (phase: Phase): boolean => {
    if (phase === 'expire' && ends.has(phase)) return ends.has('elect') && !isReleaseShown(scene, ends);
    // The ZKFC that left the election may not be that of the last active NameNode.
    if (phase === 'detect' && ends.has(phase)) return differ(scene.episode.active, scene.from);
    if (ends.has(phase) || (isDirect && phase !== 'recover')) return false;
    if (phase === 'detect')
      return scene.hadActive && (oldDaemon(scene, 'zkfc') === undefined ? !hasExpired : quitDuringOutage(scene));
    return phase !== 'expire' || scene.hadActive;
  };
  const unknown: Phase[] = [];
  let open: Phase[] = [];
  for (const phase of PHASES) {
    const isLast = phase === phases.at(-1)?.phase;
    if (!isLast && isOpen(phase)) open.push(phase);
    else if (ends.has(phase) || isLast) {
      const group = [...open, phase];
      const tookTime = phases.some((each) => group.includes(each.phase) && each.endedMs > each.beganMs);
      if (open.length > 0 && tookTime) unknown.push(...group);
      open = [];
    }
  }
  return unknown;
}
