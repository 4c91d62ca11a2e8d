/** The lesson `repair` on real processes. `REPAIR_SEEDS=a,b,c` selects other seeds. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { HOSTS } from '../../../src/learn/live/lesson.js';
import { confFile } from '../../../src/learn/repair/build.js';
import { drawExercise } from '../../../src/learn/repair/exercise.js';
import { isExtended } from '../../extent.js';
import { Student } from './student.js';

const LONG = { timeout: 400_000 };

/** A relative directory, no bootstrap and no formatZK. */
const IN_GATE = ['18'];
/** As on macOS, where the hosts share an address and the lab shifts their ports. */
const ON_ONE_ADDRESS = ['5', '27', '32'];
const seeds = process.env.REPAIR_SEEDS?.split(',') ?? [
  ...IN_GATE,
  ...(isExtended ? ['2', '5', '6', '10', '17', '27', '32', '2027010302', '2027010325'] : []),
];

/** The words with which halab advises, and the sentences of Apache's daemons that have one. */
const ADVICE = /\b(halab \w|did you mean|for example|instead|(set|write|add|create|rename|fix|specify|check|use) \S)/i;
const APACHE = /is not set|Run with -formatZK|Couldn't create proxy|\[-setfacl |^-\w+ <.*> +specify /;

const adviceIn = (text) => text.split('\n').filter((line) => ADVICE.test(line) && !APACHE.test(line));

/** The warnings and errors in the daemons' logs, with their further lines. */
function complaints({ dir }) {
  const logs = readdirSync(join(dir, 'logs')).map((name) => readFileSync(join(dir, 'logs', name), 'utf8'));
  return logs.flatMap((log) => log.split(/^(?=\d{4}-)/m)).filter((record) => !/^\S+ \S+ INFO /.test(record));
}

async function expectBrokenAsDrawn(student, { mistakes, correct }) {
  for (const host of HOSTS)
    for (const file of ['zoo.cfg', 'core-site.xml', 'hdfs-site.xml']) {
      const { steps } = mistakes.find(({ truth }) => truth.file === file) ?? correct;
      const { text } = steps.find((step) => step.write === file && step.host === host) ?? {};
      const path = confFile(student.lab.lab, host, file);
      if (text !== undefined) expect(readFileSync(path, 'utf8')).toBe(text);
      else expect(existsSync(path) ? readFileSync(path, 'utf8') : '').not.toMatch(/<property>|dataDir/);
    }
  expect(await student.ask('verify')).toContain('Not repaired yet');
}

/** What a hint must mention for each mistake. */
const repairOf = ({ key, file, step }) =>
  key ?? { 'bootstrap-standby': '-bootstrapStandby', 'format-zk': '-formatZK' }[step] ?? `/${file}`;

test.for(seeds)('the seed %s is broken as drawn, keeps its secret, and its hints repair it', LONG, async (seed) => {
  const exercise = drawExercise(seed);
  const student = new Student(ON_ONE_ADDRESS.includes(seed) ? { HALAB_ONE_ADDRESS: '1' } : {});
  await student.open(seed);
  await expectBrokenAsDrawn(student, exercise);

  const starts = ['journalnode', 'datanode'].map((kind) => `hdfs --daemon start ${kind}`).join('; ');
  const { output } = await student.type(
    `for h in m1 m2 m3; do ssh $h 'zkServer.sh start; ${starts}; timeout 3 hdfs dfs -ls /data' & done; wait`,
  );
  expect(adviceIn([output, ...complaints(student)].join('\n'))).toEqual([]);
  const refused = await student.type('for c in check status up "predict $HADOOP_CONF_DIR"; do halab $c; done');
  expect(refused.output.match(/^halab: .* is not available until .*\n {2}Use jps.*\n/gm).join('')).toBe(refused.output);

  const problems = await student.followHints(async ([, log]) => {
    const [, host, path, line] = /on (m\d), (\S+), says:\n {2}(.*)/.exec(log) ?? [];
    if (line !== undefined) expect((await student.type(`ssh ${host} cat ${path}`)).output).toContain(line);
  });
  if (process.env.REPAIR_SEEDS) console.log(student.transcript);
  expect(student.progress.completed).toBe(true);
  for (const [daemon, log, repair] of problems) {
    expect([daemon, log, repair].map((hint) => hint.slice(0, 8))).toEqual(['Hint 1/3', 'Hint 2/3', 'Hint 3/3']);
    expect(adviceIn(daemon + log)).toEqual([]);
  }
  const repairs = problems.map(([, , repair]) => repair).join('');
  for (const { truth } of exercise.mistakes) expect(repairs).toContain(repairOf(truth));
  const [{ hints, solution }] = student.progress.attempts;
  expect(hints.filter(({ stage }) => stage === 3)).toHaveLength(problems.length);
  expect(solution.failovers.map(({ to }) => to).sort()).toEqual(exercise.correct.values.nameNodeIds.toSorted());
  expect((await student.type('halab check --wait 30')).output).toMatch(/^READY/m);
});

test("the hints cover the learner's own mistakes, and a cluster without its files is not repaired", LONG, async () => {
  const seed = '37';
  const { first, second, base } = drawExercise(seed).correct.values;
  const student = new Student();
  await student.open(seed);
  await student.type(`ssh ${second} hdfs --daemon stop namenode; ssh ${second} rm -r ${base}/name/current`);
  await student.type(`ssh ${first} hdfs --daemon stop datanode`);
  expect(await student.ask('hint')).toContain(`Hint 1/3: Look at the NameNode on ${second}`);

  // The stage survives the end of the lesson, as the files do.
  await student.lab.close(false);
  await student.open(undefined);
  expect(await student.ask('hint')).toContain('Hint 2/3');
  await student.follow(await student.ask('hint'));
  for (const _stage of [1, 2]) await student.ask('hint');
  await student.follow(await student.ask('hint'));
  expect(await student.ask('hint')).toContain('Type "verify"');

  await student.type('echo other | hdfs dfs -put -f - /data/orders.csv');
  expect(await student.ask('verify')).toContain('A client on m1, m2, m3 does not get the files');
  expect((await student.followHints()).flat().at(-1)).toContain('The original data is gone');
  expect(student.progress.completed).toBe(false);
  expect(JSON.stringify(student.progress)).not.toMatch(/defaultFS|bootstrap/);
});
