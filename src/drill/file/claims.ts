/** What can be looked for in a run, by steps that wait and by expectations: an event, a state, a line of a log. */
import { EVENT_FIELDS, EVENT_NAMES } from './event-fields.js';
import { refuse, refuseWord, type Place } from './reading.js';
import { mapOf, turned, word, type Shape } from './shape.js';
import { pattern, type Pattern } from './words.js';

/** How a role can be found, and (below) a whole cluster. */
export const ROLE_STATES = [
  'active',
  'standby',
  'observer',
  'initializing',
  'leader',
  'follower',
  'looking',
  'up',
  'down',
  'healthy',
  'unhealthy',
  'safe-mode',
] as const;

export const CLUSTER_STATES = [
  /** Everybody answers, one NameNode is active, the others are standby, and one ZooKeeper server leads. */
  'settled',
  /** One NameNode is active. */
  'serving',
  /** None is. */
  'headless',
] as const;

export type RoleStateWord = (typeof ROLE_STATES)[number];
export type ClusterStateWord = (typeof CLUSTER_STATES)[number];

/** `target` is `cluster` for the whole. */
export type WantedState =
  | { readonly of: 'cluster'; readonly is: ClusterStateWord }
  | { readonly of: 'role'; readonly target: string; readonly is: RoleStateWord };

export type EventName = (typeof EVENT_NAMES)[number];

export interface EventClaim {
  readonly claims: 'event';
  readonly event: EventName;
  /** Whose: a target. */
  readonly role: string | undefined;
  readonly where: readonly (readonly [field: string, Pattern])[];
}

export interface LogClaim {
  readonly claims: 'log';
  readonly log: Pattern;
  readonly role: string | undefined;
}

export interface StateClaim {
  readonly claims: 'state';
  readonly states: readonly WantedState[];
}

const stateWord = word('state', [...ROLE_STATES, ...CLUSTER_STATES]);

export const states: Shape<readonly WantedState[]> = turned(
  mapOf({ what: 'targets or "cluster"' }, stateWord),
  (entries, place, node) =>
    entries.map(([target, is]): WantedState => {
      const isCluster = (CLUSTER_STATES as readonly string[]).includes(is);
      if ((target === 'cluster') !== isCluster) {
        const allowed = target === 'cluster' ? CLUSTER_STATES : ROLE_STATES;
        refuse(place, node, `${target} cannot be ${is}`, `Allowed values: ${allowed.join(', ')}`);
      }
      return target === 'cluster'
        ? { of: 'cluster', is: is as ClusterStateWord }
        : { of: 'role', target, is: is as RoleStateWord };
    }),
);

export const eventName = word('event', EVENT_NAMES);

export const eventFields = mapOf({ what: "the event's fields" }, pattern);

/** The fields are the event's own: else nothing would ever match, silently. */
export function eventClaim(
  given: {
    readonly event: EventName;
    readonly role?: string;
    readonly where?: readonly (readonly [string, Pattern])[];
  },
  place: Place,
  node: unknown,
): EventClaim {
  const { event, role, where = [] } = given;
  const fields: readonly string[] = EVENT_FIELDS[event];
  for (const [field] of where) {
    if (fields.includes(field)) continue;
    if (fields.length === 0)
      refuse(place, node, `${event} has no field ${field}`, 'This event has no fields. Remove `where`.');
    refuseWord(place, node, { kind: `field of ${event},`, word: field }, fields);
  }
  return { claims: 'event', event, role, where };
}
