/** The roles as a scrolling table, for a screen on which the cards do not fit. NameNodes come first. */
import type { RoleStatus } from '../../cluster/status.js';
import { rule } from '../protocol/layout.js';
import { rolesOfKind } from '../protocol/roles.js';
import type { Scene } from '../scene.js';
import { cell, span, textWidth, type Line } from '../text.js';
import { KINDS, roleLine, type RolesBlock } from './roles.js';

/** The cursor, a state and the gaps. */
const LEAST_WIDTH = 21;
const MOST_WIDTH = 36;

/** As many columns as fit, in at most `room` lines. It scrolls by columns. */
export function roleTable(scene: Scene, selected: string | undefined, fullWidth: number, room: number): RolesBlock {
  const { status } = scene.history;
  const all = KINDS.flatMap((kind) => rolesOfKind(status, kind));
  const idWidth = Math.max(0, ...all.map(({ id }) => textWidth(id)));
  const hostWidth = Math.min(Math.max(0, ...all.map(({ host }) => textWidth(host))), Math.ceil(fullWidth / 6));
  const across = Math.max(1, Math.floor(fullWidth / (idWidth + hostWidth + LEAST_WIDTH)));
  const width = Math.min(Math.floor(fullWidth / across), idWidth + hostWidth + MOST_WIDTH) - 2;
  const height = Math.max(1, Math.min(room - 1, Math.ceil(all.length / across)));
  const columns = Array.from({ length: Math.ceil(all.length / height) }, (_, at) =>
    all.slice(at * height, (at + 1) * height),
  );
  const first = Math.max(0, columns.findIndex((roles) => roles.some(({ id }) => id === selected)) - across + 1);
  const shown = columns.slice(first, first + across);
  const entry = (role: RoleStatus): Line => {
    const place = [cell(role.host, hostWidth, 'dim'), span(' ')];
    return [...roleLine(scene, role, { isSelected: role.id === selected, idWidth, width, place }), span(' │', 'dim')];
  };
  const count = shown.flat().length;
  const range = count < all.length ? `${first * height + 1}-${first * height + count} of ${all.length}` : '';
  // A failure must be visible even if its row is not.
  const failed = all.filter(({ answers }) => !answers).map(({ id }) => id);
  const summary = [
    span(`${status.hosts.length} hosts  `, 'strong'),
    failed.length === 0
      ? span(`all ${all.length} roles answer`, 'dim')
      : span(`${failed.length} not answering: ${failed.join(' ')}`, 'wait'),
  ];
  return {
    lines: [
      rule(summary, [span(range, 'dim')], fullWidth),
      ...Array.from({ length: height }, (_, row) => shown.flatMap((roles) => roles.slice(row, row + 1).flatMap(entry))),
    ],
    columns: columns.map((roles) => roles.map(({ id }) => id)),
    drawn: [],
  };
}
