/** An explanation as the draft of a post-mortem, on one self-contained page. */
import { durationText } from '../../base/duration.js';
import { xmlText } from '../../base/xml-text.js';
import { timelineSection } from '../../report/html-timeline.js';
import { figureList, htmlPage, row, section } from '../../report/html.js';
import { plural } from '../../report/words.js';
import type { Evidence } from '../incident.js';
import type { Problem } from '../problems/problem.js';
import { replayOf } from '../replay.js';
import { actionItems, incidentActions } from './action-items.js';
import type { ExplainedIncident, Explanation } from './explanation.js';
import { PHASE_COLUMNS, phaseCells, phaseRows } from './phase-rows.js';
import * as words from './wording.js';

const BADGES = { good: 'passed', warn: 'broken', bad: 'failed' } as const;

export function explanationHtml(explanation: Explanation): string {
  const { incidents, problems, input } = explanation;
  const quiet = words.quietSummary(explanation);
  const cite = words.citer(explanation);
  return htmlPage(words.DRAFT_TITLE, [
    `<div class="over">${words.DRAFT_TITLE}</div>`,
    quiet === undefined ? '' : `<h1>${quiet.word}</h1>${paragraph(quiet.text)}${items(quiet.reasons)}`,
    incidents.length > 1
      ? section(`${incidents.length} incidents`, words.OVERVIEW_COLUMNS, incidents.map(overviewRow))
      : '',
    ...incidents.flatMap((incident) => incidentParts(explanation, incident, cite)),
    problems.length === 0
      ? ''
      : `<h1>${plural(problems.length, incidents.length > 0 ? 'other problem' : 'problem')}</h1>`,
    ...problems.map((problem) => problemHtml(problem, cite)),
    table('Logs', words.LOG_COLUMNS, words.logRows(explanation, cite)),
    ...[words.inputText(explanation), ...words.inputNotes(explanation, cite)].map(note),
    list('Hosts', words.hostTexts(explanation)),
    list(
      'Skipped',
      input.unread.map((each) => words.unreadText(each, cite)),
    ),
    `<footer>${xmlText(words.DRAFT_NOTICE)}</footer>`,
  ]);
}

function overviewRow(incident: ExplainedIncident): string {
  const [number, ...cells] = words.overviewRow(incident).map((cell) => xmlText(cell));
  return `<tr><td><a href="#incident-${number}">Incident ${number}</a></td><td>${cells.join('</td><td>')}</td></tr>`;
}

function incidentParts(explanation: Explanation, incident: ExplainedIncident, cite: words.Cite): string[] {
  const { prediction, durationMs } = incident;
  const { word, tone } = words.verdictOf(incident);
  const replay = incident.startMs === null ? undefined : replayOf(explanation, incident);
  return [
    `<article id="incident-${incident.number}">`,
    `<h1>${xmlText(words.titleOf(incident))}</h1>`,
    `<p><span class="badge ${BADGES[tone]}">${word}</span> ${words.startText(incident)}</p>`,
    paragraph(incident.summary),
    figureList([
      ['trigger', incident.trigger ?? 'none seen'],
      ['obstacle', incident.obstacles.join(', ') || 'none seen', incident.obstacle !== null],
      ['new active', incident.to ?? 'none seen', tone === 'bad'],
      ['time to takeover', durationMs === null ? '–' : durationText(durationMs)],
    ]),
    ...incident.notes.map(note),
    ...words.PARTS.flatMap(({ part, title }) => {
      const parts = words.statementsOf(incident, part).map((claim) => claimHtml(claim, cite));
      return parts.length === 0 ? [] : [`<h2>${title}</h2>`, ...parts];
    }),
    ...words.unquotedFailure(incident).map((failure) => `<h2>${words.FAILURE_TITLE}</h2>${quotes([failure], cite)}`),
    table(
      'Time by phase',
      PHASE_COLUMNS,
      phaseRows(incident).map((phase) => phaseCells(phase, cite)),
    ),
    prediction === null ? '' : note(`Predicted: ${words.predictionText(prediction)}.`),
    list('Action items', incidentActions(incident)),
    replay === undefined
      ? ''
      : timelineSection(
          replay.result,
          replay.entries.filter(({ kind }) => kind !== 'log'),
        ),
    section(
      'Merged log',
      words.TIMELINE_COLUMNS,
      incident.evidence.map((each) => evidenceRow(each, cite)),
    ),
    '</article>',
  ];
}

function claimHtml(claim: words.Statement, cite: words.Cite): string {
  const text = paragraph([claim.summary, ...words.remarksOf(claim)].join(' '));
  return `<h3>${claim.name}</h3>${text}${quotes(claim.evidence, cite)}`;
}

function problemHtml(problem: Problem, cite: words.Cite): string {
  return [
    `<h2>${words.problemTitle(problem)}</h2>`,
    paragraph([problem.summary, ...words.remarksOf(problem)].join(' ')),
    `<p class="t-dim">${words.extentText(problem)}</p>`,
    quotes(problem.evidence, cite),
    items(actionItems([problem])),
  ].join('');
}

function quotes(evidence: readonly Evidence[], cite: words.Cite): string {
  const texts = words
    .quotesOf(evidence)
    .map(
      (each) =>
        `<span class="t-dim">${xmlText(cite(each))}  ${words.clockText(each.atMs)}</span>\n${xmlText(each.text)}`,
    );
  return texts.length === 0 ? '' : `<pre>${texts.join('\n')}</pre>`;
}

function evidenceRow(evidence: Evidence, cite: words.Cite): string {
  const { atMs, daemon, meaning, text } = evidence;
  return (
    `<tr><td class="number">${words.clockText(atMs)}</td><td class="name">${xmlText(daemon)}</td>` +
    `<td><details><summary>${xmlText(meaning)}</summary><pre>${xmlText(text)}</pre></details></td>` +
    `<td class="t-dim">${xmlText(cite(evidence))}</td></tr>`
  );
}

const paragraph = (text: string): string => `<p>${xmlText(text)}</p>`;
const note = (text: string): string => `<p class="note">${xmlText(text)}</p>`;

const items = (texts: readonly string[]): string =>
  texts.length === 0 ? '' : `<ul class="why">${texts.map((text) => `<li>${xmlText(text)}</li>`).join('')}</ul>`;

const list = (title: string, texts: readonly string[]): string =>
  texts.length === 0 ? '' : `<h2>${title}</h2>${items(texts)}`;

function table(title: string, columns: readonly string[], rows: readonly string[][]): string {
  const classOf = (index: number): string => (columns[index] === 'phase' || columns[index] === 'time' ? 'name' : '');
  const lines = rows.map((cells) => row(cells.map((cell, index) => [cell, classOf(index)])));
  return rows.length === 0 ? '' : section(title, columns, lines);
}
