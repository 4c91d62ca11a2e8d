/** The Outages view: every outage, the latest first, and a page for each. */
import { causesOf, lengthOf, startOf, type Outage } from '../../account/outage.js';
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
  NO_OUTAGE,
  startText,
  transitionText,
  type ListedOutage,
  type OutageList,
} from '../../report/outages.js';
import { outagesOf } from '../history/outages.js';
import { countText } from '../protocol/format.js';
import { cut, detailPage, heading, note } from '../protocol/layout.js';
import { isPolled, type Scene } from '../scene.js';
import { cell, span, textWidth, wrap, type Line } from '../text.js';
import { fitItems } from './panel-items.js';
import { finishedStages, operatorItems, phaseItems } from './phases.js';
import type { ViewRow } from './view.js';

const LENGTH_WIDTH = 13;

/** The history has complete events only from the dashboard's start on. A live source reads the earlier ones apart. */
function listOf(scene: Scene): OutageList {
  const { history, nowMs, earlier } = scene;
  const isEarlier = ({ outage }: ListedOutage): boolean =>
    (outage.endedMs ?? Infinity) <= (earlier?.untilMs ?? -Infinity);
  const own = outagesOf(history.services, nowMs).filter((each) => !isEarlier(each));
  const outages = [...(earlier?.list?.outages.filter(isEarlier) ?? []), ...own];
  return { outages, nowMs, isPolled: isPolled(scene), sinceMs: earlier?.list?.sinceMs };
}

export function outagesView(scene: Scene, width: number): readonly ViewRow[] {
  const { earlier } = scene;
  if (earlier !== undefined && (earlier.list ?? earlier.error) === undefined)
    return note(width, "Reading the lab's events…");
  const list = listOf(scene);
  const unread = earlier?.error === undefined ? [] : [`Earlier outages are unknown: ${earlier.error}`];
  const notes = [...unread, ...listNotes(list)].flatMap((text) => note(width, text));
  const [first] = list.outages;
  if (first === undefined) return [...(unread.length > 0 ? [] : note(width, NO_OUTAGE, 'plain')), ...notes];
  const { services } = scene.history;
  const isToday = startText(startOf(first.outage)).startsWith(startText(list.nowMs).slice(0, 10));
  const timeOf = (outage: Outage): string => startText(startOf(outage)).slice(isToday ? 11 : 5);
  const changeOf = ({ nameservice, outage }: ListedOutage): string =>
    `${services.size > 1 ? `${nameservice}: ` : ''}${transitionText(outage)}`;
  const changeWidth = Math.max(11, ...new Set(list.outages.map((each) => textWidth(changeOf(each))))) + 2;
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
  const rows = list.outages.toReversed().map((each): ViewRow => {
    const { nameservice, outage } = each;
    const style = outage.endedMs === undefined ? 'bad' : 'plain';
    return {
      id: `${nameservice} ${outage.beganMs}`,
      line: cut(
        columns(
          timeOf(outage),
          lengthText(outage, list),
          changeOf(each),
          [...causesOf(outage), ...failoverNotes(outage)].join('; '),
          style,
        ),
        width,
      ),
      details: () => outagePage(scene, list, each, services.get(nameservice)?.account, width),
    };
  });
  return [
    heading(
      width,
      countText(rows.length, 'outage'),
      span(`${durationText(totalMs, totalMs < 10_000 && !list.isPolled ? undefined : 0)} without writes`),
    ),
    ...notes,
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
    ['Cause', outage.cause.text],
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
    const own = cause.text === outage.cause.text ? '' : `  cause: ${cause.text}`;
    return [[], ...wrap([span(title, 'strong'), span(own)], width), ...fitItems(items, Infinity).lines];
  });
  return [...head, ...failovers];
}
