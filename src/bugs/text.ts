/** The catalogue, one bug, and the outcome of its drill, as text and as JSON. */
import { releaseText } from '../cluster/plan/releases.js';
import { expectationText, stepText } from '../drill/runner/words.js';
import { TextPage, type TextStyle, type Tone } from '../report/text-page.js';
import type { Bug, BugWithDrill } from './bug.js';
import { costTexts, type WorkaroundCost } from './cost.js';
import { exposureText } from './exposure.js';
import type { BugOutcome } from './outcome.js';
import { HARM_TEXTS } from './rank.js';
import { parseRelease, rangesText, statusOf, type ReleaseRange } from './releases.js';

/** The first fixed release of each line. */
export const fixedInText = ({ releases }: Bug): string => releases.fixed.map(({ first }) => first).join(', ');

/** What the catalogue knows about one release. */
export function statusText(bug: Bug, version: string): string {
  const status = statusOf(bug, version);
  if (status !== 'unknown') return status;
  return parseRelease(version)?.isVendor ? "unknown: a vendor's build can contain any fix" : 'unknown';
}

export function bugJson(bug: Bug, version?: string): object {
  const { id, product, title, description, foundBy, releases, proof } = bug;
  const written = (ranges: readonly ReleaseRange[]): readonly string[] => ranges.map((range) => range.written);
  return {
    ...{ id, product, title, description, foundBy: foundBy ?? null, harm: bug.harm, scope: bug.scope },
    affected: written(releases.affected),
    fixed: written(releases.fixed),
    unaffected: written(releases.unaffected),
    evidence: releases.evidence,
    exposedBy: bug.exposedBy.map(exposureText),
    workaround: bug.workaround?.text ?? null,
    workaroundCost: bug.workaround?.cost ?? null,
    proof: { affected: proof.affected, fixed: proof.fixed ?? null },
    file: bug.file,
    ...(version !== undefined && { release: version, status: statusOf(bug, version) }),
  };
}

function addField(page: TextPage, name: string, values: readonly string[]): void {
  for (const [index, value] of values.entries()) page.paragraph((index === 0 ? name : '').padEnd(12), value);
}

function addCost(page: TextPage, { verified, unverified }: WorkaroundCost): void {
  addField(page, 'Cost', [...(verified ? [verified] : []), ...(unverified ? [`Unverified: ${unverified}`] : [])]);
}

export interface BugPageOptions {
  readonly style: TextStyle;
  /** A release whose status is added. */
  readonly version: string | undefined;
  readonly verbose: boolean;
}

export function bugPage(bug: BugWithDrill, { style, version, verbose }: BugPageOptions): string {
  const { id, product, releases, proof, workaround, drill } = bug;
  const page = new TextPage(style);
  page.paragraph([`${id}: `, 'strong'], [bug.title, 'strong']);
  page.gap();
  page.paragraph('', bug.description);
  page.gap();
  if (version !== undefined)
    addField(page, 'Yours', [`${releaseText({ product, version })}: ${statusText(bug, version)}`]);
  addField(page, 'Harm', [HARM_TEXTS[bug.harm].replace(/^./, (first) => first.toUpperCase())]);
  addField(page, 'Affected', [releaseText({ product, version: rangesText(releases.affected) })]);
  addField(page, 'Fixed', [rangesText(releases.fixed) || 'No fix is known']);
  if (bug.foundBy !== undefined) addField(page, 'Found', ['With halab. We know of no report to Apache']);
  addField(page, 'Exposed by', [bug.exposedBy.map(exposureText).join(', and ') || 'Any settings']);
  addField(page, 'Workaround', [workaround?.text ?? 'None has been tested']);
  if (workaround !== undefined) addCost(page, workaround.cost);
  const controls = [...(proof.fixed ? [`on ${proof.fixed}`] : []), ...(workaround ? ['with the workaround'] : [])];
  const absent = controls.length === 0 ? '' : `, but not ${controls.join(' or ')}`;
  addField(page, 'Proof', [`The drill reproduces it on ${proof.affected}${absent}`]);
  if (verbose) {
    addField(page, 'Evidence', [releases.evidence]);
    addField(page, 'Steps', drill.steps.map(stepText));
    addField(
      page,
      'Symptom',
      drill.expectations.filter((_, at) => bug.purposes[at] === 'symptom').map(expectationText),
    );
    addField(page, 'File', [drill.file]);
  }
  page.line('Reproduce'.padEnd(12), `halab bugs ${id} --reproduce`);
  return page.toString();
}

const VERDICTS: Readonly<Record<BugOutcome['verdict'], readonly [text: string, tone: Tone]>> = {
  reproduced: ['REPRODUCED', 'bad'],
  'not-reproduced': ['NOT REPRODUCED', 'good'],
  'trigger-missed': ['TRIGGER MISSED', 'warn'],
};

export interface OutcomePageOptions {
  readonly style: TextStyle;
  readonly release: string;
  readonly workaround: boolean;
  /** The id of the recording. */
  readonly runId: string;
}

export function outcomePage(bug: Bug, outcome: BugOutcome, options: OutcomePageOptions): string {
  const { verdict, evidence, otherFailures, costEvidence } = outcome;
  const page = new TextPage(options.style);
  const [word, tone] = VERDICTS[verdict];
  const release = releaseText({ product: bug.product, version: options.release });
  const where = `${release}${options.workaround ? ' with the workaround' : ''}`;
  page.paragraph([`${word}  `, tone], `${bug.id} on ${where}`);
  for (const text of evidence) page.paragraph('  - ', text);
  const cost = options.workaround ? bug.workaround?.cost : undefined;
  const [first, second] = cost === undefined ? [] : costTexts(cost);
  if (first !== undefined) page.paragraph('', first);
  for (const text of costEvidence) page.paragraph('  - ', text);
  if (second !== undefined) page.paragraph('', second);
  if (verdict === 'trigger-missed')
    page.paragraph('', 'The run shows neither the bug nor its absence. Repeat it while the machine is idle.');
  if (otherFailures.length > 0) page.paragraph('', 'But other checks failed:');
  for (const text of otherFailures) page.paragraph('  - ', text);
  page.line(`Details: halab show ${options.runId}`);
  return page.toString();
}
