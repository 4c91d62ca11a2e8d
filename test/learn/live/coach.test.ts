/** The coach of build-it, given commands and facts. build-it.live.test.ts obtains both from a real lab. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkLesson } from '../../../src/learn/check.js';
import { findLesson } from '../../../src/learn/format/catalogue.js';
import { Coach } from '../../../src/learn/live/coach.js';
import { readLiveLesson } from '../../../src/learn/live/format.js';

const { file } = findLesson('build-it');
const lesson = readLiveLesson(file);
/** The steps that write the configuration come first. */
const FILES = lesson.steps.findIndex(({ goal }) => goal[0].predicate !== 'configured');

/** A coach at the given step, counted from the first daemon. `type` takes the facts to add and, with `-`, to remove. */
function at(number) {
  const coach = new Coach(lesson);
  const facts = new Set();
  const type = (host, line, failed, ...changes) => {
    for (const change of changes) change.startsWith('-') ? facts.delete(change.slice(1)) : facts.add(change);
    return coach.update(new Set(facts), { host, line, failed });
  };
  const implied = { 2: ['zookeeper serving'], 4: ['journal running'], 5: ['journal formatted'], 11: ['-nn1 active'] };
  for (const [index, step] of lesson.steps.slice(0, FILES + number - 1).entries()) {
    const changes = [...step.goal, ...step.await].map((c) => `${c.negated ? '-' : ''}${c.subject} ${c.predicate}`);
    const { host, line } = step.commands[0];
    expect(type(host, line, false, ...changes, ...(implied[index + 1 - FILES] ?? []))[0].text).toBe(step.done);
  }
  return { coach, type };
}

test.each([
  [2, 'm1', 'zkServer.sh status', 'until a leader is elected'],
  [2, 'm1', 'zkServer.sh  start ', 'only the local server'],
  [2, 'm1', 'hdfs zkfc -formatZK', 'at least two'],
  [3, 'm1', 'hdfs zkfc –formatZK', 'typographic dash'],
  [3, 'm1', 'hdfs zkfc -formatzk', 'case-sensitive'],
  [3, 'm1', 'ssh root@m3 "hdfs zkfc -formatZK"', 'm3 has no NameNode'],
  [3, 'm1', 'hdfs --daemon start zkfc', 'znode is missing'],
  [4, 'm2', 'hdfs zkfc -formatZK', 'once per cluster'],
  [4, 'm1', 'hdfs journalnode', 'foreground'],
  [4, 'm1', 'hdfs namenode -format', 'all three JournalNodes'],
  [5, 'm1', 'start-dfs.sh', 'formats nothing'],
  [6, 'm2', 'hdfs namenode -bootstrapStandby', 'running first'],
  [7, 'm2', 'hdfs namenode -format', 'Never format twice'],
  [7, 'm1', 'hdfs namenode -bootstrapStandby', 'Run it on m2'],
  [7, 'm2', 'hdfs --daemon start namenode', 'not `-format`'],
  [8, 'm1', 'hdfs haadmin -transitionToActive nn1', 'bypasses the lock'],
  [8, 'm1', 'hdfs dfs -ls /', 'Without an active'],
  [9, 'm1', 'hdfs dfs -put x /', 'Without DataNodes'],
  [12, 'm1', 'hdfs dfs -cat hdfs://m1:9000/hello.txt', 'ties the client'],
])('step %i explains the failure on %s of %s', (step, host, line, words) => {
  expect(at(step).type(host, line, true)).toMatchObject([{ text: { en: expect.stringContaining(words) } }]);
});

test('the right command does not complete a step unless the cluster agrees', () => {
  expect(at(1).type('m1', 'zkServer.sh start', false)).toEqual([]);
  expect(at(1).type('m2', 'zkServer.sh start', false, 'zk2 running')).toEqual([
    { type: 'wrongHost', host: 'm2', wanted: ['m1'] },
  ]);
});

test('one command may complete several steps', () => {
  const facts = ['zk1', 'zk2', 'zk3'].flatMap((id) => [`${id} running`, `${id} serving`]);
  const remarks = at(1).type('m1', 'for h in m1 m2 m3; do ssh $h zkServer.sh start; done', false, ...facts);
  expect(remarks.map(({ type }) => type)).toEqual(['done', 'done', 'task']);
});

test('a stopped daemon is reported once, and again on request', () => {
  const { coach, type } = at(6);
  const stopped = { type: 'stopped', conditions: [{ subject: 'jn2', predicate: 'running', negated: false }] };
  expect(type('m2', 'kill 1', false, '-jn2 running')).toEqual([stopped]);
  expect(type('m2', 'jps', false)).toEqual([]);
  expect(coach.hint()).toContainEqual(stopped);
});

test('restarting a stopped daemon is not taken for a command on the wrong host', () => {
  const { type } = at(7);
  type('m1', 'kill 1', false, '-nn1 running');
  expect(type('m1', 'hdfs --daemon start namenode', false, 'nn1 running')).toMatchObject([{ type: 'missing' }]);
});

