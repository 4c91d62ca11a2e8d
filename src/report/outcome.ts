/** The words for a run's verdict, outage and writes. Every output uses them, so that none claims more than another. */
import { durationText } from '../base/duration.js';
import { notTestedLines } from '../base/not-tested.js';
import type { RunMeta } from '../recorder/run-file.js';
import { outsideLines } from './outside.js';
import type { Adaptation, ClientView, NotChecked, RunResult, SafeModePeriod, WriteCounts } from './result.js';
import { outageLines } from './run-outages.js';
import { momentText, PHASE_WORDS, plural } from './words.js';
import type { Failover } from '../account/failover.js';
import { replacedLines } from '../base/replaced-keys.js';

type Origin = Pick<RunMeta, 'drill' | 'plan'>;

/** Whether `halab dash --cluster` made the recording. It tests nothing, whereas every drill has a plan. */
export const isWatch = ({ drill, plan }: Origin): boolean => plan === undefined && drill.startsWith('watch-');

/** The verdict as reports show it. A run without a result is stored as `broken`, but is shown by its state. */
export function verdictWord(
  run: Origin & Pick<RunResult, 'verdict' | 'interrupted'>,
  state?: string,
): RunResult['verdict'] | 'running' | 'unfinished' | 'watched' {
  if (state === 'running' || state === 'unfinished') return state;
  if (run.interrupted) return 'unfinished';
  return isWatch(run) ? 'watched' : run.verdict;
}

export const STILL_OPEN = 'still open';

export function outageText({
  longestOutageMs,
  outageOpen,
}: Pick<ClientView, 'longestOutageMs' | 'outageOpen'>): string {
  return outageOpen === true ? STILL_OPEN : durationText(longestOutageMs);
}

/** A longer time without a write is an outage even if no call has failed. */
export const CALM_MS = 2000;

/** Whether no write failed, was retried or was held up noticeably. The longest gap is then only a pause. */
export function isUninterrupted(client: ClientView): boolean {
  const { retried, failed } = writeCounts(client);
  // The oldest recordings, which do not name the service, have not counted every retry.
  const isCounted = (client.hdfs ?? client.zooKeeper) !== undefined;
  return isCounted && retried + failed === 0 && client.outageOpen !== true && client.longestOutageMs <= CALM_MS;
}

/** The name of the figure that `outageText` gives. */
export const gapName = (client: ClientView): string => (isUninterrupted(client) ? 'longest pause' : 'longest outage');

export const outageHeadline = (client: ClientView): string =>
  isUninterrupted(client)
    ? `No write failed, ${gapName(client)} ${outageText(client)}`
    : `Outage ${outageText(client)}`;

/** The sentences that explain an open outage; undefined if there is none. */
export function openOutageText({ client, writableAfterHealing }: RunResult): string | undefined {
  if (client?.openSinceMs === undefined) return undefined;
  const healed = writableAfterHealing === undefined ? '' : ` After healing, ${writableAfterHealing} accepted a write.`;
  const { openSinceMs, uncounted = [] } = client;
  const what = uncounted.some(({ toMs }) => toMs > openSinceMs)
    ? 'No write is known to have become durable'
    : 'The client received no acknowledgement';
  return `${what} after ${momentText(openSinceMs)} s.${healed}`;
}

/** Explains the longest outage in which writes were acknowledged; undefined if there is none. */
export function uncountedText({ client }: RunResult): string | undefined {
  const [longest] = client?.uncounted ?? [];
  if (longest === undefined || longest.toMs - longest.fromMs <= CALM_MS) return undefined;
  const { fromMs, toMs, lost, repeated } = longest;
  const kinds = [
    lost > 0 && `${plural(lost, 'write')} that ${lost === 1 ? 'was' : 'were'} lost`,
    repeated > 0 && `${plural(repeated, 'repeated mkdirs call')}, which Hadoop can answer from memory`,
  ].filter(Boolean);
  const period = `From ${momentText(fromMs)} s to ${momentText(toMs)} s`;
  return `${period}, the only acknowledgements were for ${kinds.join(' and ')}. These do not end an outage.`;
}

/** The known bug behind lost writes, and the clients that it exposes; empty if none is known. */
export function lossCauseTexts({ lossCause, client }: RunResult): readonly string[] {
  if (lossCause === undefined || client === undefined) return [];
  const { bug, writes, evidence, exposed } = lossCause;
  const total = lostCount(client) ?? writes;
  const which = writes === total ? 'the loss' : `${writes} of the ${total} lost writes`;
  return [`The known bug ${bug} explains ${which}. ${evidence} See \`halab bugs ${bug}\`.`, exposed];
}

export const ENDED_EARLY = 'the run ended before its last step';

/** What made a run fail or break, such as `2 writes lost`. Empty only if nothing failed. */
export function failureReasons({ verdict, steps, expectations, violations, client }: RunResult): readonly string[] {
  if (verdict === 'passed' || verdict === 'inconclusive') return [];
  const counted = (count: number, what: string, how: string): string[] =>
    count === 0 ? [] : [`${plural(count, what)} ${how}`];
  const failed = expectations.filter(({ held }) => !held).length;
  const reasons = [
    ...counted(steps.filter(({ error }) => error !== undefined).length, 'step', 'failed'),
    ...(failed === 0 ? [] : [`${failed} of ${plural(expectations.length, 'expectation')} failed`]),
    ...counted((client && lostCount(client)) ?? 0, 'acknowledged write', 'lost'),
    ...counted(violations.length, 'invariant', 'violated'),
  ];
  return reasons.length > 0 ? reasons : [verdict === 'failed' ? ENDED_EARLY : 'the run was not completed'];
}

