/** The page's script. The address selects the playground with the list, a scene, `#LESSON` or `#LESSON/PLACE`. */
import { otherLanguage, WORDS } from '../../player/words.js';
import { LANGUAGES, type Language } from '../../types.js';
import type { Course, PageLesson } from '../data.js';
import { excerpt, FragmentError, isSceneFragment, sceneOf } from '../scene-link.js';
import { takeAddress } from './address.js';
import { button, html, keepingFocus, lessonHash, LIST_HASH } from './dom.js';
import { Player } from './player.js';
import { Playground, type Phrase } from './playground/playground.js';
import { PLAYGROUND_WORDS } from './playground/words.js';
import { saveSection, showSection } from './progress.js';
import { recall, remember } from './storage.js';
import { guide, lessonList } from './texts.js';

const course = JSON.parse(document.getElementById('course-data')?.textContent ?? '') as Course;
const preferred = recall('language') ?? course.language ?? navigator.language;
let language: Language = LANGUAGES.find((each) => preferred.startsWith(each)) ?? 'en';
let lesson: PageLesson | undefined;
let player: Player | undefined;

const playground = new Playground(course.cluster);
const languageButton = button({ name: 'language' }, switchLanguage);
const root = document.body.appendChild(html('div'));

function home(): HTMLElement {
  const sections = [playground.element, lessonList(course, language)];
  const licenses = [html('summary', {}, PLAYGROUND_WORDS[language].licenses), html('pre', {}, course.licenses)];
  const footer = html('details', { class: 'licenses' }, ...licenses);
  return html('main', {}, ...(course.isSelection ? sections.reverse() : sections), footer);
}

function draw(): void {
  const words = WORDS[language];
  document.documentElement.lang = language === 'zh' ? 'zh-Hans' : 'en';
  document.title = lesson?.title[language] ?? words.course;
  languageButton.textContent = words.otherLanguage;
  const heading = lesson
    ? [html('a', { href: LIST_HASH }, `‹ ${words.lessons}`), html('h1', {}, lesson.title[language])]
    : [
        html('code', {}, 'halab learn'),
        html('a', { href: LIST_HASH }, words.lessons),
        html('span', { class: 'soft intro' }, PLAYGROUND_WORDS[language].intro),
      ];
  const main = player?.element ?? (lesson?.kind === 'live' ? guide(lesson, language) : home());
  root.replaceChildren(html('header', {}, ...heading, languageButton), main);
  player?.show(language);
  if (lesson === undefined) playground.show(language);
}

function switchLanguage(): void {
  language = otherLanguage(language);
  remember('language', language);
  // The page is shorter while it is redrawn.
  const top = scrollY;
  keepingFocus(draw);
  scrollTo(0, top);
  if (lesson?.kind === 'live') showSection(lesson.id);
}

/** Loads the scene that the address names, if any. Returns what is wrong with the address. */
function followAddress(fragment: string): Phrase | undefined {
  if (['', LIST_HASH].includes(fragment)) return undefined;
  if (!isSceneFragment(fragment)) return (words) => `${words.badLink} ${words.unknownLink(excerpt(fragment.slice(1)))}`;
  try {
    playground.load(sceneOf(fragment));
    return undefined;
  } catch (error) {
    if (!(error instanceof FragmentError)) throw error;
    return (words, language) => `${words.badLink} ${error.text[language]}`;
  }
}

function route(): void {
  const [hash, ...place] = takeAddress().split('/');
  const index = course.lessons.findIndex(({ id }) => lessonHash(id) === hash);
  lesson = course.lessons[index];
  player?.pause();
  player = lesson?.kind === 'simulated' ? new Player(lesson, course.lessons[index + 1], place.join('/')) : undefined;
  document.querySelector('dialog')?.close();
  playground.arrive(lesson === undefined, lesson ? undefined : followAddress(location.hash));
  draw();
  scrollTo(0, 0);
  if (lesson?.kind === 'live') showSection(lesson.id);
  else if (location.hash === LIST_HASH) showList();
  else if (course.isSelection && lesson === undefined && location.hash !== '') playground.element.scrollIntoView();
}

function showList(): void {
  const heading = root.querySelector<HTMLElement>('.home h1');
  heading?.focus();
  heading?.scrollIntoView();
}

function onKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
  if (event.defaultPrevented || document.activeElement?.matches('.playground :is(input, select)')) return;
  const key = event.key.toLowerCase();
  if ((key === 'enter' || key === ' ') && document.activeElement?.matches('button, a, summary')) return;
  const action = key === 'l' ? switchLanguage : player?.actionOf(key);
  if (action === undefined) return;
  event.preventDefault();
  action();
}

addEventListener('hashchange', route);
// A link to the present address changes nothing by itself.
addEventListener(
  'click',
  ({ target }) => target instanceof HTMLAnchorElement && target.href === location.href && route(),
);
addEventListener('keydown', onKey);
addEventListener('scroll', () => lesson?.kind === 'live' && saveSection(lesson.id));
addEventListener('resize', () => player?.show(language));
// A clicked button would keep the focus, and take Space and Enter away from the player.
addEventListener('click', ({ detail, target }) => detail > 0 && target instanceof HTMLButtonElement && target.blur());
route();
