/** The roles of the overview: a card per host, a scrolling table where cards do not fit, and one role's details. */
import { concerned, describeFault } from '../../base/fault-text.js';
import type { FaultInForce } from '../../base/fault.js';
import type { HostStatus, RoleStatus } from '../../cluster/status.js';
import { rolesOf } from '../../observe/cluster-state.js';
import { ageText } from '../protocol/format.js';
import { roleRows, roleState } from '../rows.js';
import type { Scene } from '../scene.js';
import { cell, fit as fitTo, lineWidth, span, textWidth, type Line, type Span } from '../text.js';

const CARD_WIDTH = 26;

export function faultText({ id, fault, untilMs }: FaultInForce, nowMs: number): string {
  const left = untilMs === undefined ? '' : `, ${Math.max(0, Math.ceil((untilMs - nowMs) / 1000))} s left`;
  return `${id} ${describeFault(fault)}${left}`;
}

const faultsOn = ({ history }: Scene, names: readonly string[]): readonly FaultInForce[] =>
  history.status.faults.filter((fault) => concerned(fault).some((party) => party === '*' || names.includes(party)));

/** The word of `halab status`, with a sign so that colour is not needed. */
function stateSpan({ history, nowMs }: Scene, role: RoleStatus, host: HostStatus): Span {
  const { text, style } = roleState(role, host, history.status);
  const interrupted = history.notes.get(role.id)?.interrupted;
  const age = interrupted === undefined ? '' : ` ${ageText(nowMs, interrupted.atMs)}`;
  if (role.state === 'dead' || role.state === 'paused')
    return span(`${role.state === 'dead' ? '✕' : '░'} ${text}${age}`, style);
  if (style === 'good' || style === 'mark')
    return span(role.kind === 'zkfc' ? `◆ ${text}` : `● ${text.toUpperCase()}`, style);
  if (role.kind === 'journalnode' && role.answers && role.promisedEpoch !== undefined)
    return span(`epoch ${role.promisedEpoch}`);
  return span(text, style);
}

function figureText({ history }: Scene, role: RoleStatus): string {
  if (!role.answers) return '';
  if (role.safeMode === true) return 'safe mode';
  if (role.kind === 'zookeeper') return role.epoch === undefined ? '' : `epoch ${role.epoch}`;
  if (role.kind !== 'zkfc') return role.txid === undefined ? '' : `tx ${history.isRecording ? '~' : ''}${role.txid}`;
  const { health = 'SERVICE_HEALTHY' } = history.notes.get(role.id) ?? {};
  return health === 'SERVICE_HEALTHY' ? '' : health === 'SERVICE_UNHEALTHY' ? 'NN sick' : 'NN down';
}

const selectable = (line: Line, id: string, selected: string | undefined): Line =>
  line.map((part, index) => ({
    ...(index === 0 ? span(id === selected ? '>' : ' ', 'key') : part),
    ...(index === 1 && id === selected ? { style: 'selected' as const } : {}),
    hit: { select: id },
  }));

function card(scene: Scene, host: HostStatus, selected: string | undefined, width: number, rows: number): Line[] {
  const inner = width - 2;
  const edge = (left: string, label: Line, right: string): Line => {
    const shown = lineWidth(label) > inner ? fitTo(label, inner) : label;
    return [span(left, 'dim'), ...shown, span('─'.repeat(inner - lineWidth(shown)) + right, 'dim')];
  };
  const idWidth = Math.max(5, ...host.roles.map(({ id }) => textWidth(id)));
  const body = Array.from({ length: rows }, (_, index): Line => {
    const role = host.roles[index];
    if (role === undefined) return fitTo([], inner);
    const left = [span(' '), cell(role.id, idWidth, 'strong'), span(' '), stateSpan(scene, role, host)];
    const room = inner - lineWidth(left);
    const figure = figureText(scene, role);
    const right = figure.length < room ? [cell(figure, room, 'dim', 'right')] : [];
    return selectable(fitTo([...left, ...right], inner), role.id, selected);
  });
  const faults = faultsOn(scene, [host.name, ...host.roles.map(({ id }) => id)]);
  const marks = faults.length === 0 ? [] : [span(` ▼ fault ${faults.map(({ id }) => id).join(' ')} `, 'bad')];
  const address = width > 36 && host.address !== '' ? [span(`${host.address} `, 'dim')] : [];
  return [
    edge('┌', [span(` ${host.name} `, 'strong'), ...address], '┐'),
    ...body.map((line) => [span('│', 'dim'), ...line, span('│', 'dim')]),
    edge('└', marks, '┘'),
  ];
}

/** At most `room` lines. */
export function rolesLines(scene: Scene, selected: string | undefined, width: number, room: number): readonly Line[] {
  const { hosts } = scene.history.status;
  const longest = Math.max(5, ...rolesOf({ hosts }).map(({ id }) => textWidth(id)));
  const across = Math.max(1, Math.min(hosts.length, Math.floor(width / (CARD_WIDTH + longest - 5))));
  const lines: Line[] = [];
  for (let first = 0; first < hosts.length && lines.length <= room; first += across) {
    const some = hosts.slice(first, first + across);
    const rows = Math.max(...some.map(({ roles }) => roles.length));
    const cards = some.map((host) => card(scene, host, selected, Math.min(Math.floor(width / across), 50), rows));
    for (let row = 0; row < rows + 2; row++) lines.push(cards.flatMap((each) => each[row] ?? []));
  }
  return lines.length <= room && width >= CARD_WIDTH ? lines : tableLines(scene, selected, room);
}

function tableLines(scene: Scene, selected: string | undefined, room: number): readonly Line[] {
  const all = scene.history.status.hosts.flatMap((host) => host.roles.map((role) => ({ host, role })));
  const widthOf = (names: readonly string[]): number => Math.max(5, ...names.map(textWidth)) + 1;
  const [idWidth, hostWidth] = [widthOf(all.map(({ role }) => role.id)), widthOf(all.map(({ host }) => host.name))];
  const count = Math.max(room - 1, 1);
  const at = all.findIndex(({ role }) => role.id === selected);
  const first = Math.max(0, Math.min(at - Math.floor(count / 2), all.length - count));
  const shown = all.slice(first, first + count);
  const range = shown.length < all.length ? `${first + 1}-${first + shown.length} of ${all.length}` : '';
  return [
    [span(` ${'ROLE'.padEnd(idWidth)}${'HOST'.padEnd(hostWidth)}${'STATE'.padEnd(18)}${range}`, 'dim')],
    ...shown.map(({ host, role }) => {
      const { text, style } = stateSpan(scene, role, host);
      const cells = [cell(role.id, idWidth, 'strong'), cell(host.name, hostWidth), cell(text, 18, style)];
      return selectable([span(' '), ...cells, span(figureText(scene, role), 'dim')], role.id, selected);
    }),
  ];
}

/** Everything that `halab status` prints about the role, and the faults that affect it. */
export function roleDetails(scene: Scene, id: string | undefined): readonly Line[] {
  const row = roleRows(scene.history.status).find((each) => each.id === id);
  if (row === undefined) return [];
  const { host, state, pid, address, epoch, position, lag, detail } = row;
  const faults = faultsOn(scene, [row.id, host]).map((fault) => ['fault', faultText(fault, scene.nowMs)]);
  const fields = [...Object.entries({ host, state, pid, address, epoch, position, lag, detail }), ...faults];
  return [
    [span(row.id, 'key')],
    ...fields.flatMap(([name = '', value]) => (value ? [[cell(name, 10, 'dim'), span(value)]] : [])),
  ];
}
