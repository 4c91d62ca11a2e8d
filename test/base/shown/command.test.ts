/** What is shown of a command line. */
import { expect, test } from 'vitest';
import { hiddenIn, shownCommand } from '../../../src/base/shown/command.js';
import { shownFencingMethods } from '../../../src/base/shown/fencing.js';
import { withoutValues } from '../../../src/base/shown/forms.js';

test.each([
  `/opt/fence.sh $target_host \${target_port} /var/log/fence.log`,
  'timeout 20 sudo -u hdfs ./bin/fence --force || /bin/true',
  'ssh -p 2222 -o ConnectTimeout=5 root@m1 "systemctl stop hadoop-hdfs-namenode" >/dev/null 2>&1',
  'scp -r conf/core-site.xml hadoop@m2:/etc/hadoop',
  'docker stop hadoop-m1 hadoop-m2',
  'kubectl -n prod delete pod namenode-0',
  'aws ec2 stop-instances --instance-ids i-0abc --region=eu-west-1',
  'ipmitool -I lanplus -H 10.0.0.7 -f /etc/bmc.pass chassis power off',
  'export JAVA_HOME=$(dirname $(readlink -f /usr/bin/java))',
  'if [ -d /data1/logs ]; then rm -rf /data1/logs/*; fi',
  'curl -X POST http://pdu.example.com:8080/',
])('%s is shown as it is', (line) => {
  expect(shownCommand(line)).toBe(line);
});

/** `%` is the secret, and `#` what replaces it. */
const HIDDEN = [
  ['ipmitool -H bmc -P % power off', 'ipmitool -H bmc -P # power off'],
  ['ipmitool -P% power off', 'ipmitool -P# power off'],
  ['/opt/fence.sh %', '/opt/fence.sh #'],
  ['fence_apc --ip=pdu1 --passwd=%', 'fence_apc --ip=pdu1 --passwd=#'],
  ['PW=% /opt/fence.sh', 'PW=# /opt/fence.sh'],
  ['export KEY="%"', 'export KEY=#'],
  ['sshpass -p % ssh m1 poweroff', 'sshpass -p # ssh m1 poweroff'],
  ['sudo -n own-fence %', 'sudo -n # #'],
  ['echo % | sudo -S reboot', 'echo # | sudo -S reboot'],
  ['ssh m1 "ipmitool -P % power off"', "ssh m1 'ipmitool -P # power off'"],
  ['ssh m1 own-fence %', 'ssh m1 own-fence #'],
  ["bash -c 'own-fence %'", "bash -c 'own-fence #'"],
  ['curl -u admin:% -H "X-Key: %"', 'curl -u # -H #'],
  ['curl https://admin:%@pdu/off', 'curl https://#@pdu/#'],
  ['curl https://hooks.example.com/%', 'curl https://hooks.example.com/#'],
  ['docker login -p % --password %', 'docker login -p # --password #'],
  ['docker exec -e KEY=% m1 own-fence stop %', 'docker exec -e KEY=# m1 # stop #'],
  ['kubectl delete pod nn-0 --token %', 'kubectl delete pod nn-0 --token #'],
  ['own-fence $(echo %) `echo %` %', 'own-fence $(echo #) `echo #` #'],
  ['own-fence <<< %', 'own-fence <<< #'],
  ['own-fence <<END\n%\nEND', 'own-fence << #'],
  ['own-fence -p %&% x,%', 'own-fence -p #&# #,#'],
  ["own-fence 'cut off %", 'own-fence #'],
] as const;

test.each(HIDDEN)('%s is shown as %s', (line, expected) => {
  for (const secret of ['Hunter2', 'hunter', '123456', 'a.b-c_d', 'wJalr+XUtn9EMI', 'пароль']) {
    const shown = shownCommand(line.replaceAll('%', secret));
    expect(shown).toBe(expected.replaceAll('#', '<redacted>'));
    expect(shownCommand(shown)).toBe(shown);
  }
});

test.each(['/K7MDENG/bPxRfiCY', 'c2VjcmV0MQ==', "'$uper'", 'p@ss:word'])(
  '%s is not taken for a harmless form',
  (word) => {
    expect(shownCommand(`own-fence ${word}`)).toBe('own-fence <redacted>');
  },
);

test("a program's output loses the hidden arguments that it repeats", () => {
  const hidden = hiddenIn('own-fence -u "admin:Hunter2" --host m1');
  expect(withoutValues('m1 refused Hunter2', hidden)).toBe('m1 refused <redacted>');
});

test.each([
  ['sshfence(hdfs:22)\n shell(/bin/true)\nshell(echo no; sleep 3; exit 1)\nshell(true,false)', undefined],
  ['shell(/opt/fence a,b) # was Hunter2', 'shell(/opt/fence <redacted>,<redacted>) #'],
  ['shell(/opt/fence -P Hun#ter2)', 'shell(/opt/fence -P <redacted>#'],
  ['shell(/opt/fence -P\n  Hunter2 off)', 'shell(/opt/fence -P\n  <redacted> off)'],
  ['com.example.Fencer(Hunter2)\nsshfence(root:Hunter2)', 'com.example.Fencer(<redacted>)\nsshfence(<redacted>)'],
])('the fencing methods %j', (methods, expected = methods) => {
  expect(shownFencingMethods(methods)).toBe(expected);
});
