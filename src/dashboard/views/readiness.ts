/** The readiness verdict as a line of every screen, its findings in the overview, and the page that lists them all. */
import { groupFindings, type FindingGroup } from '../../readiness/groups.js';
import type { Readiness, ReadinessFinding } from '../../readiness/readiness.js';
import { readinessLine, watchedLine } from '../../readiness/text.js';
import { requirementRows, type RequirementRow } from '../../report/requirements.js';
import { detailPage, rule } from '../protocol/layout.js';
import { assessmentOf, readinessOf } from '../readiness.js';
import { modeOf, type Scene } from '../scene.js';
import { lineWidth, plainText, span, spread, wrap, type Line, type Style } from '../text.js';
import { textItem, type NextStep, type PanelItem, type Topic } from './panel-items.js';

export const isManual = ({ id }: ReadinessFinding): boolean => id === 'manual-failover';

/** Red means that HDFS does not serve now. Manual failover is a choice, and no reason for a warning. */
function styleOf(findings: readonly ReadinessFinding[]): Style {
  if (findings.some(({ blocksWrites }) => blocksWrites)) return 'bad';
  return findings.every(isManual) ? 'plain' : 'wait';
}

const verdictStyle = ({ verdict, findings }: Readiness): Style => (verdict === 'ready' ? 'good' : styleOf(findings));

const labelOf = (width: number): string => (width < 40 ? '' : 'Readiness  ');

const verdictText = (scene: Scene, width: number): string =>
  (scene.watched ? watchedLine : readinessLine)(readinessOf(scene), width - labelOf(width).length);

export function verdictLine(scene: Scene, width: number): Line {
  const line = [span(labelOf(width), 'dim'), span(verdictText(scene, width), verdictStyle(readinessOf(scene)))];
  const hint = [span('  c details', 'key')];
  return spread(line, lineWidth([...line, ...hint]) > width ? [] : hint, width).map((part) => ({
    ...part,
    hit: { key: 'c' },
  }));
}

/** Whether the verdict's line shows all of this summary. */
export function isInVerdict(scene: Scene, { summary }: FindingGroup, width: number): boolean {
  const text = verdictText(scene, width);
  return text.endsWith(`: ${summary}`) && labelOf(width).length + text.length <= width;
}

/** A command is shown as it is typed in the dashboard, which runs it on the lab that it shows. */
function nextStepOf(scene: Scene, { nextStep, command }: NextStep): Line | undefined {
  const mode = modeOf(scene);
  if (mode === 'replay') return undefined;
  return [
    span(nextStep),
    ...(mode === 'live' && command !== undefined ? [span('  '), span(`:${command}`, 'key')] : []),
  ];
}

/** The summary, and why a role exited or is refused, or else the worst consequence. */
export function findingItem(topic: Topic, group: FindingGroup, width: number): PanelItem {
  const { summary, why, consequences, findings } = group;
  const style = styleOf(findings);
  const brief = [span(`${style === 'bad' ? '✕' : '!'} ${summary}.`, style)];
  return textItem(topic, [...brief, span(` ${why || consequences[0]}`)], width, brief);
}

export function nextStepItems(scene: Scene, group: FindingGroup | undefined, width: number): readonly PanelItem[] {
  const { next } = readinessOf(scene);
  // A step that has no command yields to the one that `check` prints, if that has one.
  const chosen = group && (group.command === undefined && next?.command !== undefined ? next : group);
  const step = chosen && nextStepOf(scene, chosen);
  if (step === undefined) return [];
  const label = span('Next: ', 'strong');
  return [{ ...textItem('next', [label, ...step], width, [label, ...step.slice(-1)], step.slice(1)), step: chosen }];
}

const ANSWER_STYLES: Readonly<Record<RequirementRow['answer'], Style>> = {
  yes: 'good',
  assumed: 'plain',
  slow: 'wait',
  maybe: 'wait',
  no: 'bad',
};

/** A recording or a set of logs does not show enough of the cluster. */
function requirementLines({ history, replay }: Scene, width: number): readonly Line[] {
  const { status, isRecording } = history;
  if (isRecording || replay?.incident !== undefined || status.probedAt === 0) return [];
  const lines = requirementRows(assessmentOf(history).services).flatMap(({ depth, answer, title, evidence }) => {
    const lead = answer.padEnd(8 + 2 * depth);
    const text = wrap([span(title), span(evidence && `. ${evidence}`, 'dim')], Math.max(20, width - lead.length));
    return text.map((line, index) => [
      span(index === 0 ? lead : ' '.repeat(lead.length), ANSWER_STYLES[answer]),
      ...line,
    ]);
  });
  return lines.length === 0 ? [] : [[], [span('Requirements', 'strong')], ...lines];
}

export function readinessPage(scene: Scene, width: number): readonly Line[] {
  const { findings, unverified } = readinessOf(scene);
  const parts = groupFindings(findings).map((group) => {
    const nameservices = [...new Set(group.findings.map(({ nameservice }) => nameservice))].join(', ');
    const step = nextStepOf(scene, group);
    return detailPage(width, `${group.severity.replace('-', ' ')}: ${group.summary}`, [
      ['Nameservice', scene.history.map.others?.length ? nameservices : undefined],
      ['Evidence', group.evidence],
      ['Consequence', group.consequences.join('\n')],
      ['Next step', step && plainText(step)],
    ]).filter((line) => line.length > 0);
  });
  const gaps = [
    ...new Set(unverified.map(({ summary, reveal }) => (reveal ? `${summary}. ${reveal}` : summary))),
  ].flatMap((summary) => wrap([span(`- ${summary}`)], width));
  return [
    rule([span('If the active NameNode dies now, will HDFS come back?', 'strong')], [], width),
    ...(parts.length > 0 ? parts : [[[span('No findings.')]]]).flatMap((lines) => [[], ...lines]),
    ...requirementLines(scene, width),
    ...(gaps.length > 0 ? [[], [span('Not verified', 'strong')], ...gaps] : []),
  ];
}
