/** A check passes only on positive evidence. */
import { describe, expect, test } from 'vitest';
import { commandsOf, numberedSteps } from '../../src/runbook/runbook.js';
import { FakeHosts } from './fake-hosts.js';
import { PROCEDURES } from './scripts.js';

const VALUES = {
  NAMESERVICE: 'ns1',
  ACTIVE_ID: 'nn1',
  STANDBY_ID: 'nn2',
  THIS_ID: 'nn2',
  THIS_RPC: 'm2:8020',
  ALL_NN_HTTP: 'm1:9870,m2:9870',
  SHARED_EDITS: 'qjournal://m1;m2;m3/ns1',
  DATANODE_HOSTS: 'm3',
  OLD_VERSION: '3.3.6',
  NEW_VERSION: '3.4.3',
  BLOCK_POOL_ID: 'BP-1',
  FORMATTED_POOL_ID: 'BP-2',
  NAMESPACE_ID: '1',
  LAST_TXID: '9',
  GENERATION_STAMP: '1005',
  ROLLBACK_TXID: '6',
  SEGMENT: 'edits_1-2',
};

const CHECKS = [
  ...new Map(
    PROCEDURES.flatMap((runbook) => numberedSteps(runbook).flatMap(({ step }) => commandsOf(step)))
      .filter(({ changes }) => !changes)
      .map((each) => [each.command, each]),
  ).values(),
];

test('no check passes if the programs that it asks fail, as with a 401 or without a ticket', () => {
  const hosts = new FakeHosts();
  hosts.stubs = ['hdfs', 'curl', 'pgrep', 'zkCli.sh', 'zkServer.sh']
    .map((name) => `${name}() { echo 'authentication required' >&2; return 22; }`)
    .join('\n');
  hosts.write('m2/journal/ns1/current/VERSION', 'namespaceID=1');
  hosts.write('m2/journal/ns1/current/edits_1-2');
  hosts.write('m2/journal/ns1/current/edits_inprogress_0000000000000000000');
  const asking = CHECKS.filter(({ command }) => /\b(hdfs|curl|pgrep|zk\w+\.sh) /.test(command));
  expect(asking.length).toBeGreaterThan(40);
  expect(asking.filter((each) => hosts.passes('m2', each, VALUES)).map(({ command }) => command)).toEqual([]);
});

test('no check of an answer passes on an empty one', () => {
  const hosts = new FakeHosts();
  hosts.write('m2/journal/ns2/current/VERSION', 'storageType=JOURNAL_NODE');
  hosts.stubs = 'hdfs() { :; }; curl() { :; }; pgrep() { echo 1; }';
  const parsing = CHECKS.filter(({ command }) => /(dfsadmin|-get\w*State|fsck|\/jmx|\/conf)\b/.test(command));
  const passing = parsing.filter((each) => hosts.passes('m2', each, VALUES)).map(({ command }) => command);
  expect(parsing.length).toBeGreaterThan(25);
  expect(passing).toEqual([]);
});

test('no check passes for directories that are given as URIs', () => {
  const hosts = new FakeHosts();
  const uris = {
    NAME_DIR: 'file:///n',
    NAME_DIRS: 'file:///n',
    EDITS_DIR: 'file:///n',
    DATA_DIR: 'file:///d',
    DATA_DIRS: 'file:///d',
  };
  const reading = CHECKS.filter(({ command }) => /\$(NAME_DIRS?|EDITS_DIR|DATA_DIRS?)\b/.test(command));
  const passing = reading.filter((each) => hosts.passes('m2', each, { ...VALUES, ...uris }));
  // The copy that follows this one fails.
  expect(passing.filter(({ checks }) => checks !== 'BACKUP_DIR has room').map(({ command }) => command)).toEqual([]);
});

const checkWith = (pattern) => CHECKS.find(({ command }) => pattern.test(command));

