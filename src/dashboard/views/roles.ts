/** How the overview describes one role: its state, its main figure, its faults and its details. */
import { DAEMON_NAMES } from '../../base/cluster-map.js';
import { durationText } from '../../base/duration.js';
import { concerned } from '../../base/fault-text.js';
import type { FaultInForce } from '../../base/fault.js';
import type { RoleStatus } from '../../cluster/status.js';
import { forEach } from '../../observe/cluster-state.js';
import { isDown } from '../../observe/lab-facts.js';
import { isHung } from '../history/reach.js';
import { isServing, isStale } from '../history/service.js';
import { roleIn } from '../history/status.js';
import { ageText } from '../protocol/format.js';
import { detailPage, type Field } from '../protocol/layout.js';
import { partnerOf, stateOf } from '../protocol/roles.js';
import { normalLagsOf } from '../readiness.js';
import { isReleaseInFlux, releaseOf } from '../releases.js';
import { roleRows } from '../rows.js';
import type { Scene } from '../scene.js';
import { cell, fit as fitTo, lineWidth, span, wrap, type Line, type Span } from '../text.js';
import { faultLines } from './fault-names.js';
import type { Claim } from './shares.js';

export const KINDS = Object.keys(DAEMON_NAMES) as readonly RoleStatus['kind'][];

/** From this width, a role's line has room for its figure and its release. */
const ROOMY_WIDTH = 31;

export interface DrawnRoles {
  readonly lines: readonly Line[];
  /** The roles' ids by card or group, for the arrow keys. */
  readonly columns: readonly (readonly (string | undefined)[])[];
}

/** The overview's roles, as cards or as a summary. */
export interface RolesBlock {
  readonly claim: Claim;
  /** The faults that are drawn as links. */
  readonly drawn: readonly FaultInForce[];
  /** Lines for which it has no row. They can go into blank ones of the failover panel. */
  readonly leftOver: readonly Line[];
  draw(rows: number): DrawnRoles;
}

export const faultsOn = ({ history }: Scene, names: readonly string[]): readonly FaultInForce[] =>
  history.status.faults.filter((fault) => concerned(fault).some((party) => party === '*' || names.includes(party)));

/** The NameNode that a running ZKFC is fencing. */
export const fenceOf = ({ history }: Scene, role: RoleStatus): string | undefined =>
  role.state === 'running' ? history.protocol.zkfc.controllers.get(role.id)?.fence?.target : undefined;

/** A role's state. The full form adds how long it has been dead or paused, or the target of its fence. */
export function stateSpans(scene: Scene, role: RoleStatus): { readonly brief: Span; readonly full: Span } {
  const { history, nowMs } = scene;
  const target = fenceOf(scene, role);
  if (target !== undefined) return { brief: span('◆ fencing', 'wait'), full: span(`◆ fencing ${target}`, 'wait') };
  const brief = stateSpan(scene, role);
  const interrupted = history.notes.get(role.id)?.interrupted;
  const hasAge = interrupted !== undefined && (role.state === 'dead' || role.state === 'paused');
  return { brief, full: hasAge ? span(`${brief.text} ${ageText(nowMs, interrupted.atMs)}`, brief.style) : brief };
}

/** The word of `halab status`, with a sign so that colour is not needed. */
function stateSpan({ history }: Scene, role: RoleStatus): Span {
  const { text, style } = stateOf(history.status, role);
  const hasAborted = history.notes.get(role.id)?.interrupted?.how === 'aborted';
  if (role.state === 'dead' || role.state === 'paused')
    return span(`${role.state === 'dead' ? '✕' : '░'} ${hasAborted ? 'aborted' : text}`, style);
  if (style === 'good' && isStale(history, role)) return span('▒ active (stale)', 'wait');
  if (style === 'good' && isHung(role, history.status.faults)) return span('▒ active (hung)', 'wait');
  if (style === 'good' && !isServing(history, role)) return span('▒ not answering', 'wait');
  if (style === 'good' && role.safeMode === true) return span('ACTIVE', 'wait');
  if (style === 'good' || style === 'mark')
    return span(role.kind === 'zkfc' ? `◆ ${text}` : `● ${text.toUpperCase()}`, style);
  if (role.kind === 'journalnode' && style === 'plain' && role.promisedEpoch !== undefined)
    return span(`JN epoch ${forEach(role, ({ promisedEpoch = '' }) => promisedEpoch)}`);
  // Of the roles, only a dead one is red.
  return span(text, style === 'bad' ? 'wait' : style);
}

/** What is left of a NameNode's safe mode extension. Hadoop reports it rounded down to seconds. */
export const safeModeLeftText = ({ answers, safeModeLeftMs }: RoleStatus): string | undefined =>
  answers && safeModeLeftMs !== undefined ? durationText(safeModeLeftMs + 1000, 0) : undefined;

/** The longest text comes first. */
function safeModeTexts(role: RoleStatus): readonly string[] {
  const left = safeModeLeftText(role);
  return [...(left === undefined ? [] : [`safe mode ${left}`, `safe ${left}`]), 'safe mode', 'safe'];
}

const abbreviated = (text: string): string => text.replace(' epoch ', ' ep ');

