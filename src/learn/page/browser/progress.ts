/** The reader's place and answers in each lesson. A lesson may have been edited since they were stored. */
import { orElse } from '../../../base/or-else.js';
import type { Answers, Slide } from '../../player/slides.js';
import type { Step } from '../../types.js';
import type { SimulatedLesson } from '../data.js';
import { recall, remember } from './storage.js';

interface Stored {
  /** The place applies only to a lesson of this length. */
  readonly steps: number;
  readonly place: string;
  /** By step, the English texts of the question and the choice. */
  readonly answers: Readonly<Record<number, { readonly prompt: string; readonly choice: string } | undefined>>;
}

export interface Progress {
  readonly place: string | undefined;
  readonly answers: Answers;
}

/** A slide as it is written in the address: `5`, `5/question` for the question after step 5, or `12/ending`. */
export const placeOf = ({ kind, index }: Slide): string => (kind === 'step' ? `${index + 1}` : `${index + 1}/${kind}`);

export function progressIn({ id, run: { steps } }: SimulatedLesson): Progress {
  const stored = orElse<Partial<Stored> | null>(() => JSON.parse(recall(`progress:${id}`) ?? 'null'), null);
  const answered = ({ question }: Step, index: number): readonly (readonly [number, number])[] => {
    const { prompt, choice } = stored?.answers?.[index] ?? {};
    const chosen = question?.choices.findIndex(({ en }) => en === choice) ?? -1;
    return chosen >= 0 && prompt === question?.prompt.en ? [[index, chosen]] : [];
  };
  const place = stored?.steps === steps.length && typeof stored.place === 'string' ? stored.place : undefined;
  return { place, answers: Object.fromEntries(steps.flatMap(answered)) };
}

export function saveProgress({ id, run: { steps } }: SimulatedLesson, slide: Slide, answers: Answers): void {
  const texts = steps.flatMap(({ question }, index) => {
    const choice = question?.choices[answers[index] ?? -1];
    return question && choice ? [[index, { prompt: question.prompt.en, choice: choice.en }] as const] : [];
  });
  const stored: Stored = { steps: steps.length, place: placeOf(slide), answers: Object.fromEntries(texts) };
  remember(`progress:${id}`, JSON.stringify(stored));
  if (slide.kind === 'ending') remember(`completed:${id}`, 'yes');
}

const guideSections = (): readonly Element[] => [...document.querySelectorAll('.guide section')];

/** Stores the section of a live lesson's guide that is at the top of the screen, counted from 1. */
export function saveSection(id: string): void {
  const edge = document.querySelector('header')?.getBoundingClientRect().bottom ?? 0;
  const sections = guideSections();
  const index = sections.findIndex((section) => section.getBoundingClientRect().bottom > edge);
  const isAtIntro = index === 0 && (sections[0]?.getBoundingClientRect().top ?? 0) > 2 * edge;
  remember(`section:${id}`, String(isAtIntro ? 0 : index < 0 ? sections.length : index + 1));
}

export function showSection(id: string): void {
  guideSections()[Number(recall(`section:${id}`)) - 1]?.scrollIntoView();
}
