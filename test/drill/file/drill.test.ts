/** Drill files: what is read, what is refused with line, key and the nearest right word, and that the schema agrees. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { LabError } from '../../../src/base/errors.js';
import { CORE_DEFAULTS } from '../../../src/config/hadoop/gen/core-default.js';
import { HDFS_DEFAULTS } from '../../../src/config/hadoop/gen/hdfs-default.js';
import { RELEASE_DEFAULTS } from '../../../src/config/hadoop/gen/release-defaults.js';
import { drillSchema, parseDrill, type Drill } from '../../../src/drill/file/drill.js';
import { readDrill } from '../../../src/drill/file/read.js';
import { accepts } from './json-schema.js';

const shipped = `${import.meta.dirname}/../../../lab/drills/`;
const names = readdirSync(shipped).filter((name) => name.endsWith('.yaml'));

const HEAD = 'drill: d\ntitle: t\nlesson: l\n';
const TAIL = 'expect:\n  - {state: {cluster: settled}, within: 1s}\n';
const STEP = 'steps:\n  - {kill: active}\n';

function problemsOf(text: string): string[] {
  try {
    parseDrill(text, 'd.yaml');
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    expect(error.code).toBe('BAD_DRILL');
    return (error.data['problems'] as { line: number; path: string; message: string }[]).map(
      ({ line, path, message }) => `${line} ${path}: ${message}`,
    );
  }
  return [];
}

test('a whole file', () => {
  const drill: Drill = parseDrill(
    `${HEAD}topology: {nameNodes: 3}
config: {hadoop: {ha.zookeeper.session-timeout.ms: 2000}, zoo: {tickTime: 500}}
profile: production
seed: 7
workload: {hdfs: {lanes: 3, every: 5ms, client: nn1}, ensemble: {}}
steps:
  - {name: blow, at: 2s, net: {delay: {from: active-zkfc, to: [zk1, zk2], by: 200ms, jitter: 1s}}, for: 1m}
  - {after: {event: ActiveFenced, role: $standby-zkfc, where: {method: /shell/i}, plus: 100ms}, powerLoss: $active-host}
  - {after: blow, run: [hdfs, haadmin, -getServiceState, nn1]}
expect:
  - {phase: {atMost: 1500ms}, of: fence, after: blow}
  - {event: BecameActive, never: true, for: 3s, after: start, because: nobody can}
`,
    'd.yaml',
  );
  expect(drill).toMatchObject({
    topology: { kind: 'counted', nameNodes: 3, zookeepers: 3 },
    overrides: { hadoop: [['ha.zookeeper.session-timeout.ms', '2000']], zoo: [['tickTime', '500']] },
    profile: 'production',
    workload: { hdfs: { lanes: 3, everyMs: 5, client: 'nn1' }, ensemble: { everyMs: 20 } },
    steps: [
      {
        line: 10,
        name: 'blow',
        when: { when: 'at', atMs: 2000 },
        action: {
          does: 'fault',
          fault: { type: 'delay', from: ['active-zkfc'], to: ['zk1', 'zk2'], delayMs: 200, jitterMs: 1000 },
        },
        forMs: 60_000,
      },
      {
        when: { when: 'seen', plusMs: 100, limitMs: undefined },
        action: { does: 'powerLoss', targets: ['$active-host'] },
      },
      {
        when: { when: 'step', step: 'blow' },
        action: { does: 'run', argv: ['hdfs', 'haadmin', '-getServiceState', 'nn1'] },
      },
    ],
    expectations: [
      { line: 14, claim: { claims: 'phase', phase: 'fence', rangeMs: { atMost: 1500 } }, timing: { holds: 'atEnd' } },
      { claim: { claims: 'event' }, timing: { holds: 'never', forMs: 3000 }, after: 'start', because: 'nobody can' },
    ],
  });
});

/** File, and what is said of it. Each is refused by the schema, too, unless only the parser can know. */
const BROKEN: readonly (readonly [text: string, problems: readonly string[], schemaCannot?: 'schemaCannot'])[] = [
  [`drill: d\ntitle: t\n${STEP}${TAIL}`, ['1 : lesson is missing']],
  [
    `${HEAD}steps:\n  - at: 2\n    kill: nn1\n${TAIL}`,
    ['5 steps[0].at: expected a duration such as 2s or 500ms, but found "2"'],
  ],
  [`${HEAD}steps:\n  - kil: nn1\n${TAIL}`, ['5 steps[0]: unknown key kil; did you mean kill?']],
  [`${HEAD}steps:\n  - {kill: nn1, stop: nn2}\n${TAIL}`, ['5 steps[0]: kill and stop are mutually exclusive']],
  [`${HEAD}steps:\n  - {at: 2s}\n${TAIL}`, ['5 steps[0]: a required key of a step is missing']],
  [
    `${HEAD}steps:\n  - {kill: nn1, at: 2s, after: start}\n${TAIL}`,
    ['5 steps[0]: at and after are mutually exclusive'],
  ],
  [`${HEAD}steps:\n  - net: {cut: {from: a}}\n${TAIL}`, ['5 steps[0].net.cut: to is missing']],
  [
    `${HEAD}steps:\n  - net: {loss: {from: a, to: b, chance: 120%}}\n${TAIL}`,
    ['5 steps[0].net.loss.chance: expected a percentage such as 20%, but found "120%"'],
  ],
  [`${HEAD}steps: []\n${TAIL}`, ['4 steps: expected a list in which each item is a step, but found a list']],
  [
    `${HEAD}${STEP}expect:\n  - {event: BecomeActive, within: 1s}\n`,
    ['7 expect[0].event: unknown event BecomeActive; did you mean BecameActive?'],
  ],
  [
    `${HEAD}${STEP}expect:\n  - {state: {nn1: actve}, within: 1s}\n`,
    ['7 expect[0].state.nn1: unknown state actve; did you mean active?'],
  ],
  [`${HEAD}profile: quick\n${STEP}${TAIL}`, ['4 profile: unknown profile quick']],
  [
    `${HEAD}${STEP}expect:\n  - {outage: {}}\n`,
    ['7 expect[0].outage: the range has neither atLeast nor atMost'],
    'schemaCannot',
  ],
  [
    `${HEAD}${STEP}expect:\n  - {event: BecameActive}\n`,
    ['7 expect[0]: the event expectation does not specify when it must be met'],
    'schemaCannot',
  ],
  [
    `${HEAD}${STEP}expect:\n  - {outage: {atMost: 1s}, within: 2s}\n`,
    ['7 expect[0]: outage is evaluated only at the end of the run'],
    'schemaCannot',
  ],
  [
    `${HEAD}${STEP}expect:\n  - {event: BecameActive, where: {txd: 1}, within: 1s}\n`,
    ['7 expect[0]: unknown field of BecameActive, txd; did you mean txid?'],
    'schemaCannot',
  ],
  [
    `${HEAD}${STEP}expect:\n  - {log: /(/, within: 1s}\n`,
    ['7 expect[0].log: Invalid regular expression: /(/: Unterminated group'],
    'schemaCannot',
  ],
  [
    `${HEAD}${STEP}expect:\n  - {state: {cluster: settled}, within: 1s, after: blw}\n`,
    ['7 expect[0].after: unknown step blw'],
    'schemaCannot',
  ],
  [
    `${HEAD}config: {hadoop: {dfs.ha.fencing.method: x}}\n${STEP}${TAIL}`,
    ['4 config.hadoop.dfs.ha.fencing.method: unknown key dfs.ha.fencing.method; did you mean dfs.ha.fencing.methods?'],
    'schemaCannot',
  ],
  [
    `${HEAD}config: {zoo: {ticktime: 3}}\n${STEP}${TAIL}`,
    ['4 config.zoo.ticktime: unknown key ticktime; did you mean tickTime?'],
    'schemaCannot',
  ],
  [
    `${HEAD}steps:\n  - {start: nn1, for: 2s}\n${TAIL}`,
    ['5 steps[0]: "for" cannot be used with start'],
    'schemaCannot',
  ],
  [`${HEAD}steps:\n  - {storm: {every: 1s}}\n${TAIL}`, ['5 steps[0]: storm requires "for"'], 'schemaCannot'],
  [
    `${HEAD}steps:\n  - {name: a, kill: nn1}\n  - {name: a, kill: nn2}\n${TAIL}`,
    ['1 : duplicate step name a'],
    'schemaCannot',
  ],
];

