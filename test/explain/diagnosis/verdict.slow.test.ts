/** Only input that was understood and is clean gets an all-clear. */
import { describe, expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { explanationHtml } from '../../../src/explain/output/html.js';
import { explanationMarkdown } from '../../../src/explain/output/markdown.js';
import { explanationText } from '../../../src/explain/output/text.js';
import { failovers } from './failovers.mjs';
import { filesOf, recordings } from './recorded.js';

const stamp = (seconds) => new Date(1.7e12 + seconds * 1000).toISOString().replace(/T(.*)\.(.*)Z/, ' $1,$2');
const at = (seconds, text) => `${stamp(seconds)} ${text}`;
const log = (name, ...lines) => ({ name, text: `${lines.flat().join('\n')}\n` });
const repeated = (count, line) => Array.from({ length: count }, (_, index) => line(index));

const roll = (seconds) => at(seconds, `INFO namenode.FSNamesystem: Roll Edit Log from 192.0.2.${seconds ** 2 % 250}`);
const ROLLS = repeated(40, (index) => roll(index - 40));
const active = (...lines) => log('hadoop-hdfs-namenode-oak.log', ROLLS, ...lines);
const standby = (seconds) => at(seconds, 'INFO namenode.FSNamesystem: Starting services required for standby state');
const peer = log('hadoop-hdfs-namenode-elm.log', standby(-40));
const started = (seconds) => at(seconds, 'INFO namenode.NameNode: STARTUP_MSG:\nSTARTUP_MSG: Starting NameNode');
const SHUTDOWN = 'INFO namenode.NameNode: SHUTDOWN_MSG:\nSHUTDOWN_MSG: Shutting down NameNode at oak/192.0.2.1';
const UNKNOWN = 'ERROR namenode.Widget: Widget 7 broke\na.b.OuterException: x\nCaused by: a.b.InnerException: the root';
const RETRY = 'INFO ipc.Client: Retrying connect to server: j/192.0.2.7:8485. Already tried 1 time(s)';
const DROPPED = 'WARN client.QuorumJournalManager: Remote journal 192.0.2.7:8485 failed to write txns 5-5.';
const PAUSE = 'INFO util.JvmPauseMonitor: Detected pause in JVM or host machine';
const FINALIZED = 'INFO namenode.FileJournalManager: Finalizing edits file /n/edits_inprogress_5 -> /n/edits_5-6';
const noise = (count, from = 0) =>
  repeated(count, (index) => at(from + index / 1000, `INFO hdfs.StateChange: ${'DIR* completeFile '.repeat(9)}`));

test.each([
  ['healthy', 'an active NameNode and its standby', [active(), peer]],
  [
    'healthy',
    "a client's own error",
    [active(at(1, 'WARN ipc.Server: Operation READ is not supported in state standby')), peer],
  ],
  ['healthy', 'a JournalNode that came back', [active(at(1, DROPPED), at(120, FINALIZED)), peer]],
  ['healthy', 'a short pause', [active(at(1, PAUSE)), peer]],
  ['problem', 'an unknown error', [active(at(1, UNKNOWN), roll(2))]],
  ['problem', 'an unknown warning with an exception', [active(at(1, UNKNOWN.replace('ERROR', 'WARN')), roll(2))]],
  ['problem', 'a flood of warnings', [active(repeated(20, (index) => at(index, 'WARN a.B: Unable to frob')))]],
  ['problem', 'a flood of retries', [active(repeated(20, (index) => at(index, RETRY)))]],
  ['problem', 'a JournalNode that stays down', [active(at(1, DROPPED), at(120, FINALIZED), at(121, DROPPED))]],
  ['problem', 'an error in another layout', [active(roll(1), '<oak> 12h00 | ERROR | it broke', roll(2))]],
  ['problem', 'an uncaught exception', [active('Exception in thread "main" java.lang.NullPointerException')]],
  ['problem', 'a start without a stop', [active(started(60), standby(61))]],
  [
    'problem',
    "a standby's exit",
    [log('namenode.log', standby(0), at(9, 'INFO util.ExitUtil: Exiting with status 1'))],
  ],
  ['problem', "a standby's shutdown without a signal", [log('namenode.log', standby(0), at(9, SHUTDOWN))]],
  [
    'problem',
    'two standbys',
    ['oak', 'elm'].map((host) => log(`hadoop-hdfs-namenode-${host}.log`, standby(0), at(300, `INFO a.B: ${host}`))),
  ],
  ['cannot-tell', 'prose', [log('notes.txt', 'It does not work.')]],
  ['cannot-tell', "another program's log", [log('app.log', at(0, 'INFO a.B: fine'))]],
  ['cannot-tell', 'an active NameNode alone', [active()]],
  ['cannot-tell', 'a standby alone', [log('namenode.log', standby(0))]],
  ['cannot-tell', 'an unfinished start', [active(), log('hadoop-hdfs-namenode-elm.log', started(0))]],
  ['cannot-tell', 'a file that was not understood', [active(), peer, log('zkfc.log', 'levl=3 msg=broken')]],
  ['cannot-tell', 'a file that was skipped', [active(), peer, { name: 'zkfc.log', text: '\u0001\u0002' }]],
  ['cannot-tell', 'lines without a level', [active(), peer, log('zkfc.log', at(0, 'E broken'))]],
  ['cannot-tell', 'a log that ends early', [active(), log('hadoop-hdfs-namenode-elm.log', standby(-9000))]],
  ['cannot-tell', 'a takeover that only JournalNodes logged', filesOf('namenode-died', /journalnode/)],
])('%s: %s', async (verdict, _, sources) => {
  const explanation = await explain(sources);
  expect(explanation.verdict).toBe(verdict);
  expect(explanation.doubts.length > 0).toBe(verdict === 'cannot-tell');
  for (const format of [explanationText, explanationMarkdown, explanationHtml])
    expect(/no incident/i.test(format(explanation))).toBe(verdict === 'healthy');
});

const LATER = '2026-12-28 04:36:55,000 [myid:] -';
test.each([
  [
    'The session of zkfc1 expired',
    {
      'hadoop-hdfs-zkfc-m1.log':
        '2026-12-28 04:36:20,000 INFO org.apache.zookeeper.ClientCnxn: Session establishment complete on server ' +
        'm1.hadoop.test/127.32.0.1:2181, session id = 0x1a, negotiated timeout = 10000',
      'zookeeper-m1.log': `${LATER} INFO  [a:o.a.z.s.B@1] - Expiring session 0x1a, timeout of 10000ms exceeded`,
    },
  ],
  [
    'lost contact with another ZooKeeper server',
    { 'zookeeper-m3.log': `${LATER} WARN  [a:o.a.z.s.q.QuorumPeer@1585] - PeerState set to LOOKING` },
  ],
])('an incident does not explain a failure 45 s later: %s', async (summary, lines) => {
  const files = filesOf('namenode-died');
  const longer = files.map(({ name, text }) => ({ name, text: `${text}${lines[name] ?? ''}\n` }));
  expect((await explain(files)).problems).toEqual([]);
  expect((await explain(longer)).problems).toMatchObject([{ summary: expect.stringContaining(summary) }]);
});

test('a move to another ZooKeeper server does not hide a clock offset', async () => {
  const elector = 'INFO ha.ActiveStandbyElector:';
  const controller = 'INFO ha.ZKFailoverController:';
  const { clocks } = await explain([
    log(
      'hadoop-hdfs-zkfc-oak.log',
      at(0, `${controller} Successfully transitioned NameNode at oak/192.0.2.1:8020 to active state`),
      at(50, `${elector} Session disconnected. Entering neutral mode...`),
      at(51, `${elector} Session connected.`),
      at(100, `${controller} Quitting master election for NameNode at oak/192.0.2.1:8020 and marking that fencing`),
    ),
    log(
      'hadoop-hdfs-zkfc-elm.log',
      at(0, `${controller} Successfully transitioned NameNode at elm/192.0.2.2:8020 to standby state`),
      at(80, `${elector} Checking for any old active which needs to be fenced...`),
    ),
  ]);
  expect(clocks.map(({ offsetMs }) => Math.abs(offsetMs))).toEqual([20_000]);
});

test.each(recordings.filter(({ truth }) => truth === null))('$name is healthy', async ({ files }) => {
  expect(await explain(files)).toMatchObject({ verdict: 'healthy', problems: [] });
});

test('an orderly stop after a start is healthy, with the ZKFCs first', async () => {
  const stopped = filesOf('healthy-start').map(({ name, text }) => {
    const second = ['zkfc', 'namenode', 'journalnode'].findIndex((kind) => name.includes(kind));
    return { name, text: second < 0 ? text : `${text}2026-12-28 04:50:0${second},000 ERROR a.B: RECEIVED SIGNAL 15\n` };
  });
  expect((await explain(stopped)).verdict).toBe('healthy');
});

test('a start without HA is no takeover', async () => {
  const lines = ['HA Enabled: false', 'Starting services required for active state', 'Roll Edit Log from 192.0.2.1'];
  const stop = at(9000, 'ERROR namenode.NameNode: RECEIVED SIGNAL 15: SIGTERM');
  const start = lines.map((text, index) => at(index, `INFO namenode.FSNamesystem: ${text}`));
  expect((await explain(log('namenode.log', start, stop))).verdict).toBe('healthy');
});

describe('in a large file', () => {
  test('errors are grouped, counted and quoted with their root exception', async () => {
    const errors = repeated(900, (index) => at(5 + index, UNKNOWN.replace('7', `${index}`)));
    const other = at(1000, UNKNOWN.replace('InnerException', 'OtherException'));
    const { problems } = await explain(active(noise(2000), errors, other, noise(2000, 2000)));
    expect(problems).toMatchObject([
      { cause: null, count: 900, exception: 'a.b.InnerException: the root' },
      { count: 1, evidence: [{ text: 'Widget 7 broke\nCaused by: a.b.OtherException: the root' }] },
    ]);
  });

  test('sampled warnings are counted exactly', async () => {
    const warnings = repeated(3000, (index) => at(5 + index, `WARN a.B: Unable to frob /f${index}`));
    expect((await explain(active(noise(2000), warnings))).problems).toMatchObject([{ count: 3000 }]);
  });

  test('errors that all differ are summarized', async () => {
    const word = (index) => index.toString(26).replace(/\d/g, (digit) => 'qrstuvwxyz'[digit]);
    const errors = repeated(5000, (index) => at(index, `ERROR a.B: ${word(index)} broke`));
    const { problems } = await explain(active(errors));
    expect(problems).toHaveLength(30);
    expect(problems.reduce((sum, { count }) => sum + count, 0)).toBe(5000);
  });

  test('no incident is joined to another', async () => {
    const { incidents } = await explain(failovers(560, 30));
    expect(incidents.map(({ durationMs }) => durationMs)).toEqual(Array(560).fill(3000));
  });
});

test('a failed takeover quotes the exception that ended it', async () => {
  const explanation = await explain(
    log(
      'zkfc.log',
      at(0, 'INFO ha.ZKFailoverController: Should fence: NameNode at oak/192.0.2.1:8020'),
      at(1, 'WARN ha.ActiveStandbyElector: Exception handling the winning of election'),
      'a.b.OuterException: x\n\tat a.B.c(B.java:1)\nCaused by: a.b.InnerException: the root',
    ),
  );
  for (const format of [explanationText, explanationMarkdown, explanationHtml])
    expect(format(explanation)).toContain('InnerException: the root');
});

test("a NameNode does not get the id that it logs as its peer's", async () => {
  const peer = 'Exception from remote name node RemoteNameNodeInfo [nnId=nn1, ipcAddress=oak/192.0.2.1:8020, x]';
  const { daemons } = await explain(log('hadoop-hdfs-namenode-elm.log', at(0, `WARN ha.EditLogTailer: ${peer}`)));
  expect(daemons).toMatchObject([{ id: 'nn2', displayName: 'nn@elm' }]);
});
