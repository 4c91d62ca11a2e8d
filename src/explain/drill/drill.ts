/** Writes a drill that reproduces an incident on the default cluster. It passes if the incident happens again. */
import { Document, isMap, visit } from 'yaml';
import { LabError } from '../../base/errors.js';
import { type Diagnosis, type Evidence, type Incident, isDataFailure } from '../incident.js';
import {
  type DrillItem,
  type Injection,
  type Obstacle,
  OBSTACLES,
  promotionDelay,
  seconds,
  TRIGGERS,
} from './faults.js';
import { fencing, threadDump, zooSettings } from './settings.js';

/** How long to wait for a symptom if the logs give no duration. It covers the default timers. */
const DEFAULT_WINDOW_MS = 120_000;
/** A longer wait for a repair is not simulated. */
const MAX_REPAIR_MS = 600_000;
const RETURNS = ['zk-elected', 'connected', 'session-established'];

/** Bundled drills for causes that do not begin with a fault in a running cluster. */
const SIMILAR_DRILLS: Partial<Record<Diagnosis, string>> = {
  'zk-not-formatted': 'formatzk-missing',
  'epoch-fenced': 'zombie-wakes',
  'edits-gap': 'gap-in-edits',
  'name-resolution': 'journalnode-name-vanishes',
  'zk-auth': 'refused-by-acl',
};

export interface DrillPlan {
  readonly text: string;
  /** The parts of the incident that the drill does not attempt, in sentences. */
  readonly omissions: readonly string[];
}

export const reproducingDrill = (incident: Incident): string => planDrill(incident).text;

const rankOf = ({ repair, allowsTakeover, symptom }: Obstacle): number =>
  repair ? 0 : allowsTakeover && !symptom ? 1 : 2;

/** How long after the trigger an obstacle to the election ended, if a standby then won the lock. */
function repairTimeOf({ evidence, claims, from, to, startMs }: Incident, name?: Diagnosis): number | undefined {
  const wonMs = evidence.find(({ message }) => message === 'lock-won')?.atMs;
  if (wonMs == null || startMs === null || (from === to && to !== null)) return undefined;
  const cited = claims.find((claim) => claim.part === 'obstacle' && claim.name === name)?.evidence ?? [];
  const isBack = ({ message }: Evidence): boolean => RETURNS.includes(message);
  const ms = Math.max(100, (cited.findLast(isBack)?.atMs ?? wonMs) - startMs);
  return ms > MAX_REPAIR_MS ? undefined : ms;
}

/** The obstacles in the order of a takeover, up to the first that ends it. */
function obstaclesOf(incident: Incident): readonly (Obstacle & { readonly name: Diagnosis })[] {
  const names = incident.obstacle === null ? [] : incident.obstacles;
  const known = names
    .flatMap((name) => {
      const obstacle = OBSTACLES[name]?.({ ...incident, obstacle: name });
      return obstacle ? [{ ...obstacle, name }] : [];
    })
    .sort((a, b) => rankOf(a) - rankOf(b));
  if (known.length === 0 && incident.obstacle !== null) refuse(incident.obstacle);
  const waitMs = repairTimeOf(incident, known.find(({ repair }) => repair)?.name);
  const repaired = known.map((obstacle, index) => {
    if (obstacle.repair === undefined || waitMs === undefined) return obstacle;
    const wait = index === 0 ? [{ wait: seconds(waitMs) }] : [];
    return { ...obstacle, after: [...wait, obstacle.repair], allowsTakeover: true };
  });
  const end = repaired.findIndex(({ allowsTakeover }) => !allowsTakeover);
  return end < 0 ? repaired : repaired.slice(0, end + 1);
}

