/** What a mistake is, and the simplest one: an omitted step. */
import { HOSTS } from '../live/lesson.js';
import type { Choices } from './choices.js';
import type { Procedure, ProcedureStep } from './procedure.js';

export interface Truth {
  readonly description: string;
  readonly hosts: readonly string[];
  readonly file?: string;
  /** Spelt correctly. */
  readonly key?: string;
  /** What is in the key's place, if anything. */
  readonly written?: { readonly key: string; readonly value: string };
  /** The name of a step. */
  readonly step?: string;
}

/** A procedure with exactly one mistake. */
export interface Mistaken {
  readonly steps: readonly ProcedureStep[];
  readonly truth: Truth;
}

export type Rule = (correct: Procedure, random: Choices) => Mistaken;

/** A file is omitted on every host, because a file that one host lacks is a mistake of another kind. */
export const omit =
  (name: string): Rule =>
  ({ steps }, { pick, shuffle }) => {
    const all = steps.filter((step) => step.name === name);
    const isWritten = all.some(({ write }) => write !== undefined);
    const omitted = isWritten ? all : shuffle(all).slice(0, pick([1, 2, 3]));
    const hosts = HOSTS.filter((host) => omitted.some((step) => step.host === host));
    const description = `The step ${name} is omitted on ${hosts.join(', ')}.`;
    return {
      steps: steps.filter((step) => !omitted.includes(step)),
      truth: { description, hosts, step: name, ...((isWritten || name === 'myid') && { file: name }) },
    };
  };
