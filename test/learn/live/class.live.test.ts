/** Plays the lessons of a class in a terminal, on real processes. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findLesson } from '../../../src/learn/format/catalogue.js';
import { readLiveLesson } from '../../../src/learn/live/format.js';
import { digest } from '../../../src/learn/repair/attempts.js';
import { root, run } from '../../cluster/lab-fixture.js';
import { isExtended } from '../../extent.js';
import { lessonTerminal, unwrapped } from './terminal.js';

const LONG = { timeout: 400_000 };
const lesson = readLiveLesson(findLesson('failover').file);

/** The script that the hint describes. */
function scriptOf({ hint }, language) {
  const first = /`(host=.*?)`/.exec(hint[language])[1];
  return [first, lesson.steps[3].commands[1].line.replaceAll('m2', '$host')];
}

/** By the index of the step: a mistake, and what repairs it. */
const DETOURS = {
  2: ['hdfs haadmin -transitionToActive nn2'],
  3: ["kill -9 $(jps | awk '/ NameNode/ {print $1}')", 'ssh m1 hdfs --daemon start namenode'],
};

test.for(isExtended ? ['en', 'zh'] : ['en'])('failover plays to its end in %s', LONG, async (language) => {
  const { open, type, press, quit, shown, progress, tmux, dir } = await lessonTerminal('failover');
  const words = (text) => unwrapped(text[language]);
  await open(language);
  for (const [index, step] of lesson.steps.entries()) {
    // The lab returns with nn1 active and without nn2.
    if (index === 4) {
      await quit();
      await open(language);
    }
    expect(await shown()).toContain(words(step.text));
    if (language === 'zh' || index === 2) {
      await type(...(DETOURS[index] ?? []));
      for (const { text } of step.mistakes) expect(await shown()).toContain(words(text));
    }
    for (const { line } of step.commands) {
      expect(await shown()).not.toContain(words(step.done));
      if (line.startsWith('vi ')) {
        await type('ssh m2', 'exit', "echo true > kill.sh; halab kill-active --with 'bash kill.sh'");
        expect(await shown()).not.toContain(words(step.question.prompt));
        await tmux.press("cat > kill.sh << 'EOF'", 'Enter', ...scriptOf(step, language).flatMap((it) => [it, 'Enter']));
        await type('EOF');
      } else if (line === 'halab dash') {
        await tmux.press(line, 'Enter');
        await tmux.shows(/elect .* fence /);
        await press('q');
      } else await type(line);
    }
    if (step.question !== undefined) {
      expect(await shown()).toContain(words(step.question.prompt));
      await type('answer 1');
    }
    expect(await shown()).toContain(words(step.done));
  }
  await quit();
  expect(existsSync(dir)).toBe(false);
  expect(readFileSync(`${dir}.files/kill.sh`, 'utf8')).toContain('kill -9');
  expect(progress()).toMatchObject({ completed: true, questions: 4 });
  expect(Object.values(progress().answers).map(({ isRight }) => isRight)).toEqual([false, false, true, false]);
});

test('repair is solved in Chinese, handed in and marked', LONG, async () => {
  const { open, type, quit, shown, home, tmux } = await lessonTerminal('repair', [], `-${digest('35')}`);
  await open('zh', '--seed', '３５');
  await type('verify', 'halab check');
  expect(await shown()).toMatch(/还没有修好。13个进程中只有.*notavailable/);
  await type('hint', 'hint', 'hint');
  expect(await shown()).toMatch(/提示1\/3：看看m1上的ZooKeeper.*提示2\/3.*myidfileismissing.*提示3\/3/);
  const [, printed] = (await tmux.screen('-J', '-S', '-')).split('请执行：');
  await type(...printed.match(/(?<=^\| {3}).*\S/gm), 'verify');
  expect(await shown()).toMatch(/丢失0次.*Thestepmyidisomittedonm1,m2,m3.*本课完成/);
  await quit();

  const halab = (...words) => run(join(root, 'lab/bin/halab'), words, { XDG_STATE_HOME: join(home, 'state') });
  const file = join(home, 'state', 'class', 'mine.json');
  await run('mkdir', [join(home, 'state', 'class')]);
  expect((await halab('learn', '--hand-in', file, '--student', '学生一')).code).toBe(0);
  const { code, out } = await halab('learn', '--mark', join(home, 'state', 'class'));
  expect([code, out]).toEqual([0, expect.stringMatching(/^学生一 +1 +no +0 of 0 +35 +yes +1\/1\/1 +[\d.]+ m?s$/m)]);
});
