/** Each shared command gives the same exit code, output and faults on a live lab and on a simulated cluster. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { splitLine } from '../../src/base/split-line.js';
import { main } from '../../src/cli/main.js';
import { program } from '../../src/cli/program.js';
import { newProgram } from '../../src/commands/program.js';
import type { Outcome } from '../../src/dashboard/sim/context.js';
import { addSimCommands } from '../../src/dashboard/sim/program.js';
import type { SimSource } from '../../src/dashboard/sim/source.js';
import { embedding } from '../../src/tools/shared/embedding.js';
import { LabFixture } from '../cluster/lab-fixture.js';
import { commandNames } from '../compat/links.mjs';
import { open, run } from '../dashboard/sim/session.js';
import { CASES } from './cases.js';

const lab = new LabFixture();
const cleanUps: (() => Promise<void>)[] = [() => lab.end()];
let source: SimSource;

beforeAll(async () => {
  await lab.start({ profile: 'fast' });
  source = await open({ profile: 'fast' }, (stop) => cleanUps.push(stop));
}, 300_000);

afterAll(() => Promise.all(cleanUps.map((cleanUp) => cleanUp())), 120_000);

/** Runs a line as the live dashboard does. Apache's programs have no embedded form, so they get a process. */
async function runLive(words: readonly string[]): Promise<Outcome> {
  if (words[0] === 'hdfs') return lab.halab(...words).then(({ code, out }) => ({ exitCode: code, output: out }));
  const env = { ...process.env, HALAB_DIR: lab.dir };
  const own = { env, signal: new AbortController().signal, output: '', exitCode: 0 };
  await embedding.run(own, main, words);
  return { exitCode: own.exitCode, output: own.output };
}

function runBoth(line: string): Promise<Outcome[]> {
  const words = splitLine(line.trim());
  return Promise.all([runLive(words), run(source, words)]);
}

async function succeedOnBoth(line: string): Promise<Outcome[]> {
  const outcomes = await runBoth(line);
  const passed = { exitCode: 0, output: expect.any(String) };
  expect(outcomes, line).toEqual([passed, passed]);
  return outcomes;
}

/** Removes what only a live lab has, and masks what depends on the machine or on an election. */
const comparable = (text: string): string =>
  text
    .replace(/^(waiting, .*|halab: waiting for .*|halab: \S+ resumed)\n/gm, '')
    .replace(/^halab: | \(pid \d+\)/gm, '')
    .replace(/`(?:halab |:)(heal \S+?)(?: --dir .*)?`/, '$1')
    .replace(/,\n *"notRehearsed": \[\]/, '')
    .replace(/^lab \S+/, 'lab NAME')
    .replace(/(wiped|damaged|dropped|copied from \w+): .*/, '$1: PATHS')
    .replace(/\b(nn|zkfc)[12]\b/g, '$1')
    .trim();

const MASKED = ['name', 'pid', 'paths', 'sinceMs', 'untilMs'];
const masked = (json: string): unknown =>
  JSON.parse(comparable(json), (key, value) => (MASKED.includes(key) ? undefined : value));
const jsonIn = (output: string): string => /^\{$[\s\S]*^\}$/m.exec(output)?.[0] ?? `no JSON in: ${output}`;

async function expectSameFaults(line: string): Promise<void> {
  const { faults } = source.scene('Overview').history.status;
  const { faults: live } = await lab.status({ memory: false, timeoutMs: 1 });
  expect(masked(JSON.stringify(faults)), `faults after ${line}`).toEqual(masked(JSON.stringify(live)));
}

function expectSameFields(live: string, simulated: string, fields: readonly string[]): void {
  const [expected, actual] = [JSON.parse(live), JSON.parse(simulated)];
  // Only a live lab has a memory use, and a simulation lists other nameservices even if there are none.
  const keysOf = (value: object): string[] => Object.keys(value).filter((key) => key !== 'pssKb' && key !== 'others');
  expect(keysOf(actual).sort()).toEqual(keysOf(expected).sort());
  for (const field of fields) expect(actual, field).toHaveProperty(field, expected[field]);
}

test('every shared command has a case', () => {
  const simulated = newProgram(() => {}, {});
  addSimCommands(simulated);
  const inCli: readonly string[] = commandNames(program());
  // The CLI's `up` and `down` create and remove a lab, and the others run Apache's programs, which parse their words.
  const unrelated = ['up', 'down', 'hdfs', 'haadmin', 'shell'];
  const shared = commandNames(simulated).filter((name: string) => inCli.includes(name) && !unrelated.includes(name));
  expect(Object.keys(CASES).sort()).toEqual(shared.sort());
});

test.each(Object.entries(CASES))('%s', async (name, { good, bad, before = [], same }) => {
  for (const line of bad.flatMap((words) => [`${name} ${words}`, `${name} --json ${words}`])) {
    const [live, simulated] = await runBoth(line);
    expect(live.exitCode, line).not.toBe(0);
    expect([simulated.exitCode, comparable(simulated.output)], line).toEqual([live.exitCode, comparable(live.output)]);
  }
  await expectSameFaults(`bad arguments of ${name}`);
  for (const line of good === undefined ? [] : [`${name} ${good}`, `${name} --json ${good}`]) {
    for (const step of before) await succeedOnBoth(step);
    const [live, simulated] = await succeedOnBoth(line);
    const [expected, actual] = [comparable(live.output), comparable(simulated.output)];
    if (line.includes('--json')) {
      if (same === undefined) expect(masked(actual), line).toEqual(masked(expected));
      else expectSameFields(jsonIn(expected), actual, same.fields);
    } else if (same === undefined) expect(actual, line).toBe(expected);
    else expect(actual.match(same.text), line).toEqual([...expected.matchAll(same.text)].flat());
    await expectSameFaults(line);
    await succeedOnBoth('heal');
    await succeedOnBoth('start datanode');
  }
});
