/** A task is one action of a rehearsal. */
import type { Arena } from '../../arena/arena.js';
import { LabError } from '../../base/errors.js';
import type { CallAction } from '../../drill/file/steps.js';

/** An error that fails the rehearsal. Any other one makes it broken. */
export const unexpected = (message: string): LabError => new LabError('UNEXPECTED_RESULT', message);

/** A command, or a step without one, on one host. */
export interface Task extends CallAction {
  /** `text` with the values of its variables. */
  expanded?(): string;
  /** It is not begun if this is true by then. */
  isSkipped?(): boolean;
  /** Resolves with the result in words, if there is one. */
  perform(arena: Arena): Promise<string | undefined>;
}

export const task = (text: string, perform: (arena: Arena) => Promise<unknown>): Task => ({
  does: 'call',
  text,
  async perform(arena): Promise<undefined> {
    await perform(arena);
    return undefined;
  },
});
