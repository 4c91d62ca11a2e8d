/** The code that is mutated, and the tests that are related to it. */

/** These run a whole simulated cluster, and so depend on all of its roles. */
const CLUSTER = ['test/arena', 'test/sim/holds', 'test/sim/campaigns', 'test/sim/hostile', 'test/oracle/operations'];
const DRILLS = ['test/drill', 'test/oracle/kill-active'];
const ACCOUNTS = [
  'test/account',
  'test/report',
  'test/dashboard/history',
  'test/dashboard/subject',
  'test/dashboard/statements',
  'test/predict/governing',
  'test/oracle/account',
];
const HISTORY = [
  'test/dashboard/history',
  'test/dashboard',
  'test/account/outages',
  'test/explain/diagnosis/sources',
  'test/learn/page/narration',
  'test/oracle/account-sequence',
  'test/oracle/outages/outages',
  'test/oracle/headline',
];
const READINESS = [
  'test/readiness',
  'test/conditions',
  'test/commands',
  'test/cluster/host-conf/apply',
  'test/dashboard/next-step',
  'test/dashboard/status-text',
  'test/observe/watched-readiness',
  'test/observe/set-ups',
  'test/oracle/readiness',
  'test/oracle/weights',
];

/** By folder or file: the beginnings of its tests' paths, the nearest first. */
export const CORE = {
  'src/zookeeper/zab': ['test/zookeeper/zab', 'test/zookeeper', ...CLUSTER],
  'src/zookeeper/election': ['test/zookeeper/election', 'test/zookeeper', ...CLUSTER],
  'src/journal': ['test/journal', 'test/namenode', ...CLUSTER],
  'src/zkfc': ['test/zkfc', 'test/tools/haadmin', ...CLUSTER],
  'src/namenode/ha': ['test/namenode/ha', 'test/namenode', 'test/zkfc', 'test/tools/haadmin', ...CLUSTER],
  'src/tools/hadoop/haadmin': ['test/tools/haadmin', 'test/zkfc', 'test/commands', ...CLUSTER],
  'src/drill/kill-active': ['test/drill/kill-active', ...DRILLS],
  'src/drill/runner/write-evidence.ts': DRILLS,
  'src/account': [...ACCOUNTS, ...DRILLS],
  'src/dashboard/history': HISTORY,
  'src/readiness': READINESS,
  'src/takeover': ['test/takeover', ...READINESS, ...ACCOUNTS],
};

export const folderOf = (source) => Object.keys(CORE).find((path) => source === path || source.startsWith(`${path}/`));

/** How near a test file is to a source file, from 0 on, or -1 if they are not related. */
export const distanceOf = (source, test) => CORE[folderOf(source)].findIndex((path) => test.startsWith(path));
