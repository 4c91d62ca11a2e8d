/** The format of a diagnostic rule, the basic conditions, and their evaluation. */
import type { ConditionRef } from '../../conditions/catalogue.js';
import type { CauseName, CauseVariant } from '../incident.js';
import type { Failure } from '../../logs/messages/failures.js';
import type { MessageName } from '../../logs/messages/patterns.js';
import { named, type Observation } from '../observation.js';
import type { Scene } from '../scene.js';

/** Returns the records that show the condition, which can be none, or undefined if it is false. */
export type Condition = (scene: Scene) => readonly Observation[] | undefined;

export interface Rule<Name extends string> {
  readonly name: Name;
  readonly variant?: CauseVariant;
  /** All must be true. Their records are cited. */
  readonly when: readonly Condition[];
  /** None may be true. */
  readonly unless?: readonly Condition[];
  /** Cited if present. */
  readonly also?: readonly Condition[];
  /** As an obstacle it is a last resort, which applies only if no earlier rule of its step does. */
  readonly isFallback?: true;
  /**
   * `{from}` and `{to}` are the NameNodes. `{daemon}` and `{length}` come from the first cited record and wait, and
   * `{target}` is the NameNode that this daemon was fencing. `{daemons}` are all that are cited, and `{restart}` says
   * which of them are still down.
   */
  readonly summary: string;
  /** Replaces the entry of the catalogue that the name and the variant map to. */
  readonly condition?: ConditionRef;
  readonly candidates?: readonly CauseName[];
  readonly missing?: readonly WantedLog[];
}

export type WantedLog =
  'old-namenode' | 'old-zkfc' | 'new-namenode' | 'new-zkfc' | 'journalnode' | 'zookeeper' | 'gc' | 'system';

export interface Verdict<Name extends string> {
  readonly rule: Rule<Name>;
  readonly evidence: readonly Observation[];
}

export const some = (records: readonly (Observation | undefined)[]): readonly Observation[] | undefined => {
  const present = records.filter((seen) => seen !== undefined);
  return present.length > 0 ? present : undefined;
};

export type Scope = (...names: readonly MessageName[]) => Condition;

const scope =
  (part: 'all' | 'onset' | 'takeover'): Scope =>
  (...names) =>
  (scene) =>
    some(scene[part].filter(named(...names)));
export const anywhere = scope('all');
export const atOnset = scope('onset');
export const inTakeover = scope('takeover');

export const where =
  (condition: Condition, test: (seen: Observation, scene: Scene) => boolean): Condition =>
  (scene) =>
    some(condition(scene)?.filter((seen) => test(seen, scene)) ?? []);

export const first =
  (condition: Condition): Condition =>
  (scene) =>
    condition(scene)?.slice(0, 1);

export const failing = (condition: Condition, ...failures: readonly Failure[]): Condition =>
  where(condition, ({ failure }) => failure !== undefined && failures.includes(failure));

export const either =
  (...conditions: readonly Condition[]): Condition =>
  (scene) => {
    const results = conditions.map((condition) => condition(scene)).filter((result) => result !== undefined);
    return results.length > 0 ? results.flat() : undefined;
  };

export const provided =
  (test: (scene: Scene) => boolean): Condition =>
  (scene) =>
    test(scene) ? [] : undefined;

/** The rules that apply, in their order. Each cites the first record of every message and daemon. */
export function evaluate<Name extends string>(rules: readonly Rule<Name>[], scene: Scene): readonly Verdict<Name>[] {
  return rules
    .filter(({ when, unless = [] }) => when.every((each) => each(scene)) && !unless.some((each) => each(scene)))
    .map((rule) => {
      const evidence: Observation[] = [];
      for (const seen of [...rule.when, ...(rule.also ?? [])].flatMap((condition) => condition(scene) ?? []))
        if (!evidence.some(({ name, daemon }) => name === seen.name && daemon === seen.daemon)) evidence.push(seen);
      return { rule, evidence: evidence.length > 0 ? evidence : [scene.symptom] };
    });
}
