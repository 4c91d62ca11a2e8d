/** The player's whole screen as styled lines of an exact size. */
import { durationText } from '../../base/duration.js';
import { bar } from '../../dashboard/protocol/layout.js';
import { fit as fitTo, keyHints, lineWidth, span, spread, type Line } from '../../dashboard/text.js';
import { activeBindings } from './keys.js';
import { paragraph } from './paragraph.js';
import { slideOf, type Page, type PlayerState } from './state.js';
import { narration } from './views/narration.js';
import { FRAME_LINES, maxScroll, pageLines } from './views/pages.js';
import { stage } from './views/stage.js';
import { WORDS } from './words.js';

const SMALLEST = { width: 40, height: 10 };

function header({ track, language, size: { width } }: PlayerState): Line {
  const { lesson, steps } = track.run;
  const words = WORDS[language];
  const number = slideOf(track).index + 1;
  const left = [span('halab learn ', 'key'), span(lesson.title[language], 'strong')];
  const position = span(` ${words.step(number, steps.length)}  `);
  const help = { ...span(`? ${words.help}`, 'key'), hit: { key: '?' } };
  const spare = width - lineWidth([...left, span(words.step(steps.length, steps.length)), help]) - 5;
  const gauge = spare >= 6 ? bar(number / steps.length, Math.min(spare, Math.floor(width / 6)), 'mark') : [];
  return spread(spare < -2 ? left.slice(1) : left, [...gauge, position, help], width);
}

/** A horizontal rule with a title, which a message replaces, and a note at its right end. */
function rule({ message, size: { width } }: PlayerState, title: Line, note: string): Line {
  const shown = message ? [message] : title;
  const left = shown.length === 0 ? [] : [span('─ ', 'dim'), ...shown, span(' ')];
  const right = note === '' ? [] : [span(` ${note} ─`, 'dim')];
  const spare = width - lineWidth([...left, ...right]);
  return spare < 0 ? left : [...left, span('─'.repeat(spare), 'dim'), ...right];
}

const indented = (lines: readonly Line[], height: number): readonly Line[] =>
  Array.from({ length: height }, (_, row) => [span(' '), ...(lines[row] ?? [])]);

function pageBody(state: PlayerState, page: Page, scroll: number, room: number): readonly Line[] {
  const last = maxScroll(state, page);
  const first = Math.min(scroll, last);
  const title = WORDS[state.language][page === 'help' ? 'keys' : page];
  const more = `${first > 0 ? '↑' : ''}${first < last ? '↓' : ''}`;
  return [rule(state, [span(title, 'key')], more), ...indented(pageLines(state, page).slice(first), room)];
}

/** The narration takes the lines that it needs, and the diagram gets the rest. */
function lessonBody(state: PlayerState, room: number): readonly Line[] {
  const { title, lines } = narration(state, room - 2);
  const height = Math.max(lines.length, room < 18 ? 3 : 4);
  const playing = state.isPlaying ? `▶ ${WORDS[state.language].playing} ${state.speed}x  ` : '';
  const note = `${playing}t = ${durationText(slideOf(state.track).step.atMs)}`;
  return [...stage(state, room - height), rule(state, title, note), ...indented(lines, height)];
}

function footer(state: PlayerState): Line {
  const hints = activeBindings(state).flatMap(([, { keys, label, footer: word }]) =>
    word ? [{ key: keys[0] ?? '', label, word: word[state.language] }] : [],
  );
  return keyHints(hints, state.size.width);
}

function screenLines(state: PlayerState): readonly Line[] {
  const { size, page, language } = state;
  if (size.width < SMALLEST.width || size.height < SMALLEST.height)
    return paragraph(WORDS[language].tooSmall, size.width);
  const room = size.height - FRAME_LINES;
  const body = page ? pageBody(state, page.name, page.scroll, room) : lessonBody(state, room);
  return [header(state), ...body, footer(state)];
}

/** Exactly `height` lines of exactly `width` columns. */
export function renderFrame(state: PlayerState): readonly Line[] {
  const lines = screenLines(state);
  return Array.from({ length: state.size.height }, (_, row) => fitTo(lines[row] ?? [], state.size.width));
}
