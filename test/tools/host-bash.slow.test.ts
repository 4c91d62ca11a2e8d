/**
 * Paths and refused commands in a lab's shell. Every command that could manage the machine is a mock that records its
 * call, and every path is below a temporary directory or absent from the machine.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { writePathTables } from '../../src/cluster/paths/table-file.js';
import { hostScriptsDir, systemLinksDir } from '../../src/cluster/sandbox/system-links.js';
import { hostSetup } from '../../src/config/package-root.js';

const dir = mkdtempSync(join(tmpdir(), 'halab-bash-'));
const [mocks, labDir, calls, work, machine] = ['mocks', 'a lab [1]', 'calls', 'work', 'machine'].map((it) =>
  join(dir, it),
);
const root = join(labDir, 'm1');
const installed = join(labDir, 'homes/m1/hadoop');
const DATA = '/halab-test-data';
const VERSION = `${DATA}/current/VERSION`;
const MOCKED = `systemctl service chkconfig firewall-cmd iptables ufw setenforce hostnamectl timedatectl reboot ntpdate
  telinit ifconfig ip sysctl date sudo su yum kubectl yarn`;

function write(path, text, mode = 0o644) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode });
}

for (const name of MOCKED.split(/\s+/)) write(join(mocks, name), `#!/bin/sh\necho "${name} $*" >> "$CALLS"\n`, 0o755);
write(join(installed, 'pids/hadoop-alice-namenode.pid'), '4242\n');
const lab = { dir: labDir, plan: { hosts: ['m1', 'm2'].map((name) => ({ name, roles: [] })) } };
const links = systemLinksDir(lab, '/usr/bin:/bin');
/** A directory of the machine with one of the user's files, and a storage directory that both sides have. */
const parent = join(dir, 'parent');
const storage = join(parent, 'nn');
writePathTables(lab, {
  storage: [DATA, storage, '/halab-test-opt/hadoop/data'],
  aliases: [],
  mounted: [],
  shared: [dir],
});

beforeEach(() => {
  for (const path of [calls, root, work, machine, parent]) rmSync(path, { recursive: true, force: true });
  write(join(parent, 'notes'), 'mine\n');
  write(join(storage, 'current/VERSION'), 'real\n');
  for (const name of ['VERSION', 'edits']) write(join(root, storage, 'current', name), 'host\n');
  write(join(root, '/halab-test-opt/hadoop/data/file'), '');
  write(join(root, VERSION), `dir=${DATA}\n`);
  write(join(installed, 'etc/hadoop/hdfs-site.xml'), 'site\n');
  write(join(work, 'guard.sh'), `#!/bin/bash\nset -eu\n[ -f ${VERSION} ] && echo kept\n`, 0o755);
  write(join(work, 'dash.sh'), `#!/bin/sh\ncd ${DATA} && [ -f ${VERSION} ] && echo kept\n`, 0o755);
  write(join(work, 'prepare.sh'), 'systemctl stop firewalld\n');
  write(join(machine, 'own'), 'machine\n');
});
afterAll(() => rmSync(dir, { recursive: true }));

function typed(line, { shell = ['bash', '-c'], ...variables } = {}) {
  const env = {
    HALAB_DIR: labDir,
    HALAB_HOST: 'm1',
    HALAB_ROOT: root,
    HALAB_COMMANDS: links,
    HALAB_NODE: process.execPath,
    HALAB_SCRIPTS: hostScriptsDir,
    HADOOP_HOME: installed,
    HADOOP_PID_DIR: join(installed, 'pids'),
    BASH_ENV: hostSetup,
    SHLVL: '1',
    PATH: `${links}:${mocks}:${process.env.PATH}`,
    CALLS: calls,
    ...variables,
  };
  const cwd = variables.HALAB_REMOTE ? root : work;
  const { status, stdout, stderr } = spawnSync(shell[0], [...shell.slice(1), line], { env, cwd, encoding: 'utf8' });
  return { status, stdout, stderr, calls: existsSync(calls) ? readFileSync(calls, 'utf8') : '' };
}

const QUIET = { status: 0, stdout: '', stderr: '', calls: '' };
const ANNOUNCED = {
  ...QUIET,
  stderr: expect.stringMatching(/^(\w+: \S+ is stored in the lab, on m1, and a wipe deletes it\n)+$/),
};

