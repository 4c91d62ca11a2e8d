/** Plays one simulated lesson on the page: the position, the answers, the controls and their keys. */
import { durationText } from '../../../base/duration.js';
import { messageOf } from '../../../base/errors.js';
import { withWhatIf } from '../../engine/what-if.js';
import {
  dwellMs,
  positionOf,
  rowsUpTo,
  slidesOf,
  type Answers,
  type ShownRow,
  type Slide,
} from '../../player/slides.js';
import { lessonTrack, slideOf, type Track } from '../../player/state.js';
import { WORDS } from '../../player/words.js';
import type { Language, WhatIfChoice } from '../../types.js';
import type { Listing, SimulatedLesson } from '../data.js';
import { replaceAddress } from './address.js';
import { drawDiagram, moveFocus } from './diagram.js';
import { button, html, lessonHash, paragraph, prefersStillness } from './dom.js';
import { drawNodes } from './nodes.js';
import { placeOf, progressIn, saveProgress } from './progress.js';
import { endingText, openFields, questionText, stepText } from './texts.js';
import { branchTitle, openWhatIfs, playWhatIfs } from './what-ifs.js';

const MAX_SPEED = 4;

export class Player {
  readonly #lesson: SimulatedLesson;
  readonly #next: Listing | undefined;
  #language: Language = 'en';
  #track: Track;
  /** The what-if that is being simulated. Any move abandons it. */
  #pending: WhatIfChoice | undefined;
  #answers: Answers;
  #isPlaying = false;
  #speed = 1;
  #timer: number | undefined;

