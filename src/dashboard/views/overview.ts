/** The overview: roles, the failover panel, the timeline and the events. Each has its share of the rows. */
import { indented, INDENT, rule } from '../protocol/layout.js';
import { rolesOfKind } from '../protocol/roles.js';
import { bodyHeight, type DashboardState } from '../state.js';
import { span, wrap, type Line } from '../text.js';
import { cards } from './cards.js';
import { eventsClaim, eventsPane } from './events-pane.js';
import { failoverPanel } from './failover-panel.js';
import { roleSummary } from './role-summary.js';
import type { DrawnRoles, RolesBlock } from './roles.js';
import { rowsOf, sharesOf, type Shares } from './shares.js';
import { lanesOf, mainLanes, timeline } from './timeline.js';

export interface Overview {
  readonly lines: readonly Line[];
  readonly columns: DrawnRoles['columns'];
  /** How many events are above the screen when the list is at its end. */
  olderEvents(): number;
  /** How many rows a command's output may borrow: those of the events, and on a small screen some of the lanes. */
  readonly outputRows: number;
}

const SHORT_OUTPUT_ROWS = 6;
/** The lanes of the old and the new active. */
const FAILOVER_LANES = 2;

/** The roles leave a row for the lane of writes, unless cards or the main part of the summary fit only without it. */
function rolesBlock({ scene, role, size }: DashboardState, { free, leastLanes }: Shares): RolesBlock {
  const most = Math.min(free - leastLanes, Math.ceil(bodyHeight(size) / 2));
  const room = Math.min(most, free - leastLanes - 1);
  return (
    cards(scene, role, size.width, [room, most]) ??
    roleSummary(scene, role, size.width, room, free - Math.min(leastLanes, FAILOVER_LANES))
  );
}

const padded = (lines: readonly Line[], rows: number): readonly Line[] =>
  Array.from({ length: rows }, (_, row) => lines[row] ?? []);

export function overview(state: DashboardState): Overview {
  const { scene, size } = state;
  const [width, height] = [size.width, bodyHeight(size)];
  const shares = sharesOf(height, rolesOfKind(scene.history.status, 'namenode').length);
  const block = rolesBlock(state, shares);
  const panel = failoverPanel(scene, width, block.drawn);
  const ownPanel = panel.draw(shares.panel);
  const ownLanes = lanesOf(scene, shares.free - block.claim.share);
  const rows = rowsOf({
    panel: { share: shares.panel, fills: ownPanel.length - 1, needs: panel.needs },
    roles: block.claim,
    lanes: { share: ownLanes.length, fills: ownLanes.length, needs: mainLanes(scene).length },
    events: eventsClaim(state, Math.max(shares.leastEvents + shares.free - block.claim.share - ownLanes.length, 0)),
  });
  const roles = block.draw(rows.roles);
  const statements = rows.panel > shares.panel ? panel.draw(rows.panel) : ownPanel;
  const leftOver = statements.length + block.leftOver.length <= rows.panel + 1 ? block.leftOver : [];
  const lanes = rows.lanes === ownLanes.length ? ownLanes : lanesOf(scene, rows.lanes);
  const { lines, axis, restOfLegend } = timeline(scene, width, lanes, shares.isRoomy ? '' : 'Events');
  const above = [
    ...padded(roles.lines, rows.roles),
    ...padded(statements, rows.panel + 1 - leftOver.length),
    ...leftOver,
    ...lines,
    axis,
    ...restOfLegend.map(indented),
    ...(shares.isRoomy ? [rule([span('Events', 'strong')], [], width)] : []),
  ];
  const eventRows = Math.max(height - above.length, 0);
  const outputRows = Math.max(eventRows, Math.min(SHORT_OUTPUT_ROWS, eventRows + lines.length));
  const output = outputLines(state.output ?? [], width).slice(0, outputRows);
  const room = Math.max(eventRows - output.length, 0);
  const events = eventsPane(state, room);
  const kept = padded([...above, ...events.lines.map(indented)], height - output.length);
  return {
    lines: [...kept, ...output.map(indented)],
    outputRows,
    columns: roles.columns,
    olderEvents: events.olderEvents,
  };
}

export const outputLines = (output: readonly string[], width: number): readonly Line[] =>
  output.flatMap((line) => wrap([span(line, 'mark')], width - INDENT));
