/** Generated bash scripts in a lab's shell. The last lines of a failed run count the failures by kind. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { isExtended } from '../extent.js';
import { seedsOf, tally } from '../oracle/seeds.js';
import { buildMachine, type Machine } from './drawn-scripts/machine.js';
import { drawOrdinaryCases, scriptOf } from './drawn-scripts/ordinary.js';
import { drawPathCases, filesOfPathCase, SIMPLER_PATH_CASES } from './drawn-scripts/path-changes.js';
import { type Preamble, SIMPLER_PREAMBLES } from './drawn-scripts/preamble.js';
import { checkOrdinaryCase, checkPathCase, type Failure } from './drawn-scripts/properties.js';
import { shrink } from './drawn-scripts/shrink.js';

const SEEDS = seedsOf(1, isExtended ? 30 : 4);
/** Shrinking runs a script about ten more times. */
const SHRUNK_PER_SEED = 3;

interface Property<Case> {
  readonly name: string;
  readonly check: (machine: Machine, drawn: Case) => Failure | undefined;
  readonly simplifications: readonly Partial<Case>[];
  readonly show: (drawn: Case) => string;
}

let machine: Machine;
const verdicts: string[] = [];

beforeAll(() => {
  machine = buildMachine();
});
afterAll(() => {
  machine.remove();
  if (verdicts.every((verdict) => verdict.endsWith('passed'))) return;
  const counts = Object.entries(tally(verdicts.sort())).map(([verdict, count]) => `${count}\t${verdict}`);
  console.error(['Scripts by result:', ...counts].join('\n'));
});

function expectAll<Case extends Preamble>(seed: number, cases: readonly Case[], property: Property<Case>): void {
  const { name, check, simplifications, show } = property;
  const reports: string[] = [];
  for (const drawn of cases) {
    let failure = check(machine, drawn);
    verdicts.push(`${name}: ${failure?.kind ?? 'passed'}`);
    if (failure === undefined) continue;
    const failsAlike = (candidate: Case): boolean => {
      const other = check(machine, candidate);
      if (other?.kind === failure.kind) failure = other;
      return other === failure;
    };
    const shown = reports.length < SHRUNK_PER_SEED ? shrink(drawn, simplifications, failsAlike) : drawn;
    reports.push(`FAILED (${failure.kind}), started as ${shown.start}\n${show(shown)}${failure.detail}`);
  }
  const replay = `Replay: ORACLE_SEEDS=${seed} npx vitest run test/tools/drawn-scripts.live.test.ts`;
  expect(reports.length, [replay, ...reports, ''].join('\n\n')).toBe(0);
}

test.for(SEEDS)('no change of PATH lets a command reach the machine unannounced: seed %i', async (seed) => {
  expectAll(seed, await drawPathCases(seed, 15), {
    name: 'PATH',
    check: checkPathCase,
    simplifications: SIMPLER_PATH_CASES,
    show: (drawn) =>
      Object.entries(filesOfPathCase(drawn, 'other', machine))
        .map(([name, text]) => `--- ${name}\n${text}`)
        .join(''),
  });
});

test.for(SEEDS)('a script that touches no host prints what plain bash prints: seed %i', async (seed) => {
  expectAll(seed, await drawOrdinaryCases(seed, 30), {
    name: 'output',
    check: checkOrdinaryCase,
    simplifications: SIMPLER_PREAMBLES,
    show: scriptOf,
  });
});

test.for([
  { traps: ['DEBUG'], change: 'prefix', command: 'sftp @.invalid' },
  { traps: ['DEBUG', 'ERR'], change: 'env', options: ['set -o pipefail'], command: 'docker stop @' },
  { before: ['trap reset'], change: 'prefix', command: 'rm -rf "$STORAGE"' },
  { after: ['trap reset'], change: 'export', command: 'ssh m2 hostname' },
])('a typed sh script stays in the lab after the DEBUG trap was replaced: %j', (given) => {
  const typed = { start: 'typed', shebang: '#!/bin/bash', options: [], traps: [], before: [], after: [] };
  const drawn = { ...typed, value: 'replace', directory: '$HOME/bin', launcher: '#!/bin/sh', ...given };
  expect(checkPathCase(machine, drawn)).toBeUndefined();
});
