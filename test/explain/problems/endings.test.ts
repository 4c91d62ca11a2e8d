/** A problem is the reason that a program did not start, or gave up, only if the log shows that it did so for it. */
import { expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';

const POOL = (host) => `datanode.DataNode: Block pool BP-1 service to ${host}/192.0.2.1:8020`;
const registered = (host) => `INFO ${POOL(host)} successfully registered with NN`;
const rejected = (host) => [
  `ERROR ${POOL(host).replace('Block', 'Initialization failed for Block')}. Exiting.\n` +
    'java.io.IOException: Incompatible clusterIDs',
  `WARN ${POOL(host).replace('Block', 'Ending block pool service for: Block')}`,
];
const OPENED = 'INFO datanode.DataNode: Opened streaming server at /0.0.0.0:9866';
const LISTENING = 'INFO ipc.Server: IPC Server listener on 9867: starting';
const REFUSED = 'WARN datanode.DataNode: Problem connecting to server: m2/192.0.2.1:8020';
const ELECTED = 'INFO quorum.Follower: FOLLOWING - LEADER ELECTION TOOK - 210 MS';
const ZK_EXIT =
  'ERROR quorum.QuorumPeerMain: Unexpected exception, exiting abnormally\njava.io.IOException: Too many open files';

const ONE = /gave up on one NameNode, and serves another: its data directory/;

test.each([
  [
    'a DataNode that one NameNode rejects later',
    [OPENED, REFUSED, registered('m1'), REFUSED, ...rejected('m2')],
    [ONE],
  ],
  ['one that is rejected first', [OPENED, LISTENING, ...rejected('m2'), registered('m1')], [ONE]],
  ['one that both reject', [OPENED, LISTENING, ...rejected('m1'), ...rejected('m2')], [/did not start: its data/]],
  [
    'one that both reject after a restart',
    [OPENED, registered('m1'), registered('m3'), OPENED, ...rejected('m1'), ...rejected('m2')],
    [/did not start: its data/],
  ],
  [
    'one that has served',
    [OPENED, registered('m1'), registered('m2'), ...rejected('m1'), ...rejected('m2')],
    [/ gave up: its data/],
  ],
  [
    'a warning before another reason',
    [
      'WARN namenode.NameNode: java.net.UnknownHostException: ash',
      'ERROR namenode.NameNode: Failed to start namenode.\njava.net.BindException: Address already in use',
    ],
    [/reports that a host name/, /did not start: a port/],
  ],
  ['a ZooKeeper server that has served', [ELECTED, ZK_EXIT], [/ gave up: it reached a limit/]],
  ['one that has not', [ZK_EXIT], [/did not start: it reached a limit/]],
])('%s', async (_, records, summaries) => {
  const text = records.map((record, at) => `2026-04-14 09:00:${10 + at},000 ${record}`).join('\n');
  const { problems } = await explain({ name: 'a.log', text });
  expect(problems.map(({ summary }) => summary)).toEqual(summaries.map((each) => expect.stringMatching(each)));
});
