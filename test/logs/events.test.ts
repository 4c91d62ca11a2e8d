/** Events from the logs of Apache's daemons, tested against what an independent monitor saw at the time. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { accountOfRun, eventEvidence } from '../../src/account/run.js';
import { describeEvent } from '../../src/base/event-text.js';
import { isProgressEvent } from '../../src/base/events.js';
import { EVENT_NAMES } from '../../src/drill/file/event-fields.js';
import { whyUnobservable } from '../../src/logs/events/coverage.js';
import { eventsOf, logOf, map, roleOf, textOf, truthOf } from './recorded.js';

const typesOf = (events) => events.map(({ type }) => type);
const line = (logger, message, level = 'INFO') =>
  `2026-01-31 12:00:00,000 ${level} org.apache.hadoop.${logger}: ${message}`;
const translate = (id, ...lines) => logOf(id).add(lines.join('\n').split('\n'), true);

describe('a recorded failover', () => {
  const FAILOVERS = ['namenode-died', 'zkfc-lost', 'jvm-pause', 'host-lost', 'zk-session-lost', 'manual-failover'];

  test.each(FAILOVERS)('%s has the times that the monitor measured', (name) => {
    const { incident, observations } = truthOf(name);
    const faultMs = Date.parse(incident.faultAt);
    const events = eventsOf(name).filter(({ wallMs }) => wallMs >= faultMs);
    const start = { startedAtMs: faultMs, before: { active: incident.from, lockHolder: undefined } };
    const [failover, ...others] = accountOfRun(map, start, events.map(eventEvidence)).finished;
    expect(others).toEqual([]);
    expect([failover.from, failover.to]).toEqual([incident.from, incident.to]);
    const seen = (what) => faultMs + observations.findLast((each) => each.what === what).afterMs;
    const ended = (phase) => failover.phases.find((each) => each.phase === phase).endedMs;
    expect(Math.abs(ended('elect') - seen('lock-created'))).toBeLessThan(300);
    expect(Math.abs(ended('fence') - seen('breadcrumb-written'))).toBeLessThan(300);
    expect(Math.abs(failover.promotedMs - faultMs - incident.totalMs)).toBeLessThan(500);
  });

  test('names the timers that expired, the fencing methods and the rejected writer', () => {
    const events = eventsOf('jvm-pause');
    const expiries = events.flatMap((event, index) =>
      event.type === 'TimerEnded' && event.expired
        ? events.slice(0, index).findLast(({ type, role }) => type === 'TimerStarted' && role === event.role).key
        : [],
    );
    expect(expiries).toEqual([
      'ha.health-monitor.rpc-timeout.ms',
      'dfs.ha.zkfc.nn.http.timeout.ms',
      'ha.failover-controller.graceful-fence.rpc-timeout.ms',
    ]);
    expect(events.filter(({ type }) => type === 'FencingAttempted')).toMatchObject([
      { role: 'zkfc1', target: 'nn2', method: 'transitionToStandby', succeeded: false },
      { role: 'zkfc1', target: 'nn2', method: 'org.apache.hadoop.ha.ShellCommandFencer(/bin/true)', succeeded: true },
    ]);
    expect(events.find(({ type }) => type === 'WriterRefused')).toMatchObject({ epoch: 2n, promised: 3n });
    const old = events.filter(({ role }) => role === 'nn2');
    expect(old).toMatchObject([{ type: 'QuorumLost' }, { type: 'RoleStopped', code: 1 }]);
  });
});

test('a start reports each role once, the election, the journal and the first checkpoint', () => {
  const events = eventsOf('healthy-start');
  const rolesOf = (type) => events.flatMap((event) => (event.type === type ? event.role : [])).sort();
  expect(rolesOf('RoleStarted')).toEqual(['jn1', 'jn2', 'jn3', 'nn1', 'nn2', 'zk1', 'zk2', 'zk3', 'zkfc1', 'zkfc2']);
  expect(rolesOf('JournalFormatted')).toEqual(['jn1', 'jn2', 'jn3']);
  expect(rolesOf('BecameStandby')).toEqual(['nn1', 'nn2']);
  expect(rolesOf('BecameActive')).toEqual(['nn1']);
  expect(rolesOf('CheckpointSaved')).toEqual(['nn1', 'nn2']);
  expect(rolesOf('FollowingEstablished')).toEqual(['zk1', 'zk2']);
  const first = (type) => events.find((event) => event.type === type);
  expect(first('LeaderEstablished')).toMatchObject({ role: 'zk3', epoch: 1n, supporters: [1, 3] });
  expect(first('LockCreated')).toMatchObject({ role: 'zkfc1', session: 0x10000117ad10000n });
  expect(first('SegmentFinalized')).toMatchObject({ journal: 'hdfs-cluster', epoch: 1n, firstTxid: 1n, lastTxid: 5n });
  expect(events.map((event) => describeEvent(event).text).filter((text) => / -1\b/.test(text))).toEqual([]);
});

test.each(['zk3', 'jn1', 'nn1', 'zkfc1'])('%s: the events do not depend on how the log is divided', (id) => {
  const lines = textOf('healthy-start', id).split('\n');
  const log = logOf(id);
  const pieces = lines.flatMap((each, index) => log.add([each], index === lines.length - 1));
  expect(pieces.length).toBeGreaterThan(3);
  expect(pieces).toEqual(logOf(id).add(lines, true));
});

describe('other releases and roles', () => {
  const captured = (id, name) => translate(id, readFileSync(new URL(`fixtures/${name}.log`, import.meta.url), 'utf8'));
  const steps = (events) => typesOf(events.filter((event) => !isProgressEvent(event))).join(' ');

  test('a DataNode acknowledges the first active and its successor', () => {
    expect(captured('dn1', 'datanode-3.3.6').filter(({ type }) => type === 'ActiveAcknowledged')).toMatchObject([
      { nameNode: 'm1:9000', txid: -1n },
      { nameNode: 'm2:9000', txid: 128n },
    ]);
  });

  test('a ZKFC of Hadoop 3.4.3 fences a frozen NameNode', () => {
    expect(steps(captured('zkfc2', 'zkfc-3.4.3'))).toContain(
      'ElectionJoined StandbyRequested LockCreated FencingStarted ActiveFenced BreadcrumbWritten ActivationRequested',
    );
  });

  test('a NameNode of Hadoop 3.5.0 loses the journal, is restarted and becomes active again', () => {
    const life =
      'RoleStarted HaStateChanged BecameStandby WriterEpochEstablished SegmentsRecovered EditsCaughtUp ' +
      'HaStateChanged BecameActive';
    // The capture was trimmed without the last message of a promotion, which this release also logs.
    const started = line(
      'CacheReplicationMonitor',
      'Starting CacheReplicationMonitor with interval 30000 milliseconds',
    );
    const text = readFileSync(new URL('fixtures/namenode-3.5.0.log', import.meta.url), 'utf8');
    expect(steps(translate('nn1', text.replaceAll(/^storage types=.*/gm, `$&\n${started}`)))).toBe(
      `${life} QuorumLost RoleStopped ${life} RoleStopped`,
    );
  });

  test('a server of ZooKeeper 3.9.7 follows, loses its leader and leads', () => {
    const events = captured('zk2', 'zookeeper-3.9.7');
    expect(steps(events)).toContain(
      'FollowingEstablished FollowingEnded LookingStarted LeaderElected LeaderEstablished',
    );
    expect(events.at(-1)).toMatchObject({ epoch: 2n, supporters: [1, 2] });
  });

  test('a server of ZooKeeper 3.5.10 follows, loses its leader, leads and loses its followers', () => {
    const events = captured('zk2', 'zookeeper-3.5.10');
    expect(steps(events)).toContain(
      'FollowingEstablished FollowingEnded LookingStarted LeaderElected LeaderEstablished LeadershipEnded',
    );
    const first = (wanted) => events.find(({ type }) => type === wanted);
    expect(first('FollowingEnded')).toMatchObject({ leader: 3, reason: expect.stringContaining('Exception') });
    expect(first('LeadershipEnded').reason).toContain('Not sufficient followers synced');
    expect(events.findLast(({ type }) => type === 'LeaderElected')).toMatchObject({ leader: 2, round: 2n });
  });
});

