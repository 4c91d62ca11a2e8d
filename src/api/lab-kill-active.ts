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
import type { Duration, KillActiveOptions } from './types.js';

function limitOf(duration: Duration | undefined, option: string): number | undefined {
  if (duration === undefined) return undefined;
  const ms = Math.ceil(millisecondsOf(duration, option));
  if (ms > 0 && Number.isFinite(ms)) return ms;
  throw new LabError('USAGE', `${option} ${duration}: expected a duration above zero`);
}

export async function killActive(lab: Lab, options: KillActiveOptions): Promise<KillActiveResult> {
  const target = checkChoice('target', options.target ?? 'active', Object.keys(TARGETS) as KillTarget[]);
  const outcome = await killActiveIn(lab, {
    target,
    command: killCommandOf(
      { with: options.with ?? undefined, on: options.on ?? undefined, target },
      (name) => `"${name}"`,
    ),
    rounds: wholeNumber('rounds', options.rounds ?? 1, 1, 'runs'),
    limitMs: limitOf(options.timeout ?? undefined, 'timeout'),
    maxOutageMs: limitOf(options.maxOutage ?? undefined, 'maxOutage'),
    ns: options.nameservice,
    signal: options.signal,
    say: options.onProgress ?? (() => {}),
    onRecording: () => {},
  });
  return { name: lab.plan.name, target, ...roundsJson(outcome) };
}
