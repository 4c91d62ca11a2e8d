/** How a saved drill spells faults. drill.live.test.ts runs saved drills. */
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { FAULT_TYPES } from '../../../src/base/fault-kinds/kinds.js';
import { faultItem } from '../../../src/dashboard/sim/drill-faults.js';
import { parseDrill } from '../../../src/drill/file/drill.js';
import { SAMPLE_FAULTS as FAULTS } from '../../base/sample-faults.js';

test('every type of fault is read back as it was injected', () => {
  expect(new Set(FAULTS.map(({ type }) => type))).toEqual(new Set(FAULT_TYPES));
  const steps = FAULTS.map((fault) => faultItem(fault, (party) => party));
  const drill = parseDrill(
    stringify({ drill: 'd', title: 't', lesson: 'l', steps, expect: [{ failovers: { atMost: 0 } }] }),
    'd.yaml',
  );
  expect(drill.steps.map(({ action }) => action.fault)).toEqual(FAULTS);
});
