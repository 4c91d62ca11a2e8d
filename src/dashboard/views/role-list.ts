/** Roles as running text, in which those with the same state share one word: `jn2 ✕ dead  jn1 jn3 epoch 4`. */
import { lineWidth, span, textWidth, type Line, type Span } from '../text.js';
import type { Member } from './role-groups.js';
import { roleName } from './roles.js';

export interface RoleList {
  readonly lines: readonly Line[];
  /** The members that it only counts. */
  readonly hidden: readonly Member[];
  /** False if there is no room even for the selected member and the count. */
  readonly fits: boolean;
}

const NOT_HEALTHY = span('not healthy', 'wait');

/** Troubled members come first, then those with a leading part, and then the other NameNodes and ZKFCs. */
function rankOf({ role, state, isTroubled }: Member): number {
  if (isTroubled) return 0;
  return state.style !== 'plain' ? 1 : role.kind === 'namenode' ? 2 : role.kind === 'zkfc' ? 3 : 4;
}

/** The members in the order of the list. */
export function listed(members: readonly Member[]): readonly Member[] {
  const ranked = members.toSorted((a, b) => rankOf(a) - rankOf(b));
  return [...Map.groupBy(ranked, (member) => `${rankOf(member)} ${member.state.text}`).values()].flat();
}

/** The last name of a state stays on one line with it. The lines after the first are indented to the first name. */
function linesOf(
  label: Line,
  members: readonly Member[],
  more: number,
  selected: string | undefined,
  width: number,
): { readonly lines: readonly Line[]; readonly isTooWide: boolean } {
  const indent = lineWidth(label);
  let [line, used] = [[...label], indent];
  const lines = [line];
  let isTooWide = false;
  const add = (gap: string, word: Line): void => {
    const length = lineWidth(word);
    const isFirst = used === indent;
    if (!isFirst && used + gap.length + length > width) {
      [line, used] = [[span(' '.repeat(indent))], indent];
      lines.push(line);
    } else if (!isFirst && gap !== '') {
      line.push(span(gap));
      used += gap.length;
    }
    line.push(...word);
    used += length;
    isTooWide ||= used > width;
  };
  for (const [at, { role, name, state, isFaulty }] of members.entries()) {
    const end: readonly Span[] = members[at + 1]?.state.text === state.text ? [] : [span(' '), state];
    const word = [...roleName(name, textWidth(name), role.id === selected, isFaulty), ...end];
    const gap = members[at - 1]?.state.text === state.text ? '' : ' ';
    add(
      gap,
      word.map(({ text, style }) => ({ text, style, hit: { select: role.id } })),
    );
  }
  if (more > 0) add(' ', [span(` +${more} more`, 'dim')]);
  return { lines, isTooWide };
}

/** How many rows the whole list takes. */
export const listHeight = (label: Line, members: readonly Member[], width: number): number =>
  linesOf(label, listed(members), 0, undefined, width).lines.length;

/**
 * At most `rows` lines. What does not fit gives way in this order: the healthy members, the states of the troubled
 * ones, and their names. The selected member always stays.
 */
export function roleList(
  label: Line,
  members: readonly Member[],
  selected: string | undefined,
  width: number,
  rows: number,
): RoleList {
  const isSelected = ({ role }: Member): boolean => role.id === selected;
  const first = (all: readonly Member[], count: number): RoleList => {
    const shown = all.filter((member, at) => at < count || isSelected(member));
    const hidden = all.slice(count).filter((member) => !isSelected(member));
    const { lines, isTooWide } = linesOf(label, shown, hidden.length, selected, width);
    return { lines: lines.slice(0, rows), hidden, fits: lines.length <= rows && !isTooWide };
  };
  const longest = (all: readonly Member[]): RoleList => {
    const whole = first(all, all.length);
    if (whole.fits) return whole;
    let [least, most] = [0, all.length - 1];
    while (least < most) {
      const middle = Math.ceil((least + most) / 2);
      if (first(all, middle).fits) least = middle;
      else most = middle - 1;
    }
    return first(all, least);
  };
  const all = listed(members);
  const exact = longest(all);
  if (hiddenTroubles(exact) === 0) return exact;
  const vague = longest(all.map((member) => (member.isFailing ? { ...member, state: NOT_HEALTHY } : member)));
  return hiddenTroubles(vague) < hiddenTroubles(exact) ? vague : exact;
}

export const hiddenTroubles = ({ hidden }: RoleList): number => hidden.filter(({ isTroubled }) => isTroubled).length;
