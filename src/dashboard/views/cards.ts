/** A card per host, with roles of one kind on one line, and the faulty links between the hosts below them. */
import { timeLeftText } from '../../base/fault-text.js';
import type { HostStatus, RoleStatus } from '../../cluster/status.js';
import { rolesOf } from '../../observe/cluster-state.js';
import { cut } from '../protocol/layout.js';
import type { Scene } from '../scene.js';
import { fit as fitTo, lineWidth, span, textWidth, type Line } from '../text.js';
import { shortFaultName } from './fault-names.js';
import { hostNamers, type HostNamer } from './host-names.js';
import { linkLine, linksOf } from './links.js';
import { locksOf } from './locks.js';
import { faultsOn, KINDS, roleLine, type RolesBlock } from './roles.js';

/** What a card needs besides the ids: its edges, the cursor and a state. */
const LEAST_WIDTH = 17;
/** The same with room for any state. A card is narrower only if that puts all hosts into one row. */
const USUAL_WIDTH = 22;
/** What an edge needs around the name of the host. */
const NAME_MARGIN = 4;
const MOST_LINKS = 2;
/** What an edge needs around the names of the faults. */
const EDGE_WIDTH = 7;

/** The host's roles. If `isAligned`, there are gaps where a host beside it has more of a kind. */
function slotsOf(
  host: HostStatus,
  beside: readonly HostStatus[],
  isAligned: boolean,
): readonly (RoleStatus | undefined)[] {
  if (!isAligned) {
    const own = host.roles.toSorted((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
    return Array.from({ length: Math.max(...beside.map(({ roles }) => roles.length)) }, (_, at) => own[at]);
  }
  return KINDS.flatMap((kind) => {
    const own = ({ roles }: HostStatus): readonly RoleStatus[] => roles.filter((role) => role.kind === kind);
    return Array.from({ length: Math.max(...beside.map((each) => own(each).length)) }, (_, at) => own(host)[at]);
  });
}

/** The names of the faults on a host, with as much of the time that is left as fits. */
function marksOf(scene: Scene, host: HostStatus, room: number): string {
  const faults = faultsOn(scene, [host.name, ...host.roles.map(({ id }) => id)]);
  const withTime = (timeOf: (left: string) => string): string => {
    const marks = faults.map((fault) => `${shortFaultName(scene, fault)} ${timeOf(timeLeftText(fault, scene.nowMs))}`);
    return [...new Set(marks.map((mark) => mark.trim()))].join(', ');
  };
  const timed = [withTime((left) => left), withTime((left) => left.replace(' left', ''))];
  return timed.find((text) => textWidth(text) <= room) ?? withTime(() => '');
}

function edge(left: string, label: Line, right: string, width: number): Line {
  const start = cut([span(left, 'dim'), ...label], width - 1);
  return [...start, span('─'.repeat(width - 1 - lineWidth(start)) + right, 'dim')];
}

/** The cards with the longest host names that fit into the first possible of `rooms`, which are numbers of lines. */
export function cards(
  scene: Scene,
  selected: string | undefined,
  width: number,
  rooms: readonly number[],
): RolesBlock | undefined {
  const namers = hostNamers(scene.history.status.hosts);
  const locks = locksOf(scene, width).rows;
  for (const room of rooms)
    for (const nameOf of namers) {
      const block = cardsIn(scene, selected, {
        fullWidth: width,
        room,
        nameOf,
        shortNameOf: namers.at(-1) ?? nameOf,
        locks,
      });
      if (block !== undefined) return block;
    }
  return undefined;
}

interface Layout {
  readonly fullWidth: number;
  readonly room: number;
  readonly nameOf: HostNamer;
  /** For an edge that also has faults. */
  readonly shortNameOf: HostNamer;
  readonly locks: readonly Line[];
}

/**
 * Undefined if the cards need more than `room` lines. A single row of cards can do without its lower edge and the
 * locks. It keeps spare lines for links, so that its height does not depend on the faults.
 */
function cardsIn(
  scene: Scene,
  selected: string | undefined,
  { fullWidth, room, nameOf, shortNameOf, locks }: Layout,
): RolesBlock | undefined {
  const { hosts, faults } = scene.history.status;
  const idWidth = Math.max(5, ...rolesOf({ hosts }).map(({ id }) => textWidth(id)));
  const nameWidth = Math.max(...hosts.map(({ name }) => textWidth(nameOf(name)))) + NAME_MARGIN;
  const fitting = (least: number): number => Math.floor(fullWidth / Math.max(least + idWidth, nameWidth));
  const isOneRow = fitting(LEAST_WIDTH) >= hosts.length;
  const across = isOneRow ? hosts.length : fitting(USUAL_WIDTH);
  if (across === 0 || hosts.length / across > room) return undefined;
  const cardWidth = Math.floor(fullWidth / across);
  const rows = Array.from({ length: Math.ceil(hosts.length / across) }, (_, row) => {
    const beside = hosts.slice(row * across, (row + 1) * across);
    return beside.map((host) => ({ host, slots: slotsOf(host, beside, isOneRow) }));
  });
  const spare = rows.reduce(
    (left, [first]) => left - (first?.slots.length ?? 0) - 2,
    isOneRow ? room : room - locks.length,
  );
  const isOpen = spare === -1 && isOneRow;
  if (spare < 0 && !isOpen) return undefined;
  const linkRows = !isOneRow || isOpen ? 0 : Math.min(spare, MOST_LINKS);
  const links = linksOf(hosts, faults).slice(0, linkRows);
  const card = (host: HostStatus, slots: readonly (RoleStatus | undefined)[], index: number): readonly Line[] => {
    const width = index === across - 1 ? fullWidth - index * cardWidth : cardWidth;
    const marks = marksOf(scene, host, width - EDGE_WIDTH - (isOpen ? textWidth(shortNameOf(host.name)) : 0));
    const isCrowded = isOpen && marks !== '' && textWidth(nameOf(host.name) + marks) + EDGE_WIDTH > width;
    const name = (isCrowded ? shortNameOf : nameOf)(host.name);
    const hasAddress = width > name.length + 32 && host.address !== '' && host.address !== host.name;
    const corner = links.some(({ ends }) => ends.has(index)) ? '└─┬' : '└';
    const mark = marks === '' ? [] : [span(`${isOpen ? '' : ' '}▼ ${marks} `, 'wait')];
    const detail = isOpen && marks !== '' ? mark : [span(hasAddress ? `${host.address} ` : '', 'dim')];
    return [
      edge('┌', [span(` ${name} `, 'strong'), ...detail], '┐', width),
      ...slots.map((role) => [
        span('│', 'dim'),
        ...(role
          ? roleLine(scene, role, { isSelected: role.id === selected, idWidth, width: width - 2 })
          : fitTo([], width - 2)),
        span('│', 'dim'),
      ]),
      ...(isOpen ? [] : [edge(corner, mark, '┘', width)]),
    ];
  };
  const lines = rows.flatMap((row) => {
    const drawn = row.map(({ host, slots }, index) => card(host, slots, index));
    return (drawn[0] ?? []).map((_, line) => drawn.flatMap((each) => each[line] ?? []));
  });
  const hasLocks = !isOneRow || links.length + locks.length <= linkRows;
  const all = [
    ...lines,
    ...links.map((link) => linkLine(link, shortFaultName(scene, link.inForce), cardWidth)),
    ...(hasLocks ? locks : []),
  ];
  return {
    claim: { share: isOneRow ? lines.length + linkRows : all.length, fills: all.length, needs: all.length },
    drawn: links.map(({ inForce }) => inForce),
    leftOver: hasLocks ? [] : locks,
    draw: () => ({ lines: all, columns: rows.flat().map(({ slots }) => slots.map((role) => role?.id)) }),
  };
}
