/** Times the phases of an incident by feeding the failover account what the logs prove. */
import { foldEvent } from '../../account/account.js';
import { progressOf } from '../../account/progress.js';
import { accountOfMembers, type Account, type Member } from '../../account/state.js';
import { endPhase, isPast, newTakeover, type EndedPhase } from '../../account/takeover.js';
import { book } from '../../account/waits.js';
import type { StampedEvent } from '../../base/events.js';
import type { Evidence, IncidentPhase } from '../incident.js';
import { type Observation, zkfcOf } from '../observation.js';
import { forcedTakeover } from '../rules/interventions.js';
import type { Scene } from '../scene.js';
import { eventsOfIncident } from '../translate.js';
import type { Expiry } from './expiries.js';

/** `release` is the record of the end of the lock's session. */
export function phasesOf(
  scene: Scene,
  timeline: readonly Evidence[],
  { startMs, endMs }: { readonly startMs: number; readonly endMs: number },
  expiries: readonly Expiry[],
  release: Observation | undefined,
): readonly IncidentPhase[] {
  const incident = { evidence: timeline, nameservice: null, to: scene.to?.id ?? null, endMs };
  const facts = [...expiries, ...releasedAt(release), ...eventsOfIncident(incident, scene.daemons)]
    .filter(({ wallMs }) => wallMs >= startMs && wallMs <= endMs)
    .sort((a, b) => a.wallMs - b.wallMs);
  const forcedMs = forcedTakeover(scene)?.at;
  const account = facts.reduce(
    (each, fact) => {
      if (!('type' in fact)) return bookExpiry(each, fact);
      const isForced = fact.type === 'PromotionStarted' && fact.wallMs === forcedMs && fact.wallMs !== scene.symptom.at;
      return foldEvent(isForced ? endWait(each, fact.wallMs) : each, fact);
    },
    accountAt(scene, startMs),
  );
  const phases = scene.to === undefined ? unfinishedPhases(account, endMs) : account.last?.phases;
  return (phases ?? []).map(({ phase, beganMs, endedMs, waits, unexplainedMs }) => ({
    phase,
    durationMs: endedMs - beganMs,
    waits: waits.map(({ key, valueMs, count }) => ({ key, valueMs: valueMs || null, count })),
    unexplainedMs,
    evidence: timeline.filter(({ atMs }) => atMs === endedMs).slice(-1),
  }));
}

/** The account does not know which session held the lock. */
const releasedAt = (seen: Observation | undefined): readonly StampedEvent[] =>
  seen ? [{ type: 'StepLogged', step: 'SessionClosed', text: '', role: seen.daemon.id, wallMs: seen.at }] : [];

/** The time until a forced promotion belongs to the step that did not complete, and not to the recovery. */
function endWait(account: Account, atMs: number): Account {
  const fromMs = account.running?.ledger.beganMs ?? atMs;
  const { running } = book(account, { fromMs, toMs: atMs, text: 'waiting for a manual transition' });
  return { ...account, running: running && endPhase(running, isPast(running, 'elect') ? 'fence' : 'elect', atMs) };
}

function bookExpiry(account: Account, { key, valueMs, wallMs }: Expiry): Account {
  return book(account, { fromMs: wallMs - valueMs, toMs: wallMs, text: key, expired: { key, valueMs } });
}

/** The diagnosis has already established that a failover began, and when. */
function accountAt({ daemons, from }: Scene, atMs: number): Account {
  const nameNodes = new Set([from, ...daemons.map(({ member }) => member)].flatMap((member) => member?.id ?? []));
  const members = [
    ...[...nameNodes].map((id) => ({ id, kind: 'namenode' as const, zkfc: zkfcOf(id) })),
    ...daemons.filter(({ kind }) => kind !== 'namenode').map(({ id, kind }) => ({ id, kind })),
  ].map((member): Member => ({ ...member, host: '', ports: [] }));
  return {
    ...accountOfMembers(members, true),
    active: from?.id,
    lock: { zkfc: zkfcOf(from?.id ?? ''), session: undefined },
    running: newTakeover(from?.id, { text: 'incident', atMs }, atMs),
  };
}

/** The phase in which a takeover got stuck lasts until its last record. */
function unfinishedPhases(account: Account, endMs: number): readonly EndedPhase[] {
  const progress = progressOf(account);
  if (progress === undefined) return [];
  const { takeover, phase, phaseBeganMs } = progress;
  const isStuck = endMs > phaseBeganMs && (isPast(takeover, 'elect') || takeover.ledger.waits.length > 0);
  return (isStuck ? endPhase(takeover, phase, endMs) : takeover).phases;
}
