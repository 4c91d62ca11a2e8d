/**
 * JUnit XML, as CI systems read it: a testsuite a run, a testcase for each expectation and for each promise that was
 * broken. The rules it keeps (those of the schemas in use, Jenkins' and Ant's): `testsuites` holds `testsuite`s, each
 * with name, tests, failures, errors, skipped, time, timestamp (no zone), hostname, and in this order properties,
 * testcase*, system-out, system-err; a testcase has name, classname, time and at most one of failure, error, skipped;
 * counts agree with what is there; only characters that XML 1.0 allows.
 */
import { notTestedLines, type StubGaps } from '../base/not-tested.js';
import { xmlText } from '../base/xml-text.js';
import type { ReportedRun } from './recorded.js';
import { phasesOf } from './words.js';
import { ENDED_EARLY, INCONCLUSIVE, isWatch, lossCauseTexts, lostText, remarks, verdictWord } from './outcome.js';
import type { ClientView } from './result.js';
import { countText, seriesSentence, type Series } from './rounds.js';

export interface Case {
  readonly name: string;
  readonly atMs: number;
  readonly skipped?: boolean;
  /** Why it was skipped. */
  readonly reason?: string;
  readonly fault?: {
    readonly element: 'failure' | 'error';
    readonly type: string;
    readonly message: string;
    /** The element's text; by default, the message. */
    readonly details?: string;
  };
}

export interface Suite {
  readonly name: string;
  readonly classname: string;
  readonly startedAtMs: number;
  readonly durationMs: number;
  readonly properties: readonly (readonly [string, string])[];
  readonly cases: readonly Case[];
  readonly output: string;
}

export function junitXml(results: readonly ReportedRun[], allSeries: readonly Series[] = []): string {
  return suitesXml([
    ...allSeries.flatMap((series) => seriesSuite(series, results)),
    ...results.map((result) => ({
      name: `${result.drill} (${result.mode}${seedText(result)}${roundText(result)})`,
      classname: `halab.${result.drill}`,
      startedAtMs: result.startedAtMs,
      durationMs: result.durationMs,
      properties: properties(result),
      cases: casesOf(result),
      output: [...result.explanation, ...remarks(result), `repeat: ${result.repeat}`].join('\n'),
    })),
  ]);
}

/** It has a case for each round that has no suite of its own, because its recording is gone or it did not run. */
function seriesSuite(series: Series, results: readonly ReportedRun[]): readonly Suite[] {
  const { rounds, planned, outageMs, verdict } = series;
  const first = results.find(
    ({ id, round }) => rounds.some((each) => each.id === id) || round?.earlier[0]?.id === rounds[0]?.id,
  );
  if (first === undefined) return [];
  const unrecorded = rounds.flatMap(({ id, passed, failure = 'failed' }, index): Case | [] =>
    results.some((result) => result.id === id)
      ? []
      : {
          name: `round ${index + 1}`,
          atMs: 0,
          ...(!passed && { fault: { element: 'failure', type: 'round', message: failure } }),
        },
  );
  const fault = { element: 'error', type: 'incomplete', message: `${countText(series)} ran` } as const;
  return [
    {
      name: `${first.drill} (all rounds)`,
      classname: `halab.${first.drill}`,
      startedAtMs: first.startedAtMs,
      durationMs: 0,
      properties: [
        ['verdict', verdict],
        ['rounds', String(rounds.length)],
        ...Object.entries(outageMs ?? {}).map(([name, ms]) => [`outageMs.${name}`, ms.toFixed(0)] as const),
      ],
      cases: [{ name: 'every round runs', atMs: 0, ...(rounds.length < planned && { fault }) }, ...unrecorded],
      output: seriesSentence(series),
    },
  ];
}

