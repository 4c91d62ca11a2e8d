/** What the commands that break a lab have in common: whom their words mean, how long it lasts, what they say then. */
import { durationMs, durationText } from '../base/duration.js';
import { LabError } from '../base/errors.js';
import { describeFault } from '../base/fault-text.js';
import type { Fault, FaultInForce, Party } from '../base/fault.js';
import { inflictFaults } from '../cluster/faults/faults.js';
import { openLab, type Lab } from '../cluster/lab.js';
import { mapOfPlan } from '../cluster/plan/plan.js';
import { probeLab } from '../cluster/probe.js';
import { placeOf } from '../cluster/state/state-dir.js';
import { resolveParties } from '../observe/targets.js';
import type { PlaceOptions } from '../tools/shared/place-options.js';
import { print, printJson } from '../tools/shared/terminal.js';

export interface BreakOptions extends PlaceOptions {
  readonly json?: boolean;
  /** `20s`: it ends by itself then. */
  readonly for?: string;
}

/** `nn1`, `m1,m2`, `active`, `*`, several words: as the parties of a fault. Rejects LabError `UNKNOWN_TARGET`. */
export function partiesOf(lab: Lab, ...words: readonly string[]): Promise<readonly Party[]> {
  const names = words.flatMap((word) => word.split(',')).filter((name) => name !== '');
  if (names.length === 0) throw new LabError('USAGE', `"${words.join(' ')}": whom?`);
  return resolveParties(mapOfPlan(lab.plan), names, (timeoutMs) => probeLab(lab, { timeoutMs, memory: false }));
}

export function forMsOf({ for: text }: BreakOptions): number | undefined {
  return text === undefined ? undefined : durationMs(text, '--for');
}

/** Makes the faults, puts them in force, and says so. */
export async function inflict(
  options: BreakOptions,
  make: (lab: Lab) => Promise<readonly Fault[]> | readonly Fault[],
): Promise<void> {
  const forMs = forMsOf(options);
  const lab = openLab(placeOf(options));
  const made = await inflictFaults(lab, await make(lab), { forMs });
  if (options.json === true) printJson({ name: lab.plan.name, faults: made });
  else for (const fault of made) print(`${faultLine(fault)}; end it with \`halab heal ${fault.id}\``);
}

/** `f1  cut: m1 ↔ everybody, for 12 s, 8 s to go` */
export function faultLine({ id, fault, sinceMs, untilMs }: FaultInForce, nowMs = Date.now()): string {
  const until = untilMs === undefined ? 'until it is healed' : `for ${durationText(Math.max(0, untilMs - nowMs))} more`;
  const since = nowMs - sinceMs < 1000 ? '' : `since ${durationText(nowMs - sinceMs)}, `;
  return `${id}  ${describeFault(fault)} (${since}${until})`;
}
