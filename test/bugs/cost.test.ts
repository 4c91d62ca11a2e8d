/** Every workaround states its cost, its drill checks the verified part, and no report omits it. */
import { describe, expect, test } from 'vitest';
import { conditionOfBug } from '../../src/bugs/advice.js';
import type { Bug } from '../../src/bugs/bug.js';
import { outcomeOf, type BugOutcome } from '../../src/bugs/outcome.js';
import { reviewBugs } from '../../src/bugs/review.js';
import { bugJson, bugPage, outcomePage } from '../../src/bugs/text.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { PLAIN_STYLE } from '../../src/report/text-page.js';
import { SAMPLE_WORKAROUND, sampleBug } from './sample.js';

const { cost } = SAMPLE_WORKAROUND;
const withCost = (given: object | undefined, more: object = {}): Bug =>
  sampleBug({ workaround: { ...SAMPLE_WORKAROUND, cost: given, ...more } });
const bug = withCost(cost);
const unproven = withCost({ unverified: 'None is known.' });

describe('the format', () => {
  test.each([
    [undefined, 'cost is missing'],
    [{}, 'the cost is not stated'],
    [{ unverified: '' }, 'the cost is not stated'],
    [{ verified: 'None.' }, 'verified requires expect'],
    [{ unverified: 'u', expect: cost.expect }, 'before and expect require verified'],
    [{ unverified: 'u', before: { crash: [{ wait: '1s' }] } }, 'before and expect require verified'],
    [{ ...cost, before: { crush: [{ wait: '1s' }] } }, 'unknown step crush'],
    [{ ...cost, expect: [{ log: 'x', within: '1s', after: 'crush' }] }, 'unknown step crush'],
  ])('the cost %j is refused', (given, message) => {
    expect(() => withCost(given)).toThrow(message);
  });

  test("the cost's steps follow the workaround's, and only the workaround's drill has its expectations", () => {
    const probed = { ...cost, before: { crash: [{ pause: 'jn2' }] } };
    const { drill, workaround } = withCost(probed, { before: { crash: [{ stop: 'jn1' }] } });
    expect(workaround?.drill.steps.map(({ action }) => action.does)).toEqual(['wait', 'stop', 'pause', 'kill']);
    expect(workaround?.purposes).toEqual(['trigger', 'symptom', 'symptom', 'healthy', 'cost']);
    expect([drill.expectations.length, workaround?.drill.expectations.length]).toEqual([4, 5]);
    expect([workaround?.hasSteps, withCost(probed).workaround?.hasSteps]).toEqual([true, false]);
  });
});

describe('a run with the workaround', () => {
  function outcomeWith(hasCost: boolean): BugOutcome {
    const expectations = [true, false, false, true, hasCost].map((held, at) => ({ text: `e${at}`, held, detail: 'd' }));
    return outcomeOf(bug.workaround, { steps: [], violations: [], expectations });
  }
  const printed = (workaround: boolean): string =>
    outcomePage(bug, outcomeWith(true), { style: PLAIN_STYLE, release: '3.3.6', workaround, runId: 'r' });

  test('fails if the cost is not as stated', () => {
    expect(outcomeWith(true)).toMatchObject({ otherFailures: [], costEvidence: ['e4: d'] });
    expect(outcomeWith(false)).toMatchObject({ otherFailures: ['the cost is not as stated: e4: d'], costEvidence: [] });
  });

  test('prints the cost with its evidence', () => {
    expect(printed(true)).toContain('Cost: Reads wait.\n  - e4: d\nUnverified cost: Disks fill.');
    expect(printed(false)).not.toContain('Reads wait.');
  });
});

describe('the reports', () => {
  const pageOf = (given: Bug): string => bugPage(given, { style: PLAIN_STYLE, version: undefined, verbose: false });

  test('the page has the cost below the workaround', () => {
    expect(pageOf(bug)).toMatch(/^Workaround +Avoid it\.\nCost +Reads wait\.\n +Unverified: Disks fill\.$/m);
    expect(pageOf(unproven)).toMatch(/^Cost +Unverified: None is known\.$/m);
    expect(pageOf(sampleBug())).not.toContain('Cost');
  });

  test('the remedy of predict, check and explain includes the cost', () => {
    expect(conditionOfBug(bug, null).remedies[0]).toBe('Avoid it. Cost: Reads wait. Unverified cost: Disks fill.');
    expect(conditionOfBug(unproven, null).remedies[0]).toBe('Avoid it. Unverified cost: None is known.');
  });

  test('the JSON has the cost in a field of its own', () => {
    const workaroundCost = { verified: 'Reads wait.', unverified: 'Disks fill.' };
    expect(bugJson(bug)).toMatchObject({ workaround: 'Avoid it.', workaroundCost });
    expect(bugJson(unproven)).toMatchObject({ workaroundCost: { verified: null } });
    expect(bugJson(sampleBug())).toMatchObject({ workaround: null, workaroundCost: null });
    const site = { conf: configurationOf({}), unreadKeys: [], nameservice: 'a', nameNodeId: 'x', zooKeepers: 3 };
    const [release] = reviewBugs([bug], [{ product: 'hadoop', version: '3.3.6', sites: [site] }]);
    expect(release?.bugs).toMatchObject([{ workaroundCost }]);
  });
});
