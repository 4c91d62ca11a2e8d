/** `halab learn --hand-in` and `--mark`, on a generated class. */
import { hash } from 'node:crypto';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import stringWidth from 'string-width';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SeededRandom } from '../../src/base/prng.js';
import { readProgress, saveProgress } from '../../src/learn/player/progress.js';
import { halab } from '../tools/said.js';

let home = '';
let dir = '';
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'halab-test-'));
  dir = join(home, 'class');
  mkdirSync(dir);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

const account = (name) => ({ XDG_STATE_HOME: join(home, name) });

function attempt(seed, stages = [], outageMs = undefined) {
  const failovers = [outageMs - 1, outageMs].map((ms) => ({
    from: 'a',
    to: 'b',
    outageMs: ms,
    acknowledged: 9,
    lost: 0,
  }));
  const solution = outageMs && { at: '2027-01-10T10:00:00.000Z', mistakes: ['A mistake.'], failovers, files: [] };
  const hints = stages.map((stage) => ({ at: '', problem: '', about: 'zkfc on m1', stage }));
  const attempts = [{ seed, begunAt: `2027-01-10T09:00:00.000Z`, hints, solution }];
  return { completed: solution !== undefined, step: 0, steps: 1, attempts };
}

async function handIn(name, file, student, ...options) {
  vi.stubEnv('XDG_STATE_HOME', account(name).XDG_STATE_HOME);
  return halab('learn', '--hand-in', join(dir, file), '--student', student, ...options);
}

/** Plays a student's lessons as progress, hands in, and returns the row that the teacher should get. */
async function student(number, name = `Student ${number}`) {
  const random = new SeededRandom(number);
  const rights = Array.from({ length: random.below(5) }, () => random.below(2) === 1);
  const answers = Object.fromEntries(rights.map((isRight, step) => [step, { choice: 0, isRight }]));
  const completed = rights.length === 4;
  const stages = [1, 2, 3, 1, 2, 3].slice(0, random.below(7));
  const outageMs = random.below(3) > 0 ? 1000 + random.below(1000) : undefined;
  saveProgress(account(`${number}`), 'failover', { completed, step: 0, steps: 8, questions: 4, answers });
  saveProgress(account(`${number}`), 'repair', attempt(`s${number}`, stages, outageMs));
  expect((await handIn(`${number}`, `${number}.json`, name)).code).toBe(0);
  return {
    student: name,
    lessons_completed: `${Number(completed) + Number(outageMs !== undefined)}`,
    failover_completed: completed ? 'yes' : 'no',
    answers_right: `${rights.filter(Boolean).length}`,
    answers_given: `${rights.length}`,
    seed: `s${number}`,
    repaired: outageMs === undefined ? 'no' : 'yes',
    hints_daemon: `${Math.ceil(stages.length / 3)}`,
    hints_repair: `${Math.floor(stages.length / 3)}`,
    outage_ms: `${outageMs ?? ''}`,
    note: '',
  };
}

async function mark() {
  const csv = join(dir, 'marks.csv');
  const said = await halab('learn', '--mark', dir, '--csv', csv);
  return { ...said, rows: parse(readFileSync(csv), { bom: true, columns: true }) };
}

test('each student of a class gets their row, also when the class is marked again', async () => {
  const expected = [];
  for (let number = 1; number <= 30; number++) expected.push(await student(number));
  await mark();
  const { code, out, rows } = await mark();
  expect(code).toBe(0);
  expect(rows).toMatchObject(expected);
  expect(out).toMatch(/30 files: 0 damaged, 0 with a duplicate.\nA student could forge a file/);
});

test('a name stays text in a spreadsheet and on a terminal', async () => {
  const formulas = ['=1+1', '+1', '-2', '@SUM(A1)', '＝1', '007', '3/4', 'TRUE', '"=1"'];
  const plain = ['学生一', 'Étudiant, "2"', 'a;=1+1', 'x\u202ey'];
  for (const [number, name] of [...formulas, ...plain].entries()) await student(number, name);
  const { rows, out } = await mark();
  const names = rows.map((row) => row.student);
  expect(names).toEqual(expect.arrayContaining([...formulas.map((it) => `'${it}`), ...plain.slice(0, 2), "a;'=1+1"]));
  expect(names.join('') + out).not.toContain('\u202e');
  const lines = out.split('\n').slice(1, rows.length + 1);
  expect(new Set(lines.map((line) => stringWidth(line.split(/ s\d+ /)[0]))).size).toBe(1);
});

const resigned = (change) => (text) => {
  const { checksum: _checksum, ...content } = { ...JSON.parse(text), ...change };
  return JSON.stringify({ ...content, checksum: hash('sha256', JSON.stringify(content)) });
};

