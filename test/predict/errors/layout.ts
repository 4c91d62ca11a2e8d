/** Rows about which daemons there are, and where. The name `zookeeper` resolves to z1. */
import { MANUAL, QUORUM, rowsOf, SHARED_EDITS, type Row } from './row.js';

const NO_SESSION = 'Session disconnected. Entering neutral mode';
const ONE_HOST = { [QUORUM]: 'z1:2181,z1:2182,z2:2181' };
const THREE_HOSTS = { [QUORUM]: 'z1:2181,z2:2181,z3:2181' };
const ENSEMBLE = { 'server.1': 'z1:2888:3888', 'server.2': 'z2:2888:3888', 'server.3': 'z3:2888:3888' };
const TWO_ON_Z1 = {
  'clientPort': null,
  'server.1': 'z1:2888:3888;z1:2181',
  'server.2': 'z1:2889:3889;z1:2182',
  'server.3': 'z2:2888:3888;z2:2181',
};
const OBSERVERS = { 'dfs.namenode.observer.enabled': 'true' };
const NN2_ON_M1 = { 'dfs.namenode.rpc-address.ns1.nn2': 'm1:8021', 'dfs.ha.zkfc.port.ns1.nn2': '8018' };

const federation = (first: string, second: string): Row['hadoop'] => ({
  ...MANUAL,
  'dfs.nameservices': 'ns1,ns2',
  'dfs.ha.namenodes.ns2': 'nn3,nn4',
  'dfs.namenode.rpc-address.ns2.nn3': 'm3:8020',
  'dfs.namenode.rpc-address.ns2.nn4': 'm4:8020',
  'dfs.namenode.http-address.ns2.nn3': 'm3:9870',
  'dfs.namenode.http-address.ns2.nn4': 'm4:9870',
  'dfs.client.failover.proxy.provider.ns2': 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
  'dfs.internal.nameservices': 'ns1,ns2',
  [SHARED_EDITS]: null,
  [`${SHARED_EDITS}.ns1`]: `qjournal://${first}`,
  [`${SHARED_EDITS}.ns2`]: `qjournal://${second}`,
});

const one = rowsOf('one-namenode', 'start');
const journal = rowsOf('journal-of-another', 'start');
const ensemble = rowsOf('host-carries-ensemble', 'lose z1');
const journalNodes = rowsOf('host-carries-journal', 'lose j1');
const nameNodes = rowsOf('namenodes-share-host', 'lose m1');
const nobody = rowsOf('quorum-names-nobody', 'crash');
const observers = rowsOf('only-observers', 'start');
const alone = rowsOf('servers-stand-alone', 'lose-formatted');

export const LAYOUT_ROWS: readonly Row[] = [
  one.fails('with shared edits', { 'dfs.ha.namenodes.ns1': 'nn1', ...MANUAL }, 'must not be specified if HA is not', {
    also: ['refused'],
  }),
  one.works('without shared edits, beside a nameservice with HA', {
    ...federation('j1:8485/ns1', ''),
    'dfs.ha.namenodes.ns2': 'nn3',
    [`${SHARED_EDITS}.ns2`]: null,
  }),

  observers.fails('on Hadoop 3.4', OBSERVERS, "Cannot transition from 'observer' to 'active'", {
    release: '3.4.3',
  }),
  observers.works('on Hadoop 3.3, which ignores the key', OBSERVERS),

  journal.fails('one journal for both', federation('j1:8485/ns1', 'j1:8485/ns1'), 'data appears to exist in QJM'),
  journal.works('each has the name of the other', federation('j1:8485/ns2', 'j1:8485/ns1')),
  journal.works('one name on different JournalNodes', federation('j1:8485/edits', 'j2:8485/edits')),

  ensemble.fails('two of three servers', ONE_HOST, NO_SESSION, { zoo: TWO_ON_Z1 }),
  ensemble.fails('most of the weight', THREE_HOSTS, NO_SESSION, {
    zoo: { ...ENSEMBLE, 'group.1': '1:2:3', 'weight.1': '3' },
  }),
  ensemble.works('three hosts', THREE_HOSTS, { zoo: ENSEMBLE }),
  ensemble.works(
    'one of the two is an observer',
    { [QUORUM]: 'z1:2181,z1:2182,z2:2181,z3:2181' },
    { zoo: { ...TWO_ON_Z1, 'server.2': 'z1:2889:3889:observer;z1:2182', 'server.4': 'z3:2888:3888;z3:2181' } },
  ),
  ensemble.works('with manual failover', { ...ONE_HOST, ...MANUAL }, { zoo: TWO_ON_Z1 }),

  journalNodes.fails(
    'two of three JournalNodes',
    { [SHARED_EDITS]: 'qjournal://j1:8485;j1:8486;j2:8485/ns1' },
    'recoverUnfinalizedSegments failed for required journal',
  ),
  journalNodes.works('three hosts', { [SHARED_EDITS]: 'qjournal://j1:8485;j2:8485;j3:8485/ns1' }),

  nameNodes.fails(
    'both NameNodes',
    { ...NN2_ON_M1, 'dfs.namenode.http-address.ns1.nn2': 'm1:9871' },
    'Connection refused',
  ),
  nameNodes.works('two hosts', {}),
  nameNodes.works('a third NameNode elsewhere', {
    ...NN2_ON_M1,
    'dfs.namenode.http-address.ns1.nn2': 'm1:9871',
    'dfs.ha.namenodes.ns1': 'nn1,nn2,nn3',
    'dfs.namenode.rpc-address.ns1.nn3': 'm3:8020',
    'dfs.namenode.http-address.ns1.nn3': 'm3:9870',
  }),

  nobody.fails('another clientPort', THREE_HOSTS, 'Connection refused', { zoo: { ...ENSEMBLE, clientPort: '2182' } }),
  nobody.works(
    'one wrong port and one unknown host',
    { [QUORUM]: 'z1:2181,z2:2182,z3:2181,z9:2181' },
    { zoo: ENSEMBLE },
  ),
  nobody.works('another name of a server', { [QUORUM]: 'zookeeper:2181' }, { zoo: ENSEMBLE }),
  nobody.works('no ports, and upper case', { [QUORUM]: 'Z1,Z2,Z3' }, { zoo: ENSEMBLE }),
  nobody.works('with manual failover', { ...THREE_HOSTS, ...MANUAL }, { zoo: { ...ENSEMBLE, clientPort: '2182' } }),

  alone.fails('three servers', THREE_HOSTS, 'Parent znode does not exist'),
  alone.works('an ensemble', THREE_HOSTS, { zoo: ENSEMBLE }),
  rowsOf('servers-stand-alone', 'crash').works('with manual failover', { ...THREE_HOSTS, ...MANUAL }),
];
