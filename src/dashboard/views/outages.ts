/** The Outages view: every outage, the latest first, and a page for each. */
import { causesOf, lengthOf, startOf, type Outage } from '../../account/outage.js';
import { causeText, names } from '../../account/parts.js';
import { repairMsIn } from '../../account/repairs.js';
import type { Account } from '../../account/state.js';
import { durationText } from '../../base/duration.js';
import {
  BASIS_TEXTS,
  basisOf,
  failoverNotes,
  holdupSentences,
  lengthText,
  listNotes,
  noOutageText,
  startText,
  transitionText,
  type ListedOutage,
  type OutageList,
} from '../../report/outages.js';
import { outageListOf } from '../outage-list.js';
import { countText } from '../protocol/format.js';
import { cut, detailPage, heading, note } from '../protocol/layout.js';
import type { Scene } from '../scene.js';
import { cell, span, textWidth, wrap, type Line } from '../text.js';
import { fitItems } from './panel-items.js';
import { finishedStages, operatorItems, phaseItems } from './phases.js';
import type { ViewRow } from './view.js';

const LENGTH_WIDTH = 13;

/** Formatting thousands of rows for every frame would keep a core busy. */
const drawn = new WeakMap<Outage, { readonly layout: string; readonly id: string; readonly line: Line }>();

const tables = new WeakMap<OutageList['outages'], { readonly layout: string; readonly rows: readonly ViewRow[] }>();

export function outagesView(scene: Scene, width: number): readonly ViewRow[] {
  const { earlier } = scene;
  if (earlier !== undefined && (earlier.list ?? earlier.error) === undefined)
    return note(width, "Reading the lab's events…");
  const list = outageListOf(scene);
  const unread = earlier?.error === undefined ? [] : [`Earlier outages are unknown: ${earlier.error}`];
  const notes = [...unread, ...listNotes(list)].flatMap((text) => note(width, text));
  const [first] = list.outages;
  if (first === undefined) return [...(unread.length > 0 ? [] : note(width, noOutageText(list), 'plain')), ...notes];
  const isToday = startText(startOf(first.outage)).startsWith(startText(list.nowMs).slice(0, 10));
  const layout = [width, isToday].join();
  let table = tables.get(list.outages);
  if (table?.layout !== layout) table = { layout, rows: tableRows(scene, list, isToday, width) };
  tables.set(list.outages, table);
  return table.rows.toSpliced(1, 0, ...notes);
}

/** The heading, the titles, and a row for each outage. */
function tableRows(scene: Scene, list: OutageList, isToday: boolean, width: number): readonly ViewRow[] {
  const { services } = scene.history;
  const timeOf = (outage: Outage): string => startText(startOf(outage)).slice(isToday ? 11 : 5);
  const changeOf = ({ nameservice, outage }: ListedOutage): string =>
    `${services.size > 1 ? `${nameservice}: ` : ''}${transitionText(outage)}`;
  const changeWidth = Math.max(11, ...[...new Set(list.outages.map(changeOf))].map(textWidth)) + 2;
  const columns = (
    start: string,
    length: string,
    change: string,
    causes: string,
    style: 'dim' | 'plain' | 'bad',
  ): Line => [
    cell(start, isToday ? 8 : 14, 'dim'),
    cell(length, LENGTH_WIDTH, style === 'plain' ? 'strong' : style, 'right'),
    span('  '),
    cell(change, changeWidth, style),
    span(causes, style === 'dim' ? style : 'plain'),
  ];
  const totalMs = list.outages.reduce((sum, { outage }) => sum + lengthOf(outage, list.nowMs), 0);
  const layout = [width, changeWidth, isToday].join();
  const rows = list.outages.toReversed().map((each): ViewRow => {
    const { nameservice, outage } = each;
    let row = drawn.get(outage);
    if (row?.layout !== layout) {
      const style = outage.endedMs === undefined ? 'bad' : 'plain';
      const causes = [...causesOf(outage), ...failoverNotes(outage)].join('; ');
      const line = cut(columns(timeOf(outage), lengthText(outage, list), changeOf(each), causes, style), width);
      row = { layout, id: `${nameservice} ${outage.beganMs}`, line };
      if (outage.endedMs !== undefined) drawn.set(outage, row);
    }
    const details = (): readonly Line[] => outagePage(scene, list, each, services.get(nameservice)?.account, width);
    return { id: row.id, line: row.line, details };
  });
  return [
    heading(
      width,
      countText(rows.length, 'outage'),
      span(`${durationText(totalMs, totalMs < 10_000 && !list.isPolled ? undefined : 0)} without writes`),
    ),
    { line: columns('START', 'DURATION', 'TRANSITION', 'CAUSES', 'dim') },
    ...rows,
  ];
}

function outagePage(
  scene: Scene,
  list: OutageList,
  { outage }: ListedOutage,
  account: Account | undefined,
  width: number,
): readonly Line[] {
  const holdups = holdupSentences(outage);
  const head = detailPage(width, `Outage at ${startText(startOf(outage))}`, [
    ['Duration', lengthText(outage, list), BASIS_TEXTS[basisOf(outage, list.isPolled)]],
    ['Transition', transitionText(outage)],
    ['Cause', causeText(outage.cause)],
    ['Faults', holdups.length === 0 ? undefined : holdups.join('\n')],
  ]);
  if (account === undefined || list.isPolled) return head;
  const failovers = outage.takeovers.flatMap((each) => {
    const { from, to, beganMs, ledger, repairWaits, cause } = each;
    const name = from === to ? `${to} became active again` : `Failover ${from} → ${to}`;
    const title = `${name}  ${durationText(ledger.beganMs - beganMs)}`;
    const items = [
      ...phaseItems(scene, finishedStages(account, each), width),
      ...operatorItems(account, repairMsIn(repairWaits, beganMs, ledger.beganMs), width),
    ];
    const own = names(outage.cause, cause) ? '' : `  cause: ${causeText(cause)}`;
    return [[], ...wrap([span(title, 'strong'), span(own)], width), ...fitItems(items, Infinity).lines];
  });
  return [...head, ...failovers];
}
