/** How a saved drill spells faults. drill.live.test.ts runs saved drills. */
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { FAULT_TYPES } from '../../../src/base/fault.js';
import { faultItem } from '../../../src/dashboard/sim/drill-faults.js';
import { parseDrill } from '../../../src/drill/file/drill.js';

const link = { from: ['m1'], to: ['nn2', 'jn3'] };
const FAULTS = [
  { type: 'cut', ...link, oneWay: true },
  { type: 'cut', from: ['m1'], to: ['*'] },
  { type: 'delay', ...link, delayMs: 1500, jitterMs: 20 },
  { type: 'loss', ...link, chance: 0.07 },
  { type: 'bandwidth', ...link, bytesPerSecond: 65_536 },
  { type: 'refuse', ...link, port: 8485 },
  { type: 'halfOpen', ...link },
  { type: 'unresolved', from: ['*'], to: ['m3'] },
  { type: 'slowDisk', on: ['jn1'], delayMs: 100 },
  ...['fullDisk', 'readOnlyDisk', 'failingSync', 'unsyncedLost'].map((type) => ({ type, on: ['jn1'] })),
  { type: 'clock', on: ['m1'], byMs: -90_000 },
  { type: 'hold', state: 'safe-mode', on: ['nn1'] },
  { type: 'staleKeytab', on: ['nn2'] },
];

test('every type of fault is read back as it was injected', () => {
  expect(new Set(FAULTS.map(({ type }) => type))).toEqual(new Set(FAULT_TYPES));
  const steps = FAULTS.map((fault) => faultItem(fault, (party) => party));
  const drill = parseDrill(
    stringify({ drill: 'd', title: 't', lesson: 'l', steps, expect: [{ failovers: { atMost: 0 } }] }),
    'd.yaml',
  );
  expect(drill.steps.map(({ action }) => action.fault)).toEqual(FAULTS);
});
