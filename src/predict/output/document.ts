/** The report for a reader who does not know HDFS, as blocks that html.ts and markdown.ts print. */
import type { Bar } from '../../report/outage-chart.js';
import { plural } from '../../report/words.js';
import type { Finding } from '../finding.js';
import type { Report } from '../prediction.js';
import * as words from './words.js';

/** All strings are plain text. */
export type Block =
  | { readonly kind: 'heading' | 'subheading' | 'paragraph' | 'xml'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | { readonly kind: 'table'; readonly cells: readonly (readonly string[])[] }
  | { readonly kind: 'chart'; readonly bars: readonly (Bar & { readonly id: string })[] };

export interface Document {
  readonly title: string;
  readonly facts: readonly string[];
  /** Undefined without a budget. */
  readonly isMet: boolean | undefined;
  readonly headline: string;
  readonly blocks: readonly Block[];
}

const heading = (text: string): Block => ({ kind: 'heading', text });
const subheading = (text: string): Block => ({ kind: 'subheading', text });
const paragraph = (text: string): Block => ({ kind: 'paragraph', text });
const table = (cells: readonly (readonly string[])[]): Block => ({ kind: 'table', cells });
const list = (items: readonly string[]): readonly Block[] => (items.length === 0 ? [] : [{ kind: 'list', items }]);

const capitalized = (text: string): string => text.replace(/^./, (first) => first.toUpperCase());

/** Two searches for the same pause can differ by this much. */
const NOISE_MS = 500;

const INTRODUCTION =
  'HDFS stores files on many machines. One server, the active NameNode, must accept every change. If it fails, a ' +
  'standby takes over, which is called a failover. Until then nobody can write, and that is an outage.';

const TERMS = [
  'Budget: the longest outage that is acceptable.',
  'Client: a program that uses HDFS. It can wait longer than the outage, until it notices the new active NameNode.',
  'ZKFC: the program beside each NameNode that checks its health and starts a failover.',
  'ZooKeeper: the servers that hold the lock which says who is active. A ZKFC keeps it as long as its session lasts.',
  'Fencing: making sure that the old active NameNode has stopped, before another one takes over.',
  'JournalNodes: the servers that record each change. A majority of them must answer.',
  'GC pause: a time in which a Java program stops to free memory.',
];

/** What a reader who stops after the verdict still needs to know. */
function summaryOf(report: Report): readonly string[] {
  const { advice, budget } = report;
  const unjudged = report.predicted.filter((row) => row.lastsUntilRepair && !words.judgedOf(report, row.failure));
  const pauses = advice?.isPossible === true ? advice.pauses : [];
  const shorter = pauses.filter(({ before, after }) => (after.ms ?? Infinity) < (before.ms ?? 0) - NOISE_MS);
  const prices = shorter.map(
    ({ pause, before, after }) =>
      ` A pause of ${words.PAUSED[pause]} could then cause a needless failover after ${words.waitText(after)}, ` +
      `instead of ${words.waitText(before)}.`,
  );
  return [
    ...(advice?.isPossible === true
      ? [`Changing ${plural(advice.changes.length, 'setting')} brings the outages within it.${prices.join('')}`]
      : []),
    ...(advice?.isPossible === false ? [words.OBSTACLE_HEADLINE] : []),
    ...unjudged.map(
      ({ title }) => `If ${title}, writes stop until someone repairs it.${budget ? ' That is not judged.' : ''}`,
    ),
  ];
}

function outageBlocks(report: Report): readonly Block[] {
  if (report.predicted.length === 0) return [];
  const bars = words.worstFirst(report).map(({ failure, title, withoutWrites, worstPhases }) => {
    const judged = words.judgedOf(report, failure);
    const hasEnd = withoutWrites.kind === 'ends' || withoutWrites.kind === 'unknown';
    return {
      id: failure,
      label: `${capitalized(title)} (${failure})`,
      length: words.waitText(withoutWrites),
      parts: hasEnd ? worstPhases : undefined,
      budgetMs: judged?.budgetMs,
      isBad: judged?.isMet === false,
    };
  });
  return [
    heading('How long each failure stops writes'),
    paragraph(INTRODUCTION),
    { kind: 'chart', bars },
    table(words.outageCells(report)),
    ...list(words.runErrors(report)),
  ];
}

function adviceBlocks(report: Report): readonly Block[] {
  const { advice } = report;
  if (advice === undefined) return [];
  if (!advice.isPossible) {
    const reachable = words.reachableText(advice.obstacles);
    return [
      heading('What prevents it'),
      paragraph(words.OBSTACLE_HEADLINE),
      ...advice.obstacles.map(words.obstacleTexts).flatMap(([first, ...rest]) => [paragraph(first), ...list(rest)]),
      ...(reachable === undefined ? [] : [paragraph(reachable)]),
    ];
  }
  return [
    heading('What to change'),
    paragraph(words.adviceHeadline(advice)),
    table(words.afterCells(report, advice)),
    { kind: 'xml', text: words.adviceXml(advice) },
    heading('What that costs'),
    paragraph(
      `Shorter timers can mistake a pause for a failure, and cause a needless failover. ${words.PAUSE_HEADING}:`,
    ),
    table(words.pauseCells(advice)),
    ...list(advice.changes.map(words.changeText)),
  ];
}

const findingBlocks = ({ severity, title, why, where, remedy }: Finding): readonly Block[] => [
  subheading(`${capitalized(severity)}: ${title}`),
  paragraph(why),
  ...list(where.map(words.whereText)),
  paragraph(`Fix: ${remedy}`),
];

function findingsBlocks({ findings }: Report): readonly Block[] {
  const notes = findings.filter(({ severity }) => severity === 'note');
  return [
    heading('Findings in the configuration'),
    paragraph(findings.length === 0 ? 'There are none.' : 'An error is a setting that fails. A warning is a risk.'),
    ...findings.filter((finding) => !notes.includes(finding)).flatMap(findingBlocks),
    ...(notes.length === 0 ? [] : [subheading('Notes'), ...list(notes.map(({ title }) => title))]),
  ];
}

export function documentOf(report: Report): Document {
  const { source, nameservice, hosts, budget, measuredOn, runs } = report;
  const [headline = '', ...sentences] = words.verdictSentences(report);
  return {
    title: `HDFS outages of ${nameservice ?? source}`,
    facts: [
      source,
      ...(hosts === 0 ? [] : [plural(hosts, 'host')]),
      ...(hosts * runs === 0
        ? []
        : [measuredOn === undefined ? 'simulated' : `simulated, and measured on ${measuredOn}`]),
    ],
    isMet: budget?.isMet,
    headline,
    blocks: [
      ...[...sentences, ...summaryOf(report)].map(paragraph),
      ...outageBlocks(report),
      ...adviceBlocks(report),
      ...findingsBlocks(report),
      heading('What the times rest on'),
      ...list(words.assumptionsOf(report).map((text) => `${capitalized(text)}.`)),
      heading('Terms'),
      ...list(TERMS),
    ],
  };
}
