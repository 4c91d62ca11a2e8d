/** Logs that do not cover the cluster are never healthy, and the report says what is missing. */
import { expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { filesOf } from './recorded.js';

const at = (seconds: number, text: string): string =>
  `${new Date(1.7e12 + seconds * 1000).toISOString().replace(/T(.*)\.(.*)Z/, ' $1,$2')} INFO ${text}`;
const log = (kind: string, host: string, ...lines: (string | string[])[]) => ({
  name: `hadoop-hdfs-${kind}-${host}.log`,
  text: lines.flat().join('\n'),
});

const roll = (seconds: number) => at(seconds, 'namenode.FSNamesystem: Roll Edit Log from 192.0.2.2');
const standby = (seconds: number) => at(seconds, 'namenode.FSNamesystem: Starting services required for standby state');
const tails = (seconds: number) => at(seconds, 'namenode.FSImage: Start loading edits file http://ash:8480/getJournal');
const serves = (seconds: number, epoch: number) => [
  at(seconds, 'namenode.NameNode: STARTUP_MSG:\nSTARTUP_MSG: Starting NameNode'),
  standby(seconds + 1),
  at(seconds + 2, 'namenode.FSNamesystem: Starting services required for active state'),
  at(seconds + 2, `client.QuorumJournalManager: Successfully started new epoch ${epoch}`),
  at(seconds + 3, 'namenode.FSNamesystem: Will take over writing edit logs at txnid 9'),
];
const zkfc = (host: string, number: number) =>
  log('zkfc', host, at(0, `ha.ZKFailoverController: Local service NameNode at ${host}/192.0.2.${number}:8020 entered`));
const server = (state: string) => log('zookeeper', 'ash', at(0, `quorum.Leader: ${state} - LEADER ELECTION TOOK - 9`));

const oak = log('namenode', 'oak', roll(0), roll(120));
const elm = log('namenode', 'elm', standby(0), tails(121));
const longerElm = log('namenode', 'elm', standby(0), tails(121), tails(200));
const zkfcs = [zkfc('oak', 1), zkfc('elm', 2)];

test.each([
  ['both NameNodes', [oak, elm]],
  ['the first election', [log('namenode', 'oak', serves(117, 1)), elm]],
  ['a quiet active, the ZKFCs and the leader', [oak, longerElm, ...zkfcs, server('LEADING')]],
])('%s cover the cluster', async (_, files) => {
  expect(await explain(files)).toMatchObject({ verdict: 'healthy', doubts: [] });
});

test.each([
  ['the active alone', [oak], /^Only nn@oak has a NameNode log/],
  ['a standby that tails alone', [elm], /^Only nn@elm has a NameNode log/],
  ['a NameNode that took over', [log('namenode', 'elm', serves(0, 2))], /^Only nn@elm has a NameNode log/],
  ['a NameNode that only its ZKFC shows', [oak, elm, zkfc('fir', 3)], /^The NameNode log of nn@fir is missing/],
  ['two of three NameNodes, without the active', [elm, log('namenode', 'fir', standby(90))], /^No NameNode's own log/],
  [
    'two of three NameNodes, without the old active',
    [log('namenode', 'fir', serves(117, 2)), elm],
    /^nn@fir became active .* the NameNode that was active before/,
  ],
  ['a log that lacks a promotion', [log('namenode', 'oak', standby(0), roll(120)), elm], /^nn@oak became active, but/],
  ['a quiet active', [oak, longerElm], /the ZKFC of nn@oak, the ZKFC of nn@elm and the ZooKeeper leader/],
  ['a quiet active and one ZKFC', [oak, longerElm, zkfcs[0], server('LEADING')], /Add the log of the ZKFC of nn@elm,/],
  ['a quiet active and a follower', [oak, longerElm, ...zkfcs, server('FOLLOWING')], /log of the ZooKeeper leader,/],
])('%s: cannot-tell', async (_, files, doubt) => {
  expect(await explain(files)).toMatchObject({ verdict: 'cannot-tell', doubts: [expect.stringMatching(doubt)] });
});

test('logs do not cover a period that began long before them', async () => {
  expect((await explain([oak, elm], { since: '2023-11-14 22:10' })).verdict).toBe('healthy');
  expect((await explain([oak, elm], { since: '2023-11-14 20:00' })).doubts).toEqual([
    expect.stringMatching(/^The log of nn@oak begins after/),
    expect.stringMatching(/^The log of nn@elm begins after/),
  ]);
});

test('each nameservice of a federation needs the logs of its own NameNodes', async () => {
  const of = (id: string) => at(0, `namenode.FSNamesystem: Determined nameservice ID: ${id}`);
  const files = [log('namenode', 'oak', of('a'), roll(120)), log('namenode', 'elm', of('b'), roll(121))];
  expect((await explain(files)).doubts).toHaveLength(2);
});

test.each(['namenode', 'zkfc'])("no single log of a %s in Hadoop's healthy start is enough", async (kind) => {
  for (const file of filesOf('healthy-start', new RegExp(kind)))
    expect((await explain([file])).verdict, file.name).toBe('cannot-tell');
});
