import { expect, test } from 'vitest';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { differencesOf } from '../../src/observe/watch/differing-settings.js';
import { viewOf } from '../../src/observe/watch/settings.js';

const EDITS = 'dfs.namenode.shared.edits.dir';
const QUORUM = 'ha.zookeeper.quorum';
const FENCING = 'dfs.ha.fencing.methods';
const PERIOD = 'dfs.ha.tail-edits.period';
const BASE = {
  'dfs.ha.namenodes.ns': 'nn1,nn2',
  'dfs.namenode.rpc-address.ns.nn1': 'a:8020',
  'dfs.namenode.rpc-address.ns.nn2': 'b:8020',
  [EDITS]: 'qjournal://a:8485;b:8485;c:8485/ns',
  [QUORUM]: 'a:2181,b:2181,c:2181',
  [FENCING]: 'shell(/opt/fence b)',
  'ha.zookeeper.auth': 'digest:ha:hunter2',
  'dfs.ha.log-roll.period': '30',
};

/** nn1 is active. */
function differences(ofStandby, { files, areOfClient = false, haState = 'STANDBY', resource, ageOfActiveMs = 1 } = {}) {
  const running = (id, own, facts) => {
    const properties = Object.entries({ ...BASE, ...own }).map(([key, value]) => ({
      key,
      value,
      resource: key in own ? resource : 'hdfs-site.xml',
    }));
    return { nameNode: { id, ...facts }, view: viewOf({ properties }, { nameserviceId: 'ns', nameNodeId: id }) };
  };
  const given = files && { conf: configurationOf(files), keys: Object.keys(files), nameservice: 'ns', areOfClient };
  const nameNodes = [
    running('nn1', {}, { haState: 'ACTIVE', uptimeMs: ageOfActiveMs }),
    running('nn2', ofStandby, { haState, uptimeMs: 2 }),
  ];
  return differencesOf(nameNodes, given, { c: ['10.0.0.3'] }).map(({ setting }) => setting);
}

test.for([
  [EDITS, 'qjournal://a:8485;b:8485;d:8485/ns'],
  [EDITS, 'qjournal://a:8485;b:8485;c:8486/ns'],
  [EDITS, 'qjournal://a:8485;b:8485;c:8485/other'],
  [EDITS, 'qjournal://a;b;c;d;e/ns'],
  [`${EDITS}.ns.nn2`, 'qjournal://a/ns', EDITS],
  [`${QUORUM}.ns`, 'a,b,d', QUORUM],
  [QUORUM, 'a,b,c/chroot'],
  ['dfs.ha.namenodes.ns', 'nn1,nn2,nn3', 'dfs.ha.namenodes'],
  ['dfs.namenode.rpc-address.ns.nn1', 'a:9000'],
  ['dfs.namenode.servicerpc-address.ns.nn1', 'a:8022'],
  ['ha.zookeeper.parent-znode', '/other'],
  ['ha.zookeeper.session-timeout.ms', '5000'],
  ['ha.zookeeper.auth', 'digest:ha:hunter3'],
  [FENCING, 'sshfence\nshell(ipmitool -P hunter3)'],
  [PERIOD, '60ms'],
  ['dfs.block.access.token.enable', 'true'],
])('%s=%s on one NameNode is reported without a secret', ([key, value, reported = key]) => {
  const found = differences({ [key]: value });
  expect(found).toMatchObject([{ key: reported, outdated: ['nn2'], comparedWith: 'active' }]);
  expect(JSON.stringify(found)).not.toContain('hunter');
});

test.for([
  [{ [EDITS]: 'qjournal://C;b.example.com:8485; a/ns/' }],
  [{ [EDITS]: 'qjournal://a;localhost;10.0.0.3/ns' }],
  [{ [`${EDITS}.ns2`]: 'qjournal://a/ns2' }],
  [{ [QUORUM]: 'balancer:2181' }],
  [{ 'dfs.ha.namenodes.ns': 'nn2, nn1' }],
  [{ 'dfs.namenode.rpc-address': 'b:8020', 'dfs.namenode.rpc-bind-host': '0.0.0.0', 'dfs.ha.namenode.id': 'nn2' }],
  [{ 'dfs.namenode.rpc-address.ns.nn2': '0.0.0.0:8020' }],
  [{ 'dfs.namenode.name.dir': '/ssd', 'dfs.ha.fencing.ssh.private-key-files': '/key', 'dfs.hosts.exclude': '/x' }],
  [{ [FENCING]: 'shell(/opt/fence a)' }],
  [{ [`${FENCING}.ns.nn2`]: 'sshfence' }],
  [{ 'ha.zookeeper.auth': '@/etc/auth' }],
  [{ [PERIOD]: '1m', 'dfs.permissions.enabled': 'TRUE', 'dfs.namenode.safemode.threshold-pct': '0.999' }],
  [{ [PERIOD]: '0ms' }, { haState: 'OBSERVER' }],
  [{ 'dfs.namenode.acls.enabled': 'false' }, { resource: 'hdfs-default.xml' }],
  [{}, { files: {} }],
  [{}, { files: { [QUORUM]: 'a:2181' } }],
  [{}, { files: { [PERIOD]: '5s' }, areOfClient: true }],
])('%j rightly differs %j', ([settings, options]) => {
  expect(differences(settings, options)).toEqual([]);
});

test.for([
  [{ [PERIOD]: '5s' }, '5', ['nn1']],
  [{ [PERIOD]: '5s' }, '60', ['nn2']],
  [{ [PERIOD]: '5s' }, undefined, ['nn2']],
  [{}, '5', ['nn1', 'nn2']],
])('with %j on nn2 and %s in the files, %j need a restart', ([own, value, outdated]) => {
  expect(differences(own, { files: value ? { [PERIOD]: value } : {} })).toMatchObject([
    { outdated, comparedWith: 'files' },
  ]);
});

test.for([
  [5000, 'nn2', 'active'],
  [3_600_000, 'nn1', 'newest'],
])('without files, if the active is %i ms older, %s differs from the %s', ([ageOfActiveMs, id, comparedWith]) => {
  expect(differences({ [PERIOD]: '5s' }, { ageOfActiveMs })).toMatchObject([{ outdated: [id], comparedWith }]);
});
