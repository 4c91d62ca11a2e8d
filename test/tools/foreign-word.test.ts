/** Lines that scripts send to each host by ssh: which of them a host of the lab takes, that is this machine. */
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
])('done: %s', (line) => {
  expect(foreignWord(line)).toBeUndefined();
});

test.each([
  ['reboot', 'reboot'],
  ['sudo shutdown -h now', 'shutdown'],
  ['jps; systemctl stop firewalld', 'systemctl'],
  ['source /etc/profile && "yum" install -y psmisc', 'yum'],
  ['echo $(ntpdate -u time.example.com)', 'ntpdate'],
  ['jps | xargs killall', 'killall'],
  ['sudo rm -rf /data', 'rm'],
  ['ls /data | xargs rm -rf', 'rm'],
  ['$TOOLS/wipe all', '$TOOLS/wipe'],
  ["sed -i 's/a/b/' /etc/selinux/config", 'sed'],
  ['date -s "2020-01-01"', 'date'],
  ["echo '10.0.0.1 m1' >> /etc/hosts", '> /etc/hosts'],
  ['jps &> "/root/seen"', '> /root/seen'],
])('not done: %s', (line, word) => {
  expect(foreignWord(line)).toBe(word);
});