test('the coach waits for a failover only while one is possible', () => {
  const { coach, type } = at(11);
  expect(type('m1', 'kill -9 1', false, '-nn1 running', '-nn1 active')).toEqual([]);
  expect(coach.isWaiting).toBe(true);
  expect(type('m2', 'kill -9 2', false, '-zkfc2 running')[0].text.en).toContain('Only the ZKFC on m2');
  expect(coach.isWaiting).toBe(false);
});

test('reading the file back needs a read that succeeds', () => {
  const { type } = at(12);
  expect(type('m1', 'jps', false)).toEqual([]);
  expect(type('m1', 'hdfs dfs -cat /hello.txt', true)).toEqual([{ type: 'failed' }]);
  expect(type('m3', 'hadoop fs -cat /hello.txt', false)[0].type).toBe('done');
});

test('a problem in a file is reported once for each edit, also in later steps', () => {
  const coach = new Coach(lesson);
  const problems = [{ en: 'bad', zh: 'bad' }];
  const zoo = (review) => coach.update(new Set(), undefined, new Map([['zoo.cfg', review]])).map(({ type }) => type);
  expect(zoo({ problems })).toEqual([]);
  expect(coach.hint().map(({ type }) => type)).toEqual(['hint', 'configuration']);
  expect(zoo({ problems, revision: 'a' })).toEqual(['configuration']);
  expect(zoo({ problems, revision: 'a' })).toEqual([]);
  expect(zoo({ problems, revision: 'b' })).toEqual(['configuration']);
  expect(zoo({ problems: [], revision: 'c' })).toEqual(['done', 'task']);
  expect(zoo({ problems })).toEqual(['configuration']);
});

test('a resumed lesson knows which daemons ran, and which NameNode was active', () => {
  const afterKill = new Coach(lesson, FILES + 11);
  expect(new Coach(lesson, FILES + 2).expected('running')).toEqual(['zk1', 'zk2', 'zk3']);
  expect(new Coach(lesson, FILES + 10).expected('active')).toEqual(['nn1']);
  expect(afterKill.expected('active')).toEqual(['nn2']);
  expect(afterKill.expected('running')).not.toContain('nn1');
});

test.each([
  ['goal: [zk1 running]', 'goal: [zk1 runing]', 'did you mean running?'],
  ['goal: [zk1 running]', 'goal: [nn3 active]', 'unknown subject nn3'],
  ['goal: [zk1 running]', 'goal: [ready]', 'is not a condition'],
  ['- m1: zkServer.sh', '- m9: zkServer.sh', 'unknown key m9'],
  ['- typed: zkServer.sh status', '- on: m1', 'typed is missing'],
])('learn check finds the line where %s became %s', async (good, bad, words) => {
  const directory = mkdtempSync(join(tmpdir(), 'halab-test-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const source = readFileSync(file, 'utf8');
  writeFileSync(join(directory, 'own.yaml'), source.replace(good, bad));
  const line = source.slice(0, source.indexOf(good)).split('\n').length;
  const { problems } = await checkLesson(join(directory, 'own.yaml'));
  expect(problems).toMatchObject([{ line, message: expect.stringContaining(words) }]);
});

test('a question is asked once its step is done, and any answer completes the step', () => {
  const failover = readLiveLesson(findLesson('failover').file);
  const coach = new Coach(failover);
  const facts = new Set(coach.expected('running').map((id) => `${id} running`));
  const types = (remarks) => remarks.map(({ type }) => type);
  const typed = (line, failed) => types(coach.update(facts, { host: 'm2', line, failed }));
  expect(types(coach.answer('2'))).toEqual(['noQuestion']);
  expect(typed('hdfs haadmin -getServiceState nn9', true)).toEqual(['failed']);
  expect(typed('hdfs haadmin -getAllServiceState', false)).toEqual(['question']);
  expect(typed('hdfs haadmin -getAllServiceState', false)).toEqual([]);
  for (const word of ['', '0', '4', 'two']) expect(types(coach.answer(word))).toEqual(['question']);
  expect(types(coach.answer('３'))).toEqual(['verdict', 'done', 'task']);
  expect([coach.completed, coach.answers]).toEqual([1, { 0: 2 }]);
  facts.delete('jn3 running');
  expect(typed('jps', false)).toEqual(['stopped']);
});

test.each([
  ['failover', '    goal: [/hello.txt written]\n', '', 'step 2 has nothing to check'],
  ['failover', 'start: running', 'start: running\nconfigured: false', 'exclude each other'],
  ['repair', '    hint:', '    goal: [nn1 active]\n    hint:', 'only describes the task'],
])('a copy of %s with %j changed to %j is refused', async (id, right, wrong, message) => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-test-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, 'own.yaml'), readFileSync(findLesson(id).file, 'utf8').replace(right, wrong));
  const { problems } = await checkLesson(join(dir, 'own.yaml'));
  expect(problems).toMatchObject([{ message: expect.stringContaining(message) }]);
});
