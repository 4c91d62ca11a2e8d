/**
 * The roles by group, for a screen on which the cards do not fit. A group is a list or, with enough rows, a table.
 * The groups that get no row are listed in the title.
 */
import { servicesByUrgency } from '../history/history.js';
import { countText } from '../protocol/format.js';
import { cut, rule } from '../protocol/layout.js';
import type { Scene } from '../scene.js';
import { lineWidth, span, textWidth, type Line } from '../text.js';
import { hostNamers } from './host-names.js';
import { locksOf, type Locks } from './locks.js';
import { GAP } from './panel-items.js';
import { groupsOf, type Group, type Member } from './role-groups.js';
import { hiddenTroubles, listed, listHeight, roleList } from './role-list.js';
import { memberTable, pairTable, type RoleTable } from './role-table.js';
import type { DrawnRoles, RolesBlock } from './roles.js';

/** A Section is a group with the heights of its two forms. */
interface Section {
  readonly group: Group;
  readonly listRows: number;
  readonly table: RoleTable;
}

interface Plan {
  /** The rows of each section that has any. */
  readonly rows: ReadonlyMap<Section, number>;
  readonly hasLockRows: boolean;
  /** With the title. */
  readonly height: number;
}

/** What a rule needs besides the texts at its ends. */
const RULE_WIDTH = 5;
/** The usual widths of a state with its gaps, and of a label. */
const [STATE_WIDTH, LABEL_WIDTH] = [12, 26];

/** Hands out the rows below the title, to what a failover depends on first. `sections` are in the order of urgency. */
function planOf(sections: readonly Section[], lockRows: number, height: number): Plan {
  const rows = new Map<Section, number>();
  let left = height - 1;
  const ofKind = (...kinds: readonly Group['kind'][]): readonly Section[] =>
    sections.filter(({ group }) => kinds.includes(group.kind));
  const listIn = (some: readonly Section[], most = Infinity): void => {
    for (const section of some) {
      const had = rows.get(section) ?? 0;
      const more = Math.min(Math.min(section.listRows, section.table.height, most) - had, left);
      if (more <= 0) continue;
      rows.set(section, had + more);
      left -= more;
    }
  };
  const tabulate = (some: readonly Section[]): boolean => {
    const more = some.reduce((sum, section) => sum + section.table.height - (rows.get(section) ?? 0), 0);
    if (more > left) return false;
    for (const section of some) rows.set(section, section.table.height);
    left -= more;
    return true;
  };
  listIn(ofKind('nameservice', 'quorum'), 1);
  listIn(ofKind('nameservice', 'quorum'));
  const hasLockRows = lockRows > 0 && lockRows <= left;
  if (hasLockRows) left -= lockRows;
  const hasTables = tabulate(ofKind('nameservice'));
  listIn(ofKind('other'), 1);
  listIn(ofKind('other'));
  if (hasTables && tabulate(ofKind('quorum'))) tabulate(ofKind('other'));
  return { rows, hasLockRows, height: height - left };
}

/** The count of hosts gives way to the roles that have no row, and the locks to those of them that are in trouble. */
function titleOf(
  scene: Scene,
  locks: Locks['parts'],
  rest: readonly Member[],
  selected: string | undefined,
  width: number,
): Line {
  const urgent = locks.length > 1 ? servicesByUrgency(scene.history) : [];
  const ranked = locks.toSorted((a, b) => urgent.indexOf(a.nameservice) - urgent.indexOf(b.nameservice));
  const hosts = [span(countText(scene.history.status.hosts.length, 'host'), 'strong')];
  const members = rest.map((member) => ({ ...member, name: member.role.id }));
  const endAfter = (parts: readonly Line[]): { readonly left: Line; readonly right: Line; readonly fits: boolean } => {
    const left = parts.flatMap((part, at) => (at === 0 ? part : [GAP, ...part]));
    const room = width - lineWidth(left) - RULE_WIDTH;
    const list = roleList([], members, selected, room, 1);
    const right = (list.lines[0] ?? []).filter(({ text }, at) => at > 0 || text !== ' ');
    const fits = room >= 0 && list.fits && hiddenTroubles(list) === 0;
    return { left, right, fits };
  };
  const lines = locks.map(({ line }) => line);
  let best = endAfter([hosts, ...lines]);
  for (let count = locks.length; count >= 0 && !best.fits; count--)
    best = endAfter(locks.filter((each) => ranked.indexOf(each) < count).map(({ line }) => line));
  if (best.left.length > 0) return rule(best.left, best.right, width);
  return cut(
    [span('─ ', 'dim'), ...best.right, span(` ${'─'.repeat(Math.max(width - lineWidth(best.right) - 3, 0))}`, 'dim')],
    width,
  );
}