export const INCONCLUSIVE = 'Nothing failed, but an expectation could not be checked.';

/** One sentence for the top of a report; undefined unless the run failed or is inconclusive. */
export function failureText(result: RunResult): string | undefined {
  if (result.verdict === 'inconclusive') return INCONCLUSIVE;
  return result.verdict === 'failed' ? `Failed: ${failureReasons(result).join(', ')}.` : undefined;
}

/** The number of lost writes; undefined if they were not read back. */
export function lostCount({ readBack, lostCount: count, lost }: ClientView): number | undefined {
  return readBack === false ? undefined : (count ?? lost.length);
}

export function lostText(client: ClientView): string {
  const count = lostCount(client);
  return count === undefined ? 'not read back' : `${count} lost`;
}

/** The counts that belong to the outage. `of` is undefined if the recording does not name the service. */
export function writeCounts(client: ClientView): WriteCounts & { readonly of: string | undefined } {
  const { hdfs, zooKeeper, acknowledged, retried, failed, ensembleOutageMs } = client;
  if (hdfs !== undefined) return { ...hdfs, of: 'HDFS' };
  if (zooKeeper !== undefined) return { ...zooKeeper, of: 'ZooKeeper' };
  return { acknowledged, retried, failed, of: ensembleOutageMs === undefined ? undefined : 'HDFS or ZooKeeper' };
}

/** `512 acknowledged by HDFS` */
export function acknowledgedText(client: ClientView): string {
  const { acknowledged, of } = writeCounts(client);
  return `${acknowledged} acknowledged${of === undefined ? '' : ` by ${of}`}`;
}

/** What the ZooKeeper writer saw; undefined if there was none. */
export function zooKeeperText({ zooKeeper, ensembleOutageMs, ensembleOutageOpen }: ClientView): string | undefined {
  if (ensembleOutageMs === undefined) return undefined;
  const gap =
    ensembleOutageOpen === true
      ? `outage ${STILL_OPEN}`
      : `at most ${durationText(ensembleOutageMs)} between two writes`;
  return zooKeeper === undefined ? gap : `${zooKeeper.acknowledged} acknowledged, ${gap}`;
}

export function safeModeText({ nameNode, fromMs, toMs }: SafeModePeriod): string {
  const end = toMs === undefined ? ', still on at the end' : ` to ${momentText(toMs)} s`;
  return `${nameNode} from ${momentText(fromMs)} s${end}`;
}

export function adaptationLines(adapted: Adaptation | undefined): readonly string[] {
  const { notes = [], leftOut = [] } = adapted ?? {};
  return [...notes, ...leftOut.map(({ text, reason }) => `Left out: ${text}; ${reason}.`)];
}

/** Sentences that accompany the figures in HTML and Markdown. */
export function remarks(result: RunResult): readonly string[] {
  const { client, safeMode = [] } = result;
  const zooKeeper = client && zooKeeperText(client);
  return [
    ...replacedLines(result.profile, result.replacedByProfile),
    ...notTestedLines(result.notTested),
    ...adaptationLines(result.adapted),
    ...outageLines(result).map((line) => `Outage: ${line}.`),
    ...lossCauseTexts(result),
    openOutageText(result),
    uncountedText(result),
    ...outsideLines(result.outside),
    safeMode.length === 0 ? undefined : `Safe mode: ${safeMode.map(safeModeText).join('; ')}.`,
    zooKeeper && `ZooKeeper writer: ${zooKeeper}.`,
    ...result.failovers.map(unknownPhasesText),
    ...result.failovers.map(stoppedZkfcText),
  ].filter((remark) => remark !== undefined);
}

export function failoverTimeText({ times, writeAcknowledged }: Failover): string {
  return `${durationText(times.totalMs)}${writeAcknowledged === false ? ' until active, no write acknowledged' : ''}`;
}

export function stoppedZkfcText({ stoppedZkfc }: Failover): string | undefined {
  if (stoppedZkfc === undefined) return undefined;
  const { id, waitedMs } = stoppedZkfc;
  return `Writes waited ${durationText(waitedMs)} for stopped ${id}'s session. Handing over first avoids it.`;
}

function unknownPhasesText({ to, unknownPhases }: Failover): string | undefined {
  const names = unknownPhases?.map((phase) => PHASE_WORDS[phase].name).join(' and ');
  return names && `In the failover to ${to}, the lengths of the ${names} phases are unknown.`;
}

/** What was not checked. Invariants with the same reason are listed together, or only counted if `isBrief`. */
export function notCheckedItems(
  { notChecked = [] }: RunResult,
  isBrief = false,
): readonly Pick<NotChecked, 'text' | 'reason'>[] {
  const invariants = notChecked.filter(({ of }) => of === 'invariant');
  const groups = [...new Set(invariants.map(({ reason }) => reason))].map((reason) => {
    const names = invariants.flatMap((each) => (each.reason === reason ? each.text : []));
    if (isBrief) return { text: plural(names.length, 'invariant'), reason };
    return { text: `${names.length === 1 ? 'invariant' : 'invariants'} ${names.join(', ')}`, reason };
  });
  return [...notChecked.filter(({ of }) => of === 'expectation'), ...groups];
}
