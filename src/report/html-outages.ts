/** The list of outages as a self-contained page. */
import { lengthOf, startOf } from '../account/outage.js';
import { causeText } from '../account/parts.js';
import { xmlText } from '../base/xml-text.js';
import { htmlPage, row, section } from './html.js';
import { chartHtml, type Bar } from './outage-chart.js';
import { lengthText, listNotes, noOutageText, outageCells, startText, type OutageList } from './outages.js';

const CHARTED = 20;

/** The longest outages. A failover can begin before the writes stop, so its phases are cut to the outage. */
function barsOf(list: OutageList): readonly Bar[] {
  const all = list.outages.map(({ outage }) => ({ outage, lengthMs: lengthOf(outage, list.nowMs) }));
  return all
    .sort((a, b) => b.lengthMs - a.lengthMs)
    .slice(0, CHARTED)
    .map(({ outage, lengthMs }) => {
      const parts: NonNullable<Bar['parts']>[number][] = [];
      let atMs = startOf(outage);
      const endMs = atMs + lengthMs;
      const addUntil = (phase: (typeof parts)[number]['phase'], untilMs: number): void => {
        const ms = Math.min(untilMs, endMs) - atMs;
        if (ms > 0) parts.push({ phase, ms });
        atMs += Math.max(0, ms);
      };
      const takeovers = list.isPolled ? [] : [...outage.takeovers, outage.stage?.takeover ?? []].flat();
      for (const { phase, beganMs, endedMs } of takeovers.flatMap(({ phases }) => phases)) {
        addUntil('other', beganMs);
        addUntil(phase, endedMs);
      }
      addUntil((list.isPolled ? undefined : outage.stage?.phase) ?? 'other', endMs);
      const length = `${lengthText(outage, list)}${outage.endedMs === undefined ? ', not over' : ''}`;
      return { label: `${startText(startOf(outage))}: ${causeText(outage.cause)}`, length, parts };
    });
}

export function outagesHtml(name: string, list: OutageList): string {
  const [titles = [], ...cells] = outageCells(list);
  const rows = cells.map((texts) => row(texts.map((text, at) => [text, at === 1 ? 'name' : ''])));
  const columns = titles.map((title) => title.toLowerCase());
  const notes = [...(rows.length === 0 ? [noOutageText(list)] : []), ...listNotes(list)];
  return htmlPage(`Outages of ${name}`, [
    '<div class="document">',
    `<h1>Outages of ${xmlText(name)}</h1>`,
    ...(rows.length === 0
      ? []
      : [
          `<p>Times are in the time zone ${xmlText(Intl.DateTimeFormat().resolvedOptions().timeZone)}.</p>`,
          `<h2>${rows.length > CHARTED ? `The ${CHARTED} longest` : 'Longest first'}</h2>`,
          chartHtml(barsOf(list)),
          section('In order of time', columns, rows),
        ]),
    ...notes.map((note) => `<p>${xmlText(note)}</p>`),
    '</div>',
  ]);
}