/** The longest text comes first. */
function figureTexts(scene: Scene, role: RoleStatus): readonly string[] {
  if (!role.answers) return [''];
  if (role.kind === 'zkfc') return [healthText(scene, role)];
  if (role.kind === 'zookeeper') {
    const epoch = role.currentEpoch ?? role.epoch;
    return epoch === undefined ? [''] : [`ZK epoch ${epoch}`, abbreviated(`ZK epoch ${epoch}`)];
  }
  if (role.txid === undefined) return [''];
  const text = `tx ${scene.history.isRecording ? '~' : ''}${forEach(role, ({ txid = '' }) => txid)}`;
  const isNormal = role.haState === 'STANDBY' && normalLagsOf(scene).includes(role.id);
  return isNormal ? [`${text}, normal lag`, `${text} ok`, `${text} ✓`, text] : [text];
}

function healthText({ history }: Scene, role: RoleStatus): string {
  const { health } = history.notes.get(role.id) ?? {};
  if (health === 'SERVICE_UNHEALTHY') return 'NN unfit';
  if (health !== 'SERVICE_NOT_RESPONDING') return '';
  const nameNode = partnerOf(history.status, role);
  return nameNode !== undefined && isDown(nameNode) ? 'NN down' : 'NN silent';
}

/** A recording knows only the releases with which its lab began. */
const releaseText = ({ history, replay }: Scene, role: RoleStatus): string =>
  replay ? '' : releaseOf(history.status, role);

/** The cursor or the mark of a fault, and the name. */
export const roleName = (name: string, width: number, isSelected: boolean, isFaulty: boolean): Line => [
  isSelected ? span('>', 'key') : span(isFaulty ? '▼' : ' ', 'wait'),
  cell(name, width, isSelected ? 'selected' : 'strong'),
];

interface RoleLineOptions {
  readonly isSelected: boolean;
  /** Default: whether a fault is in force on the role itself. */
  readonly isFaulty?: boolean | undefined;
  readonly idWidth: number;
  readonly width: number;
  readonly place?: Line;
}

/** Exactly `width` columns: the id, `place`, the state and what fits of the figure and release. A click selects it. */
export function roleLine(
  scene: Scene,
  role: RoleStatus,
  { isSelected, isFaulty = faultsOn(scene, [role.id]).length > 0, idWidth, width, place = [] }: RoleLineOptions,
): Line {
  const start = [...roleName(role.id, idWidth, isSelected, isFaulty), span(' '), ...place];
  const release = releaseText(scene, role);
  // While releases differ, they matter more than a txid or an epoch.
  const needsRelease = release !== '' && isReleaseInFlux(scene.history.status, role);
  const { brief, full } = stateSpans(scene, role);
  const state = lineWidth([...start, full]) <= width ? full : brief;
  const isSafe = role.answers && role.safeMode === true;
  const figures = isSafe ? safeModeTexts(role) : figureTexts(scene, role);
  const lacksRoomFor = (text = ''): boolean => lineWidth([...start, state]) + text.length >= width;
  const shortState = needsRelease ? state.text.replace('holds lock', 'lock') : state.text;
  const isTight = lacksRoomFor(needsRelease ? release : figures.at(-1));
  const left = [...start, isTight ? { ...state, text: abbreviated(shortState) } : state];
  const room = width - lineWidth(left);
  const both = release === '' ? [] : figures.map((text) => `${text} ${release}`.trim());
  const alone = needsRelease && !isSafe ? [release] : figures;
  const figure = [...((needsRelease && isSafe) || width >= ROOMY_WIDTH ? both : []), ...alone].find(
    ({ length }) => length < room,
  );
  const right = figure === undefined ? [] : [cell(figure, room, isSafe ? 'wait' : 'dim', 'right')];
  return fitTo([...left, ...right], width).map((part) => ({ ...part, hit: { select: role.id } }));
}

/** Fields as running text, with several on a line. */
function flowed(fields: readonly Field[], width: number): readonly Line[] {
  const lines: Line[] = [];
  for (const [label, value] of fields) {
    const field = [span(`${label} `, 'dim'), span(String(value))];
    const joined = [...(lines.at(-1) ?? []), span('  '), ...field];
    if (lines.length > 0 && lineWidth(joined) <= width) lines[lines.length - 1] = joined;
    else lines.push(...wrap(field, width));
  }
  return lines;
}

/** Everything that `halab status` prints about the role, and its faults. It is denser if it needs more than `rows`. */
export function roleDetails(scene: Scene, id: string | undefined, width: number, rows = Infinity): readonly Line[] {
  const { status, notes } = scene.history;
  const [role, row] = [roleIn(status, id), roleRows(status).find((each) => each.id === id)];
  if (role === undefined || row === undefined) return [];
  const fields: Field[] = [
    ['State', stateOf(status, role).text],
    ['Detail', row.detail],
    ['Release', releaseText(scene, role)],
    ['Health', notes.get(role.id)?.health ?? role.health],
    ...faultLines(scene, faultsOn(scene, [role.id, role.host])).map((line): Field => ['Fault', line]),
    [`${row.epochKind} epoch`, row.epoch],
    [role.kind === 'zookeeper' ? 'Zxid' : 'Txid', row.position],
    ['Lag', [row.lag, normalLagsOf(scene).includes(role.id) && 'normal'].filter(Boolean).join(', ')],
    ['Address', row.address],
    // No browser can reach a simulated role.
    ['Web', scene.sim ? undefined : role.httpPort && `http://${role.address}:${role.httpPort}/`],
    ['PID', row.pid],
  ];
  const [title, known] = [
    `${role.id}: ${DAEMON_NAMES[role.kind]} on ${role.host}`,
    fields.filter(([, value]) => value),
  ];
  const page = detailPage(width, title, known);
  return (
    [page, page.filter((line) => line.length > 0)].find(({ length }) => length <= rows) ?? [
      ...wrap([span(title, 'strong')], width),
      ...flowed(known, width),
    ]
  );
}
