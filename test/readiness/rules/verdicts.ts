/** Tables of verdicts. A row has the verdict's line, the changes to a healthy lab, and all that must be reported. */
import { expect, test } from 'vitest';
import { conditionOf } from '../../../src/conditions/catalogue.js';
import { CONDITIONS } from '../../../src/readiness/conditions.js';
import { reasonSentences } from '../../../src/readiness/findings.js';
import { readinessLine } from '../../../src/readiness/text.js';
import { readinessAfter } from './states.js';

export const READY = 'ready: nn2 can take over';

const withPatterns = (fields) =>
  Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [key, value instanceof RegExp ? expect.stringMatching(value) : value]),
  );

const USUAL = { blocksWrites: false, transient: false, needsDecision: undefined, cure: undefined };

const findingOf = (severity) => (id, roles, command, more) => ({
  finding: withPatterns({ severity, id, roles, command, ...USUAL, ...more }),
});

/** A finding. `more` has its other fields, or patterns for them. */
export const blocking = findingOf('not-ready');
export const risk = findingOf('at-risk');
/** Missing evidence on which the verdict depends. */
export const doubt = (id) => ({ doubt: id });
/** The step to take now. By default it is the repair of the first finding, if that has one. */
export const next = (command, nextStep = /./) => ({ next: withPatterns({ command, nextStep }) });

export const WAIT = { transient: true };
export const NO_WRITES = { blocksWrites: true };
export const DECISION = { needsDecision: true };

const refOf = ({ id, variant }) => (variant === null ? id : `${id}/${variant}`);

const whyOf = ({ reasons }) => reasons && reasonSentences(reasons).join(' ');

const comparable = ({ roles, condition, rootCauses, needsDecision, cure, ...rest }) => ({
  ...rest,
  why: whyOf(rest),
  roles: roles.join(' '),
  condition: refOf(condition),
  causes: rootCauses.map(({ type, target }) => `${type} ${target}`).join(', '),
  needsDecision,
  cure: cure?.command,
  discards: cure?.discards,
});

/** A missing value, an unfilled placeholder, or a gap where a part of the text belongs. */
const DEFECT = /undefined|NaN|Infinity|\[object|[{}]|\(\)|\( |^[\s.,;]|\s$|\s[\s.,;:)]|\w\.\.|[,;.][a-z]+\d/;
const SENTENCES = /\.$/;

/** The texts that are incomplete, whatever their wording is. */
export function defectsOf({ findings, unverified }) {
  const texts = findings.flatMap(({ summary, evidence, consequence, nextStep, reasons, command, rootCauses, cure }) => [
    ...[summary, command, cure?.discards, ...rootCauses.map((each) => each.summary)].map((text) => [text, /./]),
    ...[evidence, consequence, nextStep, whyOf({ reasons }), cure?.nextStep].map((text) => [text, SENTENCES]),
  ]);
  return [...texts, ...unverified.map(({ summary = '' }) => [summary, /./])]
    .filter(([text, form]) => text !== undefined && (DEFECT.test(text) || !form.test(text)))
    .map(([text]) => text);
}

/** By finding and condition. The summary of these names the role. */
const MAY_BE_ANONYMOUS = [
  'checkpoint-overdue name-directory-failed',
  'no-standby edits-gap',
  'no-standby no-standby/not-configured',
  'storage-mismatch datanodes-unregistered/cluster-id',
  'storage-mismatch datanodes-unregistered/copied',
];

/** The findings whose consequence describes a role, such as "the standby", instead of naming it. */
function anonymousOf({ findings }) {
  const hasRole = (ref) => conditionOf(ref, new Proxy({}, { get: () => '@' })).consequence.includes('@');
  return findings
    .filter(({ id, condition }) => !MAY_BE_ANONYMOUS.includes(`${id} ${refOf(condition)}`))
    .filter(({ condition }) => hasRole(refOf(condition)))
    .filter(({ condition, consequence }) => consequence.startsWith(conditionOf(refOf(condition)).consequence))
    .map(({ consequence }) => consequence);
}

export function testVerdicts(rows) {
  test.each(rows)('%s (row %$)', (line, changes, ...expected) => {
    const readiness = readinessAfter(changes);
    const all = (kind) => expected.flat().flatMap((each) => each[kind] ?? []);
    expect(readinessLine(readiness, Infinity)).toBe(line);
    expect(readiness.findings.map(comparable)).toMatchObject(all('finding'));
    // unseen.test.ts covers the links.
    const doubts = readiness.unverified.filter(({ decisive, link }) => decisive && !link);
    expect(doubts.map(({ id }) => id)).toEqual(all('doubt'));
    const [first] = all('finding');
    const isRepair = typeof first?.command === 'string' && !first.command.startsWith('logs ');
    const [step = isRepair ? { command: first.command } : undefined] = all('next');
    if (step !== undefined) expect(readiness.next).toMatchObject(step);
    if (readiness.findings[0]?.needsDecision)
      expect([readiness.next.needsDecision, readiness.next.cure]).toEqual([true, readiness.findings[0].cure]);
    if (readiness.verdict === 'ready') expect(readiness.next).toBeUndefined();
    expect(readiness.unverified.filter(({ id }) => !Object.keys(CONDITIONS).includes(id))).toEqual([]);
    expect(defectsOf(readiness)).toEqual([]);
    if (!readiness.findings.some(({ id }) => id === 'no-active')) expect(anonymousOf(readiness)).toEqual([]);
  });
}
