/** The Journal view's account of writer changes: the last recovery with the copy it chose, and rejected writers. */
import { durationText } from '../../base/duration.js';
import type { SegmentCopy } from '../../base/events.js';
import { agoText, clockText, whenText } from '../protocol/format.js';
import type { Recovery, Rejection } from '../protocol/journal-facts.js';
import type { Journal } from '../protocol/journals.js';
import { detailPage, heading, note, table } from '../protocol/layout.js';
import { localId, roleAt, rolesOfKind } from '../protocol/roles.js';
import type { ViewInput } from '../protocol/view-input.js';
import { span } from '../text.js';
import type { ViewRow } from './view.js';

type Decision = NonNullable<Recovery['decision']>;

const RECOVERY_RULE =
  'A new writer asks a quorum for its copies of the last segment. It prefers a finalized copy, then the copy from ' +
  'the latest epoch, then the longest. The JournalNodes adopt that copy and finalize it. Every acknowledged edit ' +
  'is on a quorum, so the chosen copy contains it.';

/** The NameNodes' last recoveries, the latest first. */
export function recoveriesOf({ status, facts }: ViewInput, journal: Journal): readonly (Recovery & { role: string })[] {
  return rolesOfKind(status, 'namenode', journal.nameservice)
    .flatMap(({ id }) => {
      const recovery = facts.journal.nameNodes.get(id)?.recovery;
      return recovery === undefined ? [] : [{ ...recovery, role: id }];
    })
    .sort((a, b) => b.startedMs - a.startedMs);
}

export function recoveryRows(input: ViewInput, journal: Journal): readonly ViewRow[] {
  const { status, width, nowMs } = input;
  const [recovery] = recoveriesOf(input, journal);
  if (recovery === undefined) return [heading(width, 'Last recovery', span('none so far', 'dim'))];
  const { role, epoch, startedMs, decision, result } = recovery;
  const outcome =
    result === undefined
      ? span('not complete', 'wait')
      : span(result.segments === 0 ? 'nothing to recover' : `up to txid ${result.lastTxid}`);
  const title = heading(
    width,
    'Last recovery',
    span(`by ${localId(role)} in epoch ${epoch}`, 'mark'),
    outcome,
    span(agoText(nowMs, startedMs), 'dim'),
    result && span(`took ${durationText(result.wallMs - startedMs)}`, 'dim'),
  );
  if (decision === undefined)
    return [title, ...(result?.segments ? note(width, 'The copies that it compared were not recorded.') : [])];
  const rangeOf = ({ endTxid }: SegmentCopy): string =>
    endTxid === undefined ? 'no copy' : `${decision.firstTxid}-${endTxid}`;
  const stateOf = ({ endTxid, finalized }: SegmentCopy): string | undefined =>
    endTxid === undefined ? undefined : finalized ? 'finalized' : 'in progress';
  const rows = table<SegmentCopy>(
    width,
    [
      { title: 'COPY', value: ({ node }) => roleAt(status, node) },
      { title: 'SEGMENT', value: rangeOf },
      { title: 'STATE', value: stateOf },
      { title: 'WRITER', value: ({ writerEpoch }) => writerEpoch, align: 'right' },
      { title: 'ACCEPTED IN', value: ({ acceptedInEpoch }) => acceptedInEpoch, align: 'right', optional: 1 },
      {
        title: 'DECISION',
        value: (copy) => (copy.node === decision.chosen ? span(`✓ chosen: ${reasonOf(decision, copy)}`, 'good') : ''),
        minWidth: 28,
      },
    ],
    decision.copies,
    (copy) => ({
      id: `recovery ${journal.nameservice} ${copy.node}`,
      details: () =>
        detailPage(
          width,
          `${roleAt(status, copy.node)}'s answer to prepareRecovery from ${role}`,
          [
            ['When', whenText(nowMs, startedMs)],
            ['Segment', rangeOf(copy), stateOf(copy) ?? ''],
            ['Writer epoch', copy.writerEpoch, 'of the last writer that started a segment there'],
            ['Accepted in epoch', copy.acceptedInEpoch, 'an earlier recovery of this segment'],
            ['Chosen', copy.node === decision.chosen ? `yes: ${reasonOf(decision, copy)}` : 'no'],
          ],
          RECOVERY_RULE,
          'Only the JournalNodes that formed the first quorum are listed. The writer does not wait for the others.',
        ),
    }),
  );
  return [title, ...rows];
}

function reasonOf({ copies }: Decision, chosen: SegmentCopy): string {
  const others = copies.filter((copy) => copy !== chosen && copy.endTxid !== undefined);
  const epochOf = ({ writerEpoch, acceptedInEpoch = 0 }: SegmentCopy): number => Math.max(writerEpoch, acceptedInEpoch);
  if (others.length === 0) return 'the only copy';
  if (chosen.finalized) return others.every(({ finalized }) => finalized) ? 'all are equal' : 'finalized';
  if (others.every((copy) => epochOf(copy) < epochOf(chosen))) return 'latest epoch';
  return others.every(({ endTxid }) => endTxid === chosen.endTxid) ? 'all are equal' : 'longest';
}

export function rejectionRows(input: ViewInput, journal: Journal): readonly ViewRow[] {
  const { facts, width, nowMs } = input;
  const rejections = facts.journal.rejections.filter((rejection) => rejection.journal === journal.id).toReversed();
  if (rejections.length === 0) return [];
  const recoveries = recoveriesOf(input, journal);
  const writerOf = ({ epoch }: Rejection): string | undefined =>
    recoveries.find((recovery) => recovery.epoch === epoch)?.role;
  return [
    heading(width, 'Rejected writers', span('their epoch is below the promised epoch', 'dim')),
    ...table<Rejection>(
      width,
      [
        { title: 'TIME', value: ({ wallMs }) => span(clockText(wallMs), 'dim'), optional: 1 },
        { title: 'NODE', value: ({ role }) => role },
        { title: 'WRITER', value: (rejection) => localId(writerOf(rejection) ?? '-') },
        { title: 'EPOCH', value: ({ epoch }) => span(`✕ ${epoch}`, 'bad'), align: 'right' },
        { title: 'PROMISED', value: ({ promised }) => promised, align: 'right' },
        { title: 'CALLS', value: ({ count }) => count, align: 'right', optional: 2 },
        { title: 'LAST CALL', value: ({ call }) => call, minWidth: 10 },
      ],
      rejections,
      (rejection) => ({
        id: `rejection ${journal.nameservice} ${rejection.role} ${rejection.epoch}`,
        role: rejection.role,
        details: () =>
          detailPage(
            width,
            `${rejection.role} rejected the writer of epoch ${rejection.epoch}`,
            [
              ['Writer', writerOf(rejection)],
              ['Promised epoch', rejection.promised],
              ['Rejected calls', rejection.count],
              ['Last call', `${rejection.call} at ${whenText(nowMs, rejection.wallMs)}`],
            ],
            'A JournalNode that has promised an epoch rejects every writer of an earlier one. An old active NameNode ' +
              'therefore cannot commit edits even if fencing did not stop it. It aborts when a quorum rejects it.',
          ),
      }),
    ),
  ];
}
