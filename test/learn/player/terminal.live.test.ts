/** The real player in tmux at 80x24. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { findLesson } from '../../../src/learn/format/catalogue.js';
import { readProgress, saveProgress } from '../../../src/learn/player/progress.js';
import { Tmux } from '../../tmux.js';

vi.setConfig({ testTimeout: 180_000 });
const home = mkdtempSync(join(tmpdir(), 'halab-learn-'));
const tmux = new Tmux(home);
const halab = join(import.meta.dirname, '../../../lab/bin/halab');
const open = (args, ...variables) =>
  tmux.open([halab, 'learn', ...args], [`XDG_STATE_HOME=${home}`, 'LC_MESSAGES=', ...variables]);

beforeAll(() => tmux.start(80, 24));
afterAll(() => tmux.end());

test('a learner plays, answers, injects a fault, finishes, and later resumes the next lesson', async () => {
  await open(['sync-trunc']);
  await tmux.shows(/step 1\/[\s\S]*Press → for the next step/);
  await tmux.press('+', '+', '+', 'space');
  await tmux.shows('─ Predict');
  await tmux.press('1', 'space', 'enter');
  await tmux.shows('─ Fields');
  await tmux.press('escape');
  await tmux.shows(/(Correct|Not quite)[\s\S]*q quit/);
  const before = await tmux.screen();
  await tmux.click('what if');
  await tmux.click('Crash a node');
  await tmux.click('Crash zk2');
  await tmux.shows(/zk2 ✕ down[\s\S]*✓ invariants hold/);
  await tmux.press('escape');
  await tmux.shows(before);
  await tmux.press(']');
  await tmux.shows(/Lesson complete[\s\S]*\$ halab [\s\S]*Next lesson/);
  await tmux.press('enter');
  await tmux.shows(`halab learn ${findLesson('sync-snap').title.en.slice(0, 20)}`);
  await tmux.press('right', 'right', 'q');
  await tmux.shows(/^exit code 0\n+$/);
  await open([]);
  await tmux.shows(/✓ +8 +sync-trunc[\s\S]*Continue with: halab learn sync-snap/);
  await open(['sync-snap']);
  await tmux.shows(/step [23]\/[\s\S]*Resumed/);
});

test('a position that was saved before a lesson grew still applies', async () => {
  saveProgress({ XDG_STATE_HOME: home }, 'znodes', { completed: false, step: 9, steps: 16 });
  await open(['znodes']);
  await tmux.shows(/step 9\/18[\s\S]*Resumed[\s\S]*c2 sends the same request/);
});

test('the first answer is saved, and counts after the lesson is reopened', async () => {
  const answers = () => Object.values(readProgress({ XDG_STATE_HOME: home }).get('quorum')?.answers ?? {});
  await open(['quorum']);
  await tmux.shows(/step 1\//);
  await tmux.press('space', '+', '+', '+');
  await tmux.shows('Predict');
  await tmux.press('1');
  await expect.poll(answers).toMatchObject([{ choice: 0 }]);
  const [{ isRight }] = answers();
  await tmux.press('q');
  await tmux.shows('exit code 0');
  await open(['quorum']);
  await tmux.shows('Resumed');
  await tmux.press(']');
  await tmux.shows(`Correct predictions: ${Number(isRight)} of`);
});

test('a Chinese locale selects Chinese, and the screen follows a resize', async () => {
  await open(['first-election'], 'LANG=zh_CN.UTF-8', 'LANGUAGE=');
  await tmux.shows(/第 1\/\d+ 步/);
  await tmux.resize(60, 15);
  await tmux.shows(/^.*\? 帮助\n(.*\n){13}.*q 退出\n$/);
  await tmux.resize(80, 24);
  await tmux.press(']');
  await tmux.shows('本课结束');
  await tmux.press('l');
  await tmux.shows('Lesson complete');
});

test('LANG=C, NO_COLOR and a state directory that cannot be written', async () => {
  await open(['sync-diff'], 'LANG=C', 'NO_COLOR=1', 'XDG_STATE_HOME=/dev/null');
  await tmux.shows('step 1/');
  await tmux.press(']', 'l');
  await tmux.shows('Chinese needs a UTF-8 locale');
  expect(await tmux.screen()).toMatch(/^[ -~\n]+$/);
  expect(await tmux.screen('-e')).not.toMatch(/[[;]3[0-7]m/);
  await tmux.press('C-c');
  await tmux.shows(/^Try it on live processes:\n +halab [\s\S]*Your progress was not saved[\s\S]*exit code 0/);
});
