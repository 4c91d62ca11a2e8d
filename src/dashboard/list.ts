/** The rows of the open page or view, filtered, and the cursor among them. The overview is not a list. */
import { DAEMON_NAMES } from '../base/cluster-map.js';
import { damageText } from '../base/file-damage.js';
import { partitionPoint } from '../base/partition-point.js';
import { commandText, faultsFor } from './commands.js';
import { note } from './protocol/layout.js';
import { rolesOfKind } from './protocol/roles.js';
import type { ViewInput } from './protocol/view-input.js';
import { normalLagsOf } from './readiness.js';
import { isPolled } from './scene.js';
import { bodyHeight, type DashboardState, type Page } from './state.js';
import { cell, plainText, span, wrap, type Line } from './text.js';
import { drillsView } from './views/drills.js';
import { endpointsView } from './views/endpoints.js';
import { REPORTERS } from './views/events.js';
import { helpPage } from './views/help.js';
import { journalView } from './views/journal.js';
import { logsView } from './views/logs.js';
import { failoverPage } from './views/failover-panel.js';
import { outagesView } from './views/outages.js';
import { readinessPage } from './views/readiness.js';
import { roleDetails } from './views/roles.js';
import type { ViewRow } from './views/view.js';
import { actionRows } from './views/sim.js';
import { zkfcView } from './views/zkfc.js';
import { znodesView } from './views/znodes.js';
import { zookeeperView } from './views/zookeeper.js';

export interface List {
  readonly rows: readonly (ViewRow & { readonly id: string })[];
  /** The index of the selected row, or of the top row of a page of text; -1 if there are no rows. */
  readonly at: number;
  /** The indexes at which the cursor can be. */
  readonly stops: readonly number[];
  /** The index of the first row on screen. */
  readonly first: number;
  readonly isText: boolean;
}

export const isList = ({ view, page }: DashboardState): boolean => view !== 'Overview' || page !== undefined;

export const matches = (text: string, filter: string): boolean => text.toLowerCase().includes(filter.toLowerCase());

const hasId = (row: ViewRow): row is List['rows'][number] => row.id !== undefined;

export function listOf(state: DashboardState): List {
  const { page, filter, cursor, view } = state;
  const all = (page === undefined ? viewRows(state) : pageRows(state, page)).map((row, index) =>
    hasId(row) ? row : { ...row, id: `#${index}` },
  );
  const found = page !== undefined || filter === '' ? all : all.filter(({ line }) => matches(plainText(line), filter));
  const rows = state.wrapsLogs ? found.flatMap((row) => wrappedRows(row, state.size.width - 1)) : found;
  const height = bodyHeight(state.size);
  const lastTop = Math.max(rows.length - height, 0);
  const selectable = [...rows.keys()].filter((index) => !rows[index]?.id.startsWith('#'));
  const isText = selectable.length === 0;
  const stops = isText ? [...rows.keys()].slice(0, lastTop + 1) : withScrollStops(selectable, rows.length, height);
  const fallback = view === 'Logs' && page === undefined ? stops.at(-1) : (selectable[0] ?? stops[0]);
  const stopOf = (id: string | undefined): number | undefined => stops.find((index) => rows[index]?.id === id);
  const at = stopOf(cursor) ?? stopOf(cursor && unwrappedId(cursor)) ?? fallback ?? -1;
  return { rows, at, stops, isText, first: Math.max(0, Math.min(isText ? at : at - Math.floor(height / 2), lastTop)) };
}

/** Each part of a wrapped row is a row, so that one that is taller than the screen can be scrolled through. */
function wrappedRows(row: List['rows'][number], width: number): List['rows'] {
  return (
    row.wrapped?.(width).map((line, part) => ({ ...row, line, id: part === 0 ? row.id : `${row.id}\n${part}` })) ?? [
      row,
    ]
  );
}

/** The id of the view's row of which this row is a part. */
export const unwrappedId = (id: string): string => id.replace(/\n\d+$/, '');