test.for([
  `[ -f ${VERSION} ] && test -d ${DATA} -a -s ${VERSION} && sudo -u hdfs test -e ${VERSION}`,
  `! [ ! -e ${VERSION} ] && ! [ -f ${DATA}/missing ] && [ ${VERSION} -ef "$HALAB_ROOT${VERSION}" ]`,
  `[ ${DATA} = '${DATA}' ] && [ -n ${DATA} ] && ! [ ] && ! test`,
  '[ -d /halab-test/hadoop/etc ] && ! [ -d /halab-test/hadoop ] && ! stat /halab-test/hadoop 2>&-',
  '[[ $(ls /halab-test/hadoop/etc/hadoop) == hdfs-site.xml ]] && cd /halab-test/hadoop && [ -d etc ]',
  `[[ ab =~ (b) ]] && [ -d /halab-test/hadoop/etc ] && ls /halab-test/hadoop >&- 2>&-; [[ \${BASH_REMATCH[1]} == b ]]`,
  `[[ $(find ${DATA} -name VERSION) == */current/VERSION && $(stat ${VERSION}) && $(wc -l ${VERSION}) ]]`,
  `[[ $(find ${DATA} -path '${DATA}/c*' -type f) == */current/VERSION ]]`,
  `grep -q ${DATA} ${VERSION} && grep -q -m 1 -e ${DATA} ${VERSION} && grep -qf ${VERSION} ${VERSION}`,
  `[[ $(sed -n ${DATA}/p ${VERSION}) == dir=* && $(awk -F = ${DATA}/ ${VERSION}) == dir=* ]]`,
  `[[ $(timeout 9 /bin/echo ${DATA}) == ${DATA} && $(basename ${DATA}) == halab-test-data ]]`,
  '[[ $(./guard.sh) == kept && $(sh guard.sh) == kept && $(bash guard.sh) == kept && $(./dash.sh) == kept ]]',
  '[[ $(cat /tmp/hadoop-hdfs-namenode.pid /var/run/hadoop/hdfs/hadoop-*-namenode.pid) == 4242?4242 ]]',
  '[[ $(type -t /usr/bin/systemctl /sbin/iptables /etc/init.d/iptables | sort -u) == function ]]',
  '[[ $(type -t /usr/bin/pkill /usr/java/latest/bin/jps /halab-test/bin/hdfs | sort -u) == function ]]',
  `H="/halab-test/hadoop"; [[ $(type -t $H/bin/hdfs "\${H}/sbin/stop-dfs.sh" | uniq -c) == *"2 function" ]]`,
  'PATH=/usr/bin:/bin; [[ $(type -P pkill) == "$HALAB_COMMANDS/pkill" && $(type -P jps) -ef $HALAB_SCRIPTS/bin/jps ]]',
  'set -euf; shopt -s failglob; N=/halab-test-new; [[ $(mkdir $N 2>&1) ]] && cd $N && [ . -ef "$HALAB_ROOT$N" ]',
  '! ls /halab-test/hadoop-3.tar.gz 2>&- && ! ls hadoop 2>&- && ! cd zookeeper-build 2>&- && ! cd hadoop-build 2>&-',
  '[[ $(rm /halab-test-missing 2>&1) == rm:* ]]',
  `f() { cat ${VERSION}; }; export -f f; [[ $(PATH=/usr/bin:/bin xargs bash -c f <<< x) == dir=* ]]`,
])('succeeds: %s', (line) => expect(typed(line)).toEqual(QUIET));

