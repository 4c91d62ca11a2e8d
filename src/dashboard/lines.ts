/**
 * The dashboard without a terminal: the status once as a table, then events as lines, and a line whenever who is active
 * changes.
 */
import type { LabStatus } from '../cluster/status.js';
import { serves } from '../base/cluster-map.js';
import { rolesOf, servicesOf, type ServiceState } from '../observe/cluster-state.js';
import { roleRows } from './rows.js';
import { plainText, span, type Line } from './text.js';

/**
 * The table of roles, which `halab status` prints too. If it is wider than `width`, the columns move closer together,
 * and a detail that still does not fit goes below its row.
 */
export function roleTable(status: LabStatus, width = Infinity): readonly string[] {
  const rows = roleRows(status).map((row) => [
    row.host,
    row.id,
    row.state,
    row.pid,
    row.epoch,
    row.position,
    row.lag,
    row.address,
    row.detail,
  ]);
  const full = [['HOST', 'ROLE', 'STATE', 'PID', 'EPOCH', 'ZXID/TXID', 'LAG', 'ADDRESS', 'DETAIL'], ...rows];
  // Only a lab has processes on this machine.
  const table = status.dir === '' ? full.map((row) => row.filter((_, column) => full[0]?.[column] !== 'PID')) : full;
  const widths = table[0]!.map((_, column) => Math.max(...table.map((row) => row[column]!.length)));
  const lineOf = (row: readonly string[], gap: string): string =>
    row
      .map((value, column) => value.padEnd(widths[column]!))
      .join(gap)
      .trimEnd();
  const gap = table.every((row) => lineOf(row, '  ').length <= width) ? '  ' : ' ';
  return table.flatMap((row, index) => {
    if (lineOf(row, gap).length <= width) return lineOf(row, gap);
    const detail = index === 0 ? '' : (row.at(-1) ?? '');
    return [lineOf(row.slice(0, -1), gap), ...(detail === '' ? [] : [`${' '.repeat(widths[0]! + 3)}${detail}`])];
  });
}

/** Title, who is active, one line a role. */
export function statusLines(status: LabStatus): readonly string[] {
  return [
    `lab ${status.name} in ${status.dir}, ${urisText(status)}, profile ${status.profile}`,
    ...activeLines(status).map((line) => plainText(line).trim()),
    ...roleTable(status),
  ];
}

function urisText(status: LabStatus): string {
  const alone = rolesOf(status).find(({ kind }) => kind === 'namenode');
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
