/**
 * The dashboard without a terminal: the status once as a table, then events as lines, and a line whenever who is active
 * changes.
 */
import type { LabStatus } from '../cluster/status.js';
import { serves } from '../base/cluster-map.js';
import { rolesOf, servicesOf, type RoleState, type ServiceState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import { upgradeLine } from './releases.js';
import { roleRows } from './rows.js';
import { plainText, span, type Line } from './text.js';

/**
 * The table of roles, which `halab status` prints too. If it is wider than `width`, the columns move closer together,
 * and a detail that still does not fit goes below its row. `isBrief` omits it instead if it is routine.
 */
export function roleTable(status: LabStatus, width = Infinity, isBrief = false): readonly string[] {
  const rows = roleRows(status).map((row) => [
    row.host,
    row.id,
    row.state,
    row.pid,
    row.epoch && `${row.epochKind} ${row.epoch}`,
    row.position,
    row.lag,
    row.address,
    row.detail,
    row.release,
  ]);
  const heads = ['HOST', 'ROLE', 'STATE', 'PID', 'EPOCH', 'ZXID/TXID', 'LAG', 'ADDRESS', 'DETAIL', 'RELEASE'];
  const hasReleases = rows.some((row) => row.at(-1) !== '');
  // Only a lab has processes on this machine.
  const absent = [...(status.dir === '' ? ['PID'] : []), ...(hasReleases ? [] : ['RELEASE'])];
  const table = [heads, ...rows].map((row) => row.filter((_, column) => !absent.includes(heads[column] ?? '')));
  const detailAt = table[0]!.indexOf('DETAIL');
  const widths = table[0]!.map((_, column) => Math.max(...table.map((row) => row[column]!.length)));
  const lineOf = (row: readonly string[], gap: string, without?: number): string =>
    row
      .flatMap((value, column) => (column === without ? [] : value.padEnd(widths[column]!)))
      .join(gap)
      .trimEnd();
  const gap = table.every((row) => lineOf(row, '  ').length <= width) ? '  ' : ' ';
  // A column after the details stays aligned only if all of them move.
  const movesAll = hasReleases && table.some((row) => lineOf(row, gap).length > width);
  const roles = rolesOf(status);
  return table.flatMap((row, index) => {
    if (!movesAll && lineOf(row, gap).length <= width) return lineOf(row, gap);
    const role = roles[index - 1];
    const detail = role === undefined || (isBrief && isRoutine(role)) ? '' : (row[detailAt] ?? '');
    return [lineOf(row, gap, detailAt), ...(detail === '' ? [] : [`${' '.repeat(widths[0]! + 3)}${detail}`])];
  });
}

/** The detail only repeats that the role is down, or gives the usage of a working DataNode. */
const isRoutine = (role: RoleState): boolean =>
  isDown(role) ? role.exit === undefined : role.answers && role.dataNode?.is === 'live' && role.refusal === undefined;

/** Title, who is active, one line a role. */
export function statusLines(status: LabStatus): readonly string[] {
  return [
    `lab ${status.name} in ${status.dir}, ${urisText(status)}, profile ${status.profile}`,
    ...activeLines(status).map((line) => plainText(line).trim()),
    ...(status.upgrades ?? []).map(upgradeLine),
    ...roleTable(status),
  ];
}

function urisText(status: LabStatus): string {
  const alone = rolesOf(status).find(({ kind }) => kind === 'namenode');
  if (alone === undefined && status.nameservice === '') return 'no nameservice';
  return servicesOf(status)
    .map(({ nameservice }) => `hdfs://${nameservice || `${alone?.address}:${alone?.port}`}`)
    .join(' ');
}

/** The three that must agree once settled: who says it is active, who holds the lock, whom the breadcrumb names. */
function activeLines(status: LabStatus): readonly Line[] {
  return servicesOf(status).map((service) => activeLine(status, service));
}

function activeLine(status: LabStatus, service: ServiceState): Line {
  const claims = rolesOf(status)
    .filter((role) => role.kind === 'namenode' && role.haState === 'ACTIVE' && serves(role, service.nameservice))
    .map((role) => role.id);
  const active =
    claims.length > 1
      ? span(`${claims.join(' and ')} both claim it`, 'bad')
      : claims.length === 0
        ? span('none', 'bad')
        : span(claims[0]!, 'good');
  const agrees = (id: string | undefined): 'mark' | 'wait' =>
    id !== undefined && claims.length === 1 && id === claims[0] ? 'mark' : 'wait';
  const { lockHolder, breadcrumb } = service;
  const unknown = service.electionUnreadable === undefined ? 'none' : 'not readable';
  return [
    span(' active ', 'dim'),
    active,
    span('   lock holder ', 'dim'),
    span(lockHolder?.id ?? unknown, agrees(lockHolder?.id)),
    ...((lockHolder?.session ?? '') === '' ? [] : [span(` session ${lockHolder!.session}`, 'dim')]),
    span('   breadcrumb ', 'dim'),
    span(breadcrumb ?? unknown, agrees(breadcrumb)),
  ];
}
