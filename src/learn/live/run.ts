/** Runs a live lesson: a lab, a shell on it, and a session that answers before each prompt. */
import { labExists } from '../../cluster/lab.js';
import { Attempts } from '../repair/attempts.js';
import { RepairSession } from '../repair/session.js';
import { GuidedSession } from './guided.js';
import type { LiveLesson } from './lesson.js';
import { LessonLab } from './lesson-lab.js';
import { remarksText } from './remarks.js';
import type { LiveOptions, Say } from './session.js';
import { type Prompt, runShell } from './shell.js';

/** Resolves when the learner has left and the lab is stopped. The lab of a completed lesson is removed. */
export async function runLiveLesson(lesson: LiveLesson, options: LiveOptions): Promise<{ completed: boolean }> {
  const { env, signal, language, color = false, write } = options;
  const attempts = lesson.start === 'broken' ? new Attempts(options) : undefined;
  const dir = attempts?.labDir ?? options.dir;
  let columns = options.columns?.() ?? 80;
  let completed = false;
  for (;;) {
    const isKept = labExists({ dir, name: undefined });
    const lab = await LessonLab.open(dir, lesson, env);
    const say: Say = (remarks) => {
      if (remarks.length > 0) write(remarksText(remarks, { lesson, plan: lab.lab.plan, language, color, columns }));
    };
    const session = attempts
      ? new RepairSession(lesson, lab, attempts, say, signal)
      : new GuidedSession(lesson, lab, { ...options, saved: isKept ? options.saved : undefined }, say);
    let wantsRestart = false;
    const answer = async (prompt: Prompt): Promise<void> => {
      columns = prompt.columns;
      if (prompt.request === 'restart') wantsRestart = true;
      else if (prompt.request === 'exit') say([{ type: 'exit' }]);
      else await session.answer(prompt);
    };
    const isOver = (): boolean => wantsRestart || session.isFinished;
    try {
      await session.begin(isKept);
      if (!signal?.aborted) await runShell(lab, answer, signal);
    } catch (error) {
      if (!signal?.aborted) throw error;
    } finally {
      await lab.close(isOver());
    }
    completed ||= session.isFinished;
    if (signal?.aborted) return { completed };
    say([{ type: isOver() ? 'removed' : 'saved' }]);
    if (lab.hasOwnFiles) say([{ type: 'keptFiles', dir: lab.workDir }]);
    if (!wantsRestart) return { completed };
  }
}
