/**
 * Time goes on in a simulated world only while somebody runs it: here it is run until something that waits inside it
 * has settled.
 */
import { LabError } from '../base/errors.js';
import type { World } from '../host/sim/index.js';

export interface DriveOptions {
  /** Of virtual time; default one hour. */
  readonly limitMs?: number;
}

const DEFAULT_LIMIT_MS = 3_600_000;

/**
 * Settles as `work` does. All that it awaits must come from the world: its clients, its clock, its verbs. Rejects
 * LabError `SIM_STUCK` when the limit is reached or nothing is left to happen, `LIVELOCK` when the time stands still.
 */
export async function drive<T>(world: World, work: () => Promise<T>, options: DriveOptions = {}): Promise<T> {
  const limitMs = options.limitMs ?? DEFAULT_LIMIT_MS;
  let settled: { readonly value: T } | { readonly error: unknown } | undefined;
  work().then(
    (value) => {
      settled = { value };
    },
    (error: unknown) => {
      settled = { error };
    },
  );
  const end = await world.run({ untilMs: world.nowMs + limitMs, until: () => settled !== undefined });
  if (settled === undefined)
    throw new LabError(
      'SIM_STUCK',
      end === 'idle'
        ? `the simulation is stuck: no events are pending after ${Math.round(world.nowMs)} ms of virtual time, but ` +
            'the task has not finished'
        : `the task did not finish within ${limitMs} ms of virtual time`,
      { remedy: 'A simulated task must not wait for real timers, files or sockets.' },
    );
  if ('error' in settled) throw settled.error;
  return settled.value;
}
