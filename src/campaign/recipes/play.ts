/**
 * A play shows one recipe: what each of several clients does with it, and what must be true of all that they said. The
 * clients are processes of a lab or of the simulator; the judgement is the same.
 */
import type { RecipeSession } from '../../zookeeper/recipes/recipe-session.js';

/** Plain data, so that it can go from one process to another. */
export interface About {
  /** Of a lock or a leader: bigints as text. */
  readonly token?: string;
  readonly shared?: boolean;
  readonly whole?: boolean;
  readonly item?: string;
  readonly number?: number;
  readonly names?: readonly string[];
}

export interface Said extends About {
  readonly atMs: number;
  readonly client: string;
  readonly what: string;
}

/** What a client of a play finds around it. */
export interface Stage {
  readonly session: RecipeSession;
  /** The play's own node. */
  readonly path: string;
  /** From 0; the client's name is `c` and one more. */
  readonly index: number;
  readonly clients: number;
  /** False: begin nothing new. */
  working(): boolean;
  say(what: string, about?: About): void;
}

export interface Play {
  readonly summary: string;
  /** What every client must have said again after the last fault: nobody is forgotten. */
  readonly progress: string;
  /** What is counted as one turn: requests and watch events are given for each. */
  readonly turn: string;
  client(stage: Stage): void;
  /** Broken promises. `said` is in order of time. */
  judge(said: readonly Said[]): readonly string[];
}

/** Said by the stage itself: a process began, a session ended. */
export const STARTED = 'started';
export const EXPIRED = 'session expired';

/** When there is no more work: what was said last gets around. */
export const SETTLE_MS = 1500;

export const nameOf = (index: number): string => `c${index + 1}`;

/** Calls after about `ms`. */
export function after({ session }: Stage, ms: number, then: () => void): void {
  const { clock, random } = session.host;
  clock.after(ms * (0.5 + random.unit()), then);
}

/** Calls once, after about `ms`, or when there is work again. */
export function whenWorking(stage: Stage, ms: number, act: () => void): void {
  after(stage, ms, () => {
    if (stage.working()) act();
    else whenWorking(stage, ms, act);
  });
}

/** Calls every `ms` or so while there is work. */
export function again(stage: Stage, ms: number, act: () => void): void {
  after(stage, ms, () => {
    if (stage.working()) act();
    again(stage, ms, act);
  });
}
