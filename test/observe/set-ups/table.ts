/**
 * The table of `check --cluster`: faults by set-ups, and how a cell is judged. table.slow.test.ts fills it in the
 * simulator, and test/bench/set-ups.bench.ts on Apache's daemons. nn1 is active when a fault begins.
 */
import { expect } from 'vitest';

const cut = (from, to) => ({ type: 'cut', from: from.split(' '), to: to.split(' ') });
const [ZK, JN] = ['zk1 zk2 zk3', 'jn1 jn2 jn3'];

const journal = (...nodes) => ({
  'dfs.namenode.shared.edits.dir.hdfs-cluster': `qjournal://${nodes.join(';')}/hdfs-cluster`,
});

/** A host name that resolves when nn2 starts, and no longer afterwards. */
export const GONE_HOST = 'old-journal.invalid';
/** Stands for the path of a file that lists every DataNode. */
export const ALL_DATANODES = 'all-datanodes';

/** nn2 alone is restarted with `settings`. The age covers its safe mode. */
const differing = (name, settings, named?) => ({ name, steps: [], settings, ageMs: 45_000, named });

/** How long a fault has lasted when the check begins. One directory is created in that time. */
export const AGE_MS = 30_000;
/** The time limit for a takeover after the kill. */
export const TAKEOVER_MS = 120_000;

/**
 * A step is a fault, a verb with roles, or a dfsadmin option for nn2. `named` must match the verdict's reasons.
 */
export const ROWS = [
  { name: 'Healthy', steps: [] },
  {
    name: 'zkfc2 cut from ZooKeeper',
    steps: [cut('zkfc2', ZK)],
    named: /zkfc2 is not in the election/,
  },
  { name: 'zkfc2 cut from nn2', steps: [cut('zkfc2', 'nn2')], named: /zkfc2 is not checking the health of nn2/ },
  { name: 'zkfc2 cut from nn1', steps: [cut('zkfc2', 'nn1')], named: /zkfc2 cannot (reach|fence) nn1/ },
  {
    name: 'zkfc1 cut from ZooKeeper',
    steps: [cut('zkfc1', ZK)],
    named: /zkfc1 is not in the election/,
  },
  { name: 'zkfc1 cut from nn1', steps: [cut('zkfc1', 'nn1')], named: /zkfc1 is not checking the health of nn1/ },
  {
    name: 'nn2 cut from the JournalNodes',
    steps: [cut('nn2', JN)],
    named: /nn2 .*JournalNodes/,
  },
  { name: 'The same, for 5 min', steps: [cut('nn2', JN)], ageMs: 300_000, named: /nn2 .*JournalNodes/ },
  { name: 'nn1 cut from jn3', steps: [cut('nn1', 'jn3')], named: /jn3/ },
  { name: 'nn2 cut from all DataNodes', steps: [cut('nn2', 'dn1 dn2 dn3')], named: /nn2 .*DataNodes/ },
  { name: 'nn2 cut from one DataNode', steps: [cut('nn2', 'dn3')], named: /nn2 .*DataNodes/ },
  { name: 'nn2 cut from clients and all else', steps: [cut('nn2', '*')], named: /nn2 is not responding/ },
  {
    name: 'ZooKeeper servers cut from each other',
    steps: [cut('zk1', 'zk2 zk3'), cut('zk2', 'zk3')],
    named: /looking for a leader/,
  },
  { name: 'zkfc2 killed', steps: ['kill zkfc2'], named: /zkfc2 is down/ },
  { name: 'zkfc2 frozen', steps: ['pause zkfc2'], named: /zkfc2 is frozen/ },
  { name: 'Two JournalNodes killed', steps: ['kill jn2 jn3'], named: /jn2, jn3(, nn\d)* are down/ },
  { name: 'nn2 in safe mode', steps: ['-safemode enter'], named: /nn2 is in safe mode/ },
  differing('nn2 lists one former JournalNode', journal('m1:8485', 'm2:8485', 'm3:8486'), /m3:8486/),
  differing('The same, and its name is gone', journal('m1:8485', 'm2:8485', `${GONE_HOST}:8486`), /old-journal/),
  differing('nn2 lists two former JournalNodes', journal('m1:8485', 'm2:8486', 'm3:8486'), /m2:8486, m3:8486/),
  differing('Only nn2 excludes the DataNodes', { 'dfs.hosts.exclude': ALL_DATANODES }, /nn2 .*DataNodes in service/),
  differing(
    'nn2 demands larger blocks',
    { 'dfs.namenode.fs-limits.min-block-size': String(2 ** 30) },
    /min-block-size/,
  ),
  differing('nn2 has another tail period', { 'dfs.ha.tail-edits.period': '30s' }, /dfs.ha.tail-edits.period/),
  differing('nn2 has its own handlers and spellings', {
    ...journal('m3', 'm2:8485', 'm1:8485'),
    'dfs.namenode.handler.count': '20',
    'dfs.namenode.resource.du.reserved': '1000000',
    'dfs.ha.log-roll.period': '2m',
  }),
];

const SESSION = 'zkfc2 to ZooKeeper';

/** What a client needs to find the active NameNode, and its web addresses. */
const CLIENT_KEY = /^(fs\.defaultFS|dfs\.(nameservices|ha\.namenodes|client\.|namenode\.(rpc|http)-address))/;

/**
 * `files` derives the checker's settings from the cluster's, and `zoo` is a zoo.cfg beside them. It names a closed
 * port, so that the checker's connection is refused as it is without an AdminServer, and one cluster serves four
 * columns. `follower` is the address of a server that followed before the fault. `hides` is a link that the set-up
 * can hide, so that a healthy cluster is `unknown`.
 */
export const COLUMNS = [
  { name: 'Defaults' },
  { name: 'No AdminServer', zoo: 'admin.serverPort=8081\n', hides: SESSION },
  {
    name: "Client's files",
    files: (all) => Object.fromEntries(Object.entries(all).filter(([key]) => CLIENT_KEY.test(key))),
  },
  { name: 'Kerberos and ACL', isSecure: true },
  {
    name: 'One ZooKeeper address',
    files: (all, follower) => ({ ...all, 'ha.zookeeper.quorum': follower }),
    hides: SESSION,
  },
];

/** `line` is the first line of the output. `works`: a file was read and written after the active was killed. */
export function judge(row, hides, line, works) {
  const [reasons, unseen] = line.split(/[;,:] (?:links? )?not seen: /);
  const isReady = /^ready/i.test(line);
  const isHidden = hides !== undefined && /^unknown$/i.test(reasons) && unseen === hides;
  return {
    isNamed: !isReady && row.named?.test(reasons) === true,
    isFalseReady: /^(ready|at risk)/i.test(line) && !works,
    isFalseAlarm: row.named === undefined ? !isReady && !isHidden : /^not ready/i.test(line) && works,
  };
}

export function expectTable(cells) {
  const textsOf = (which) => cells.filter(which).map(({ text }) => text);
  expect(textsOf(({ isFalseReady, isFalseAlarm }) => isFalseReady || isFalseAlarm)).toEqual([]);
  const unnamed = textsOf(({ row, isNamed }) => row.named && !isNamed);
  expect(unnamed.length, unnamed.join('\n')).toBeLessThanOrEqual(textsOf(({ row }) => row.named).length / 5);
}