/** `room` is the most rows that it takes, unless the NameNodes and the quorums need more, up to `most`. */
export function roleSummary(
  scene: Scene,
  selected: string | undefined,
  width: number,
  room: number,
  most: number,
): RolesBlock {
  const groups = groupsOf(scene);
  const namers = hostNamers(scene.history.status.hosts);
  const alike = ({ kind }: Group): readonly Member[] =>
    groups.filter((each) => each.kind === kind).flatMap(({ members }) => members);
  const sections = groups.map((group) => ({
    group,
    listRows: listHeight(group.label, group.members, width),
    table: (group.kind === 'nameservice' ? pairTable : memberTable)(scene, group, alike(group), namers, width),
  }));
  const locks = locksOf(scene, width);
  const lockRows = locks.parts.length > 1 ? locks.rows.length : 0;
  const share = shareOf(sections, lockRows, width, room, most);
  const isTroubled = ({ group }: Section): number => Number(group.members.some((member) => member.isTroubled));
  const urgent = sections.toSorted((a, b) => isTroubled(b) - isTroubled(a));
  const isTable = (plan: Plan, section: Section): boolean => plan.rows.get(section) === section.table.height;
  const isWhole = (plan: Plan): boolean =>
    (lockRows === 0 || plan.hasLockRows) &&
    sections.every((section) => isTable(plan, section) || plan.rows.get(section) === section.listRows);
  let needs = 1;
  while (!isWhole(planOf(urgent, lockRows, needs))) needs++;
  return {
    claim: { share, fills: planOf(urgent, lockRows, share).height, needs },
    drawn: [],
    leftOver: [],
    draw(height): DrawnRoles {
      const plan = planOf(urgent, lockRows, Math.max(height, 1));
      const linesOf = (section: Section): readonly Line[] => {
        const [{ label, members }, rows] = [section.group, plan.rows.get(section)];
        if (rows === undefined) return [];
        return isTable(plan, section)
          ? section.table.draw(selected)
          : roleList(label, members, selected, width, rows).lines;
      };
      const rest = sections.flatMap((section) => (plan.rows.has(section) ? [] : section.group.members));
      const title = titleOf(scene, plan.hasLockRows ? [] : locks.parts, rest, selected, width);
      return {
        lines: [title, ...(plan.hasLockRows ? locks.rows : []), ...sections.flatMap(linesOf)],
        columns: sections.map((section) =>
          (isTable(plan, section) ? section.group.members : listed(section.group.members)).map(({ role }) => role.id),
        ),
      };
    },
  };
}

/** The height for an estimate of the lists that ignores the states, so that a fault does not move the regions. */
function shareOf(sections: readonly Section[], lockRows: number, width: number, room: number, most: number): number {
  const estimates = sections.map((section) => {
    const { kind, members } = section.group;
    const perMember = kind === 'nameservice' ? STATE_WIDTH : 0;
    const length = members.reduce((sum, { name }) => sum + textWidth(name) + 1 + perMember, STATE_WIDTH - perMember);
    return {
      ...section,
      listRows: Math.ceil(length / Math.max(width - (kind === 'nameservice' ? 0 : LABEL_WIDTH), 1)),
    };
  });
  const essential = estimates.filter(({ group }) => group.kind !== 'other');
  const least = essential.reduce(
    (sum, { group, listRows, table }) =>
      sum + (group.kind === 'nameservice' && table.height < Infinity ? table.height : listRows),
    1,
  );
  return planOf(estimates, lockRows, Math.max(Math.min(least, most), room, 1)).height;
}
