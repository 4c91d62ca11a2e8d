/** The drill step `hold`: its two forms, and a simulated run that uses it. */
import { expect, test } from 'vitest';
import { simCommand } from '../../src/api/sim-commands.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { parseDrill } from '../../src/drill/file/drill.js';
import { runSimulated } from '../../src/drill/runner/simulated.js';

const drillOf = (steps: string, expectations = '  - {state: {cluster: settled}, atEnd: true}\n') =>
  parseDrill(`drill: d\ntitle: t\nlesson: l\nsteps:\n${steps}expect:\n${expectations}`, 'd.yaml');

test('the short form has a default target, and the long form names one', () => {
  const { steps } = drillOf('  - {hold: no-active, for: 2s}\n  - hold: {state: startup, on: standby}\n');
  expect(steps).toMatchObject([
    { action: { fault: { type: 'hold', state: 'no-active', on: ['namenode'] } }, forMs: 2000 },
    { action: { fault: { type: 'hold', state: 'startup', on: ['standby'] } }, forMs: undefined },
  ]);
});

test('a misspelled state is reported with its line and a suggestion', () => {
  expect(() => drillOf('  - hold: safemode\n')).toThrow(/line 5: .*did you mean safe-mode/);
});

test('a writer stalls while no NameNode is active, survives a lost reply, and loses nothing', async () => {
  const drill = drillOf(
    `  - {at: 500ms, name: armed, hold: {state: lost-reply, on: $active}}
  - {after: {event: BecameActive, role: $standby, plus: 1s}, heal: armed}
  - {after: {state: {cluster: settled}}, hold: no-active, for: 8s}
`,
    '  - {event: ReplyLost, role: $active, after: armed, within: 1s}\n  - {outage: {atLeast: 8s}}\n',
  );
  const drafted = await draftPlan('configs/book');
  const result = await runSimulated(drill, { drafted, seed: 1, repeat: '', runCommand: simCommand });
  expect(result).toMatchObject({ verdict: 'passed', client: { lost: [], failed: 0 } });
});
