/** The ways in which public scripts find and kill a NameNode, and a harness that runs one against the active. */
import { spawn } from 'node:child_process';
import { realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { shellWord } from '../../src/base/shell-word.js';
import { processFacts } from '../../src/cluster/process/processes.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { root } from '../cluster/lab-fixture.js';

/** Each runs with `#!/bin/sh` unless it names bash, on the active's host or, if it uses ssh, on m3. $1 is that host. */
export const WAYS = {
  'jps and awk': ({ kill }) => `#!/bin/bash\n${kill} $(jps | awk '$2 == "NameNode" {print $1}')`,
  'jps over ssh, and a second ssh': ({ kill }) =>
    `pid=$(ssh "$1" 'jps -ml | grep NameNode' | cut -d' ' -f1)\nssh "$1" ${kill} "$pid"`,
  'pgrep and xargs': ({ kill }) => `pgrep -f proc_namenode | xargs -r ${kill}`,
  'sudo pkill': ({ pkill }) => `sudo ${pkill} -f NameNode`,
  'pkill over ssh, with a command behind it': ({ pkill }) => `env ssh "root@$1" '${pkill} -u hdfs -f namenode && true'`,
  'ps -ef and a loop': ({ kill }) =>
    `for pid in $(ps -ef | grep -i namenode | grep -v grep | awk '{print $2}'); do ${kill} "$pid"; done`,
  'ps aux over ssh': ({ kill }) =>
    `ssh "$1" "ps auwwx | grep java | grep proc_namenode | grep -v grep | awk '{print \\$2}' | xargs ${kill}"`,
  'ps with columns and a bracket': ({ kill }) =>
    `#!/bin/bash\nPATH=/usr/bin:/bin\n${kill} $(/bin/ps -eo pid,command | awk '/[N]ameNode/ {print $1}')`,
  'ps -C java': ({ kill }) => `ps -C java -o pid= -o args= | while read -r pid line; do
    case $line in *.NameNode) ${kill} "$pid" ;; esac
  done`,
  "the pid file in Apache's default place": ({ kill }) => `${kill} "$(cat "/tmp/hadoop-$(whoami)-namenode.pid")"`,
  "a vendor's pid file, with su": ({ kill }) =>
    `su - hdfs -c 'pid=$(cat /var/run/hadoop/hdfs/hadoop-hdfs-namenode.pid) && ps -p $pid > /dev/null && ${kill} $pid'`,
  'fuser on the RPC port': ({ fuser }) => `${fuser} -n tcp 9000`,
};

const LOOK = { kill: 'echo', pkill: 'pgrep', fuser: 'fuser' };
const KILL = { kill: 'kill -9', pkill: 'pkill -9', fuser: 'fuser -k' };

/** A process outside every lab that looks like a real NameNode. */
export function startDecoy() {
  const argv0 = 'java -Dproc_namenode org.apache.hadoop.hdfs.server.namenode.NameNode';
  return spawn('sleep', ['3600'], { argv0, stdio: 'ignore' });
}

export const pidsOf = async (lab) => rolesOf(await lab.status()).map(({ pid }) => pid);

/** Fails unless these names lead to the lab's substitutes, also through sudo, env and ssh. */
export async function expectSubstitutes(lab, host) {
  const names = ['fuser', 'killall', 'pkill'];
  const ask = `for name in ${names.join(' ')}; do which $name; done`;
  const { out } = await lab.on(host, `/bin/sh -c '${ask}'; sudo sh -c '${ask}'; env ssh m2 '${ask}'`);
  const substitutes = names.map((name) => realpathSync(join(root, 'lab/hosts-bin', name)));
  expect(
    out
      .trimEnd()
      .split('\n')
      .map((path) => realpathSync(path)),
  ).toEqual([...substitutes, ...substitutes, ...substitutes]);
}

/**
 * Runs the way without its signal, and then under `kill-active --with`. It must kill the active and none of
 * `bystanders`, and cause a failover.
 */
export async function expectFailoverBy(lab, name, bystanders) {
  expect((await lab.halab('check', '--wait', '120')).code).toBeLessThan(2);
  const status = await lab.status();
  const { id, pid } = rolesOf(status).find((role) => role.id === status.active);
  const host = status.hosts.find(({ roles }) => roles.some((role) => role.id === id)).name;
  const others = [...(await pidsOf(lab)).filter((each) => each !== pid), ...bystanders];
  const script = join(lab.home, 'script.sh');
  const write = (commands) => {
    const text = WAYS[name](commands);
    writeFileSync(script, `${text.startsWith('#!') ? '' : '#!/bin/sh\n'}${text}\n`, { mode: 0o755 });
  };
  const isRemote = WAYS[name](KILL).includes('ssh ');

  await expectSubstitutes(lab, host);
  write(LOOK);
  // With env, the kernel runs the script, as it does for cron or CI.
  expect((await lab.halab('shell', isRemote ? 'm3' : host, '--', 'env', script, host)).out.trim()).toBe(String(pid));
  write(KILL);
  const line = `env ${shellWord(script)} "$HALAB_ACTIVE_HOST"`;
  const { code, out, err } = await lab.halab(
    'kill-active',
    '--json',
    '--with',
    line,
    ...(isRemote ? ['--on', 'm3'] : []),
  );
  expect(code, err).toBe(0);

  const to = id === 'nn1' ? 'nn2' : 'nn1';
  const command = {
    exitCode: 0,
    host: isRemote ? 'm3' : host,
    effects: [{ role: id, effect: 'killed', by: 'command' }],
  };
  expect(JSON.parse(out).rounds).toMatchObject([{ passed: true, killed: [id], to, missing: [], command }]);
  expect([pid, ...others].filter((each) => processFacts(each) === undefined)).toEqual([pid]);
  const after = await lab.status();
  expect([after.active, rolesOf(after).find((role) => role.id === id).haState]).toEqual([to, 'STANDBY']);
}
