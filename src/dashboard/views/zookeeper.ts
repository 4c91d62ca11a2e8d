/** The ZooKeeper view: each server's epochs and history, the last leader election, and the open sessions. */
import { durationText } from '../../base/duration.js';
import { counterOf, epochOf, zxidText } from '../../base/zxid.js';
import type { RoleStatus } from '../../cluster/status.js';
import { isUnknown } from '../history/reach.js';
import { agoText, bigintOf, whenText, zxidParts } from '../protocol/format.js';
import { LOCK, baseName } from '../protocol/ha-znodes.js';
import { detailPage, heading, note, notPolled, sections, table } from '../protocol/layout.js';
import { rolesOfKind, stateOf } from '../protocol/roles.js';
import { sessionsOf, timeLeft, type Session } from '../protocol/sessions.js';
import type { ViewInput } from '../protocol/view-input.js';
import type { Sync } from '../protocol/zookeeper-facts.js';
import { span, type Line } from '../text.js';
import type { ViewRow } from './view.js';
import { electionRows } from './zookeeper-election.js';

export function zookeeperView(input: ViewInput): readonly ViewRow[] {
  const servers = rolesOfKind(input.status, 'zookeeper');
  if (servers.length === 0)
    return note(input.width, 'This cluster has no ZooKeeper servers. It fails over only by hand (hdfs haadmin).');
  if (input.isPolled) return sections(serverRows(input, servers), notPolled(input.width, 'Votes and sessions'));
  return sections(serverRows(input, servers), ...electionRows(input, servers), sessionRows(input));
}

interface Server {
  readonly role: RoleStatus;
  readonly accepted: bigint | undefined;
  readonly current: bigint | undefined;
  readonly zxid: bigint | undefined;
  readonly sync: Sync | undefined;
}

function serverOf({ facts, inspection }: ViewInput, role: RoleStatus): Server {
  const known = facts.zookeeper.servers.get(role.id);
  const stored = inspection?.epochs?.get(role.id);
  const epoch = bigintOf(role.currentEpoch ?? role.epoch);
  return {
    role,
    accepted: stored === undefined ? (known?.acceptedEpoch ?? epoch) : stored.accepted,
    current: stored === undefined ? (known?.currentEpoch ?? epoch) : stored.current,
    zxid: bigintOf(role.zxid),
    sync: role.mode === 'leader' || role.sid === undefined ? undefined : facts.zookeeper.syncs.get(role.sid),
  };
}

function serverRows(input: ViewInput, roles: readonly RoleStatus[]): readonly ViewRow[] {
  const { status, width, nowMs } = input;
  const reachable = roles.filter(({ state, answers }) => state === 'running' && answers);
  const serving = reachable.filter(({ mode }) => mode !== undefined && mode !== 'looking');
  const leader = serving.find(({ mode }) => mode === 'leader' || mode === 'standalone');
  const zxid = (format: (value: bigint) => string) => (server: Server) =>
    server.zxid === undefined ? undefined : format(server.zxid);
  const unknown = roles.filter((role) => isUnknown(role) || (role.answers && role.mode === undefined)).length;
  const noLeader = unknown > 0 ? span('leader unknown', 'dim') : span('no leader', 'bad');
  return [
    heading(
      width,
      'Servers',
      leader === undefined ? noLeader : span(`leader ${leader.id}`, 'mark'),
      unknown > 0
        ? span(`${unknown} of ${roles.length} in an unknown state`, 'dim')
        : span(`${serving.length} of ${roles.length} serving`, serving.length === roles.length ? 'dim' : 'wait'),
    ),
    ...table<Server>(
      width,
      [
        { title: 'SERVER', value: ({ role }) => role.id },
        { title: 'ID', value: ({ role }) => role.sid, align: 'right', optional: 5 },
        { title: 'HOST', value: ({ role }) => role.host, optional: 3 },
        { title: 'STATE', value: ({ role }) => stateOf(status, role) },
        { title: width < 100 ? 'ACCEPTED' : 'ACCEPTED EPOCH', value: ({ accepted }) => accepted, align: 'right' },
        { title: width < 100 ? 'CURRENT' : 'CURRENT EPOCH', value: ({ current }) => current, align: 'right' },
        { title: 'LAST ZXID', value: zxid(zxidText), optional: 1 },
        { title: 'EPOCH:COUNTER', value: zxid(zxidParts) },
        { title: 'SYNC', value: ({ sync }) => sync?.mode },
        {
          title: 'SYNCHRONIZED',
          value: ({ sync }) => sync && `by ${sync.leader} to ${zxidParts(sync.zxid)}, ${agoText(nowMs, sync.wallMs)}`,
          optional: 4,
        },
        { title: 'CLIENTS', value: ({ role }) => role.connections, align: 'right', optional: 6 },
        { title: 'ADDRESS', value: ({ role }) => (role.address ? `${role.address}:${role.port}` : '-'), optional: 7 },
      ],
      roles.map((role) => serverOf(input, role)),
      (server) => ({ id: server.role.id, role: server.role.id, details: () => serverDetails(input, server) }),
    ),
  ];
}