export function planDrill(incident: Incident): DrillPlan {
  const variant = incident.claims.find(({ part }) => part === 'trigger')?.variant ?? null;
  // An obstacle can be rehearsed with any trigger.
  const isAssumed = incident.obstacle !== null && TRIGGERS[incident.trigger ?? 'cannot-tell'] === undefined;
  const cause = isAssumed ? 'namenode-died' : (incident.trigger ?? 'cannot-tell');
  const injected = { ...incident, trigger: cause };
  const trigger = TRIGGERS[cause]?.(injected, variant) ?? refuse(cause);
  const obstacles = obstaclesOf(injected);
  const names = obstacles.map(({ name }) => name);
  const takesOver = obstacles.every(({ allowsTakeover }) => allowsTakeover);
  const omissions = [
    ...(isAssumed ? ['The logs show no trigger that can be injected, so the active NameNode is killed.'] : []),
    ...incident.obstacles
      .filter((name) => !names.includes(name))
      .map((name) => `${name === 'cannot-tell' ? 'An undecided obstacle' : `The obstacle ${name}`} is not injected.`),
    ...(variant === 'forced' ? ['The forced transition is replaced by a graceful failover.'] : []),
    ...incident.interventions.map(({ name }) => `The intervention ${name} is not reproduced.`),
    ...incident.consequences.filter(isDataFailure).map((name) => `The cause of ${name} is not injected.`),
    ...(takesOver || incident.to === null ? [] : ['The repair that ended the real outage is not reproduced.']),
    ...(takesOver && incident.to === null ? ['The logs do not show how the incident ended.'] : []),
  ];
  const parts: readonly Injection[] = [
    trigger,
    ...obstacles,
    takesOver ? promotionDelay(incident) : {},
    fencing(injected),
    threadDump(incident),
  ];
  const within = seconds(windowMs(incident, takesOver));
  const outcome = takesOver
    ? takeover(isAssumed ? { ...incident, durationMs: null } : incident, within)
    : [{ event: 'BecameActive', never: true, for: within }];
  const symptoms = parts.flatMap(({ symptom }) => (symptom === undefined ? [] : { ...symptom, within }));
  const text = yamlOf({
    drill: `incident-${[...new Set([cause, ...names])].join('-')}`,
    title: `An incident from logs: ${cause}${names.length === 0 ? '' : `, then ${names.join(' and ')}`}`,
    lesson: [
      'This drill passes if the incident happens again. To try a fix, change "config" and compare the two runs.',
      "Timers that the logs do not show have Apache's defaults.",
      ...parts.flatMap(({ note }) => note ?? []),
      ...omissions,
    ]
      .join(' ')
      .concat('\n'),
    profile: 'production',
    config: {
      hadoop: Object.assign({}, incident.timers, ...parts.map(({ config }) => config)),
      zoo: zooSettings(incident),
    },
    workload: trigger.workload ?? { hdfs: { lanes: 1, every: '200ms' } },
    heal: false,
    steps: [
      { wait: '2s' },
      ...parts.flatMap(({ before }) => before ?? []),
      { name: 'trigger', ...trigger.fault },
      ...parts.flatMap(({ after }) => after ?? []),
    ],
    expect: [...symptoms, ...outcome].map((item) => ({ ...item, after: 'trigger' })),
  });
  return { text, omissions };
}

/** Long enough for every logged timer to expire twice. */
function windowMs({ timers, durationMs }: Incident, takesOver: boolean): number {
  const timersMs = Object.values(timers).reduce((sum, ms) => sum + ms, 0);
  return Math.max(DEFAULT_WINDOW_MS, 2 * timersMs, takesOver ? 2 * (durationMs ?? 0) : 0);
}

/** Expects only what the logs show. The duration may differ by 25 % or 2 s. */
function takeover({ to, durationMs }: Incident, within: string): readonly DrillItem[] {
  if (to === null) return [];
  const active = { event: 'BecameActive', within };
  if (durationMs === null) return [active];
  const slackMs = Math.max(2000, durationMs / 4);
  const range = { atLeast: seconds(Math.max(0, durationMs - slackMs)), atMost: seconds(durationMs + slackMs) };
  return [active, { phase: range, because: `the real failover took ${seconds(durationMs)}` }];
}

function refuse(cause: Diagnosis): never {
  if (cause === 'cannot-tell')
    throw new LabError('NOT_FOUND', 'cannot write a drill: the logs do not decide the cause', {
      remedy: 'Add the logs that the report asks for, or start from a template: halab drill new FILE',
    });
  const similar = SIMILAR_DRILLS[cause];
  throw new LabError('NOT_FOUND', `cannot write a drill: the lab cannot inject ${cause} as it occurred here`, {
    remedy:
      similar === undefined
        ? '`halab drill list` shows the failures that the lab can rehearse.'
        : `A bundled drill shows the same cause: halab drill run ${similar} --sim`,
  });
}

/** Block style, with the value of each action on one line, as in the bundled drills. */
function yamlOf(drill: DrillItem): string {
  const document = new Document(drill, { aliasDuplicateObjects: false });
  visit(document, {
    Seq(_, list) {
      for (const step of list.items.filter(isMap))
        visit(step, {
          Collection(_key, value) {
            value.flow = value !== step;
          },
        });
      return visit.SKIP;
    },
  });
  return document.toString({ lineWidth: 120, flowCollectionPadding: false });
}