test.each([
  ['cut short', (text) => text.slice(0, 300), 'cut short'],
  ['empty', () => '', 'empty'],
  ['edited', (text) => text.replace('"steps": 8', '"steps": 9'), 'changed after'],
  ['another JSON file', () => 'null', 'not a hand-in'],
  ['an archive', () => Buffer.from([0x50, 0x4b, 3, 4, 0, 0xff, 0xfe]), ''],
  ['newer', resigned({ version: 2 }), 'newer release'],
  ['without lessons', resigned({ lessons: 7 }), 'invalid'],
  ['with a number as its name', resigned({ student: 7 }), 'invalid'],
  ['with null hints', resigned({ repair: { seed: '', begunAt: '', hints: [null] } }), 'invalid'],
])('a file that is %s is named, and the others are marked', async (_how, damage, reason) => {
  const [good] = [await student(1), await student(2)];
  writeFileSync(join(dir, '2.json'), damage(readFileSync(join(dir, '2.json'), 'utf8')));
  const { code, out, rows } = await mark();
  expect([code, out]).toEqual([1, expect.stringMatching(`\n {2}2.json: damaged: .*${reason}`)]);
  expect(rows).toMatchObject([
    good,
    { student: '', repaired: '', file: "'2.json", note: expect.stringMatching(/^damaged/) },
  ]);
});

test('a file that mail or an editor has re-encoded is whole, in any folder', async () => {
  const expected = [await student(1), await student(2, '学生二')];
  const [one, two] = ['1.json', '2.json'].map((name) => readFileSync(join(dir, name), 'utf8'));
  rmSync(join(dir, '2.json'));
  mkdirSync(join(dir, 'upload 2'));
  writeFileSync(join(dir, '1.json'), `\ufeff${one.replaceAll('\n', '\r\n')}`);
  writeFileSync(join(dir, 'upload 2', 'work.txt'), Buffer.from(`\ufeff${two}`, 'utf16le'));
  writeFileSync(join(dir, '.DS_Store'), 'x');
  expect(await mark()).toMatchObject({ code: 0, rows: expected });
});

test('duplicates are named with what they have in common', async () => {
  for (const number of [1, 2, 3, 4, 5]) await student(number);
  copyFileSync(join(dir, '1.json'), join(dir, '1 (1).json'));
  await student(6, 'student  2');
  await handIn('3', 'borrowed.json', 'Student 7');
  const { attempts } = attempt('s4');
  saveProgress(account('8'), 'repair', { ...attempt('s4'), attempts: [{ ...attempts[0], begunAt: 'later' }] });
  await handIn('8', '8.json', 'Student 8');
  const { code, rows } = await mark();
  expect(code).toBe(1);
  expect(Object.fromEntries(rows.map(({ file, note }) => [file.replace("'", ''), note]))).toEqual({
    '1.json': 'a copy of 1 (1).json',
    '1 (1).json': 'a copy of 1.json',
    '2.json': 'same student as 6.json',
    '6.json': 'same student as 2.json',
    '3.json': 'same repair attempt as borrowed.json',
    'borrowed.json': 'same repair attempt as 3.json',
    '4.json': 'same seed as 8.json',
    '8.json': 'same seed as 4.json',
    '5.json': '',
  });
});

test('the file has the seed that was opened last, or the one that is named, and no path', async () => {
  saveProgress(account('a'), '/home/teacher/own.yaml', { completed: true, step: 0, steps: 3 });
  saveProgress(account('a'), 'repair', attempt('mine', [], 1500));
  saveProgress(account('a'), 'repair', attempt('practice'));
  expect((await handIn('a', 'a.json', 'A')).err).toMatch(/A +1 .* practice +no .*another of your seeds \(mine\)/s);
  expect((await handIn('a', 'a.json', 'A', '--seed', 'MINE')).err).toMatch(/A +2 .* mine +yes/);
  expect((await handIn('a', 'a.json', 'A', '--seed', 'x')).err).toContain('Your seeds are mine, practice.');
  expect(readFileSync(join(dir, 'a.json'), 'utf8')).toContain('"lesson": "own.yaml"');
});

test("neither option overwrites another's work", async () => {
  await student(1);
  await student(2);
  const gradebook = join(home, 'marks.csv');
  await halab('learn', '--mark', dir, '--csv', gradebook);
  writeFileSync(gradebook, readFileSync(gradebook, 'utf8').replace('note', 'note,mark'));
  const contents = () => [gradebook, join(dir, '1.json')].map((file) => readFileSync(file, 'utf8'));
  const before = contents();
  expect((await handIn('2', '1.json', 'Student 2')).code).toBe(2);
  expect((await handIn('2', '../marks.csv', 'Student 2')).code).toBe(2);
  for (const csv of [gradebook, join(dir, '1.json')])
    expect((await halab('learn', '--mark', dir, '--csv', csv)).code).toBe(2);
  expect(contents()).toEqual(before);
});

test('a first answer stays', () => {
  const answered = (answers) => saveProgress(account('a'), 'zab', { completed: false, step: 1, steps: 9, answers });
  const [wrong, right] = [false, true].map((isRight) => ({ choice: Number(isRight), isRight }));
  answered({ 2: wrong });
  answered(undefined);
  answered({ 2: right, 5: right });
  expect(readProgress(account('a')).get('zab').answers).toEqual({ 2: wrong, 5: right });
});