/** The cursor skips headings and notes, unless that would keep some of them off the screen. */
function withScrollStops(selectable: readonly number[], count: number, height: number): readonly number[] {
  if (count <= height || selectable.length === count) return selectable;
  const isStop = (row: number): boolean => {
    const next = partitionPoint(selectable, (each) => each < row);
    const [above = -Infinity, below = Infinity] = [selectable[next - 1], selectable[next]];
    return below === row || Math.min(row - above, below - row) >= height / 2;
  };
  return Array.from({ length: count }, (_, row) => row).filter(isStop);
}

/** The role that keys such as `k` act on. It is always on screen. */
export function selectedRole(
  state: DashboardState,
  list = isList(state) ? listOf(state) : undefined,
): string | undefined {
  if (list === undefined || (state.view === 'Overview' && state.page?.kind === 'details')) return state.role;
  return list.rows[list.at]?.role;
}

/** On a wide screen, the selected row's details are shown beside the view. */
export const hasSidePane = ({ size, view, page }: DashboardState): boolean =>
  size.width >= 170 && page === undefined && view !== 'Logs';

/** The current details of a row of the view, or of a role of the overview. */
export function detailsOf(state: DashboardState, id: string): readonly Line[] | undefined {
  if (state.view === 'Overview') return roleDetails(state.scene, id, state.size.width - 1);
  return viewRows(state)
    .find((row) => row.id === id)
    ?.details?.();
}

function viewRows(state: DashboardState): readonly ViewRow[] {
  const { history, inspection, logs, logDamage = [], nowMs } = state.scene;
  // The views need 60 columns. On a narrower screen, the frame cuts their rows.
  const width = hasSidePane(state) ? Math.floor(state.size.width / 2) - 2 : Math.max(state.size.width, 60) - 1;
  const input: ViewInput = {
    status: history.status,
    facts: history.protocol,
    inspection,
    logs,
    nowMs,
    width,
    isPolled: isPolled(state.scene),
    normalLags: normalLagsOf(state.scene),
  };
  const kind = REPORTERS[state.view];
  const isPartial = input.isPolled || state.scene.replay?.incident !== undefined;
  if (isPartial && kind !== undefined && rolesOfKind(history.status, kind).length === 0)
    return note(width, `The ${input.isPolled ? 'configuration files' : 'logs'} include no ${DAEMON_NAMES[kind]}.`);
  switch (state.view) {
    case 'Overview':
      return [];
    case 'ZooKeeper':
      return zookeeperView(input);
    case 'Journal':
      return journalView(input);
    case 'ZKFC':
      return zkfcView(input);
    case 'Znodes':
      return znodesView(input);
    case 'Logs':
      return [
        ...logsView(input, state.logFilter),
        ...logDamage.flatMap((each) => note(width, damageText(each), 'bad')),
      ];
    case 'Endpoints':
      return state.scene.watched === undefined ? [] : endpointsView(state.scene.watched);
    case 'Outages':
      return outagesView(state.scene, width);
    case 'Drills':
      return [...actionRows(state.scene.sim, width), ...drillsView(state.catalog, state.scene.drill, width)];
  }
}

function pageRows(state: DashboardState, page: Page): readonly ViewRow[] {
  const { scene, size } = state;
  switch (page.kind) {
    case 'text':
      return page.lines.flatMap((line) => wrap(line, size.width - 1)).map((line) => ({ line }));
    case 'details':
      return pageRows(state, { kind: 'text', lines: detailsOf(state, page.id) ?? page.lines });
    case 'faults':
      return [
        { line: [span(`Faults for ${page.role}`, 'strong'), span('  Enter injects one, h heals all', 'dim')] },
        ...faultsFor(scene.history, page.role).map(({ title, command }) => ({
          id: title,
          line: [cell(title, 24), span(` ${commandText(command)}`, 'dim')],
        })),
      ];
    case 'readiness':
      return pageRows(state, {
        kind: 'text',
        lines: [...failoverPage(scene, size.width - 1), ...readinessPage(scene, size.width - 1)],
      });
    case 'help':
      return helpPage(state, page, size.width - 1);
  }
}
