/** The checker, on the manual's example with one mistake at a time. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkLesson } from '../../../src/learn/check.js';
import { lessonFile } from '../engine/lesson-fixture.js';

const manual = readFileSync(new URL('../../../lab/guide/lesson-format.md', import.meta.url), 'utf8');
const example = /```yaml\n(.*?)```/s.exec(manual)[1];
const lineOf = (part) => example.slice(0, example.indexOf(part)).split('\n').length;

test.each([
  ['as printed', example],
  ['with a BOM and CRLF', `\ufeff${example.replaceAll('\n', '\r\n')}`],
  ['in UTF-16', Buffer.from(`\ufeff${example}`, 'utf16le')],
])('the example plays %s', async (_form, contents) => {
  expect(await checkLesson(lessonFile(contents))).toMatchObject({
    problems: [],
    info: { languages: ['en'] },
    steps: 7,
  });
});

test.each([
  ['kind: zookeeper', 'kind: zookeper', 'did you mean zookeeper?'],
  ['kill: zk1', 'kil: zk1', 'did you mean kill?'],
  ['kill: zk1', 'kill: zk9', 'unknown node zk9'],
  ['kill: zk1', 'start: zk1', 'it is already running'],
  ['kill: zk1', 'drop: true', 'apply to a message'],
  ['kill: zk1', 'count: 2', 'count has no effect'],
  ['kill: zk1', 'wait: 5h', 'at most 10m'],
  ['kill: zk1', 'elapsed: {min: 1m}', 'outside `elapsed`'],
  ['kill: zk1', 'hide: PROPOSL', 'did you mean PROPOSAL?'],
  ['kill: zk1', 'event: {type: LeaderElectd}', 'did you mean LeaderElected?'],
  ['steps:', 'setup: [{run: {on: c1, command: set /b x}}]\nsteps:', '"set /b x" ended with NoNode'],
  ['servers: 3', 'servers: 6', 'there are 7 nodes'],
  ['{c1: zk3}', '{c1: zk4}', 'unknown server zk4'],
  ['create /a', 'mkdir /a', 'unknown command mkdir'],
  ['create /a', 'create a', 'Usage: create'],
  ['create /a', 'create -z /a', 'Usage: create'],
  ['on: c1', 'on: zk2', 'zk2 is not a running client'],
  ['zxid: 0x100000002', 'zxid: 0x100000009', 'PROPOSAL from zk3 to zk2 (delivered) with zxid: 0x100000002'],
  ['{uncommitted:', '{committed:', 'to be 0x100000002, but it is 0x100000001', 'type: PROPOSAL'],
  ['{uncommitted:', '{pending:', 'zk2 has no field pending', 'type: PROPOSAL'],
  ['answer: 1', 'answer: 3', 'there is no choice 3'],
])('%s changed to %s is reported', async (right, wrong, advice, at = right) => {
  const file = lessonFile(example.replace(right, wrong));
  const { problems } = await checkLesson(file);
  expect(problems).toMatchObject([{ file, line: lineOf(at) }]);
  expect(`${problems[0].message} ${problems[0].remedy}`).toContain(advice);
});

test('a bilingual lesson must translate every text', async () => {
  const source = example.replace(/title: .*/, 'title: {en: Writes, zh: 写入}').replace(/say: (.*)/, 'say: {en: Hello}');
  expect((await checkLesson(lessonFile(source))).problems).toMatchObject([
    { line: lineOf('say:'), message: 'this text has no zh translation' },
  ]);
});

test('a Chinese lesson is recognized, and its folded lines are joined without a space', async () => {
  const { info } = await checkLesson(
    lessonFile(example.replace(/title: .*/, 'title: >\n  少一台，\n  ZAB 也能\n  写入')),
  );
  expect(info).toMatchObject({ languages: ['zh'], title: { zh: '少一台，ZAB 也能写入' } });
});