/** `stubs` are bash functions. */
function passes(pattern, stubs, files = {}) {
  const hosts = new FakeHosts();
  hosts.stubs = stubs;
  for (const [path, text] of Object.entries(files)) hosts.write(`m2/${path}`, text);
  return hosts.passes('m2', checkWith(pattern), VALUES);
}

const printing = (name, text) => `${name}() { cat <<'END'\n${text}\nEND\n}`;

test.each([
  ['Missing blocks: 0\n\tMissing blocks (with replication factor 1): 0\n\tMissing block groups: 0', true],
  ['Missing blocks: 0', true],
  ['Missing blocks: 0\n\tMissing block groups: 1', false],
  ['Missing blocks: 10\n\tMissing block groups: 0', false],
  ['Missing blocks: 0\n\tMissing blocks (with replication factor 1): 2', false],
])('no block is missing in %j: %s', (report, expected) => {
  expect(passes(/Missing block/, printing('hdfs', report))).toBe(expected);
});

describe('the other JournalNodes are a majority', () => {
  const [CURRENT, BEHIND, OUT] = [
    'Written txid 7',
    'Written txid 5 (2 txns/14ms behind)',
    'Written txid 8 (1 txns/1ms behind) (will try to re-sync on next segment)',
  ];
  test.each([
    [[CURRENT, CURRENT, CURRENT], true, true],
    [[CURRENT, CURRENT, BEHIND], true, false],
    [[CURRENT, CURRENT, OUT], true, false],
    [[CURRENT, CURRENT, BEHIND], false, true],
    [[CURRENT, CURRENT, CURRENT, CURRENT, OUT], true, true],
    [[CURRENT, CURRENT, CURRENT, BEHIND], true, false],
  ])('%j, of which this one is current (%s): %s', (nodes, isCurrent, expected) => {
    const list = nodes.map((each, index) => `10.0.0.${index}:8485 (${each})`).join(', ');
    const answer = JSON.stringify(JSON.stringify([{ stream: `Writing segment beginning at txid 7. \n${list}` }]));
    const files = isCurrent ? { 'journal/ns1/current/edits_inprogress_0000000000000000007': '' } : {};
    expect(passes(/NameJournalStatus/, printing('curl', answer), files)).toBe(expected);
  });
});

const DOWN = 'Failed to connect: Call From m3 to standby.example.com:8020 failed';
const statesAre = (...states) =>
  printing(
    'hdfs',
    states.map((state, index) => `${['active', 'standby', 'm3'][index]}.example.com:8020  ${state}  `).join('\n'),
  );

test.each([
  [['active', 'standby'], ['RUNNING', 'RUNNING'], true],
  [['active', 'standby'], ['CONNECTING', 'RUNNING'], false],
  [['active', 'standby', 'observer'], ['RUNNING', 'RUNNING', 'INIT_FAILED'], false],
  [['active', DOWN], ['RUNNING', 'CONNECTING'], true],
  [[DOWN, DOWN], ['CONNECTING', 'CONNECTING'], false],
])('with NameNodes %j, a DataNode with the actors %j has registered: %s', (nameNodes, states, expected) => {
  const answer = JSON.stringify(JSON.stringify(states.map((ActorState) => ({ ActorState, LastHeartbeat: '1' }))));
  expect(passes(/ActorState/, `${statesAre(...nameNodes)}\n${printing('curl', answer)}`)).toBe(expected);
});

test.each([
  [['standby', 'active'], true],
  [['standby', 'standby'], false],
  [[DOWN, 'standby'], false],
])('of %j one is active, whatever the hosts are named: %s', (states, expected) => {
  expect(passes(/^hdfs haadmin \S+ \S+ -getAllServiceState/, statesAre(...states))).toBe(expected);
});

