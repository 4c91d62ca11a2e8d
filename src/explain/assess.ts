/** Applies the rules to a scene, and assembles the incident if there is one. */
import { concernsService } from './activity.js';
import { isSerious } from './episodes.js';
import type { Incident } from './incident.js';
import { countOf } from './input/record.js';
import { byTime, isTimed, lengthMs, logsAfter, MINUTE_MS, named } from './observation.js';
import { claimOf } from './rules/claims.js';
import { isUnnoticed, slowCatchUp, standbyDaemons } from './rules/conditions.js';
import { CONSEQUENCES } from './rules/consequences.js';
import { superseded } from './rules/epochs.js';
import { INTERVENTIONS } from './rules/interventions.js';
import { includesLeader } from './rules/leader.js';
import { obstaclesOf } from './rules/obstacles.js';
import { evaluate } from './rules/rule.js';
import { TRIGGERS } from './rules/triggers.js';
import type { Scene } from './scene.js';
import { timingOf } from './timing/timing.js';

const STALL_MESSAGES = named('pause', 'quorum-pause', 'full-gc', 'lock-held', 'slow-groups');

export function assess(scene: Scene): Incident | undefined {
  if (!concernsService(scene) || isRoutine(scene)) return undefined;
  const [trigger] = evaluate(TRIGGERS, scene);
  // One fault is not both trigger and obstacle, unless it affected two NameNodes.
  const obstacles = obstaclesOf(scene).filter(({ rule, evidence }) =>
    rule.name === 'zk-leader-lost'
      ? !includesLeader(trigger?.rule, scene)
      : evidence[0] !== trigger?.evidence[0] || rule.name !== trigger?.rule.name,
  );
  const [obstacle] = obstacles;
  if (trigger === undefined && obstacle === undefined) return undefined;
  const consequences = evaluate(CONSEQUENCES, scene);
  const interventions = evaluate(INTERVENTIONS, scene)
    .filter(
      ({ evidence }) =>
        !evidence.some((seen) => seen === trigger?.evidence[0] && trigger.rule.name === 'manual-failover'),
    )
    .sort((a, b) => (a.evidence[0]?.at ?? 0) - (b.evidence[0]?.at ?? 0));
  const claims = [
    ...(trigger ? [claimOf('trigger', trigger, scene)] : []),
    ...obstacles.map((verdict) => claimOf('obstacle', verdict, scene)),
    ...consequences.map((verdict) => claimOf('consequence', verdict, scene)),
  ];
  const cited = [trigger, ...obstacles, ...interventions, ...consequences].flatMap(
    (verdict) => verdict?.evidence ?? [],
  );
  const stall = trigger?.evidence.slice(0, 1).find(STALL_MESSAGES);
  const { notes, ...timing } = timingOf(scene, trigger, cited);
  return {
    trigger: trigger?.rule.name ?? null,
    obstacle: obstacle?.rule.name ?? null,
    obstacles: obstacles.map(({ rule }) => rule.name),
    consequences: consequences.map(({ rule }) => rule.name),
    from: scene.from?.id ?? null,
    to: scene.to?.id ?? null,
    nameservice: scene.daemons.map(({ member }) => member?.nameservice).find(Boolean) ?? null,
    summary: (trigger?.rule.name === 'cannot-tell' && obstacle ? claims[1] : claims[0])?.summary ?? '',
    claims,
    interventions: interventions.map((verdict) => claimOf('intervention', verdict, scene)),
    ...timing,
    pauseMs: stall === undefined ? null : lengthMs(stall),
    notes: [...notes, ...caveatsOf(scene)],
  };
}

/** A first election, warnings that the cluster outlived, one JournalNode's refusal, or the restart of a standby. */
function isRoutine(scene: Scene): boolean {
  const {
    episode: { alarms, promotion, active },
    all,
    attempt,
  } = scene;
  const serious = alarms.filter(isSerious);
  if (serious.length > 0 && serious.every(named('epoch-refused')) && !superseded(scene)) return true;
  if (alarms.some(({ pattern }) => pattern.alarm === 'fatal')) return false;
  // After a reconnection, the ZKFC that still holds the lock repeats the election. Its NameNode then stays active.
  if (
    !(active !== undefined && alarms.some(named('promotion-started'))) &&
    !alarms.some(isSerious) &&
    all.some(named('own-breadcrumb')) &&
    !all.some(named('should-fence', 'activation-failed')) &&
    !slowCatchUp(scene)
  )
    return true;
  if (promotion !== undefined)
    return !scene.hadActive && !slowCatchUp(scene) && !alarms.some(named('fence-failed', 'activation-failed'));
  if (attempt !== undefined || isUnnoticed(scene)) return false;
  const last = alarms.at(-1) ?? scene.symptom;
  if (!alarms.some(isSerious)) {
    const hasRecovered = all.some(
      (seen) =>
        byTime(seen, last) > 0 && named('segment-finalized', 'roll-received', 'election-lost', 'standby-started')(seen),
    );
    return (
      !alarms.some(named('start-failed')) &&
      (hasRecovered || (isTimed(last) && logsAfter(last.daemon, last.at + 5 * MINUTE_MS)))
    );
  }
  const wouldShowTakeover =
    standbyDaemons(scene, 'namenode').length > 0 || scene.daemons.some(({ kind }) => kind === 'journalnode');
  const hasRejoined = all.some((seen) => seen.name === 'election-lost' && byTime(seen, last) > 0);
  return (
    hasRejoined &&
    alarms.every(({ standing }) => standing !== 'active') &&
    wouldShowTakeover &&
    !all.some(named('epoch-promised'))
  );
}

function caveatsOf(scene: Scene): readonly string[] {
  const { from, to, attempt, symptom, episode, takeover } = scene;
  const notes: string[] = [];
  if (from !== undefined && attempt === undefined) {
    if (symptom.standing === 'unknown' && episode.active === undefined)
      notes.push(`The logs do not show whether ${from.displayName} was the active NameNode.`);
    if (standbyDaemons(scene, 'namenode').length + standbyDaemons(scene, 'zkfc').length === 0)
      notes.push('The logs of the other NameNode and its ZKFC are missing. It may have taken over.');
  }
  if (from !== undefined && from === to) notes.push(`${from.displayName} became active again.`);
  const abandoned = countOf(takeover.filter(named('election-abandoned')));
  if (abandoned > 1) notes.push(`The election was won and abandoned ${abandoned} times.`);
  return notes;
}
