/** The runbooks for an accidental format find the old namespace although both have the same clusterID. */
import { expect, test } from 'vitest';
import { FakeHosts, HOSTS } from './fake-hosts.js';

interface Namespace {
  readonly pool: string;
  readonly id: string;
}

const OLD: Namespace = { pool: 'BP-11-192.0.2.1-1000', id: '111' };
const NEW: Namespace = { pool: 'BP-22-192.0.2.2-2000', id: '222' };

const version = ({ pool, id }: Namespace): string => `namespaceID=${id}\nclusterID=CID-1\nblockpoolID=${pool}\n`;
const blockOf = ({ pool }: Namespace): string =>
  `data/current/${pool}/current/finalized/subdir0/subdir0/blk_1073741825`;

/** m1 is the host of ACTIVE_ID. The DataNodes have both pools, and blocks only in the old one. */
function cluster(active: Namespace, standby: Namespace, journal: Namespace): FakeHosts {
  const hosts = new FakeHosts();
  for (const [host, namespace] of Object.entries({ m1: active, m2: standby })) {
    for (const directory of ['name', 'edits']) hosts.write(`${host}/${directory}/current/VERSION`, version(namespace));
    hosts.write(`${host}/name/current/fsimage_0000000000000000000`);
    hosts.write(`${host}/edits/current/edits_inprogress_0000000000000000001`);
  }
  for (const host of HOSTS) {
    hosts.write(`${host}/journal/ns1/current/VERSION`, `namespaceID=${journal.id}\nclusterID=CID-1\n`);
    hosts.write(`${host}/data/current/VERSION`, 'clusterID=CID-1\n');
    for (const { pool, id } of [OLD, NEW])
      hosts.write(`${host}/data/current/${pool}/current/VERSION`, `namespaceID=${id}\nblockpoolID=${pool}\n`);
    hosts.write(`${host}/${blockOf(OLD)}`);
  }
  return hosts;
}

/** The variables of an operator who wants to keep one namespace and erase the other. */
const keeping = (kept: Namespace, erased: Namespace): Record<string, string> => ({
  CLUSTER_ID: 'CID-1',
  BLOCK_POOL_ID: kept.pool,
  NAMESPACE_ID: kept.id,
  FORMATTED_POOL_ID: erased.pool,
});

const IDENTIFY = /^(List|Print) the block pool|those IDs|holds no blocks|JournalNode has (the old|lost that)/;
const NAMENODE = 'restore-formatted-namenode';
const JOURNAL = 'restore-formatted-journal';

test.each([
  [NAMENODE, OLD],
  [JOURNAL, NEW],
])('%s accepts the state that it is for', (id, journal) => {
  const hosts = cluster(OLD, NEW, journal);
  expect(hosts.follow(id, IDENTIFY, keeping(OLD, NEW))).toBeUndefined();
});

test.each([
  [NAMENODE, NEW],
  [JOURNAL, OLD],
])('%s refuses to copy from the formatted NameNode, whichever pool the operator names', (id, journal) => {
  const hosts = cluster(NEW, OLD, journal);
  expect(hosts.follow(id, IDENTIFY, keeping(OLD, NEW))).toMatch(/^m1\$ grep .*blockpoolID/);
  expect(hosts.follow(id, IDENTIFY, keeping(NEW, OLD))).toMatch(/^m3\$ find .*blk_/);
});

test('restore-formatted-namenode refuses to erase the old namespace after clients wrote to the new one', () => {
  const hosts = cluster(NEW, OLD, NEW);
  hosts.write(`m3/${blockOf(NEW)}`);
  expect(hosts.follow(NAMENODE, IDENTIFY, keeping(NEW, OLD))).toMatch(/^m2\$ blocks=.*FORMATTED_POOL_ID/);
  const mistyped = { ...keeping(NEW, OLD), FORMATTED_POOL_ID: 'BP-11' };
  expect(hosts.follow(NAMENODE, IDENTIFY, mistyped)).toMatch(/^m2\$ grep .*FORMATTED_POOL_ID/);
});

test.each([
  [NAMENODE, NEW],
  [JOURNAL, OLD],
])('%s refuses the state that the other runbook is for', (id, journal) => {
  expect(cluster(OLD, NEW, journal).follow(id, IDENTIFY, keeping(OLD, NEW))).toMatch(/JOURNAL_DIR/);
});

test.each(['rebuild-standby', 'repair-edits-gap'])('%s refuses to erase another namespace, in any directory', (id) => {
  const hosts = cluster(NEW, NEW, NEW);
  const follow = () => hosts.follow(id, /no directory here has another/, { BLOCK_POOL_ID: NEW.pool });
  expect(follow()).toBeUndefined();
  hosts.remove('m2/name');
  expect(follow()).toBeUndefined();
  hosts.write('m2/edits/current/VERSION', version(OLD));
  expect(follow()).toMatch(/^m2\$/);
});

const padded = (txid) => String(txid).padStart(19, '0');
const segments = (first) => [
  `fsimage_${padded(first)}`,
  `edits_${padded(first + 1)}-${padded(first + 10)}`,
  `edits_${padded(first + 11)}-${padded(first + 20)}`,
  `edits_inprogress_${padded(first + 21)}`,
];

test.each([0, 3_000_000_000, 2 ** 40])('the segments from txid %i are complete only if no file is missing', (first) => {
  const files = segments(first);
  const isComplete = (present) => {
    const hosts = new FakeHosts();
    for (const directory of ['name', 'edits']) hosts.write(`m1/${directory}/current/VERSION`);
    for (const file of present) hosts.write(`m1/${file.startsWith('edits') ? 'edits' : 'name'}/current/${file}`);
    return hosts.follow(JOURNAL, /segments continue/, { OPEN_SEGMENT: 'edits_inprogress_' }) === undefined;
  };
  expect(isComplete(files)).toBe(true);
  expect([[], ...files.map((file) => files.filter((each) => each !== file))].filter(isComplete)).toEqual([]);
});

test('restore-formatted-journal refuses a NameNode that was active before another one', () => {
  const hosts = cluster(OLD, OLD, NEW);
  const [, , , open] = segments(3_000_000_000);
  const follow = () => hosts.follow(JOURNAL, /no later segment/, { BLOCK_POOL_ID: OLD.pool, OPEN_SEGMENT: open });
  expect(follow()).toBeUndefined();
  hosts.write(`m2/edits/current/edits_${padded(3_000_000_022)}-${padded(3_000_000_030)}`);
  expect(follow()).toMatch(/^m2\$/);
});