test('a NameNode without the cache monitor becomes active too', () => {
  const disabled = line('CacheManager', 'Not starting CacheReplicationMonitor as name-node caching is disabled.');
  expect(typesOf(translate('nn1', disabled))).toEqual(['HaStateChanged', 'BecameActive']);
});

test('a DataNode that was asked to shut down exits with 0, and one that failed keeps its status', () => {
  const shutDown = line('DataNode', 'SHUTDOWN_MSG: Shutting down DataNode at m1/127.0.0.1');
  const failed = line('util.ExitUtil', 'Exiting with status 1: Too many failed volumes');
  expect(translate('dn1', shutDown)).toMatchObject([{ type: 'RoleStopped', code: 0 }]);
  expect(translate('dn1', failed, shutDown)).toMatchObject([{ type: 'RoleStopped', code: 1 }]);
});

test('a restarted process knows nothing of its predecessor', () => {
  const text = textOf('healthy-start', 'nn1');
  const changes = translate('nn1', text, text).filter(({ type }) => type === 'HaStateChanged');
  expect(changes.map(({ from }) => from)).toEqual(['INITIALIZING', 'STANDBY', 'INITIALIZING', 'STANDBY']);
});

test('a ZKFC that cannot start has its exit code', () => {
  const ends = eventsOf('zk-not-formatted').filter(({ type, role }) => type === 'RoleStopped' && role === 'zkfc1');
  expect(ends.at(-1)).toMatchObject({ code: 3, reason: expect.stringContaining('formatZK') });
});