describe('what is refused', () => {
  for (const [text, problems, schemaCannot] of BROKEN)
    test(problems[0]!, () => {
      expect(problemsOf(text)).toEqual(problems);
      expect(accepts(drillSchema() as Record<string, unknown>, parse(text))).toBe(schemaCannot !== undefined);
    });

  test('all at once, each with its line', () => {
    const text = `${HEAD}seed: -1\nsteps:\n  - {at: 2, kill: nn1}\n  - {kill: []}\nexpect:\n  - {sate: {}}\n`;
    expect(problemsOf(text).map((problem) => Number(/^\d+/.exec(problem)![0]))).toEqual([4, 6, 7, 9]);
  });

  test('YAML that is none', () => {
    expect(problemsOf('drill: [\n')).toHaveLength(1);
    expect(problemsOf('')).toEqual(['1 : expected a drill, but found nothing']);
    expect(problemsOf(`${HEAD}title: u\n${STEP}${TAIL}`)).toEqual(['4 : duplicate key title']);
  });

  test('a file that is not there', () => {
    expect(() => readDrill('/nowhere/d.yaml')).toThrow(/cannot be read/);
  });
});

// Written with: npx vitest run test/drill/file -u
test('lab/drills/schema.json is the format', async () => {
  await expect(`${JSON.stringify(drillSchema(), null, 2)}\n`).toMatchFileSnapshot(join(shipped, 'schema.json'));
});

describe('the shipped drills', () => {
  for (const name of names)
    test(name, () => {
      const text = readFileSync(join(shipped, name), 'utf8');
      const drill = parseDrill(text, name);
      expect(`${drill.name}.yaml`).toBe(name);
      expect(text.startsWith('# yaml-language-server: $schema=schema.json\n')).toBe(true);
      expect(drill.lesson.length).toBeGreaterThan(120);
      expect(accepts(drillSchema() as Record<string, unknown>, parse(text))).toBe(true);
    });
});

test('the deprecated name of a key is not taken for a typo', () => {
  expect(problemsOf(`${HEAD}config: {hadoop: {dfs.federation.nameservices: c}}\n${STEP}${TAIL}`)).toEqual([]);
});

test('no key that a supported release declares is taken for a typo', () => {
  const later = Object.values(RELEASE_DEFAULTS).flatMap(({ core, hdfs }) => [core, hdfs]);
  const keys = new Set([CORE_DEFAULTS, HDFS_DEFAULTS, ...later].flatMap((table) => Object.keys(table)));
  const isRefused = (key) => problemsOf(`${HEAD}config: {hadoop: {"${key}": c}}\n${STEP}${TAIL}`).length > 0;
  expect([...keys, 'dfs.ha.fencing.method'].filter(isRefused)).toEqual(['dfs.ha.fencing.method']);
});