  // These elements outlive a step, so that they keep the keyboard focus.
  readonly #diagram = html('section', { class: 'diagram' });
  readonly #nodes = html('aside', { class: 'nodes' });
  readonly #narration = html('section', { 'aria-live': 'polite' });
  readonly #slider = html('input', { type: 'range' });
  readonly #counter = html('span', { class: 'soft' });
  readonly #keys = html('div', { class: 'keys soft' });
  readonly #buttons = {
    restart: button({ name: 'restart' }, () => this.#restart()),
    speed: button({ name: 'speed' }, () => this.#cycleSpeed()),
    whatIf: button({ name: 'what-if', 'aria-haspopup': 'dialog' }, () => this.#offerWhatIfs()),
    play: button({ name: 'play' }, () => this.#toggle()),
    back: button({ name: 'back' }, () => this.#back()),
    forward: button({ name: 'forward', class: 'primary' }, () => this.#seek(this.#position + 1)),
  };
  readonly element: HTMLElement;

  /** If the lesson has no such `place`, it continues where the reader left it. */
  constructor(lesson: SimulatedLesson, next: Listing | undefined, place: string) {
    this.#lesson = lesson;
    this.#next = next;
    const slides = slidesOf(lesson.run);
    const saved = progressIn(lesson);
    const positions = [place, saved.place].map((each) => slides.findIndex((slide) => placeOf(slide) === each));
    this.#track = { run: lesson.run, slides, position: positions.find((each) => each >= 0) ?? 0 };
    this.#answers = saved.answers;
    saveProgress(lesson, this.#slide, this.#answers);
    this.#slider.addEventListener('input', () => this.#seek(this.#slider.valueAsNumber));
    const timeline = html('div', { class: 'timeline' }, this.#slider, this.#counter);
    const controls = html('nav', { class: 'controls' }, ...Object.values(this.#buttons), timeline, this.#keys);
    this.element = html('main', { class: 'player' }, this.#diagram, this.#nodes, this.#narration, controls);
  }

  /** The element must be in the document, because the diagram measures it. */
  show(language: Language): void {
    this.#language = language;
    this.#draw(false);
  }

  pause(): void {
    this.#pending = undefined;
    this.#isPlaying = false;
    this.#updateControls();
  }

  /** What a key does, by its `KeyboardEvent.key` in lower case. */
  actionOf(key: string): (() => void) | undefined {
    if (/^[1-9]$/.test(key)) return () => this.#answer(Number(key) - 1);
    const actions: Readonly<Record<string, () => void>> = {
      arrowright: () => this.#seek(this.#position + 1),
      arrowleft: () => this.#back(),
      pagedown: () => this.#seek(this.#position + 1),
      pageup: () => this.#back(),
      arrowup: () => moveFocus(this.#diagram, -1),
      arrowdown: () => moveFocus(this.#diagram, 1),
      home: () => this.#seek(0),
      end: () => this.#seek(Infinity),
      enter: () => this.#activate(),
      ' ': () => this.#toggle(),
      r: () => this.#restart(),
      w: () => this.#offerWhatIfs(),
      escape: () => this.#returnTo(lessonTrack(this.#track)),
    };
    return actions[key];
  }

  get #slide(): Slide {
    return slideOf(this.#track);
  }

  get #position(): number {
    return this.#track.position;
  }

  #offerWhatIfs(): void {
    this.pause();
    const step = Math.max(this.#slide.index, 0);
    openWhatIfs(this.#track.run, step, this.#language, (choice) => void this.#branch(choice));
  }

  async #branch(choice: WhatIfChoice): Promise<void> {
    const parent = this.#track;
    this.#pending = choice;
    this.#narration.replaceChildren(paragraph(WORDS[this.#language].simulating, 'wait'));
    try {
      const run = await playWhatIfs(this.#lesson, withWhatIf(parent.run, choice.whatIf));
      if (this.#pending !== choice) return;
      const slides = slidesOf(run);
      const start = positionOf(slides, run.branchStep ?? slideOf(parent).index);
      this.#track = { run, slides, position: start, branch: { label: choice.label, start, parent } };
      this.#seek(start);
    } catch (error) {
      if (this.#pending === choice) this.#narration.replaceChildren(html('p', { class: 'bad' }, messageOf(error)));
    }
  }

  #returnTo(track: Track): void {
    this.#track = track;
    this.#seek(track.position);
  }

  /** Stepping back from the first slide of a what-if undoes the what-if. */
  #back(): void {
    const { position, branch } = this.#track;
    if (position === branch?.start) this.#returnTo(branch.parent);
    else this.#seek(position - 1);
  }

  /** Opens the focused row, or else the next lesson at the end, or else the newest row. */
  #activate(): void {
    const target =
      this.#diagram.querySelector('.row:focus') ??
      this.#narration.querySelector('a') ??
      this.#diagram.querySelector('.row:last-of-type');
    target?.dispatchEvent(new MouseEvent('click'));
  }

  #restart(): void {
    this.#answers = {};
    this.#returnTo({ ...lessonTrack(this.#track), position: 0 });
  }

  #cycleSpeed(): void {
    this.#speed = this.#speed === MAX_SPEED ? 1 : this.#speed * 2;
    this.#updateControls();
  }

  #toggle(): void {
    this.#isPlaying = !this.#isPlaying;
    this.#goTo(this.#position + (this.#isPlaying && this.#slide.kind === 'step' ? 1 : 0));
  }

  #answer(choice: number): void {
    const slide = this.#slide;
    if (slide.kind !== 'question' || choice >= slide.question.choices.length) return;
    this.#answers = { ...this.#answers, [slide.index + 1]: choice };
    this.#goTo(this.#position + 1);
  }

  #seek(position: number): void {
    this.#isPlaying = false;
    this.#goTo(position);
  }

  #goTo(position: number): void {
    const before = this.#slide.index;
    const { slides, branch } = this.#track;
    this.#pending = undefined;
    this.#track = { ...this.#track, position: Math.max(branch?.start ?? 0, Math.min(position, slides.length - 1)) };
    const { index } = this.#slide;
    if (this.#position === slides.length - 1) this.#isPlaying = false;
    this.#draw(index === before + 1 && !prefersStillness());
    if (branch !== undefined) return;
    saveProgress(this.#lesson, this.#slide, this.#answers);
    replaceAddress(`${lessonHash(this.#lesson.id)}/${placeOf(this.#slide)}`);
  }

  #text(): HTMLElement {
    const slide = this.#slide;
    if (slide.kind === 'question')
      return questionText(slide.question, this.#language, (choice) => this.#answer(choice));
    if (slide.kind === 'ending') return endingText(this.#lesson, this.#next, this.#answers, this.#language);
    return stepText(slide.step, this.#answers[slide.index], this.#language);
  }

  #draw(isAnimated: boolean): void {
    const language = this.#language;
    const { steps } = this.#track.run;
    const { kind, step, index } = this.#slide;
    const onSelect = (row: ShownRow): void => {
      this.pause();
      openFields(row, language);
    };
    this.#updateControls();
    this.#narration.className = `narration ${kind}`;
    const title = branchTitle(this.#track, language, () => this.#returnTo(lessonTrack(this.#track)));
    this.#narration.replaceChildren(...title, this.#text());
    this.#narration.scrollTop = 0;
    this.#nodes.ariaLabel = WORDS[language].nodes;
    this.#diagram.ariaLabel = WORDS[language].diagram;
    drawNodes(this.#nodes, step, steps[index - 1], language);
    drawDiagram(this.#diagram, { rows: rowsUpTo(steps, index), step, language, isAnimated, onSelect });
  }

  /** Also sets the playback timer. Playback waits at a question until it is answered. */
  #updateControls(): void {
    const words = WORDS[this.#language];
    const { kind, step, index } = this.#slide;
    const { restart, speed, whatIf, play, back, forward } = this.#buttons;
    const { run, slides, branch } = this.#track;
    restart.textContent = words.restart;
    speed.textContent = `${this.#speed}×`;
    speed.title = words.speed;
    whatIf.textContent = `${words.whatIf}…`;
    play.textContent = this.#isPlaying ? words.pause : words.play;
    back.textContent = `← ${words.back}`;
    forward.textContent = `${words.forward} →`;
    back.ariaDisabled = String(this.#position === 0 && branch === undefined);
    for (const each of [play, forward]) each.ariaDisabled = String(this.#position === slides.length - 1);
    this.#slider.min = String(branch?.start ?? 0);
    this.#slider.max = String(slides.length - 1);
    this.#slider.value = String(this.#position);
    this.#slider.ariaLabel = words.position;
    this.#counter.textContent = `${words.step(index + 1, run.steps.length)} · t = ${durationText(step.atMs)}`;
    this.#keys.textContent = `${words.pageKeys} · ${words.selectMessage}`;
    clearTimeout(this.#timer);
    if (this.#isPlaying && kind === 'step')
      this.#timer = window.setTimeout(
        () => this.#goTo(this.#position + 1),
        dwellMs(step, this.#language) / this.#speed,
      );
  }
}
