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

interface Case {
  /** Arguments with which the command succeeds. Absent if it needs Apache's daemons. */
  readonly good?: string;
  readonly bad: readonly string[];
  /** Command lines that prepare both clusters. */
  readonly before?: readonly string[];
  /** For a command that reports measurements: the part of its text, and the JSON fields, that must be equal. */
  readonly same?: { readonly text: RegExp; readonly fields: readonly string[] };
}

const READY = 'check --wait 120';
const ROLL = 'hdfs dfsadmin -rollEdits';

/** The commands that damage data come last. */
const CASES: Readonly<Record<string, Case>> = {
  status: {
    before: [READY],
    good: '--timeout 60s',
    bad: ['extra', '--timeout soon', '--ns hdfs-cluster', '--dry-run'],
    same: { text: /^lab \S+ \(fast\), nameservice \S+|^active \S+ +lock|^HOST|^Failover /gm, fields: ['profile'] },
  },
  check: { good: '--wait 120 --timeout 60s', bad: ['--wait soon', '--prometheus --json', '--force'] },
  'net cut': { good: 'dn1 dn2 --one-way --for 1h', bad: ['dn1', 'dn1 dn9', 'dn1 dn2 dn3', 'dn1 dn2 --for soon'] },
  'net isolate': { good: 'dn1 dn2 --one-way', bad: ['', ','] },
  'net halves': { good: 'dn1 dn2,dn3', bad: ['dn1 dn1', 'dn1 dn2 --one-way'] },
  'net bridge': { good: 'dn1 dn2 --over dn3', bad: ['m1 m2', 'm1 m2 --over m1', "m1 m2 --over ''"] },
  'net dark': { good: 'm3', bad: ['dn1'] },
  'net delay': { good: 'dn1 dn2 5ms --jitter 2ms', bad: ['dn1 dn2 soon', 'dn1 dn2 5ms --jitter'] },
  'net loss': { good: 'dn1 dn2 30%', bad: ['dn1 dn2 some', 'dn1 dn2 300%'] },
  'net bandwidth': { good: 'dn1 dn2 64K', bad: ['dn1 dn2 fast'] },
  'net refuse': { good: 'dn3 --from dn1 --port 9866', bad: ['dn3 --port http'] },
  'net half-open': { good: 'dn1 dn2', bad: ["dn1 ''"] },
  'net unresolve': { good: 'dn3 --from dn1', bad: ['dn3 --from dn9'] },
  'net readdress': { bad: ['dn9', 'dn3 --old loud'] },
  'disk slow': { good: 'dn1 1ms --jitter 1ms', bad: ['dn1', 'dn1 soon'] },
  'disk full': { good: 'dn1 dn2', bad: ['dn9'] },
  'disk readonly': { good: 'dn1', bad: [''] },
  'disk fail-sync': { good: 'dn1', bad: ['dn1 --jitter 1ms'] },
  'disk lose-unsynced': { good: 'dn1', bad: ['dn1 --for'] },
  'clock step': { good: 'dn1 +90s', bad: ['dn1 90s', 'dn1'] },
  hold: { good: 'safe-mode nn2', bad: ['asleep', 'safe-mode jn1'] },
  'stale-keytab': { bad: ['nn1', 'nn9'] },
  heal: { before: ['net cut dn1 dn2', 'pause dn3'], good: '', bad: ['f999', '--wait soon'] },
  kill: { good: 'dn1', bad: ['', 'dn9', 'dn1 --power-loss', 'dn1 --force', '-9 dn1'] },
  pause: { good: 'dn1 --for 100ms', bad: ['dn1 --for soon'] },
  resume: { before: ['pause dn1'], good: 'dn1', bad: ['dn1 --for 1s'] },
  stop: { good: 'dn1', bad: ['dn9'] },
  start: { before: ['kill dn1'], good: 'dn1 dn2', bad: ['dn9'] },
  restart: { good: 'dn1', bad: [''] },
  expire: { before: [READY], good: 'standby-zkfc', bad: ['dn1'] },
  'kill-active': {
    good: '--target jn',
    bad: ['--target all', '--rounds 0', '--timeout 0'],
    same: { text: /PASSED/g, fields: ['target', 'passed'] },
  },
  'disk drop-segment': { before: [ROLL, ROLL], good: 'jn3', bad: ['zk1'] },
  'disk corrupt': { good: 'jn3', bad: ['zkfc1'] },
  'disk copy': { before: ['stop jn3'], good: 'jn1 jn3', bad: ['jn1 jn2', 'dn1 jn9', 'journalnode jn3'] },
  'disk wipe': { before: ['stop dn3'], good: 'dn3', bad: ['dn9', 'dn1'] },
};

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
