/** A live lab and `explain` read the same logs with the same translator. */
import { describe, expect, test } from 'vitest';
import { accountOfRun, eventEvidence } from '../../../src/account/run.js';
import { explain } from '../../../src/api/explain.js';
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { replayOf } from '../../../src/explain/replay.js';
import { eventsOf, logOf, map, textOf } from '../../logs/recorded.js';
import { analyze, filesOf, recordings } from './recorded.js';

const replayed = (analysis) =>
  replayOf(analysis, analysis.incidents[0]).entries.flatMap(({ kind, event, role, wallMs }) =>
    kind === 'event' && role !== 'lab' ? { ...event, role, wallMs } : [],
  );
const paste = (...lines) =>
  analyze([
    { name: 'stdin', text: lines.map((line, second) => `2026-01-31 12:00:0${second},000 INFO ${line}`).join('\n') },
  ]);
const without = (files, expression) => files.map(({ name, text }) => ({ name, text: text.replace(expression, '') }));

const takeovers = recordings.filter(({ truth }) => truth?.to);

test.each(takeovers)(
  '$name: the promotion ends at one line, close to when a monitor saw it',
  async ({ name, files, truth }) => {
    const [{ endMs }] = (await analyze(files)).incidents;
    expect(eventsOf(name).findLast(({ type }) => type === 'BecameActive').wallMs).toBe(endMs);
    expect(Math.abs(endMs - Date.parse(truth.faultAt) - truth.totalMs)).toBeLessThan(250);
  },
);

// The recordings of Hadoop 2 have ZooKeeper 3.4, whose record of a session's end a lab does not read.
describe.each(takeovers.filter(({ name }) => !name.endsWith('hadoop2')))('$name', async ({ name, files }) => {
  const analysis = await analyze(files);
  const [{ startMs, endMs, from, phases }] = analysis.incidents;
  // Most recordings begin in the middle of their processes, which a lab's own logs never do.
  const live = mappedRoles(map)
    .flatMap(({ id }) =>
      logOf(id, {}, !textOf(name, id).includes('STARTUP_MSG')).add(textOf(name, id).split('\n'), true),
    )
    .sort((a, b) => a.wallMs - b.wallMs);
  const during = ({ wallMs }) => wallMs >= startMs && wallMs <= endMs;

  test('both have the same events', () => {
    const KEY_STEPS =
      /^(ElectionLeft|LockCreated|Fencing|ActiveFenced|Activation|Promotion|Segments|Edits|BecameActive)/;
    const textOfEvent = ({ type, step = type, role, wallMs, target, method, epoch, edits, txid }) =>
      [step, role, wallMs, target, method, epoch, edits && txid].join(' ');
    const [ours, theirs] = [replayed(analysis), live].map((events) => events.filter(during).map(textOfEvent));
    // An incident's timeline omits repetitions and routine messages.
    expect(ours.filter((text) => !theirs.includes(text))).toEqual([]);
    expect(theirs.filter((text) => KEY_STEPS.test(text) && !ours.includes(text))).toEqual([]);
    expect(ours.filter((text) => KEY_STEPS.test(text)).length).toBeGreaterThanOrEqual(5);
  });

  test('both have the same phases', () => {
    // A lab knows the lock's session from a probe. It is the last one that ended before the lock was taken again.
    const won = live.find((event) => during(event) && (event.step ?? event.type) === 'LockCreated');
    const { session } = live.findLast(
      ({ type, wallMs }) => /^(SessionClosed|EphemeralsDeleted)$/.test(type) && wallMs <= won.wallMs,
    );
    const lockHolder = { id: from, session: BigInt.asUintN(64, session).toString(16) };
    const start = { startedAtMs: startMs, before: { active: from, lockHolder } };
    const [failover] = accountOfRun(map, start, live.filter(during).map(eventEvidence)).finished;
    expect(phases.map(({ phase, evidence }) => [phase, evidence[0].atMs])).toEqual(
      failover.phases.map(({ phase, endedMs }) => [phase, endedMs]),
    );
  });
});

test("without the NameNode's last step, the ZKFC's record ends a promotion, or else the start of writing", async () => {
  const endOf = async (files) => (await analyze(files)).incidents[0].phases.at(-1).evidence[0].message;
  const [own, cut] = [filesOf('jvm-pause', /namenode/), /^.*Starting CacheReplicationMonitor.*\n/gm];
  expect(await endOf(own)).toBe('services-started');
  expect(await endOf(filesOf('jvm-pause', /zkfc/))).toBe('activated');
  expect(await endOf(without(filesOf('jvm-pause'), cut))).toBe('activated');
  expect(await endOf(without(own, cut))).toBe('writing');
});

test('a NameNode that aborts after starting its services never became active', async () => {
  const steps = replayed(await analyze(filesOf('promotion-failed'))).map(({ type, step }) => step ?? type);
  expect(steps).toContain('EditsCaughtUp');
  expect(steps).not.toContain('BecameActive');
});

test('no earlier state is invented for an excerpt', async () => {
  const events = replayed(
    await paste(
      'ha.HealthMonitor: Entering state SERVICE_UNHEALTHY',
      'ha.HealthMonitor: Entering state SERVICE_NOT_RESPONDING',
      'ha.ZKFailoverController: Quitting master election for NameNode at oak/10.0.0.1:8020',
    ),
  );
  expect(events.filter((event) => 'from' in event)).toEqual([]);
  expect(events.map(({ text, type }) => text ?? type)).toEqual([
    'health state is SERVICE_UNHEALTHY',
    'health state is SERVICE_NOT_RESPONDING',
    'ElectionLeft',
  ]);
});

test('the fencing method is the one that the result names, also if its start is missing', async () => {
  const method = 'org.apache.hadoop.ha.ShellCommandFencer(/opt/fence.sh)';
  const analysis = await paste(
    'ha.ZKFailoverController: Should fence: NameNode at oak/10.0.0.1:8020',
    `ha.NodeFencer: ====== Fencing successful by method ${method} ======`,
    'ha.ZKFailoverController: Successfully transitioned NameNode at elm/10.0.0.2:8020 to active state',
  );
  const [{ from, fencing }] = analysis.incidents;
  expect(replayed(analysis).filter(({ type }) => type === 'ActiveFenced')).toMatchObject([{ target: from, method }]);
  expect(fencing).toEqual([
    { method: 'shell', argument: '/opt/fence.sh', succeeded: true, count: 1, durationMs: null },
  ]);
});

test("the health monitor's connection retries are no waits of a takeover", async () => {
  const [{ phases }] = (await analyze(filesOf('journal-down'))).incidents;
  expect(phases.flatMap(({ phase, waits }) => waits.map(({ key }) => `${phase} ${key}`))).toEqual([
    'fence ipc.client.connect.retry.interval',
  ]);
});

test('the events of a redacted incident have no host or command', async () => {
  const files = filesOf('host-lost-fence-fallback').map(({ name, text }) => ({
    name,
    text: text.replaceAll('/bin/true', 'ipmitool -P hunter2'),
  }));
  const events = replayed(await explain(files, { redact: true }));
  expect(events.find(({ type }) => type === 'ActiveFenced').target).toMatch(/^nn\d$/);
  expect(events.flatMap(Object.values).join(' ')).not.toMatch(/hadoop\.test|hunter2|127\.\d+\./);
});
