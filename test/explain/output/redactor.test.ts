import { expect, test } from 'vitest';
import { Redactor } from '../../../src/explain/output/redactor.js';

function redacted(text) {
  const redactor = new Redactor();
  redactor.learn(text);
  return redactor.redact(text);
}

test.each([
  ['at oak.example.com/10.1.2.3:8020, from OAK to elm:8485', 'at host-1/198.18.0.1:8020, from host-1 to host-2:8485'],
  ['Quitting master election for master/10.1.2.3', 'Quitting master election for host-1/198.18.0.1'],
  ['client /10.1.2.3 of BP-1-10.1.2.3-17', 'client /198.18.0.1 of BP-1-198.18.0.1-17'],
  ['at /fd00:0:0:0:0:0:0:7:2181 or [fd00::8]:1', 'at /2001:db8::1:2181 or [2001:db8::2]:1'],
  ['java.net.UnknownHostException: oak', 'java.net.UnknownHostException: host-1'],
  ['ugi=etl_7 (auth:SIMPLE), later etl_7', 'ugi=user-1 (auth:SIMPLE), later user-1'],
  ['for svc/oak.example.com@EXAMPLE.COM', 'for user-1/host-1@domain-1'],
  ['Unable to connect to oak as user hdfs', 'Unable to connect to host-1 as user user-1'],
  ['key /home/etl/.ssh/id_rsa (denied) in file:///data/nn.', 'key /path-1 (denied) in file:///path-2.'],
  ['http://oak:8480/getJournal?jid=sales and /hadoop-ha/sales', 'http://host-1:8480/path-1 and /hadoop-ha/cluster-1'],
  ['Old node exists: 0a0573616c6573\n1a036f616b', 'Old node exists: [redacted]'],
  ['ShellCommandFencer(ipmitool -P secret off)', 'ShellCommandFencer(command-1)'],
  ['oak.example.com:8020 and oa\nk.exam ple.com', 'host-1:8020 and host-1'],
  ['hadoop.example.com and nn-0.nn.prod', 'host-1 and host-2'],
  ['oak.data.server/10.1.2.3 is in data.server', 'host-1/198.18.0.1 is in domain-1'],
  ['sshfence(etl:2222)', 'sshfence(user-1:2222)'],
  ['UnknownHostException: Unable to resolve host oak', 'UnknownHostException: Unable to resolve host host-1'],
  ['From 10-7-5-8/10.7.5.8 to 10-7-5-9:8020 or 10-7-5-8.', 'From host-1/198.18.0.1 to host-2:8020 or host-1.'],
  ['2001-470--5: Name or service not known', 'host-1: Name or service not known'],
  ['user=20417733, access=WRITE; denied to 20417733', 'user=user-1, access=WRITE; denied to user-1'],
  ['principal: 20417733@ACME.COM', 'principal: user-1@domain-1'],
  ['ugi=1000 (auth:SIMPLE) waited 1000 ms', 'ugi=user-1 (auth:SIMPLE) waited 1000 ms'],
  [
    'User: T40-17 is not allowed; inode="/":77001:5002:drwxr-xr-x',
    'User: user-1 is not allowed; inode="/":user-2:user-3:name-1',
  ],
  ['HDFS denied access to the user 1000', 'HDFS denied access to the user user-1'],
  ['as user Mark.Long', 'as user user-1'],
  ['/hadoop-ha/2024 and journal id: 2024', '/hadoop-ha/cluster-1 and journal id: cluster-1'],
  ['acquired by nodename 31337@oak', 'acquired by nodename 31337@host-1'],
  ['Lost data-backup, then sync_store and Backup-Node', 'Lost name-1, then name-2 and name-3'],
  ['Call From oak.exa…', 'Call From …'],
])('%j', (text, expected) => expect(redacted(text)).toBe(expected));

test.each([
  'Trying method 1/2: org.apache.hadoop.ha.ShellCommandFencer(/bin/true)',
  'at org.apache.hadoop.ipc.Client.call(Client.java:1558) on Object@1a2b3c',
  '[Times: user=0.05 sys=0.00, real=0.05 secs] [Times: user=0,05 sys=0,00]',
  'txns 2-3 on 2026-12-28-04-36',
  'IPC Server handler 1 on default port 9000',
  'Raise ha.health-monitor.rpc-timeout.ms in core-site.xml; 50 MB/s at 12:00:00 in 3.3.6',
])('leaves %j', (text) => expect(redacted(text)).toBe(text));
