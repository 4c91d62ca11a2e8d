/** `halab disk …`: disks that are slow, full, read-only or forgetful; and data that is wiped or damaged at once. */
import { durationMs } from '../../base/duration.js';
import type { DiskFault } from '../../base/fault.js';
import { openLab } from '../../cluster/lab.js';
import { corruptRole, dropSegment, wipeRole } from '../../cluster/faults/role-data.js';
import { placeOf } from '../../cluster/state/state-dir.js';
import { resolveTargets } from '../../cluster/targets.js';
import { inflict, partiesOf, type BreakOptions } from '../inflict.js';
import { print, printJson } from '../../tools/shared/terminal.js';

export function slow(
  targets: readonly string[],
  time: string,
  options: BreakOptions & { jitter?: string },
): Promise<void> {
  return inflict(options, async (lab) => [
    {
      type: 'slowDisk',
      on: await partiesOf(lab, ...targets),
      delayMs: durationMs(time, 'slow'),
      ...(options.jitter === undefined ? {} : { jitterMs: durationMs(options.jitter, '--jitter') }),
    },
  ]);
}

export function broken(
  type: Exclude<DiskFault['type'], 'slowDisk'>,
  targets: readonly string[],
  options: BreakOptions,
): Promise<void> {
  return inflict(options, async (lab) => [{ type, on: await partiesOf(lab, ...targets) }]);
}

const AT_ONCE = {
  wipe: { done: 'wiped', act: wipeRole },
  corrupt: { done: 'damaged', act: corruptRole },
  'drop-segment': { done: 'dropped', act: dropSegment },
} as const;

export async function atOnce(
  what: keyof typeof AT_ONCE,
  targets: readonly string[],
  options: BreakOptions,
): Promise<void> {
  const lab = openLab(placeOf(options));
  const roles = await resolveTargets(lab, targets);
  const { done: word, act } = AT_ONCE[what];
  const done = [];
  for (const role of roles) done.push({ id: role.id, done: word, paths: await act(lab, role) });
  if (options.json === true) printJson({ name: lab.plan.name, action: what, roles: done });
  else for (const { id, paths } of done) print(`${id} ${word}: ${paths.join(', ')}`);
}
