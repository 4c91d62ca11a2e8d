/** A user's home with an 80x24 terminal, in which a live lesson is played. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { strayProcesses } from '../../../src/cluster/process/strays.js';
import { lessonLabDir, readProgress } from '../../../src/learn/player/progress.js';
import { root } from '../../cluster/lab-fixture.js';
import { Tmux } from '../../tmux.js';

export const WAIT = { timeout: 120_000, interval: 100 };

/** Removes what the layout adds. */
export const unwrapped = (text) => text.replace(/[\s|`]/g, '');

/** `suffix` follows the lesson's id in the name of its lab. */
export async function lessonTerminal(id, more = [], suffix = '') {
  const home = mkdtempSync(join(tmpdir(), 'halab-test- '));
  const tmux = new Tmux(home);
  const state = { XDG_STATE_HOME: join(home, 'state') };
  const dir = lessonLabDir(state, id) + suffix;
  await tmux.start();
  // A killed lesson takes the pane's other programs with it.
  await tmux.run('set-option', '-g', 'remain-on-exit', 'on');
  onTestFinished(async () => {
    await tmux.end();
    await vi.waitUntil(() => strayProcesses(dir).length === 0, WAIT);
    rmSync(home, { recursive: true, maxRetries: 10 });
  }, WAIT.timeout);
  // HALAB_DIR is set as if the lesson were started from another lab's shell.
  const variables = [`HOME=${home}`, `TMPDIR=${home}`, `XDG_STATE_HOME=${home}/state`, `HALAB_DIR=${home}/other`];
  variables.push(...more);
  const history = () => tmux.screen('-S', '-');
  let typed = 0;
  const prompt = () => expect.poll(async () => (await history()).match(/@m\d\][#$]/g)?.length, WAIT).toBe(typed + 1);
  /** Presses keys that lead to the next prompt. */
  const press = async (...keys) => {
    await tmux.press(...keys);
    typed++;
    await prompt();
  };
  return {
    home,
    tmux,
    dir,
    progress: () => readProgress(state).get(id),
    async open(language, ...options) {
      await tmux.run('clear-history');
      await tmux.open([join(root, 'lab/bin/halab'), 'learn', id, '--lang', language, ...options], variables);
      typed = 0;
      await prompt();
    },
    /** Types each line and waits for the next prompt. */
    async type(...lines) {
      for (const line of lines) await press(line, 'Enter');
    },
    press,
    async quit() {
      await tmux.press('quit', 'Enter');
      await tmux.shows('exit code 0');
      expect(strayProcesses(dir)).toEqual([]);
    },
    shown: async () => unwrapped(await history()),
  };
}
