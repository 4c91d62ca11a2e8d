/** An explanation as the draft of a post-mortem in Markdown. */
import { code, inline, row } from '../../report/markdown.js';
import type { Evidence } from '../incident.js';
import type { Problem } from '../problems/problem.js';
import { actionItems, incidentActions } from './action-items.js';
import type { ExplainedIncident, Explanation } from './explanation.js';
import { PHASE_COLUMNS, phaseCells, phaseRows } from './phase-rows.js';
import * as words from './wording.js';

export function explanationMarkdown(explanation: Explanation): string {
  const { incidents, problems, input } = explanation;
  const quiet = words.quietSummary(explanation);
  const cite = words.citer(explanation);
  const blocks = [
    `# ${words.DRAFT_TITLE}`,
    words.DRAFT_NOTICE,
    quiet === undefined ? '' : `**${quiet.word}.** ${quiet.text}`,
    list(quiet?.reasons ?? []),
    incidents.length > 1 ? table(words.OVERVIEW_COLUMNS, incidents.map(words.overviewRow)) : '',
    ...incidents.flatMap((incident) => incidentBlocks(incident, cite)),
    ...problems.flatMap((problem) => problemBlocks(problem, cite)),
    '## Logs',
    `${words.inputText(explanation)}.`,
    list([...words.hostTexts(explanation), ...words.inputNotes(explanation, cite)]),
    table(words.LOG_COLUMNS, words.logRows(explanation, cite)),
    section('Skipped', list(input.unread.map((each) => words.unreadText(each, cite)))),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

function incidentBlocks(incident: ExplainedIncident, cite: words.Cite): string[] {
  const { evidence, prediction } = incident;
  const timeline = evidence.map((each) => [words.clockText(each.atMs), each.daemon, each.meaning, cite(each)]);
  return [
    `## ${inline(words.titleOf(incident))}`,
    inline(incident.summary),
    `Start: ${words.startText(incident)}.`,
    ...incident.notes.map((note) => `> Note: ${inline(note)}`),
    section('Impact', '_To be completed: these logs do not show which users and jobs were affected._'),
    ...words.PARTS.map(({ part, title }) =>
      section(title, ...words.statementsOf(incident, part).flatMap((claim) => claimBlocks(claim, cite))),
    ),
    section(words.FAILURE_TITLE, quotes(words.unquotedFailure(incident), cite)),
    section(
      'Time by phase',
      table(
        PHASE_COLUMNS,
        phaseRows(incident).map((phase) => phaseCells(phase, cite)),
      ),
      prediction === null ? '' : `Predicted: ${inline(words.predictionText(prediction))}.`,
    ),
    section('Action items', list(incidentActions(incident), '- [ ]')),
    section('Timeline', table(words.TIMELINE_COLUMNS, timeline)),
  ];
}

function claimBlocks(claim: words.Statement, cite: words.Cite): string[] {
  return [
    `**${claim.name}**: ${inline([claim.summary, ...words.remarksOf(claim)].join(' '))}`,
    quotes(claim.evidence, cite),
  ];
}

function problemBlocks(problem: Problem, cite: words.Cite): string[] {
  return [
    `## ${words.problemTitle(problem)}`,
    inline([problem.summary, ...words.remarksOf(problem)].join(' ')),
    words.extentText(problem),
    quotes(problem.evidence, cite),
    section('Action items', list(actionItems([problem]), '- [ ]')),
  ];
}

const quotes = (evidence: readonly Evidence[], cite: words.Cite): string =>
  words
    .quotesOf(evidence)
    .map((each) => `- ${inline(cite(each))}: ${code(each.text.replace(/\s+/g, ' '))}`)
    .join('\n');

const list = (items: readonly string[], marker = '-'): string =>
  items.map((item) => `${marker} ${inline(item)}`).join('\n');

const section = (title: string, ...blocks: readonly string[]): string =>
  blocks.some(Boolean) ? [`### ${title}`, ...blocks.filter(Boolean)].join('\n\n') : '';

const table = (columns: readonly string[], rows: readonly string[][]): string =>
  rows.length === 0 ? '' : [row(columns), `|${' --- |'.repeat(columns.length)}`, ...rows.map(row)].join('\n');
