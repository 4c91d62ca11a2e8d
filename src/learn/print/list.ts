/** The list of lessons with the learner's progress. */
import { cell, span, type Line } from '../../dashboard/text.js';
import { hanging, paragraph } from '../player/paragraph.js';
import type { Progress } from '../player/progress.js';
import { WORDS } from '../player/words.js';
import type { Language, LessonInfo } from '../types.js';

interface ListStyle {
  readonly language: Language;
  readonly width: number;
  /** Appended to the suggested command. */
  readonly flags: string;
}

export function courseLines(lessons: readonly LessonInfo[], progress: Progress, style: ListStyle): readonly Line[] {
  const { language, width, flags } = style;
  const words = WORDS[language];
  const idWidth = Math.max(...lessons.map(({ id }) => id.length)) + 2;
  const rows = lessons.flatMap(({ id, kind, title }, index) => {
    const { completed = false, step = 0, steps = 0 } = progress.get(id) ?? {};
    const mark = completed ? span('✓', 'good') : span(step > 1 ? '▶' : ' ', 'wait');
    const note = completed ? words.completed : step > 1 ? words.step(step, steps) : kind === 'live' ? words.live : '';
    const bullet = [mark, cell(`${index}  `, 5, 'dim', 'right'), cell(id, idWidth, 'mark')];
    return hanging(bullet, note === '' ? title[language] : `${title[language]} (${note})`, width);
  });
  const open = lessons.filter(({ id }) => !progress.get(id)?.completed);
  const next = open.find(({ id }) => (progress.get(id)?.step ?? 0) > 1) ?? open[0];
  const count = words.completedCount(lessons.length - open.length, lessons.length);
  const invitation = progress.size === 0 ? words.startWith : `${count} ${words.continueWith}`;
  return [
    ...paragraph(words.course, width, 'strong'),
    [],
    ...rows,
    [],
    next ? [span(`${invitation} `), span(`halab learn ${next.id}${flags}`, 'mark')] : [span(count, 'good')],
  ];
}