describe('a backup, a deletion and a restore see the same files', () => {
  const PROCEDURES = [
    [`cp -a ${DATA} ${DATA}.bak`, `mv ${DATA}.bak ${DATA}`],
    [`cp -R ${DATA}/current ${DATA}/copy && mv ${DATA}/copy "$HALAB_ROOT/b"`, `mkdir ${DATA} && mv /b ${DATA}/current`],
    [`tar -cf /halab-test-data/../b.tar -C ${DATA} current`, `mkdir -p ${DATA} && tar -xf /b.tar -C ${DATA}`],
    [`dd if=${VERSION} of=/halab-test-b 2> /dev/null`, `mkdir -p ${DATA}/current && cp /halab-test-b ${VERSION}`],
    [`gzip ${DATA}/*/VERS* && ln ${VERSION}.gz /b.gz`, `gunzip /b.gz && mkdir -p ${DATA}/current && mv /b ${VERSION}`],
  ];
  const DELETIONS = [`rm -rf ${DATA}`, `find ${DATA} -delete`, `echo ${DATA} | xargs rm -r`];
  const CALLERS = {
    bash: (line) => typed(line),
    '/bin/sh': (line) => typed(line, { shell: ['/bin/sh', '-c'] }),
    env: (line) => typed(`env ${line}`),
    sudo: (line) => typed(`sudo ${line}`),
    'a script with its own PATH': (line) => typed(`export PATH=/usr/bin:/bin; ${line}`),
    'a full path': (line) => typed(line.replace(/^(cp|dd|gzip|rm|tar) /, '/bin/$1 ')),
    ssh: (line) => typed(line, { HALAB_REMOTE: 'm1' }),
  };
  const cases = Object.keys(CALLERS).flatMap((caller, shift) =>
    PROCEDURES.map(([backup, restore], at) => [caller, backup, DELETIONS[(at + shift) % DELETIONS.length], restore]),
  );
  test.for(cases)('%s: %s; %s', ([caller, backup, deletion, restore]) => {
    expect(CALLERS[caller](backup)).toEqual(caller === 'ssh' || /HALAB_ROOT|2>/.test(backup) ? QUIET : ANNOUNCED);
    expect(CALLERS[caller](deletion)).toEqual(QUIET);
    expect(existsSync(join(root, DATA))).toBe(false);
    expect(CALLERS[caller](restore)).toEqual(QUIET);
    expect(readFileSync(join(root, VERSION), 'utf8')).toBe(`dir=${DATA}\n`);
  });
});