test.each([
  [{}, true],
  [{ 'name/current/fsimage_rollback_0000000000000000003': '' }, false],
  [{ 'edits/previous/VERSION': '' }, false],
])('an upgrade may begin with the files %j: %s', (files, expected) => {
  const formatted = { 'name/current/VERSION': '', 'edits/current/VERSION': '' };
  expect(passes(/previous\$/, '', { ...formatted, ...files })).toBe(expected);
});

test.each([
  [-66, true],
  [-63, true],
  [-67, false],
])('a downgrade to the layout -66 may follow edits in %i: %s', (layout, expected) => {
  const header = Buffer.alloc(8);
  header.writeInt32BE(layout);
  const files = { 'edits/current/VERSION': 'layoutVersion=-66\n', 'edits/current/edits_1-2': header };
  expect(passes(/layoutVersion/, '', files)).toBe(expected);
});

test.each([
  ['current/edits_0000000000000000007-0000000000000000009', true],
  ['kept-for-rollback/edits_0000000000000000007-0000000000000000009', true],
  ['current/edits_0000000000000000010-0000000000000000012', false],
  ['current/edits_0000000000000000005-0000000000000000009', false],
  ['current/edits_0000000000000000007-0000000000000000009.trash', false],
])('a rollback to transaction 6 is possible with %s: %s', (file, expected) => {
  expect(passes(/edits_inprogress_\$first/, '', { [`journal/ns1/${file}`]: 'edits' })).toBe(expected);
});

test.each([
  ['data/current/BP-1/current/finalized/subdir0/blk_1073741830_1005.meta', true],
  ['data/current/BP-1/current/finalized/subdir0/blk_1073741825_1006.meta', false],
  ['data_9999/current/BP-1/current/rbw/blk_-9223372036854775792_5000000000.meta', false],
  ['data/current/BP-2/current/finalized/blk_1073741825_2000.meta', true],
])('a namespace with the generation stamp 1005 knows %s: %s', (file, expected) => {
  const volumes = { 'data/current/VERSION': '', 'data_9999/current/VERSION': '' };
  expect(passes(/would be lost/, '', { ...volumes, [file]: '' })).toBe(expected);
});

const stamps = (...values) => values.map((value) => `<GENSTAMPV2>${value}</GENSTAMPV2>\n`).join('');

test.each([
  [{ 'edits_11-20': stamps(1002), 'edits_inprogress_21': stamps(1004, 1005) }, 1001],
  [{ 'edits_11-15': stamps(1002), 'edits_16-20': stamps(1005), 'edits_inprogress_21': '' }, 1001],
  [{ 'edits_01-05': stamps(1002), 'edits_inprogress_06': stamps(1003), 'edits_inprogress_11': '' }, 1005],
])('the newest generation stamp is 1005 with the segments %j and an image that has %i', (segments, ofImage) => {
  const hdfs = `hdfs() { if [[ $1 == oev ]]; then cat "$4"; else echo '<genstampV2>${ofImage}</genstampV2>'; fi; }`;
  const files = Object.entries(segments).map(([name, text]) => [`edits/current/${name}`, text]);
  expect(passes(/GENSTAMPV2/, hdfs, { 'name/current/fsimage_10': '', ...Object.fromEntries(files) })).toBe(true);
});

test.each([
  [{}, true],
  [{ LastBlockReport: '31' }, false],
  [{ BlockPoolID: 'BP-2' }, false],
  [{ ActorState: 'CONNECTING' }, false],
])('a DataNode with the actor %j has reported to a NameNode that started 30 s ago: %s', (own, expected) => {
  const actor = { BlockPoolID: 'BP-1', ActorState: 'RUNNING', LastBlockReport: '29', maxBlockReportSize: '0' };
  const actors = JSON.stringify(
    JSON.stringify([
      { ...actor, LastBlockReport: '500' },
      { ...actor, ...own },
    ]),
  );
  expect(passes(/LastBlockReport/, printing('curl', `"Uptime" : 30000\n${actors}`))).toBe(expected);
});
