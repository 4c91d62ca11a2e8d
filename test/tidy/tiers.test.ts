/** Every test file has a documented command, and the gate runs every command of halab. */
import { existsSync, readFileSync } from 'node:fs';
import { join, matchesGlob } from 'node:path';
import { expect, test } from 'vitest';
import { program } from '../../src/cli/program.js';
import { LINES } from '../cli/every-command.js';
import { CASES } from '../commands/cases.js';
import { isInGate, OUTSIDE_GATE, testFile, VARIATIONS } from '../setup/gate.js';
import { TIERS } from '../setup/tiers.js';
import { root, tests } from './sources.js';

const read = (path: string) => readFileSync(join(root, path), 'utf8');

test('every test file is in exactly one tier', () => {
  const tiersOf = (path) => {
    const matches = (patterns = []) => patterns.some((pattern) => matchesGlob(path, pattern));
    return Object.values(TIERS).filter(({ include, exclude }) => matches(include) && !matches(exclude));
  };
  const files = tests.map(({ path }) => path).filter((path) => path.includes('.test.'));
  expect(files).toContain('test/apache/haadmin.test.ts');
  expect(files.filter((path) => tiersOf(path).length !== 1)).toEqual([]);
});

test.each(Object.keys(TIERS))('a documented script runs all of the tier %s', (tier) => {
  const scripts = Object.entries(JSON.parse(read('package.json')).scripts);
  const [name] = scripts.find(([, line]) => new RegExp(`--project ${tier}( --project \\S+)*$`).test(line));
  expect(read('CONTRIBUTING.md')).toContain(`${name}\``);
});

test('a file outside the gate varies one that is in it', () => {
  const mainPaths = Object.keys(VARIATIONS).map(testFile);
  expect([...mainPaths, ...OUTSIDE_GATE].filter((path) => !existsSync(join(root, path)))).toEqual([]);
  expect(mainPaths.filter((path) => !isInGate(path))).toEqual([]);
});

/** The commands that neither of the two tables of commands runs with success: their test, and how it writes them. */
const ELSEWHERE = {
  'net readdress': ['apache/readdress', "'net', 'readdress'"],
  'relay': ['cluster/faults.live', "['relay', "],
  'stale-keytab': ['apache/kerberos', "'stale-keytab'"],
  'start-here': ['lab/walkthrough.live', "'npm start'"],
  'version': ['cli/help.live', "halab('version')"],
};

test('the gate runs every command with success', () => {
  const names = ({ commands }) =>
    commands.flatMap((each) =>
      (each.commands.length > 0 ? names(each) : ['']).map((rest) => `${each.name()} ${rest}`.trim()),
    );
  const lines = Object.values(LINES).flat();
  const isListed = (name) => lines.some((line) => `${line} `.includes(`halab ${name} `));
  const others = names(program()).filter((name) => !isListed(name) && CASES[name]?.good === undefined);
  expect(others.sort()).toEqual(Object.keys(ELSEWHERE));
  for (const [name, text] of [
    ['cli/every-command.live', 'LINES'],
    ['commands/live-and-simulated.live', 'CASES'],
    ...Object.values(ELSEWHERE),
  ])
    expect(isInGate(testFile(name)) && read(testFile(name)).includes(text), name).toBe(true);
});