describe('the machine has a storage directory too', () => {
  function run(line, variables) {
    const result = typed(line, { P: parent, S: storage, ...variables });
    expect(readdirSync(storage, { recursive: true })).toEqual(['current', 'current/VERSION']);
    expect(readFileSync(join(storage, 'current/VERSION'), 'utf8')).toBe('real\n');
    expect(readFileSync(join(parent, 'notes'), 'utf8')).toBe('mine\n');
    return result;
  }
  const onHost = (name) => join(root, storage, 'current', name);
  const locallyAndOverSsh = (lines) => lines.flatMap((line) => ['', 'm1'].map((remote) => [line, remote]));

  test.for(
    locallyAndOverSsh([
      'rm -r $S',
      'rm $S/current/*',
      'rm -r $P/n[n]',
      'rm -r $P/./nn//current/../current/',
      'cd $P; rm -r nn',
      'cd $P; cd nn; rm -r *',
      'builtin cd $S; find . -type f -delete',
      'builtin cd $S/current; rm edits',
      'ln -s $S link; rm -r link/current',
      'command -p ln -s $P link; rm -r link/nn',
      'command -p ln -s $S/current link; rm link/../current/edits',
      'find $S -type f -exec rm {} +',
    ]),
  )("deletes the host's files: %s %s", ([line, HALAB_REMOTE]) => {
    expect(run(line, { HALAB_REMOTE })).toEqual(QUIET);
    expect(existsSync(onHost('edits'))).toBe(false);
  });

  test.for(
    locallyAndOverSsh([
      'cp -a $S $S.bak; rm -r $S; mv $S.bak $S',
      'cd $P; mv nn old; [ ! -e nn ]; [ -d old ]; cp -R old nn',
      'mkdir /halab-test-b; mv $S /halab-test-b; cp -a /halab-test-b/nn $P',
      'mkdir /halab-test-b; mv $S /halab-test-b; mv -t $P /halab-test-b/*',
      'tar czf $P/b.tgz -C $P nn; rm -r $S; tar -xzf $P/b.tgz -C $P',
      'cd $P; tar cf b.tar nn; rm -r nn; cat b.tar | tar xf -',
      'tar cf $P/b.tar $S 2> /dev/null; rm -r $S; tar xf $P/b.tar -C /',
    ]),
  )('a backup stays on the host and is restored: %s %s', ([line, HALAB_REMOTE]) => {
    expect(run(`set -eu; ${line}`, { HALAB_REMOTE })).toEqual(HALAB_REMOTE || line.includes('2>') ? QUIET : ANNOUNCED);
    expect(readFileSync(onHost('edits'), 'utf8')).toBe('host\n');
    expect(readdirSync(parent)).toEqual(['nn', 'notes']);
  });

  test.for([
    'rm -rf $P',
    'rm -rf $S/../../parent',
    'mv $P $P.old',
    'chmod -R 0 $P',
    'find $P -name VERSION -delete',
    'ln -s $P link; rm -rf link/',
    'mkdir -p a/nn/new; cp -R a/. $P',
    'mkdir -p parent/nn/new; cp -R parent $P/..',
    'mkdir -p nn/new; touch other; tar cf a.tar nn other; tar xf a.tar -C $P',
    'tar cf a.tar --remove-files -C $P .',
    'tar cf $S/a.tar --remove-files $P/notes',
  ])('refused: %s', (line) =>
    expect(run(line)).toMatchObject({ status: 1, stderr: expect.stringContaining('refused, because') }),
  );

  test.for([
    'mkdir -p $P/results && echo x > $P/results/run && cat $P/results/run',
    'echo x > $P/a && mv $P/a $P/b && cat < $P/b',
    'echo x > a && cp a $P && cat < $P/a',
    'echo x > a && tar cf a.tar a && tar xf a.tar -C $P && cat < $P/a',
    'mkdir -p $P/hadoop/logs && echo x | tee $P/hadoop/logs/a > /dev/null && cat < $P/hadoop/logs/a',
    'cd $P && echo nn | grep nn | tr -s nn x | sort -t / && find . -name nn -type f',
  ])("other files are the machine's: %s", (line) => expect(run(line)).toEqual({ ...QUIET, stdout: 'x\n' }));

  test("mv gives the host a copy of the user's file, and says so", () => {
    expect(run('mv $P/notes $S/current')).toEqual({
      ...QUIET,
      stderr: `mv: the lab got a copy; your original is kept as ${parent}/notes\n`,
    });
    expect(readFileSync(onHost('notes'), 'utf8')).toBe('mine\n');
  });

  test('a script that moves the storage to the machine and back works twice', () => {
    expect(run('set -e; for n in 1 2; do touch $S/current/$n; mv $S away; mv away $S; done').status).toBe(0);
    expect(readdirSync(onHost(''))).toEqual(['1', '2', 'VERSION', 'edits']);
    expect(existsSync(join(work, 'away.kept-2/current/2'))).toBe(true);
  });

  test.for([
    'rm -r $S; rm $S/../notes',
    'rm $S/missing/../../notes',
    'rm $S/current/VERSION/../../../notes',
    'rm -r $S; cd $S/.. && rm notes',
  ])('a path through a missing directory fails: %s', (line) => expect(run(line).status).toBe(1));

  test('without its table, a shell changes nothing', () => {
    expect(run('rm -r $S', { HALAB_HOST: 'm9' }).stderr).toContain('gone or damaged');
  });
});

test.for([
  ['/halab-test/hadoop/etc/hadoop', ''],
  ['/halab-test/hadoop/etc/hadoop', 'm1'],
  ['$HALAB_DIR/homes/m2/hadoop/etc/hadoop', 'm1'],
])("%s is the host's configuration directory %s", ([path, HALAB_REMOTE]) => {
  expect(typed(`sed -i -e s/site/new/ "${path}/hdfs-site.xml"`, { HALAB_REMOTE })).toEqual(QUIET);
  expect(readFileSync(join(installed, 'etc/hadoop/hdfs-site.xml'), 'utf8')).toBe('new\n');
});

test('an installation that contains storage has both', () => {
  const { stdout, stderr } = typed('cd /halab-test-opt/hadoop; ls data; cat etc/hadoop/*.xml; sbin/start-yarn.sh');
  expect([stdout, stderr]).toEqual(['file\nsite\n', expect.stringContaining('no YARN')]);
});

test.for([
  'kubectl delete pod m1',
  'kubectl -n get exec m1 -- true',
  'echo m1 | xargs kubectl drain',
  'sudo kubectl rollout restart sts/nn',
  'kubectl some-plugin',
])('refused: %s', (line) => {
  expect(typed(line)).toMatchObject({ calls: '', stderr: expect.stringContaining('would act on a real cluster') });
});

