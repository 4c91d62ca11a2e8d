/** A group of roles as a table, which also has their figures and hosts. Its height depends only on the topology. */
import type { Scene } from '../scene.js';
import { cell, span, textWidth, type Line } from '../text.js';
import type { HostNamer } from './host-names.js';
import type { Group, Member } from './role-groups.js';
import { roleLine } from './roles.js';

export interface RoleTable {
  /** Infinity if the screen is too narrow for it. */
  readonly height: number;
  draw(selected: string | undefined): readonly Line[];
}

/** The cursor, and the blank after an id. */
const ID_MARGIN = 2;
const STATE_WIDTH = 16;
const FIGURE_WIDTH = 12;
const GAP = 2;
const NO_NAME: HostNamer = () => '';

const widest = (texts: readonly string[]): number => Math.max(0, ...texts.map(textWidth));
const idWidthOf = (members: readonly Member[]): number => widest(members.map(({ role }) => role.id));
const hostWidthOf = (members: readonly Member[], nameOf: HostNamer): number =>
  widest(members.map(({ role }) => nameOf(role.host)));

/** A row for each NameNode, with its ZKFC and their host. `all` are the members of every nameservice. */
export function pairTable(
  scene: Scene,
  { members }: Group,
  all: readonly Member[],
  namers: readonly HostNamer[],
  width: number,
): RoleTable {
  const columns = [...Map.groupBy(all, ({ role }) => role.kind)].map(([kind, own]) => {
    const idWidth = idWidthOf(own);
    const least = idWidth + ID_MARGIN + widest(own.map(({ state }) => state.text));
    return { kind, idWidth, least, usual: idWidth + ID_MARGIN + STATE_WIDTH };
  });
  const left = (widthOf: (column: (typeof columns)[number]) => number): number =>
    columns.reduce((rest, column) => rest - widthOf(column) - GAP, width);
  const rows: Member[][] = [];
  for (const member of members) {
    const last = rows.at(-1);
    if (member.role.kind === 'zkfc' && last?.length === 1 && last[0]?.role.host === member.role.host) last.push(member);
    else rows.push([member]);
  }
  const draw = (selected: string | undefined): readonly Line[] => {
    const room = left(({ least, usual }) => Math.max(least, usual));
    const fitting = (some: readonly HostNamer[], most: number): HostNamer | undefined =>
      some.find((each) => hostWidthOf(all, each) <= most);
    // Like a figure, a host name is left out rather than cut.
    const nameOf =
      fitting(namers, room) ??
      fitting(
        namers.toReversed(),
        left(({ least }) => least),
      ) ??
      NO_NAME;
    const spare = Math.min(Math.floor((room - hostWidthOf(all, nameOf)) / columns.length), FIGURE_WIDTH);
    return rows.map((row) => {
      const cells = columns.flatMap(({ kind, idWidth, least, usual }) => {
        const { role, isFaulty } = row.find((each) => each.role.kind === kind) ?? {};
        const cellWidth = spare < 0 ? least : Math.max(least, usual) + spare;
        const line = role
          ? roleLine(scene, role, { isSelected: role.id === selected, isFaulty, idWidth, width: cellWidth })
          : [cell('', cellWidth)];
        return [...line, span(' '.repeat(GAP))];
      });
      return [...cells, span(nameOf(row[0]?.role.host ?? ''), 'dim')];
    });
  };
  return { height: left(({ usual }) => usual) < 0 ? Infinity : rows.length, draw };
}

/** The label, and below it the members in columns. `all` are the members of the groups that share those columns. */
export function memberTable(
  scene: Scene,
  { label, members }: Group,
  all: readonly Member[],
  namers: readonly HostNamer[],
  width: number,
): RoleTable {
  const idWidth = idWidthOf(all);
  const acrossOf = (nameOf: HostNamer): number =>
    Math.floor(width / (idWidth + ID_MARGIN + hostWidthOf(all, nameOf) + 1 + STATE_WIDTH + GAP));
  const heightOf = (nameOf: HostNamer): number => 1 + Math.ceil(members.length / acrossOf(nameOf));
  const shortest = namers.at(-1) ?? String;
  const draw = (selected: string | undefined): readonly Line[] => {
    const nameOf = namers.find((each) => acrossOf(each) === acrossOf(shortest)) ?? shortest;
    const [across, hostWidth] = [acrossOf(nameOf), hostWidthOf(all, nameOf)];
    const most = idWidth + ID_MARGIN + hostWidth + 1 + STATE_WIDTH + FIGURE_WIDTH;
    const cellWidth = Math.min(Math.floor(width / across) - GAP, most);
    const cells = members.map(({ role, isFaulty }) => {
      const place = [cell(nameOf(role.host), hostWidth + 1, 'dim')];
      const line = roleLine(scene, role, {
        isSelected: role.id === selected,
        isFaulty,
        idWidth,
        width: cellWidth,
        place,
      });
      return [...line, span(' │', 'dim')];
    });
    const rows = Array.from({ length: heightOf(nameOf) - 1 }, (_, row) =>
      cells.slice(row * across, (row + 1) * across),
    );
    return [label, ...rows.map((row) => row.flat())];
  };
  return { height: heightOf(shortest), draw };
}
