/** What an administrator did during an incident, as far as a daemon logs it. Every rule that applies is reported. */
import { REQUEST_MS } from '../../logs/events/name-node.js';
import type { InterventionName } from '../incident.js';
import { byTime, firstFrom, named, type Observation } from '../observation.js';
import type { Scene } from '../scene.js';
import { anywhere, type Condition, type Rule, some, where } from './rule.js';

const isStep = named('transition-forced', 'standby-stopped', 'active-stopped', 'promotion-started', 'standby-started');
const nextStep = (step: Observation): Observation | undefined =>
  firstFrom(step.daemon.observations, step.at, (seen) => isStep(seen) && byTime(seen, step) > 0);

/** The record of a forced request does not name the new state. The transition that follows it does. */
export function forcedStep(request: Observation): Observation | undefined {
  const first = request.name === 'transition-forced' ? nextStep(request) : undefined;
  if (first === undefined || first.at - request.at > REQUEST_MS) return undefined;
  return first.name === 'standby-stopped' ? nextStep(first) : first;
}

/** A request that begins the next episode is not this one's. */
const forced =
  (name: 'promotion-started' | 'active-stopped'): Condition =>
  ({ all }) =>
    some(
      all.filter(named('transition-forced')).flatMap((request) => {
        const step = forcedStep(request);
        return step?.name === name && all.includes(step) ? [request, step] : [];
      }),
    );

export const forcedPromotion = forced('promotion-started');
export const forcedDemotion = forced('active-stopped');

/** The beginning of the episode's last promotion, if it was forced. */
export function forcedTakeover(scene: Scene): Observation | undefined {
  const last = scene.episode.alarms.findLast(named('promotion-started'));
  return forcedPromotion(scene)?.find((seen) => seen === last);
}

export const INTERVENTIONS: readonly Rule<InterventionName>[] = [
  {
    name: 'forced-demotion',
    when: [forcedDemotion],
    summary: 'An administrator forced {daemons} out of the active state.',
  },
  {
    name: 'forced-promotion',
    when: [forcedPromotion],
    summary: 'An administrator forced the promotion of {daemons}, without an election or fencing.',
  },
  {
    name: 'requested-failover',
    when: [anywhere('cede-asked', 'cede-requested')],
    summary: 'An administrator requested a failover.',
  },
  {
    name: 'forced-safe-mode-exit',
    when: [where(anywhere('safe-mode-forced'), ({ at }, { symptom }) => at >= symptom.at)],
    summary: 'An administrator forced {daemons} out of safe mode.',
  },
];
