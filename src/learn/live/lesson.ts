/** A live lesson as plain data: what the learner types in a lab shell, and how the result is checked. */
import type { Question, Text } from '../types.js';

/** Live lessons run on the default cluster. */
export const HOSTS = ['m1', 'm2', 'm3'] as const;
export const DAEMONS = ['zk1', 'zk2', 'zk3', 'jn1', 'jn2', 'jn3', 'nn1', 'nn2', 'zkfc1', 'zkfc2', 'dn1', 'dn2', 'dn3'];
export const SITE_FILES = ['core-site.xml', 'hdfs-site.xml'] as const;

export type Predicate =
  'running' | 'serving' | 'formatted' | 'mismatched' | 'active' | 'standby' | 'written' | 'configured';

/** A statement about the cluster, such as `nn1 active`. Its subject may be a role, a part of the files or a path. */
export type Fact = `${string} ${Predicate}`;
export type Facts = ReadonlySet<Fact>;

/** The check of one part of the configuration, such as zoo.cfg. Without problems, that part is `configured`. */
export interface Review {
  readonly problems: readonly Text[];
  /** Changes with the files. Absent while the learner has not begun this part. */
  readonly revision?: string;
}
export type Reviews = ReadonlyMap<string, Review>;

export interface Condition {
  readonly subject: string;
  readonly predicate: Predicate;
  readonly negated: boolean;
}

export function isMet({ subject, predicate, negated }: Condition, facts: Facts): boolean {
  return facts.has(`${subject} ${predicate}`) !== negated;
}

/** With `typed`, a mistaken command, recognised in every step. Without it, a mistaken state of the cluster. */
export interface Mistake {
  readonly text: Text;
  /** Part of the command line, or a /regular expression/. */
  readonly typed?: string;
  /** The host on which the command ran. */
  readonly on?: string;
  readonly failed?: boolean;
  /** For a command, the state before it ran. */
  readonly when?: readonly Condition[];
  /** Whether a mistaken state is reported in the other steps too. */
  readonly anytime?: boolean;
}

export interface LiveStep {
  readonly title: Text;
  readonly text: Text;
  readonly commands: readonly { readonly host: string; readonly line: string }[];
  /** The state that the learner has to produce, by any commands. */
  readonly goal: readonly Condition[];
  /** The state that the cluster then reaches by itself. */
  readonly await: readonly Condition[];
  /** A command that must succeed, for a step that changes no state. */
  readonly typed?: string;
  /** Asked when the rest of the step is done. Any answer completes the step. */
  readonly question?: Question;
  readonly hint: Text;
  readonly done: Text;
  readonly mistakes: readonly Mistake[];
}

/** Texts mark commands with backticks. */
export interface LiveLesson {
  readonly id: string;
  readonly kind: 'live';
  readonly title: Text;
  readonly summary: Text;
  /** With false, the lab has blank hosts, each with its own empty site files and without zoo.cfg. */
  readonly configured?: boolean;
  /** Without it, the cluster is unformatted. `broken` is the exercise of repair/, which `steps` only describes. */
  readonly start?: 'running' | 'broken';
  readonly intro: Text;
  readonly steps: readonly LiveStep[];
  readonly outro: Text;
}
