/** What a seed draws, and the edits that the hints print for it. hints.live.test.ts runs the daemons. */
import { hash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { expect, onTestFinished, test } from 'vitest';
import { remarksText } from '../../../src/learn/live/remarks.js';
import { confFile } from '../../../src/learn/repair/build.js';
import { differencesOf } from '../../../src/learn/repair/differences.js';
import { drawExercise } from '../../../src/learn/repair/exercise.js';
import { hintRemarks } from '../../../src/learn/repair/words.js';
import { edited } from './student.js';

const exercises = Array.from({ length: 300 }, (_, index) => drawExercise(`${20_270_001 + index}`));

test('a seed keeps its cluster', () => {
  expect(drawExercise('20270142').mistakes.map(({ truth }) => truth)).toMatchObject([
    { description: 'In core-site.xml on m1, a blank line precedes the XML declaration.' },
    { hosts: ['m1', 'm2', 'm3'], written: { key: 'dfs.namenode.rpc-address.ns1.n02', value: 'n2:8020' } },
  ]);
  expect(hash('sha256', JSON.stringify(exercises)).slice(0, 16)).toBe('6179e3d34fe5f3b8');
});

test('a cluster has one to three mistakes in different places, and neighbouring seeds differ', () => {
  const places = exercises.map(({ mistakes }) => mistakes.map(({ truth }) => truth.file ?? truth.step));
  expect(new Set(places.map(({ length }) => length))).toEqual(new Set([1, 2, 3]));
  expect(places.filter((each) => new Set(each).size < each.length)).toEqual([]);
  expect(new Set(places.flat()).size).toBe(6);
  expect(new Set(exercises.map(({ correct }) => JSON.stringify(correct.values))).size).toBe(exercises.length);
});

function entriesIn(file, text) {
  if (file === 'zoo.cfg') return Object.fromEntries(text.match(/.+/g).map((line) => line.split(/=(.*)/, 2)));
  expect(XMLValidator.validate(text)).toBe(true);
  const { property } = new XMLParser({ parseTagValue: false }).parse(text).configuration;
  return Object.fromEntries(property.map(({ name, value }) => [name, value]));
}

test('the printed edit restores the settings of every file that has a mistake', () => {
  const lab = { dir: mkdtempSync(join(tmpdir(), 'halab-test-')) };
  onTestFinished(() => rmSync(lab.dir, { recursive: true }));
  const view = { lesson: {}, language: 'en', color: false, columns: 100 };
  const kinds = new Set();
  for (const exercise of exercises.slice(0, 120))
    for (const { steps, truth } of exercise.mistakes.filter((each) => each.truth.file?.includes('.'))) {
      const { file, hosts } = truth;
      for (const host of ['m1', 'm2', 'm3']) {
        const path = confFile(lab, host, file);
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, steps.find((step) => step.write === file && step.host === host)?.text ?? '');
      }
      const found = differencesOf(lab, exercise.correct).filter(({ fix }) => fix.file === file);
      expect(
        found.map(({ host }) => host),
        truth.description,
      ).toEqual(hosts);
      const [{ fix, host }] = found;
      kinds.add(fix.type);
      if (fix.type === 'copy') {
        expect(hosts).not.toContain(fix.from);
        continue;
      }
      const problem = { repair: { cause: 'edit', edit: { ...fix, hosts } }, commands: [] };
      const printed = hintRemarks(problem, 3, exercise).map((remark) => {
        const text = remarksText([remark], view).replace(/^\| /gm, '');
        return remark.type === 'verbatim' ? text : `${text.replace(/\s+/g, ' ').trim()}\n`;
      });
      const text = edited(readFileSync(confFile(lab, host, file), 'utf8'), file, printed.join(''));
      expect(entriesIn(file, text), truth.description).toEqual(exercise.correct.properties[file]);
    }
  expect([...kinds].sort()).toEqual(['copy', 'key', 'lines']);
});
