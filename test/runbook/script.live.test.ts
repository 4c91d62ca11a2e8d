/** The script with a lab's programs. engine/ has its questions and state, and generated/ each runbook's steps. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { get } from 'node:http';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { ScriptLab } from './script-lab.js';

async function labWith(settings) {
  const lab = new ScriptLab();
  onTestFinished(() => lab.end());
  await lab.up(settings);
  return lab;
}

test('it does not erase the only namespace, which the configuration names as a URI', async () => {
  const lab = await labWith({ 'dfs.namenode.name.dir': 'file:///data/my%20name' });
  const version = join(lab.dir, 'm1/data/my name/current/VERSION');
  const before = readFileSync(version, 'utf8');
  await lab.halab('stop', 'nn2', 'nn1');
  await lab.well('m2', 'hdfs namenode -format -force && hdfs --daemon start namenode');
  await expect.poll(async () => (await lab.status()).active).toBe('nn2');
  await lab.write('rebuild-standby', ['--var', 'STANDBY_ID=nn1']);
  const { code, out } = await lab.follow('m1', 'bash rebuild-standby.sh');
  expect({ code, out }).toEqual({
    code: 1,
    out: expect.stringMatching(/nn1 has no other namespace.*Nothing has been/s),
  });
  expect(readFileSync(version, 'utf8')).toBe(before);
});

test("it uses Hadoop 2's script, or the operator's commands", async () => {
  const lab = await labWith();
  const calls = join(lab.home, 'calls');
  lab.replace('hdfs', 'case $1 in version) echo Hadoop 2.10.2 ;; --daemon) exit 1 ;; *) next "$@" ;; esac');
  lab.replace('hadoop-daemon.sh', `echo "$HALAB_HOST $*" >> '${calls}'; next "$@"`);
  lab.replace('service', `echo "$HALAB_HOST service $*" >> '${calls}'; PATH=\${PATH#*:} hdfs --daemon "$2" "$1"`);
  await lab.write('reset-election');
  const first = await lab.follow('m2', 'bash reset-election.sh');
  expect(first.code, first.all).toBe(0);
  const own = ['start', 'stop'].map((verb) => `${verb.toUpperCase()}_COMMAND='command service "$daemon" ${verb}'`);
  const second = await lab.follow('m2', `bash reset-election.sh --again ${own.join(' ')}`);
  expect(second.code, second.all).toBe(0);
  expect(readFileSync(calls, 'utf8').trim().split('\n')).toEqual([
    ...['m2 stop zkfc', 'm1 stop zkfc', 'm1 start zkfc', 'm2 start zkfc'],
    ...['m2 service zkfc stop', 'm1 service zkfc stop', 'm1 service zkfc start', 'm2 service zkfc start'],
  ]);

  await lab.write('roll-back-upgrade');
  const { code, out } = await lab.type('m1', `bash roll-back-upgrade.sh ${own[0]}`);
  expect({ code, out }).toEqual({ code: 2, out: expect.stringContaining('must pass on the variable "options"') });
});

test('it verifies HTTPS against the certificates of the configuration, and a 401 stops it', async () => {
  const lab = await labWith();
  const [key, cert] = ['key.pem', 'cert.pem'].map((name) => join(lab.home, name));
  const subject = ['-subj', '/CN=m1', '-addext', 'subjectAltName=DNS:m1'];
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-keyout', key, '-out', cert, ...subject], {
    stdio: 'ignore',
  });
  // A lab has no HTTPS, so a proxy stands in front of the NameNode.
  const { address, httpPort } = rolesOf(await lab.status()).find(({ id }) => id === 'nn1');
  let isAuthorized = false;
  const proxy = createServer({ key: readFileSync(key), cert: readFileSync(cert) }, (request, response) => {
    if (isAuthorized) get(`http://${address}:${httpPort}${request.url}`, (answer) => answer.pipe(response));
    else response.writeHead(401).end();
  });
  onTestFinished(() => proxy.close());
  await once(proxy.listen(0, address), 'listening');
  const conf = join(lab.home, 'secure');
  lab.configure(conf, {
    'dfs.http.policy': 'HTTPS_ONLY',
    'dfs.namenode.https-address.small.nn1': `m1:${proxy.address().port}`,
  });
  // In a lab, getconf answers with the lab's own policy.
  lab.replace(
    'hdfs',
    `[ "$1" = getconf ] && for name in $(env | grep -o '^HALAB_[A-Z_]*'); do unset "$name"; done; next "$@"`,
  );
  await lab.well('m1', 'hdfs dfsadmin -fs hdfs://m1:8020 -safemode enter');
  const follow = () =>
    lab.follow('m1', 'bash leave-safe-mode.sh AFFECTED_ID=nn1', { prefix: `HADOOP_CONF_DIR='${conf}' ` });

  await lab.write('leave-safe-mode', [], { conf });
  expect(await follow()).toMatchObject({ code: 1, out: expect.stringContaining('certificate') });
  rmSync(join(lab.home, 'leave-safe-mode.sh'));
  await lab.write('leave-safe-mode', [], { conf, env: { NODE_EXTRA_CA_CERTS: cert } });
  expect(await follow()).toMatchObject({ code: 1, out: expect.stringContaining('401') });
  isAuthorized = true;
  const { code, all } = await follow();
  expect(code, all).toBe(0);
  expect(await lab.well('m1', 'hdfs dfsadmin -fs hdfs://m1:8020 -safemode get')).toContain('OFF');
});
