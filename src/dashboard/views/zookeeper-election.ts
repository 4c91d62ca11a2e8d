/** The ZooKeeper view's leader election: each server's votes, round by round, and why the winner won. */
import { durationText } from '../../base/duration.js';
import { zxidText } from '../../base/zxid.js';
import type { RoleStatus } from '../../cluster/status.js';
import type { Ballot, Election, Vote } from '../protocol/election-facts.js';
import { ageText, agoText, clockText, zxidParts } from '../protocol/format.js';
import { detailPage, heading, note, table, type Field } from '../protocol/layout.js';
import type { ViewInput } from '../protocol/view-input.js';
import { span, type Line, type Span } from '../text.js';
import type { ViewRow } from './view.js';

type Namer = (sid: number) => string;

const RULE =
  'Each server first votes for itself, and changes its vote when it receives a better one. Votes are compared by ' +
  'epoch, then by last zxid, then by server id. A server is elected when a quorum votes for it in the same round.';

/** One section per election, the newest first. */
export function electionRows(input: ViewInput, servers: readonly RoleStatus[]): readonly (readonly ViewRow[])[] {
  const { facts, width, inspection } = input;
  if (servers.every(({ mode }) => mode === 'standalone')) return [];
  if (facts.elections.length === 0) {
    const text = inspection === undefined ? 'none so far in this recording' : 'none in the event log';
    return [[heading(width, 'Leader election', span(text, 'dim'))]];
  }
  const nameOf: Namer = (sid) => servers.find((server) => server.sid === sid)?.id ?? `server ${sid}`;
  const joins = facts.elections.flatMap(({ outcome }) => (outcome?.kind === 'joined' ? [outcome] : []));
  const contests = facts.elections.filter(({ outcome }) => outcome?.kind !== 'joined');
  const shown = contests.map((election) => ballotRows(input, election, nameOf)).toReversed();
  const joined = joins.flatMap(({ role, epoch, wallMs }) =>
    note(width, `${role} joined the leader of epoch ${epoch} without an election, ${agoText(input.nowMs, wallMs)}.`),
  );
  return [[...(shown[0] ?? [heading(width, 'Leader election')]), ...joined], ...shown.slice(1)];
}

function ballotRows(input: ViewInput, election: Election, nameOf: Namer): readonly ViewRow[] {
  const { width, nowMs } = input;
  const { startedMs, outcome } = election;
  const ballots = election.ballots.toSorted(
    (a, b) => Number(a.round - b.round) || a.role.localeCompare(b.role, 'en', { numeric: true }),
  );
  const title =
    outcome === undefined
      ? heading(width, 'Leader election', span(`in progress for ${ageText(nowMs, startedMs)}`, 'wait'))
      : heading(
          width,
          'Last leader election',
          span(`${outcome.role} leads epoch ${outcome.epoch}`, 'mark'),
          span(`took ${durationText(outcome.wallMs - startedMs)}`, 'dim'),
          span(agoText(nowMs, outcome.wallMs), 'dim'),
        );
  const voteText = (vote: Vote): string => {
    const history = `epoch ${vote.epoch}, zxid ${zxidParts(vote.zxid)}`;
    if (width < 110) return nameOf(vote.leader);
    return `${nameOf(vote.leader)} (${history}${width < 160 ? '' : `, at +${durationText(vote.wallMs - startedMs)}`})`;
  };
  // A server that joins a later round may adopt another's vote at once, so its own is in an earlier ballot.
  const ownZxid = (ballot: Ballot): string | undefined => {
    const own = election.ballots
      .slice(0, election.ballots.indexOf(ballot) + 1)
      .flatMap(({ role, votes }) => (role === ballot.role ? votes : []))
      .findLast(({ leader }) => nameOf(leader) === ballot.role);
    return own && zxidParts(own.zxid);
  };
  const rows = table<Ballot>(
    width,
    [
      { title: 'ROUND', value: ({ round }) => round, align: 'right' },
      { title: 'SERVER', value: ({ role }) => role },
      { title: 'ITS ZXID', value: ownZxid, optional: 1 },
      { title: 'RESULT', value: (ballot) => resultOf(ballot, nameOf) },
      { title: 'VOTES', value: ({ votes }) => votes.map(voteText).join(' → ') || undefined, minWidth: 20 },
    ],
    ballots,
    (ballot) => ({
      id: `ballot ${startedMs} ${election.ballots.indexOf(ballot)}`,
      role: ballot.role,
      details: () => ballotDetails(width, ballot, nameOf),
    }),
  );
  const votes = ballots.flatMap((ballot) => ballot.votes);
  const remark =
    votes.length === 0 ? 'The votes were not recorded.' : outcome && reasonOf(ballots, outcome.role, nameOf);
  return [title, ...rows, ...(remark === undefined ? [] : note(width, remark))];
}

function resultOf({ role, elected, over }: Ballot, nameOf: Namer): Span {
  if (elected === undefined) return over ? span('round given up', 'dim') : span('… looking', 'wait');
  return nameOf(elected) === role ? span('◆ leads', 'mark') : span(`✓ follows ${nameOf(elected)}`);
}

/** Compares the winner with the best other candidate of the election. */
function reasonOf(ballots: readonly Ballot[], winner: string, nameOf: Namer): string | undefined {
  const deciding = ballots.findLast(({ role, elected }) => role === winner && elected !== undefined);
  const won = deciding?.votes.at(-1);
  const [rival] = ballots
    .flatMap(({ votes }) => votes.filter(({ leader }) => nameOf(leader) !== winner))
    .sort((a, b) => compare(b, a));
  if (won === undefined || rival === undefined) return undefined;
  const other = nameOf(rival.leader);
  if (compare(rival, won) > 0) return `${winner} won because ${other}, the better candidate, was not heard in time.`;
  if (won.epoch !== rival.epoch)
    return `${winner} won with a later epoch than ${other} (${won.epoch} > ${rival.epoch}).`;
  if (won.zxid !== rival.zxid)
    return `${winner} won with a later zxid than ${other} (${zxidParts(won.zxid)} > ${zxidParts(rival.zxid)}).`;
  return `${winner} won on its higher server id: ${other} had the same zxid.`;
}

const compare = (a: Vote, b: Vote): number => Number(a.epoch - b.epoch || a.zxid - b.zxid) || a.leader - b.leader;

function ballotDetails(width: number, ballot: Ballot, nameOf: Namer): readonly Line[] {
  const votes = ballot.votes.map(
    ({ leader, epoch, zxid, wallMs }): Field => [
      clockText(wallMs),
      `voted for ${nameOf(leader)}`,
      `epoch ${epoch}, zxid ${zxidText(zxid)}, server id ${leader}`,
    ],
  );
  const title = `${ballot.role} in round ${ballot.round} of the leader election`;
  return detailPage(width, title, [...votes, ['Result', resultOf(ballot, nameOf).text]], RULE);
}
