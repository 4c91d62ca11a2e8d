/** `halab disk …`: disks that are slow, full, read-only or forgetful; and data that is wiped or damaged at once. */
import { diskFaults } from '../../api/faults.js';
import { openLab } from '../../cluster/lab.js';
import { placeOf } from '../../cluster/state/state-dir.js';
import { inflict, type BreakOptions } from '../inflict.js';
import { print, printJson } from '../../tools/shared/terminal.js';

export function slow(
  targets: readonly string[],
  time: string,
  options: BreakOptions & { jitter?: string },
): Promise<void> {
  return inflict(options, (lab, given) => diskFaults(lab).slow(targets, time, given));
}

const BROKEN = {
  fullDisk: 'full',
  readOnlyDisk: 'readOnly',
  failingSync: 'failSync',
  unsyncedLost: 'loseUnsynced',
} as const;

export function broken(type: keyof typeof BROKEN, targets: readonly string[], options: BreakOptions): Promise<void> {
  return inflict(options, (lab, given) => diskFaults(lab)[BROKEN[type]](targets, given));
}

const AT_ONCE = {
  wipe: { done: 'wiped', act: 'wipe' },
  corrupt: { done: 'damaged', act: 'corrupt' },
  'drop-segment': { done: 'dropped', act: 'dropSegment' },
} as const;

export async function atOnce(
  what: keyof typeof AT_ONCE,
  targets: readonly string[],
  options: BreakOptions,
): Promise<void> {
  const lab = openLab(placeOf(options));
  const { done: word, act } = AT_ONCE[what];
  const done = (await diskFaults(lab)[act](targets)).map(({ id, paths }) => ({ id, done: word, paths }));
  if (options.json === true) printJson({ name: lab.plan.name, action: what, roles: done });
  else for (const { id, paths } of done) print(`${id} ${word}: ${paths.join(', ')}`);
}