const SYNC_MODES: Readonly<Record<Sync['mode'], string>> = {
  DIFF: 'DIFF: the leader sent only the transactions that this server was missing.',
  TRUNC: 'TRUNC: this server had transactions that were never committed, and the leader made it discard them.',
  SNAP: "SNAP: this server's history was empty or too far behind, so the leader sent a whole snapshot.",
};

function serverDetails(input: ViewInput, { role, accepted, current, zxid, sync }: Server): readonly Line[] {
  const { status, facts, width, nowMs } = input;
  const lastEnd = facts.zookeeper.servers.get(role.id)?.lastEnd;
  const parts = zxid === undefined ? '' : `epoch ${epochOf(zxid)}, counter ${counterOf(zxid)}`;
  return detailPage(
    width,
    `${role.id}: ZooKeeper server on ${role.host}`,
    [
      ['State', stateOf(status, role).text, role.detail],
      ['Server id', role.sid, 'breaks ties in an election'],
      ['Accepted epoch', accepted, 'it follows no leader of an earlier epoch'],
      ['Current epoch', current, 'of the last leader that it synchronized with'],
      ['Last zxid', zxid === undefined ? undefined : zxidText(zxid), parts],
      [
        'Last sync',
        sync && `${sync.mode} by ${sync.leader} to ${zxidText(sync.zxid)}, ${whenText(nowMs, sync.wallMs)}`,
      ],
      ['Last left a quorum', lastEnd && `${whenText(nowMs, lastEnd.wallMs)}: ${lastEnd.reason}`],
      ['Connections', role.connections],
    ],
    ...(sync === undefined ? [] : [SYNC_MODES[sync.mode]]),
    'A new leader first makes a quorum accept a higher epoch, and then synchronizes each follower with its own ' +
      'history. It serves clients once a quorum is synchronized.',
  );
}

const nameOf = ({ owner, isOwn }: Session): string => owner ?? (isOwn ? 'this view' : 'client');

function ephemeralText(path: string, width: number): string {
  if (width >= 160) return path;
  return width < 140 && baseName(path) === LOCK ? '◆ lock' : baseName(path);
}

function sessionRows(input: ViewInput): readonly ViewRow[] {
  const { facts, inspection, width, nowMs } = input;
  const sessions = sessionsOf(input);
  const problem = inspection?.sessions !== undefined && 'problem' in inspection.sessions && inspection.sessions.problem;
  const rows = table<Session>(
    width,
    [
      { title: 'SESSION', value: ({ id }) => zxidText(id) },
      { title: 'OWNER', value: (session) => span(nameOf(session), session.owner === undefined ? 'dim' : 'plain') },
      { title: 'SERVER', value: ({ server }) => server, optional: 2 },
      { title: 'CLIENT', value: ({ client }) => client, optional: 3 },
      { title: 'TIMEOUT', value: ({ timeoutMs }) => timeoutMs && durationText(timeoutMs), align: 'right' },
      ...(inspection === undefined
        ? []
        : [{ title: 'TIME LEFT', value: (session: Session) => timeLeft(session, width < 100 ? 8 : 20) }]),
      {
        title: 'EPHEMERAL',
        value: ({ ephemerals }) => span(ephemerals.map((path) => ephemeralText(path, width)).join(', '), 'mark'),
        minWidth: 9,
        optional: 1,
      },
    ],
    sessions,
    (session) => ({
      id: `session ${session.id}`,
      ...(session.owner === undefined ? {} : { role: session.owner }),
      details: () => sessionDetails(input, session),
    }),
  );
  const expired = facts.zookeeper.expired.filter(({ owner }) => owner !== undefined).toReversed();
  return [
    heading(width, 'Sessions', span(`${sessions.length} ${inspection === undefined ? 'recorded' : 'open'}`, 'dim')),
    ...(sessions.length === 0 ? [] : rows),
    ...expired.flatMap(({ id, owner, expiredMs }) =>
      note(width, `✕ ${zxidText(id)} of ${owner} expired ${agoText(nowMs, expiredMs)}`, 'wait'),
    ),
    ...(problem ? note(width, `Time left is unknown: ${problem}.`, 'wait') : []),
    ...(inspection === undefined ? note(width, 'The time left of a session is not recorded.') : []),
  ];
}

function sessionDetails({ width, nowMs }: ViewInput, session: Session): readonly Line[] {
  const { id, server, client, timeoutMs, leftMs, openedMs, ephemerals } = session;
  return detailPage(
    width,
    `Session ${zxidText(id)}`,
    [
      ['Owner', nameOf(session), session.owner === undefined && !session.isOwn ? "halab's status probe is one" : ''],
      ['Client', client],
      ['Server', server],
      ['Opened', openedMs && whenText(nowMs, openedMs)],
      ['Timeout', timeoutMs && durationText(timeoutMs), session.owner ? 'ha.zookeeper.session-timeout.ms' : ''],
      ['Time left', leftMs && durationText(Math.max(0, leftMs)), 'rounded up to the next tickTime'],
      ['Ephemeral znodes', ephemerals.join('\n') || 'none'],
    ],
    'Every request or ping renews a session. If the leader hears nothing for the whole timeout, it expires the ' +
      "session and deletes its ephemeral znodes. That is how a lost ZKFC's lock is released.",
  );
}
