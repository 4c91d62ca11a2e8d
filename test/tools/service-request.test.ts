import { expect, test } from 'vitest';
import { rolesOfUnit, serviceRequest } from '../../src/tools/hosts/services/request.js';

const roles = Object.entries({
  'ns1.nn1': 'namenode',
  'ns2.nn1': 'namenode',
  zkfc1: 'zkfc',
  zk1: 'zookeeper',
  zk2: 'zookeeper',
}).map(([id, kind]) => ({ id, kind }));

test.for([
  ['hadoop-hdfs-namenode.service', 'ns1.nn1,ns2.nn1'],
  ['namenode@ns2', 'ns2.nn1'],
  ['hdfs-namenode-zkfc', 'zkfc1'],
  ['hadoop:DFSZKFailoverController', 'zkfc1'],
  ['zookeeper-2.service', 'zk2'],
  ['hadoop-hdfs-datanode', ''],
])('%s is %j', ([unit, ids]) =>
  expect(
    rolesOfUnit(unit, roles)
      .map(({ id }) => id)
      .join(),
  ).toBe(ids),
);

test.for([
  ['service zookeeper-server restart', { type: 'systemctl', verb: 'restart', units: ['zookeeper-server'] }],
  ['systemctl kill namenode --signal=9', { verb: 'kill', signal: '9' }],
  ['supervisorctl -c /etc/a.conf signal HUP zkfc', { signal: 'HUP', units: ['zkfc'] }],
  ['shutdown -r now', { reboots: true, isForced: false }],
  ['shutdown -h +0 goodbye', { reboots: false }],
  ['shutdown -rf now', { reboots: true, isForced: false }],
  ['systemctl reboot -ff', { reboots: true, isForced: true }],
  ...[
    'systemctl stop namenode sshd',
    'systemctl stop hadoop-hdfs-secondarynamenode',
    'systemctl stop zookeeper-exporter',
    'systemctl stop all',
    'systemctl mask namenode',
    'systemctl --dry-run stop namenode',
    'systemctl --dry-run reboot',
    'supervisorctl shutdown',
    'supervisorctl -s http://m2:9001 stop namenode',
    'shutdown -c',
    'shutdown +5',
    'reboot --help',
    'service',
  ].map((line) => [line, { type: 'refused' }]),
])('%s', ([line, request]) => {
  const [program, ...words] = line.split(' ');
  expect(serviceRequest(program, words)).toMatchObject(request);
});
