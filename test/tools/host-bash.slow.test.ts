/** The functions of a lab's shell. Every command that could manage the machine is a mock that records its call. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { hostSetup } from '../../src/config/package-root.js';

const dir = mkdtempSync(join(tmpdir(), 'halab-bash-'));
const [mocks, root, calls] = ['mocks', 'm1', 'calls'].map((name) => join(dir, name));
const DATA = '/halab-test-data';
const VERSION = `${DATA}/current/VERSION`;
const MOCKED = `systemctl service chkconfig firewall-cmd iptables ufw setenforce hostnamectl timedatectl reboot ntpdate
  ifconfig ip sysctl date sudo su`;

for (const path of [mocks, join(root, DATA, 'current'), join(dir, 'hadoop/etc')]) mkdirSync(path, { recursive: true });
writeFileSync(join(root, VERSION), `dir=${DATA}\n`);
for (const name of MOCKED.split(/\s+/))
  writeFileSync(join(mocks, name), `#!/bin/sh\necho "${name} $*" >> "$CALLS"\n`, { mode: 0o755 });
writeFileSync(join(dir, 'guard.sh'), `#!/bin/bash\nset -eu\n[ -f ${VERSION} ] && echo kept\n`, { mode: 0o755 });
writeFileSync(join(dir, 'prepare.sh'), 'systemctl stop firewalld\n');

beforeEach(() => rmSync(calls, { force: true }));
afterAll(() => rmSync(dir, { recursive: true }));

function typed(line) {
  const lab = { HALAB_HOST: 'm1', HALAB_ROOT: root, HADOOP_HOME: join(dir, 'hadoop'), BASH_ENV: hostSetup, SHLVL: '1' };
  const env = { ...lab, PATH: `${mocks}:${process.env.PATH}`, CALLS: calls };
  const { status, stdout, stderr } = spawnSync('bash', ['-c', line], { env, cwd: dir, encoding: 'utf8' });
  return { status, stdout, stderr, calls: existsSync(calls) ? readFileSync(calls, 'utf8') : '' };
}

test.for([
  `[ -f ${VERSION} ] && test -d ${DATA} -a -s ${VERSION} && sudo -u hdfs test -e ${VERSION}`,
  `! [ ! -e ${VERSION} ] && ! [ -f ${DATA}/missing ] && [ ${VERSION} -ef "$HALAB_ROOT${VERSION}" ]`,
  `[ ${DATA} = '${DATA}' ] && [ -n ${DATA} ] && ! [ ] && ! test`,
  '[ -d /halab-test/hadoop/etc ] && ! [ -d /halab-test/hadoop ] && ! stat /halab-test/hadoop 2>&-',
  `[[ ab =~ (b) ]] && [ -d /halab-test/hadoop/etc ] && ls /halab-test/hadoop >&- 2>&-; [[ \${BASH_REMATCH[1]} == b ]]`,
  `[[ $(find ${DATA} -name VERSION) == */current/VERSION && $(stat ${VERSION}) && $(wc -l ${VERSION}) ]]`,
  `grep -q ${DATA} ${VERSION} && grep -q -m 1 -e ${DATA} ${VERSION}`,
  '[[ $(./guard.sh) == kept && $(sh guard.sh) == kept && $(bash guard.sh) == kept ]]',
  '[[ $(type -t /usr/bin/systemctl /sbin/iptables /etc/init.d/iptables | sort -u) == function ]]',
])('succeeds: %s', (line) => expect(typed(line)).toEqual({ status: 0, stdout: '', stderr: '', calls: '' }));

test.for([
  'systemctl stop firewalld',
  'service iptables stop',
  'chkconfig iptables off',
  'firewall-cmd --reload',
  'iptables -F',
  'ufw disable',
  'setenforce 0',
  'hostnamectl set-hostname m1',
  'timedatectl set-ntp true',
  'ntpdate m2',
  'date -s 12:00',
  'ifconfig eth0 down',
  'ip link set eth0 down',
  'sysctl -w vm.swappiness=0',
  'sh prepare.sh',
  'sudo reboot',
  'sudo hostname m1',
  'sudo -u root /usr/bin/systemctl disable firewalld',
  'sudo /etc/init.d/anything stop',
  'sudo LANG=C systemctl stop firewalld',
  "sudo bash -c 'true;systemctl stop firewalld'",
  "su - root -c 'setenforce 0'",
])('refused: %s', (line) => {
  const stderr = expect.stringContaining('refused, because m1 is this machine');
  expect(typed(line)).toEqual({ status: 1, stdout: '', stderr, calls: '' });
});

test.for([
  'date +%s',
  'date -Iseconds',
  'ifconfig eth0',
  'ip addr',
  'sysctl vm.swappiness',
  'sudo yum install iptables',
])('passed on: %s', (line) => expect(typed(line)).toMatchObject({ status: 0, calls: `${line}\n` }));

test('a refusal names the fault that simulates the command', () => {
  expect(typed('sudo reboot').stderr).toContain('halab kill m1 --power-loss');
  expect(typed('systemctl stop NetworkManager').stderr).toContain('halab net isolate m1');
});
