import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { reviewFiles } from '../../src/cluster/diagnosis/setup/review.js';
import { openLab } from '../../src/cluster/lab.js';
import { hostPath } from '../../src/cluster/state/state-dir.js';
import { isExtended } from '../extent.js';
import { BlankLab } from './blank-lab.js';
import { falseCauses, namesMistake } from './mistakes/compare.js';
import { draw } from './mistakes/draw.mjs';
import { correct } from './mistakes/on-halab.js';
import { HOSTS } from '../../src/learn/live/lesson.js';

const lab = new BlankLab();
const myIds = [];
let unpacked = [];

beforeAll(async () => {
  await lab.create();
  unpacked = ['core-site.xml', 'hdfs-site.xml', 'workers'].map((file) => [file, lab.read('m1', file)]);
});
afterAll(() => lab.end());

const review = () => reviewFiles(openLab({ dir: lab.dir, name: undefined }));

/** Takes only the steps that write files. */
function writeFiles({ steps }) {
  for (const file of myIds.splice(0)) rmSync(file, { force: true });
  for (const host of HOSTS) {
    rmSync(lab.pathOf(host, 'zoo.cfg'), { force: true });
    for (const [file, text] of unpacked) lab.write(host, file, text);
  }
  for (const { host, write, text, run = '' } of steps) {
    if (write) lab.write(host, write, text);
    const [, content, append, path] = /^echo (.*) >(>?) (\S+)$/.exec(run) ?? [];
    if (path === undefined) continue;
    const file = hostPath(lab.dir, host, path);
    myIds.push(file);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${content}\n`, { flag: append ? 'a' : 'w' });
  }
}

test('correct files have no problem', () => {
  writeFiles(draw(0));
  expect(review()).toEqual([]);
});

test("a tutorial's own addresses are replaced by the hosts that have each myid", () => {
  const drawn = draw(0);
  writeFiles(drawn);
  for (const host of HOSTS) lab.write(host, 'zoo.cfg', lab.read(host, 'zoo.cfg').replace(/=m(\d)/g, '=192.0.2.$1'));
  for (const key of ['server.1', 'server.2', 'server.3']) {
    const [problem] = review();
    expect(problem).toMatchObject({ hosts: HOSTS, key, value: drawn.correct.properties['zoo.cfg'][key] });
    correct(lab, drawn, problem);
  }
  expect(review()).toEqual([]);
});

test('a quorum that names a host outside the ensemble is a note about the quorum', () => {
  const drawn = draw(0);
  writeFiles(drawn);
  const { clientPort } = drawn.correct.values;
  rmSync(lab.pathOf('m3', 'zoo.cfg'));
  for (const host of ['m1', 'm2']) lab.write(host, 'zoo.cfg', lab.read(host, 'zoo.cfg').replace(/^server.3.*\n/m, ''));
  const key = 'ha.zookeeper.quorum';
  correct(lab, drawn, { hosts: HOSTS, file: 'core-site.xml', key, value: `m1:${clientPort},m3:${clientPort}` });
  expect(review()).toMatchObject([{ key, effect: 'harmless', value: `m1:${clientPort},m2:${clientPort}` }]);
});

const cases = Array.from({ length: isExtended ? 600 : 180 }, (_, index) => draw(index + 1)).filter(
  // Only DataNodes that have run show what `workers` should list.
  ({ truth }) => truth.file !== undefined && truth.file !== 'workers',
);

/** These keys work by default and with any number or absolute path, and ZooKeeper reads only the first line of myid. */
const isAnotherChoice = ({ key, description, written = { key, value: '/' } }) =>
  description.includes('appended to myid twice') ||
  (/^(tickTime|dfs.replication|hadoop.tmp.dir|dfs.(name|data)node.(name|data).dir)$/.test(key) &&
    /^(\d+$|(file:\/\/)?\/)/.test(written.value));

test.for(cases)('mistake $seed is named, and the edits repair it: $truth.description', (drawn) => {
  writeFiles(drawn);
  const setupProblems = review();
  expect(falseCauses(drawn, { setupProblems })).toEqual([]);
  if (isAnotherChoice(drawn.truth)) expect(setupProblems.filter(({ effect }) => effect !== 'harmless')).toEqual([]);
  else expect(namesMistake(drawn, { setupProblems }), JSON.stringify(setupProblems)).toBe(true);

  // mistakes.live.test.ts types the steps that are commands.
  for (let edits = 0, [problem] = setupProblems; problem && !problem.typed; [problem] = review()) {
    expect(edits++, problem.summary).toBeLessThan(12);
    correct(lab, drawn, problem);
  }
});
