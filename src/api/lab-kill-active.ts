/** The API's `lab.killActive`. */
import { LabError } from '../base/errors.js';
import type { Lab } from '../cluster/plan/plan.js';
import { killCommandOf } from '../drill/kill-active/command-plan.js';
import { TARGETS } from '../drill/kill-active/plan.js';
import type { KillActiveResult, KillTarget } from '../drill/kill-active/result.js';
import { roundsJson } from '../drill/kill-active/text.js';
import { checkChoice, wholeNumber } from './arguments.js';
import { millisecondsOf } from './faults.js';
import { killActiveIn } from './kill-active.js';
import type { KillActiveOptions } from './types.js';

export async function killActive(lab: Lab, options: KillActiveOptions): Promise<KillActiveResult> {
  const target = checkChoice('target', options.target ?? 'active', Object.keys(TARGETS) as KillTarget[]);
  const timeout = options.timeout ?? undefined;
  const limitMs = timeout === undefined ? undefined : Math.ceil(millisecondsOf(timeout, 'timeout'));
  if (limitMs !== undefined && limitMs <= 0)
    throw new LabError('USAGE', `timeout ${options.timeout}: expected a duration above zero`);
  const outcome = await killActiveIn(lab, {
    target,
    command: killCommandOf(
      { with: options.with ?? undefined, on: options.on ?? undefined, target },
      (name) => `"${name}"`,
    ),
    rounds: wholeNumber('rounds', options.rounds ?? 1, 1, 'runs'),
    limitMs,
    ns: options.nameservice,
    signal: options.signal,
    say: options.onProgress ?? (() => {}),
    onRecording: () => {},
  });
  return { name: lab.plan.name, target, ...roundsJson(outcome) };
}