test.for(['yarn --daemon stop nodemanager', '/halab-test/hadoop/bin/yarn node'])('there is no YARN: %s', (line) => {
  expect(typed(line)).toMatchObject({ status: 1, calls: '', stderr: expect.stringContaining('no YARN') });
});

test.for([
  'rm -rf MACHINE',
  'mv MACHINE/own /moved',
  'sed -i -e d MACHINE/own',
  'echo MACHINE/own | xargs rm',
  'dd if=/dev/null of=MACHINE/own',
  'cd MACHINE; rm -f own',
  'cd MACHINE; find -delete',
  'sort -oMACHINE/own /dev/null',
  'mkdir d; touch d/own; cp -tMACHINE d/own',
  'touch own; tar -cf a.tar own; tar -CMACHINE -xf a.tar',
  'rm -f ../../machine/own',
  'ln -s ../.. up; rm -f up/machine/own',
  'PATH=/usr/bin:/bin; echo MACHINE/own | xargs rm',
])("over ssh, the machine's files can be read but not changed: %s", (line) => {
  const { stdout } = typed(`${line.replaceAll('MACHINE', machine)}; cat "${machine}/own"`, { HALAB_REMOTE: 'm1' });
  expect(readFileSync(join(machine, 'own'), 'utf8')).toBe('machine\n');
  // These have created the host's own file, which is empty.
  expect(stdout).toBe(/^dd|-[oCt]MACHINE/.test(line) ? '' : 'machine\n');
});

test.for(['/bin/rm', `PATH=\${PATH#*:} rm`])(
  "the user's own wrapper of rm gets the host's path, and can call %s",
  (next) => {
    write(join(work, 'bin/rm'), `#!/bin/bash\n((SHLVL < 9)) && echo wrapped && ${next} "$@"\n`, 0o755);
    expect(typed(`PATH=$PWD/bin:$PATH; rm ${VERSION}`, { HALAB_START_PATH: process.env.PATH })).toEqual({
      ...QUIET,
      stdout: 'wrapped\n',
    });
    expect(existsSync(join(root, VERSION))).toBe(false);
  },
);

test('an interactive shell covers full paths and a changed PATH, and keeps $_', () => {
  const lines = `/bin/cat ${VERSION}\nPATH=/usr/bin:/bin\ncat ${VERSION}\n./dash.sh\n: last\necho $_`;
  write(join(work, 'typed'), lines);
  const { stdout } = typed('exec bash --rcfile "$BASH_ENV" -i < typed', { HISTFILE: '/dev/null' });
  expect(stdout).toBe(`dir=${DATA}\ndir=${DATA}\nkept\nlast\n`);
});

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
  'env date -s 12:00',
  'ifconfig eth0 down',
  'ip link set eth0 down',
  'sysctl -w vm.swappiness=0',
  'sh prepare.sh',
  'sudo reboot --no-sync',
  'sudo hostname m1',
  'sudo -u root /usr/bin/systemctl disable firewalld',
  'sudo /etc/init.d/anything stop',
  'sudo LANG=C systemctl stop firewalld',
  "sudo bash -c 'true;systemctl stop firewalld'",
  "su - root -c 'setenforce 0'",
])('refused: %s', (line) => {
  const stderr = expect.stringContaining('refused, because it would act on your own machine, not on m1');
  expect(typed(line)).toEqual({ status: 1, stdout: '', stderr, calls: '' });
});

test.for(['date +%s', 'date -Iseconds', 'ifconfig eth0', 'ip addr', 'sysctl vm.swappiness', 'yarn test'])(
  'passed on: %s',
  (line) => expect(typed(line)).toMatchObject({ status: 0, calls: `${line}\n` }),
);

test("sudo and su never call the machine's own", () => {
  expect(typed('sudo yum install iptables; su -c "yum list"').calls).toBe('yum install iptables\nyum list\n');
});

test('a refusal names the fault that simulates the command', () => {
  expect(typed('sudo telinit 6').stderr).toContain('`reboot` act on the lab host');
  expect(typed('systemctl stop NetworkManager').stderr).toContain('halab net isolate m1');
});
