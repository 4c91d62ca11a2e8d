/** The result of a client test as a table and as JUnit XML. */
import { durationText } from '../base/duration.js';
import { shellWord } from '../base/shell-word.js';
import { table } from '../tools/shared/terminal.js';
import type { ClientDrillResult, ClientTestResult, FailedRun, MetStep } from './client-test.js';
import { type Case, stubCases, suitesXml } from './junit.js';
import { notTestedLines, stubGaps } from '../base/not-tested.js';
import { outsideLines } from './outside.js';
import { replacedLines } from '../base/replaced-keys.js';

/** The outcome, and how it compares with `--expect-fail`. */
export function outcomeText({ outcome, expectedToFail }: ClientDrillResult): string {
  if (!expectedToFail || outcome === 'inconclusive') return outcome;
  return outcome === 'failed' ? 'failed (expected)' : 'survived (unexpected)';
}

export function clientTestText({ drills, skipped, excluded, notRun = [] }: ClientTestResult): string {
  const details = drills.flatMap((result) => {
    const lines = detailsOf(result);
    return lines.length === 0 ? [] : [`${result.drill}:`, ...lines.map((line) => `  ${line}`.trimEnd()), ''];
  });
  const rows = [
    ['DRILL', 'RESULT', 'STALL', 'HEALTHY RUN', 'RUNS', 'FAILED'],
    ...drills.map(rowOf),
    ...[...skipped, ...excluded].map((drill) => [drill, 'skipped']),
    ...notRun.map(({ drill }) => [drill, 'not run']),
  ];
  const survived = drills.filter(({ outcome }) => outcome === 'survived').length;
  const total = drills.length + skipped.length + notRun.length;
  const summary = `The command survived ${survived} of ${total} drill${total === 1 ? '' : 's'}.`;
  const outside = [
    // No other profile replaces anything.
    ...replacedLines('fast', [...new Set(drills.flatMap((each) => each.replacedByProfile ?? []))]),
    ...notTestedLines(drills.flatMap((each) => each.notTested ?? [])),
    ...outsideLines(drills.flatMap((each) => each.outside ?? [])),
  ];
  const reasons = notRun.map(({ drill, reason }) => `${drill} was not run: ${reason}.`);
  return [...details, table(rows), '', summary, ...outside, ...reasons, ...expectationLines(drills)].join('\n');
}

function rowOf(result: ClientDrillResult): string[] {
  const { drill, stallMs, healthyMs, runs } = result;
  return [
    drill,
    outcomeText(result),
    stallMs === null ? '-' : durationText(stallMs, 1),
    healthyMs === null ? '-' : durationText(healthyMs),
    String(runs.before + runs.during + runs.after),
    String(runs.failed),
  ];
}

/** How the outcomes compare with `--expect-fail`, and how to accept the other failures. */
function expectationLines(drills: readonly ClientDrillResult[]): readonly string[] {
  const named = (outcome: ClientDrillResult['outcome'], expectedToFail: boolean): string[] =>
    drills
      .filter((each) => each.outcome === outcome && each.expectedToFail === expectedToFail)
      .map(({ drill }) => drill);
  const [expected, survived, failed] = [named('failed', true), named('survived', true), named('failed', false)];
  const lines: string[] = [];
  if (expected.length > 0) lines.push(`Failed as expected: ${expected.join(', ')}.`);
  if (survived.length > 0) lines.push(`Expected to fail, but survived: ${survived.join(', ')}.`);
  if (failed.includes('safe-mode'))
    lines.push("Apache's client also fails safe-mode: it leaves the retry of a SafeModeException to the application.");
  if (failed.length > 0)
    lines.push(`If these failures are intended, add: --expect-fail ${failed.map(shellWord).join(' ')}`);
  return lines;
}

export function clientTestXml(result: ClientTestResult): string {
  const { command, drills, skipped, excluded, notRun = [] } = result;
  return suitesXml([
    {
      name: 'halab run --drill',
      classname: 'halab.client',
      startedAtMs: drills[0]?.startedAtMs ?? 0,
      durationMs: drills.reduce((sum, { durationMs }) => sum + durationMs, 0),
      properties: [
        ['command', command.map(shellWord).join(' ')],
        ...drills.flatMap(({ drill, stallMs }) =>
          stallMs === null ? [] : [[`${drill}.stallMs`, `${stallMs}`] as const],
        ),
        ...drills
          .filter(({ expectedToFail }) => expectedToFail)
          .map((each) => [`${each.drill}.result`, outcomeText(each)] as const),
      ],
      cases: [
        ...drills.map(caseOf),
        ...stubCases(stubGaps(drills.flatMap((each) => each.notTested ?? [])), 0),
        ...skipped.map((name) => ({ name, atMs: 0, skipped: true })),
        ...excluded.map((name) => ({ name, atMs: 0, skipped: true, reason: 'Left out by --skip.' })),
        ...notRun.map(({ drill: name, reason }) => ({ name, atMs: 0, skipped: true, reason: `Not run: ${reason}.` })),
      ],
      output: clientTestText(result),
    },
  ]);
}

function caseOf(result: ClientDrillResult): Case {
  const { drill: name, durationMs: atMs, outcome, expectedToFail } = result;
  if (outcome === 'survived') return { name, atMs };
  const lines = detailsOf(result);
  // JUnit has no expected failure. pytest also reports one as skipped.
  if (outcome === 'failed' && expectedToFail)
    return { name, atMs, skipped: true, reason: `Expected failure: ${lines[0]}` };
  const element = outcome === 'failed' ? 'failure' : 'error';
  return { name, atMs, fault: { element, type: outcome, message: lines[0] ?? outcome, details: lines.join('\n') } };
}

function detailsOf({ outcome, error, firstFailure, stallMs, warnings }: ClientDrillResult): readonly string[] {
  return [
    ...(error === null ? [] : [error]),
    ...(firstFailure === null ? [] : failureLines(firstFailure)),
    ...(outcome === 'failed' && stallMs === null ? ['The command still failed after the lab was healed.'] : []),
    ...warnings.map((warning) => `Warning: ${warning}`),
  ];
}

const OUTPUT_LINES = 40;

/** Where in the drill a run was. Empty if it ended before the first step. */
function placeText({ steps, afterHealing }: FailedRun): string {
  if (afterHealing) return ' It started after the lab was healed.';
  const name = ({ step, text }: MetStep): string => `step ${step} (${text})`;
  const earlier = steps.filter(({ atMs }) => atMs < 0).map((each) => `${durationText(-each.atMs)} after ${name(each)}`);
  const during = steps.filter(({ atMs }) => atMs >= 0).map(name);
  const parts = [
    ...(earlier.length === 0 ? [] : [`started ${earlier.join(' and ')}`]),
    ...(during.length === 0 ? [] : [`was running at ${during.join(' and ')}`]),
  ];
  return parts.length === 0 ? '' : ` It ${parts.join(', and ')}.`;
}

function failureLines(failure: FailedRun): readonly string[] {
  const { run, durationMs, exitCode, signal, timedOut, output } = failure;
  const ending = timedOut ? 'timed out' : signal === null ? `exited with code ${exitCode}` : `was killed by ${signal}`;
  const heading = `Run ${run} ${ending} after ${durationText(durationMs)}`;
  if (output.trim() === '') return [`${heading}, without output.${placeText(failure)}`];
  const lines = output.trimEnd().split(/\r?\n/).slice(-OUTPUT_LINES);
  return [`${heading}.${placeText(failure)}`, ...lines.map((line) => `| ${line}`)];
}