test('an expiry is reported once, also if only the ZooKeeper client logs it', () => {
  const rejected = line('ClientCnxn', 'Unable to reconnect to ZooKeeper service, session 0x1 has expired', 'WARN');
  const noticed = line('ha.ActiveStandbyElector', 'Session expired. Entering neutral mode and rejoining...');
  for (const lines of [[rejected], [rejected, noticed]])
    expect(translate('zkfc1', ...lines)).toMatchObject([{ type: 'ZooKeeperSessionChanged', to: 'expired' }]);
});

test('every event that a drill can name is translated, reported by the lab or listed as unobservable', () => {
  const folder = new URL('../../src/logs/events/', import.meta.url);
  const source = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), 'utf8'));
  const byLab = /^(Role(Killed|Paused|Resumed|Launched|Gone)|StorageCorrupted|OutsideCommand|FaultsApplied)$/;
  const isTranslated = (type) => source.some((text) => text.includes(`type: '${type}'`));
  const rest = EVENT_NAMES.filter((type) => !byLab.test(type) && !isTranslated(type));
  expect(rest).toContain('ReplyLost');
  expect(rest.filter((type) => whyUnobservable(type, [], map.hosts[0].roles) === undefined)).toEqual([]);
});

test('the breadcrumb counts as deleted only if no failure follows', () => {
  const deleting = line('ha.ActiveStandbyElector', 'Deleting bread-crumb of active node...');
  const failed = line('ha.ActiveStandbyElector', 'Unable to delete our own bread-crumb of being active', 'WARN');
  const closed = line('zookeeper.ZooKeeper', 'Session: 0x1 closed');
  expect(typesOf(translate('zkfc1', deleting, closed))).toEqual(['BreadcrumbDeleted']);
  expect(translate('zkfc1', deleting, failed, closed)).toEqual([]);
});

test("text that a client, a script or halab's own role has logged is no event", () => {
  const text = 'Starting services required for standby state';
  expect(typesOf(translate('nn1', line('FSNamesystem', text)))).toContain('BecameStandby');
  expect(
    translate(
      'nn1',
      line('FSNamesystem', `recoverLease: src=/${text}`),
      line('FSNamesystem.audit', `cmd=mkdirs src=/${text}`),
      line('ipc.Server', 'IPC Server handler 1: File does not exist: /Exiting with status 1'),
      `2026-01-31 12:00:00,000 INFO nn1: ${text}`,
    ),
  ).toEqual([]);
  expect(translate('zkfc1', line('ha.ShellCommandFencer', 'Fencing successful by method x'))).toEqual([]);
});

test('an event is unobservable only on the roles of Apache that would report it', () => {
  expect(whyUnobservable('ReplyLost', [], [roleOf('nn1')])).toBe("Apache's NameNode does not log ReplyLost");
  expect(whyUnobservable('ReplyLost', [], [roleOf('zk1')])).toBeUndefined();
  expect(whyUnobservable('BecameStandby', [], [roleOf('nn1')])).toBeUndefined();
  expect(whyUnobservable('BecameStandby', ['txid'], [roleOf('nn1')])).toContain('the txid of BecameStandby');
});