export function suitesXml(results: readonly Suite[]): string {
  const suites = results.map(suite);
  const sum = (key: 'tests' | 'failures' | 'errors'): number => suites.reduce((all, each) => all + each[key], 0);
  const seconds = results.reduce((all, { durationMs }) => all + durationMs, 0) / 1000;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="halab" tests="${sum('tests')}" failures="${sum('failures')}" errors="${sum('errors')}" ` +
      `time="${seconds.toFixed(3)}">`,
    ...suites.map(({ text }) => text),
    '</testsuites>',
    '',
  ].join('\n');
}

function suite(result: Suite): { text: string; tests: number; failures: number; errors: number } {
  const { name, cases } = result;
  const count = (element: 'failure' | 'error'): number =>
    cases.filter(({ fault }) => fault?.element === element).length;
  const [failures, errors] = [count('failure'), count('error')];
  const skipped = cases.filter((each) => each.skipped === true).length;
  const lines = [
    `<testsuite name="${xmlText(name)}" tests="${cases.length}" failures="${failures}" errors="${errors}" ` +
      `skipped="${skipped}" time="${seconds(result.durationMs)}" timestamp="${timestamp(result.startedAtMs)}" ` +
      `hostname="localhost">`,
    '  <properties>',
    ...result.properties.map(([key, value]) => `    <property name="${xmlText(key)}" value="${xmlText(value)}"/>`),
    '  </properties>',
    ...cases.map((each) => testcase(result.classname, each)),
    `  <system-out>${xmlText(result.output)}</system-out>`,
    '</testsuite>',
  ];
  return { text: lines.map((line) => `  ${line}`).join('\n'), tests: cases.length, failures, errors };
}

export const stubCases = ({ notTested = [] }: StubGaps, atMs: number): readonly Case[] =>
  notTested.map((each) => ({ name: each.what, atMs, skipped: true, reason: notTestedLines([each]).join() }));

/** A run always has a case: one that was broken before anything was expected, too. */
function casesOf(run: ReportedRun): readonly Case[] {
  const { expectations, violations, verdict, error, durationMs, state, client, steps } = run;
  if (state === 'running') return [{ name: 'the drill completes', atMs: durationMs, skipped: true }];
  if (isWatch(run)) return [{ name: 'no invariant is violated', atMs: durationMs, skipped: true }];
  const cases: Case[] = [
    ...expectations.map(({ text, line, held, atMs, detail }) => ({
      name: line > 0 ? `line ${line}: ${text}` : text,
      atMs,
      ...(held ? {} : { fault: { element: 'failure' as const, type: 'expectation', message: detail } }),
    })),
    ...(run.notChecked ?? []).map(({ of, text, line = 0, reason }) => ({
      name: of === 'invariant' ? `invariant ${text}` : line > 0 ? `line ${line}: ${text}` : text,
      atMs: durationMs,
      skipped: true,
      reason: `not checked: ${reason}`,
    })),
    ...(run.adapted?.leftOut ?? []).map(({ text, line, reason }) => ({
      name: `line ${line}: ${text}`,
      atMs: durationMs,
      skipped: true,
      reason: `left out: ${reason}`,
    })),
    ...stubCases(run, durationMs),
    ...violations.map(({ check, atMs, message }) => ({
      name: `invariant ${check}`,
      atMs,
      fault: { element: 'failure' as const, type: 'promise', message },
    })),
  ];
  if (client !== undefined && client.lost.length > 0) {
    const fault = {
      element: 'failure',
      type: 'lost',
      message: [lostText(client), lossCauseTexts(run).join(' ')].filter(Boolean).join('. '),
      details: client.lost.join('\n'),
    } as const;
    cases.push({ name: 'no acknowledged write is lost', atMs: durationMs, fault });
  }
  for (const { line, text, begunMs, error: message } of steps)
    if (verdict === 'failed' && message !== undefined)
      cases.push({
        name: `line ${line}: ${text}`,
        atMs: begunMs,
        fault: { element: 'failure', type: 'step', message },
      });
  if (verdict === 'failed' && cases.every(({ fault }) => fault === undefined)) {
    const fault = { element: 'failure', type: 'step', message: ENDED_EARLY } as const;
    cases.push({ name: 'the drill completes', atMs: durationMs, fault });
  }
  if (verdict === 'inconclusive') {
    const fault = { element: 'error', type: verdict, message: INCONCLUSIVE } as const;
    cases.push({ name: 'every expectation is checked', atMs: durationMs, fault });
  }
  if (verdict === 'broken') {
    const message = error ?? 'the drill could not be completed';
    cases.push({ name: 'the drill completes', atMs: durationMs, fault: { element: 'error', type: 'broken', message } });
  } else if (violations.length === 0) cases.push({ name: 'no invariant is violated', atMs: durationMs });
  return cases;
}

function testcase(classname: string, { name, atMs, skipped, reason, fault }: Case): string {
  const open = `  <testcase name="${xmlText(name)}" classname="${xmlText(classname)}" time="${seconds(atMs)}"`;
  const why = reason === undefined ? '' : ` message="${xmlText(reason)}"`;
  if (skipped === true) return `${open}>\n    <skipped${why}/>\n  </testcase>`;
  if (fault === undefined) return `${open}/>`;
  const { element, type, message, details = message } = fault;
  const text = xmlText(message);
  return `${open}>\n    <${element} type="${type}" message="${text}">${xmlText(details)}</${element}>\n  </testcase>`;
}

function properties(result: ReportedRun): readonly (readonly [string, string])[] {
  const { id, title, profile, source, client, failovers } = result;
  return [
    ['run', id],
    ['title', title],
    ['verdict', verdictWord(result, result.state)],
    ['profile', profile],
    ['source', source],
    ...(client === undefined ? [] : clientProperties(client)),
    ...failovers.flatMap(({ writeAcknowledged }, index) =>
      writeAcknowledged === false ? [[`failover.${index + 1}.writeAcknowledged`, 'false'] as const] : [],
    ),
    ...failovers.flatMap((failover, index) =>
      phasesOf(failover).map(
        ({ phase, lengthMs }) => [`failover.${index + 1}.${phase}Ms`, lengthMs.toFixed(0)] as const,
      ),
    ),
  ];
}

function clientProperties(client: ClientView): readonly (readonly [string, string])[] {
  return Object.entries({
    acknowledged: client.acknowledged,
    lost: client.lostCount ?? client.lost.length,
    longestOutageMs: client.longestOutageMs.toFixed(0),
    outageOpen: client.outageOpen,
    readBack: client.readBack,
    hdfsAcknowledged: client.hdfs?.acknowledged,
    zooKeeperAcknowledged: client.zooKeeper?.acknowledged,
  }).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)] as const]));
}

const seconds = (ms: number): string => (Math.max(0, ms) / 1000).toFixed(3);

const roundText = ({ round }: ReportedRun): string => (round === undefined ? '' : `, round ${round.number}`);

const timestamp = (wallMs: number): string => new Date(wallMs).toISOString().slice(0, 19);

/** A suite keeps its name from run to run, so the seed of a live storm is not part of it. */
function seedText({ mode, seed }: ReportedRun): string {
  return mode === 'sim' && seed !== undefined ? `, seed ${seed}` : '';
}
