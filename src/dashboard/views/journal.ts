/** The Journal view: each JournalNode's epochs and segments, the NameNodes' positions, and the last recovery. */
import type { RoleStatus } from '../../cluster/status.js';
import { servicesOf } from '../../observe/cluster-state.js';
import { normalLagText } from '../../readiness/normal-lag.js';
import { isUnknown } from '../history/reach.js';
import { agoText, bigintOf, whenText } from '../protocol/format.js';
import type { NameNodeFacts } from '../protocol/journal-facts.js';
import { journalOf, type Journal, type JournalCopy } from '../protocol/journals.js';
import { detailPage, heading, note, notPolled, sections, table, type Column } from '../protocol/layout.js';
import { localId, rolesOfKind, stateOf } from '../protocol/roles.js';
import { timerRows } from '../protocol/timers.js';
import type { ViewInput } from '../protocol/view-input.js';
import { span, type Line, type Span } from '../text.js';
import { recoveriesOf, recoveryRows, rejectionRows } from './journal-recovery.js';
import { segmentRows } from './journal-segments.js';
import type { ViewRow } from './view.js';

export function journalView(input: ViewInput): readonly ViewRow[] {
  const journals = servicesOf(input.status)
    .map(({ nameservice }) => journalOf(input, nameservice))
    .filter(({ copies }) => copies.length > 0);
  if (journals.length === 0) return note(input.width, 'This cluster has no JournalNodes.');
  if (input.isPolled)
    return sections(
      ...journals.flatMap((journal) => [nodeRows(input, journal), nameNodeRows(input, journal)]),
      notPolled(input.width, 'Segments and recoveries'),
    );
  return sections(
    ...journals.flatMap((journal) => [
      nodeRows(input, journal),
      segmentRows(input, journal),
      nameNodeRows(input, journal),
      recoveryRows(input, journal),
      rejectionRows(input, journal),
    ]),
  );
}

/** How far `txid` is behind the JournalNode that is furthest ahead. */
function lagOf({ lastTxid }: Journal, txid: bigint | undefined, isNormal = false): Span | undefined {
  if (lastTxid === undefined || txid === undefined) return undefined;
  return lastTxid > txid ? span(String(lastTxid - txid), isNormal ? 'plain' : 'wait') : span('0', 'dim');
}

function nodeRows(input: ViewInput, journal: Journal): readonly ViewRow[] {
  const { status, inspection, width } = input;
  const { id, nameservice, copies, quorum, committedTxid } = journal;
  const up = copies.filter(({ role, defect }) => role.state === 'running' && role.answers && !defect).length;
  const count = `${up} of ${copies.length} ${copies.some(({ defect }) => defect) ? 'accept edits' : 'up'}`;
  const unknown = copies.filter(({ role }) => isUnknown(role)).length;
  const health =
    up + unknown < quorum
      ? span(`NO QUORUM: ${count}, ${quorum} needed`, 'bad')
      : span(
          `${count}, ${unknown > 0 ? `${unknown} unknown, ` : ''}quorum ${quorum}`,
          up < copies.length ? 'wait' : 'dim',
        );
  const committed: Column<JournalCopy> = { title: 'COMMITTED', value: (copy) => copy.committedTxid, align: 'right' };
  const problem = inspection?.journals !== undefined && 'problem' in inspection.journals && inspection.journals.problem;
  return [
    heading(
      width,
      `Journal ${id}`,
      health,
      committedTxid === undefined ? undefined : span(`committed txid ${committedTxid}`),
      id === nameservice ? undefined : span(`nameservice ${nameservice}`, 'dim'),
    ),
    ...table<JournalCopy>(
      width,
      [
        { title: 'NODE', value: ({ role }) => role.id },
        { title: 'HOST', value: ({ role }) => role.host, optional: 2 },
        { title: 'STATE', value: ({ role, defect }) => defect ?? (role.answers ? 'running' : stateOf(status, role)) },
        { title: width < 100 ? 'PROMISED' : 'PROMISED EPOCH', value: (copy) => copy.promisedEpoch, align: 'right' },
        { title: width < 100 ? 'WRITER' : 'WRITER EPOCH', value: (copy) => copy.writerEpoch, align: 'right' },
        { title: 'LAST TXID', value: (copy) => copy.lastTxid, align: 'right' },
        ...(inspection === undefined ? [] : [{ ...committed, optional: 1 }]),
        { title: 'LAG', value: (copy) => lagOf(journal, copy.lastTxid), align: 'right' },
        { title: '', value: ({ role, defect }) => span(defect ? '' : role.detail, 'dim'), minWidth: 16, optional: 3 },
      ],
      copies,
      (copy) => ({ id: `${copy.role.id} ${nameservice}`, role: copy.role.id, details: () => nodeDetails(input, copy) }),
    ),
    ...timerRows(input, rolesOfKind(status, 'namenode', nameservice)),
    ...(problem && !input.isPolled ? note(width, `The storage directories cannot be read: ${problem}`, 'wait') : []),
    ...(inspection === undefined ? note(width, 'Committed txids are not recorded.') : []),
  ];
}

