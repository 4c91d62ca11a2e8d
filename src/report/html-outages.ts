/** The list of outages as a self-contained page. */
import { xmlText } from '../base/xml-text.js';
import { htmlPage, row, section } from './html.js';
import { listNotes, noOutageText, outageCells, type OutageList } from './outages.js';

export function outagesHtml(name: string, list: OutageList): string {
  const [titles = [], ...cells] = outageCells(list);
  const rows = cells.map((texts) => row(texts.map((text, at) => [text, at < texts.length - 1 ? 'name' : ''])));
  const columns = titles.map((title) => title.toLowerCase());
  const notes = [...(rows.length === 0 ? [noOutageText(list)] : []), ...listNotes(list)];
  return htmlPage(`Outages of ${name}`, [
    `<h1>Outages of ${xmlText(name)}</h1>`,
    ...(rows.length === 0 ? [] : [section('In order of time', columns, rows)]),
    ...notes.map((note) => `<p>${xmlText(note)}</p>`),
  ]);
}
