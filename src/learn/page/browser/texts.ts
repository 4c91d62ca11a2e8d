/** The parts of the page that are mostly text: the lesson list, a live lesson's guide, narration and fields. */
import type { LiveLesson } from '../../live/lesson.js';
import { rowTitle, verdictLabel } from '../../player/labels.js';
import { scoreOf, type Answers, type ShownRow } from '../../player/slides.js';
import { WORDS } from '../../player/words.js';
import type { Language, Question, Step } from '../../types.js';
import type { Course, Listing, PageLesson, SimulatedLesson } from '../data.js';
import { button, commandBlock, html, lessonHash, LIST_HASH, paragraph, prose } from './dom.js';
import { progressIn } from './progress.js';
import { recall } from './storage.js';

/** The step at which a lesson continues, unless that is its start or its ending. */
function placeLabel(lesson: PageLesson, language: Language): HTMLElement | undefined {
  if (lesson.kind === 'live') return undefined;
  const { place = '' } = progressIn(lesson);
  const step = Number.parseInt(place, 10);
  if (!(step > 1) || place.endsWith('/ending')) return undefined;
  return html('span', { class: 'soft' }, ` · ${WORDS[language].step(step, lesson.run.steps.length)}`);
}

/** The whole course has the numbers of `halab learn`, which begin at 0. */
export function lessonList({ lessons, isSelection }: Course, language: Language): HTMLElement {
  const words = WORDS[language];
  const cards = lessons.map((lesson, index) => {
    const { id, kind, title, summary } = lesson;
    return html(
      'a',
      { href: lessonHash(id) },
      html('code', {}, `${index + Number(isSelection)} · ${id}`),
      kind === 'live' && html('span', { class: 'wait' }, ` · ${words.live}`),
      recall(`completed:${id}`) && html('span', { class: 'good' }, ` ✓ ${words.completed}`),
      placeLabel(lesson, language),
      html('h2', {}, title[language]),
      paragraph(summary[language], 'soft'),
    );
  });
  const list = html('ol', { class: 'lessons' }, ...cards.map((card) => html('li', {}, card)));
  const heading = html('h1', { tabindex: -1 }, words.course);
  return html('section', { class: 'home' }, heading, paragraph(words.courseIntro, 'soft'), list);
}

export function guide({ intro, steps, outro, command }: LiveLesson & Listing, language: Language): HTMLElement {
  const words = WORDS[language];
  const sections = steps.map(({ title, text, commands, done, mistakes }, index) => {
    const items = mistakes.map((mistake) => html('li', {}, paragraph(mistake.text[language])));
    return html(
      'section',
      {},
      html('h2', {}, ...prose(`${index + 1}. ${title[language]}`)),
      paragraph(text[language]),
      commandBlock(commands),
      paragraph(done[language]),
      items.length > 0 && html('details', {}, html('summary', {}, words.mistakes), html('ul', {}, ...items)),
    );
  });
  const opening = [paragraph(words.guideIntro), commandBlock([{ line: command }]), paragraph(intro[language])];
  return html('main', { class: 'guide' }, ...opening, ...sections, paragraph(outro[language]));
}

export function stepText({ question, text }: Step, choice: number | undefined, language: Language): HTMLElement {
  const verdict = question && verdictLabel(question, choice, language);
  return html(
    'div',
    {},
    verdict && html('h2', { class: verdict.tone }, ...prose(verdict.text)),
    paragraph(text[language]),
  );
}

export function questionText(
  { prompt, choices }: Question,
  language: Language,
  onAnswer: (choice: number) => void,
): HTMLElement {
  const buttons = choices.map((choice, index) =>
    button({}, () => onAnswer(index), html('b', {}, `${index + 1}`), ...prose(choice[language])),
  );
  const heading = html('p', {}, html('b', {}, WORDS[language].predict), ...prose(prompt[language]));
  return html('div', {}, heading, html('div', { class: 'choices' }, ...buttons));
}

export function endingText(
  lesson: SimulatedLesson,
  next: Listing | undefined,
  answers: Answers,
  language: Language,
): HTMLElement {
  const words = WORDS[language];
  const { right, all } = scoreOf(lesson.run.steps, answers);
  const { text, commands } = lesson.run.closing;
  const onward = next ? words.nextLesson + words.colon + next.title[language] : words.lessons;
  return html(
    'div',
    {},
    html(
      'h2',
      { class: 'good' },
      `✓ ${words.ending}`,
      Object.keys(answers).length > 0 && ` · ${words.score(right, all)}`,
    ),
    paragraph(text[language]),
    commands.length > 0 && commandBlock(commands.map((line) => ({ line }))),
    html('p', { class: 'soft' }, `${words.interfere} `, html('code', {}, lesson.command)),
    html('p', {}, html('a', { class: 'button primary', href: next ? lessonHash(next.id) : LIST_HASH }, onward)),
  );
}

export function openFields({ row, step }: ShownRow, language: Language): void {
  const title = rowTitle(row, language);
  const fields = Object.entries(row.fields).flatMap(([name, value]) => [html('dt', {}, name), html('dd', {}, value)]);
  openDialog(title, language, html('dl', {}, ...fields), paragraph(step.text[language]));
}

export function openDialog(title: string, language: Language, ...content: readonly Node[]): HTMLDialogElement {
  const close = button({ name: 'close' }, () => dialog.close(), WORDS[language].close);
  const body = html('div', {}, html('h2', {}, title), ...content, close);
  const dialog = html('dialog', { 'aria-label': title }, body);
  dialog.addEventListener('close', () => dialog.remove());
  // The body fills the dialog, so only a click on the backdrop has the dialog as its target.
  dialog.addEventListener('click', ({ target }) => target === dialog && dialog.close());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}