function nodeDetails({ status, width }: ViewInput, copy: JournalCopy): readonly Line[] {
  const { role, segments } = copy;
  const list = segments.toReversed().map(({ firstTxid, lastTxid, inProgress, epoch }) => {
    const writer = epoch === undefined ? '' : `, epoch ${epoch}`;
    return `${firstTxid}-${lastTxid ?? '?'} (${inProgress ? 'in progress' : 'finalized'}${writer})`;
  });
  return detailPage(
    width,
    `${role.id}: JournalNode on ${role.host}`,
    [
      ['State', stateOf(status, role).text, role.detail],
      ['Promised epoch', copy.promisedEpoch, 'it rejects writers of earlier epochs'],
      ['Writer epoch', copy.writerEpoch, 'of the last writer that started a segment here'],
      ['Last txid', copy.lastTxid, 'the last edit on its disk'],
      ['Committed txid', copy.committedTxid, 'on a quorum, as of the last call from the writer'],
      ['Latest segments', list.join('\n') || undefined],
    ],
    'An edit is committed once a quorum of JournalNodes has it on disk. A JournalNode that misses an edit gets no ' +
      'more until the next segment starts, and later fetches the finalized segment from a peer.',
  );
}

function nameNodeRows(input: ViewInput, journal: Journal): readonly ViewRow[] {
  const { status, facts, inspection, width, nowMs } = input;
  const recoveries = recoveriesOf(input, journal);
  const checkpointOf = ({ id }: RoleStatus): NameNodeFacts['checkpoint'] =>
    inspection?.checkpoints?.get(id) ?? facts.journal.nameNodes.get(id)?.checkpoint;
  const checkpointText = (role: RoleStatus, time: typeof agoText): string | undefined => {
    const checkpoint = checkpointOf(role);
    return checkpoint && `txid ${checkpoint.txid}, ${time(nowMs, checkpoint.wallMs)}`;
  };
  const taskOf = (role: RoleStatus): string | undefined => {
    if (role.state !== 'running' || !role.answers) return undefined;
    if (role.haState !== 'ACTIVE')
      return role.haState === 'STANDBY' || role.haState === 'OBSERVER' ? 'tails' : undefined;
    const epoch = recoveries.find((recovery) => recovery.role === role.id)?.epoch ?? role.epoch;
    return epoch === undefined ? 'writes' : `writes, epoch ${epoch}`;
  };
  const lossOf = ({ id }: RoleStatus): NameNodeFacts['quorumLost'] => facts.journal.nameNodes.get(id)?.quorumLost;
  const lossText = (role: RoleStatus): string | undefined => {
    const loss = lossOf(role);
    return loss && `${whenText(nowMs, loss.wallMs)}\n${loss.reason}`;
  };
  const nameNodes = rolesOfKind(status, 'namenode', journal.nameservice);
  const normal = nameNodes.flatMap(({ id }) => (input.normalLags?.includes(id) ? id : []));
  const rows = table<RoleStatus>(
    width,
    [
      { title: 'NAMENODE', value: ({ id }) => localId(id) },
      { title: 'STATE', value: (role) => stateOf(status, role) },
      { title: 'JOURNAL', value: taskOf, optional: 1 },
      { title: 'TXID', value: ({ txid }) => txid, align: 'right' },
      {
        title: 'LAG',
        // The writer is never behind; its txid is only sampled at another moment.
        value: ({ id, txid, haState }) =>
          haState === 'ACTIVE' ? undefined : lagOf(journal, bigintOf(txid), normal.includes(id)),
        align: 'right',
      },
      { title: 'LAST CHECKPOINT', value: (role) => checkpointText(role, agoText) },
    ],
    nameNodes,
    (role) => ({
      id: role.id,
      role: role.id,
      details: () =>
        detailPage(
          width,
          `${role.id}: NameNode on ${role.host}`,
          [
            ['State', stateOf(status, role).text, role.detail],
            ['Journal', taskOf(role)],
            ['Txid', role.txid, 'the last edit that it wrote or applied'],
            ['Last checkpoint', checkpointText(role, whenText), 'its newest fsimage'],
            ['Lost the quorum', lossText(role)],
          ],
          'A standby reads new edits every dfs.ha.tail-edits.period. Unless dfs.ha.tail-edits.in-progress is true, ' +
            'it reads only finalized segments, so it lags until the next roll (dfs.ha.log-roll.period). It applies ' +
            'the rest when it becomes active.',
        ),
    }),
  );
  const losses = nameNodes.flatMap((role) => {
    const loss = lossOf(role);
    if (loss === undefined) return [];
    const reason = loss.reason.replace(/(\. |\n).*/s, '');
    return note(width, `✕ ${role.id} lost the quorum ${agoText(nowMs, loss.wallMs)}: ${reason}`, 'bad');
  });
  return [...rows, ...(normal.length > 0 ? note(width, normalLagText(normal.map(localId))) : []), ...losses];
}
