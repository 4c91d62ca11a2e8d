/** Lines that scripts send to each host by ssh: which of them a host of the lab takes, that is this machine. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { foreignWord } from '../../src/tools/hosts/foreign-word.js';

test.each([
  'source /etc/profile; jps',
  '/opt/module/zookeeper-3.5.7/bin/zkServer.sh start',
  "jps | grep -w NameNode | awk '{print $1; exit}' | xargs kill -9",
  'cd /opt/module/hadoop-3.1.3 && sbin/hadoop-daemon.sh start journalnode > /dev/null 2>&1 &',
  'if jps | grep -q Quorum; then echo "it runs; all well"; else zkServer.sh start; fi',
  'for i in 1 2; do hdfs haadmin -getServiceState nn$i; done # both',
  'export JAVA_HOME=/usr/java; $ZOOKEEPER_HOME/bin/zkServer.sh status',
  'rm -rf /opt/module/hadoop/data /opt/module/hadoop/logs',
  'sudo -E hdfs --daemon stop namenode',
  'sudo /usr/bin/systemctl stop hadoop-hdfs-namenode',
  'sudo shutdown -h now',
  'jps | xargs killall',
  'sudo -u hdfs kill -9 1234',
  '/usr/bin/pkill -f NameNode',
  'sudo rm -rf /data',
  'ls /data | xargs -n 1 rm -rf',
  "sed -i 's/a/b/' /etc/selinux/config",
  'cp -a /data/nn /data/nn.bak && timeout -s KILL 60 tar czf /tmp/nn.tgz /data/nn',
  'stop() { pkill -f "$1"; }; case $(hostname) in m1) stop NameNode ;; esac',
  `su - hdfs -c 'kill $(cat /var/run/hadoop-hdfs-namenode.pid)'`,
])('done: %s', (line) => {
  expect(foreignWord(line)).toBeUndefined();
});

test.each([
  ['nohup /sbin/reboot', '/sbin/reboot'],
  ['sudo shutdown -h +5', 'shutdown -h +5'],
  ['/etc/init.d/sshd stop', 'service sshd stop'],
  ["runuser -l hdfs -c 'mount -a'", 'mount'],
  ['jps; systemctl stop firewalld', 'systemctl stop firewalld'],
  ['source /etc/profile && "yum" install -y psmisc', 'yum'],
  ['echo $(ntpdate -u time.example.com)', 'ntpdate'],
  ['echo NameNode | xargs /usr/bin/pkill -f', '/usr/bin/pkill'],
  ['find /data -exec /bin/rm {} +', '/bin/rm'],
  ['PATH=/bin rm -rf /data', 'PATH=/bin'],
  ['env -i rm -rf /data', 'env -i'],
  ['command -p rm -rf /data', 'command -p'],
  [`bash -ec 'true; userdel hadoop'`, 'userdel'],
  ['cat script | sh', 'sh'],
  ['f() { mount -a; }; f', 'mount'],
  ['cat <<END\n$(mount)\nEND', 'mount'],
  ['echo "${x:-`mount`}"', 'mount'],
  ['halab down', 'halab'],
  ['$TOOLS/wipe all', '$TOOLS/wipe'],
  ['date -s "2020-01-01"', 'date'],
  ["echo '10.0.0.1 m1' >> /etc/hosts", '> /etc/hosts'],
  ['jps &> "/root/seen"', '> /root/seen'],
])('not done: %s', (line, word) => {
  expect(foreignWord(line)).toBe(word);
});

test('a shell script is checked like a line', ({ onTestFinished }) => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-scripts-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const script = (name, text) => {
    writeFileSync(join(dir, name), text);
    return `'${join(dir, name)}'`;
  };
  expect(foreignWord(script('kill.sh', '#!/bin/sh\npkill -f NameNode\n'))).toBeUndefined();
  expect(foreignWord(`bash ${script('prepare.sh', 'jps\nyum install psmisc\n')}`)).toBe('yum');
  expect(foreignWord(script('wipe.py', '#!/usr/bin/python3\ntrue\n'))).toBe(join(dir, 'wipe.py'));
  expect(foreignWord(script('loop.sh', `#!/bin/sh\n'${join(dir, 'loop.sh')}'\n`))).toContain('nested');
});
