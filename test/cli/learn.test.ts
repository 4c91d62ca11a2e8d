/** `halab learn` without a terminal: the list, progress, languages, printing, checking and completion. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { completion } from '../../src/cli/completion/complete.js';
import { findLesson } from '../../src/learn/format/catalogue.js';
import { COURSE } from '../../src/learn/format/course.js';
import { localeLanguage } from '../../src/learn/player/course.js';
import { readProgress, saveProgress } from '../../src/learn/player/progress.js';
import { halab } from '../tools/said.js';
import { stateHomeForFile } from './unstarted-lab.js';

const { home, env } = stateHomeForFile();
const progressFile = join(home, 'halab', '.learn.json');
const begun = { completed: false, step: 4, steps: 20 };

beforeEach(() => {
  vi.stubEnv('XDG_STATE_HOME', home).stubEnv('LC_ALL', 'C').stubEnv('COLUMNS', '');
  mkdirSync(join(home, 'halab'), { recursive: true });
  rmSync(progressFile, { force: true });
});
afterAll(() => vi.unstubAllEnvs());

test('the list shows the course in order with its progress, which is not a lab', async () => {
  expect((await halab('learn')).out).toMatch(/ 0 {2}failover .*\n +1 {2}znodes .*Start with: halab learn failover/s);
  saveProgress(env, 'znodes', { ...begun, completed: true });
  saveProgress(env, 'znodes', begun);
  saveProgress(env, 'quorum', begun);
  expect((await halab('learn', '--lang', 'zh')).out).toMatch(/已完成 1 课.*halab learn quorum --lang zh/);
  const listed = JSON.parse((await halab('learn', '--json')).out);
  expect(listed.map(({ id }) => id)).toEqual(COURSE);
  expect(listed[6]).toMatchObject({ id: 'quorum', completed: false, step: 4 });
  expect(JSON.parse((await halab('list', '--json')).out)).toEqual([]);
});

test.each(['', '{"version":1,', 'null', '{"version":1,"lessons":"x"}', '{"version":1,"lessons":{"a":null,"b":{}}}'])(
  'damaged progress is replaced: %j',
  (text) => {
    writeFileSync(progressFile, text);
    saveProgress(env, 'locks', begun);
    expect([...readProgress(env)]).toEqual([['locks', begun]]);
  },
);

test("a newer release's progress is left alone", () => {
  writeFileSync(progressFile, '{"version":2}');
  expect(readProgress(env).size).toBe(0);
  expect(() => saveProgress(env, 'locks', begun)).toThrow('newer release');
  expect(readFileSync(progressFile, 'utf8')).toBe('{"version":2}');
});

test.each([
  [{}, 'en'],
  [{ LANG: 'zh_CN.UTF-8' }, 'zh'],
  [{ LANG: 'zh_CN.GBK' }, 'en'],
  [{ LANG: 'zh_CN.UTF-8', LC_ALL: 'C.UTF-8' }, 'en'],
  [{ LANG: 'en_US.UTF-8', LC_MESSAGES: 'zh_SG.utf8' }, 'zh'],
  [{ LANG: 'en_US.UTF-8', LANGUAGE: 'fr:zh_CN:en' }, 'zh'],
])('the locale %j selects %s', (variables, language) => expect(localeLanguage(variables)).toBe(language));

test('a lesson is printed as plain text, and a live lesson as a guide', async () => {
  const { code, out } = await halab('learn', '8', 'build-it');
  expect(code).toBe(0);
  expect(out).toMatch(/^[ -~\n]+$/);
  expect(out).toMatch(/Predict: [\s\S]*TRUNC 0x500000002[\s\S]*\$ hdfs zkfc -formatZK[\s\S]*Common mistakes/);
});

test("a teacher's words are printed intact without a UTF-8 locale", async () => {
  const file = join(home, 'accents.yaml');
  const lesson = findLesson('build-it');
  writeFileSync(file, readFileSync(lesson.file, 'utf8').replace(lesson.title.en, 'Réplication 复制'));
  expect((await halab('learn', file, '--print')).out).toMatch(/^Réplication 复制\n====/);
});

test('emoji in a lesson are wrapped as two columns each', async () => {
  const file = join(home, 'emoji.yaml');
  const source = readFileSync(findLesson('sync-diff').file, 'utf8');
  writeFileSync(file, source.replace(/^title:(\n .*)+/m, `title: ${'🐘'.repeat(41)}`));
  const { out } = await halab('learn', file, '--print', '--lang', 'zh');
  expect(out.split('\n', 2)).toEqual(['🐘'.repeat(40), '🐘']);
});

test('check continues after files that it cannot read', async () => {
  const binary = join(home, 'binary.yaml');
  writeFileSync(binary, Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0xff, 0xfe, 1]));
  const files = [join(home, 'missing.yaml'), home, binary, findLesson('sync-diff').file];
  const { code, out } = await halab('learn', 'check', ...files, '--json');
  expect([code, ...JSON.parse(out).map(({ ok }) => ok)]).toEqual([1, false, false, false, true]);
});

test('check names the file and the line, and --html does not overwrite a lesson', async () => {
  const file = join(home, 'mine.yaml');
  const good = findLesson('sync-diff').file;
  const text = `titel: Mine\n${readFileSync(good, 'utf8')}`;
  writeFileSync(file, text);
  expect(await halab('learn', 'check', good, file)).toEqual({
    code: 1,
    out: expect.stringContaining(`${good}: OK`),
    err: expect.stringContaining(`${file}:1: `),
  });
  const { out } = await halab('learn', 'check', file, '--json');
  expect(JSON.parse(out)).toMatchObject([{ ok: false, problems: [{ file, line: 1 }] }]);
  expect((await halab('learn', '--html', file)).code).toBe(2);
  expect(readFileSync(file, 'utf8')).toBe(text);
});

test.each(['learn failover --html', 'dash --sim --svg'])('%s overwrites only a file of its kind', async (line) => {
  const file = join(home, 'notes.txt');
  writeFileSync(file, 'mine');
  expect(await halab(...line.split(' '), file)).toMatchObject({
    code: 2,
    err: expect.stringContaining('overwrites only an .'),
  });
  expect(readFileSync(file, 'utf8')).toBe('mine');
});

test.each([
  [['--seed', '7'], 'halab learn repair --seed 7'],
  [['znodes', '--seed', '7'], 'halab learn repair --seed 7'],
  [['repair', '--seed', '7'], 'needs a terminal'],
  [['repair', '--seed', '7', '--print'], 'cannot be used with'],
  [['repair', '--seed', ' '], 'is empty'],
  [['--student', 'a'], 'Add --hand-in'],
  [['--csv', 'a.csv'], 'Add --mark'],
  [['--hand-in', '-'], 'Add --student'],
  [['--hand-in', '-', '--student', 'a', 'b'], 'in quotes'],
  [['--hand-in', '-', '--student', 'a\nb'], 'one line'],
  [['--hand-in', '-', '--student', 'a'], 'nothing to hand in'],
  [['--mark', '/no/such/directory'], 'Specify the directory'],
])('learn %j is refused', async (words, advice) => {
  expect(await halab('learn', ...words)).toEqual({ code: 2, out: '', err: expect.stringContaining(advice) });
});

test('completion offers lessons, check and files', () => {
  const words = (...line) => completion(['learn', ...line]).candidates.map(({ word }) => word);
  expect(words('sync')).toEqual(['sync-diff', 'sync-trunc', 'sync-snap']);
  expect(words('ch')).toEqual(['check']);
  expect(completion(['learn', './']).paths).toBe('file');
});
