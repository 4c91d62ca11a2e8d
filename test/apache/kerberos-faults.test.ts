/** A Kerberized lab under its faults, with Apache's ZooKeeper. The advice of `check` is executed. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { orElse } from '../../src/base/or-else.js';
import { logFile } from '../../src/cluster/state/state-dir.js';
import { root, run } from '../cluster/lab-fixture.js';
import { TestLab } from './lab.js';

const WAIT = { timeout: 120_000, interval: 500 };

/** Every process that names the directory in its command line or environment, whatever halab knows of it. */
function processesOf(dir) {
  const textOf = (pid, file) => orElse(() => readFileSync(`/proc/${pid}/${file}`, 'utf8'), '');
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids.filter((pid) => ['cmdline', 'environ'].some((file) => textOf(pid, file).includes(dir)));
}

describe('Hadoop 3.4.3 and ZooKeeper 3.9.7', () => {
  const lab = new TestLab();
  const check = async () => JSON.parse((await lab.halab('check', '--json')).out);
  const follow = async (id) => {
    const { findings } = await check();
    await lab.well(...findings.find((each) => each.id === id).command.split(' '));
  };
  const mkdir = (path) => lab.halab('hdfs', 'dfs', '-mkdir', path);
  const versions = async (id) => {
    const { out } = await run('klist', ['-k', join(lab.dir, '.kerberos', `${id}.keytab`)]);
    return [...out.matchAll(/(\d+) hdfs\/lab@/g)].map(([, version]) => Number(version));
  };

  beforeAll(() => lab.well('up', '--kerberos', '--hadoop', '3.4.3', '--zookeeper', '3.9.7', '--datanodes', '1'));
  afterAll(() => lab.end());

  test('only the ZKFCs can change the election, and they fail over gracefully', async () => {
    const znode = '/hadoop-ha/hdfs-cluster';
    expect((await lab.on('m1', `zkCli.sh create ${znode}/intruder 2>&1`)).out).toContain('Insufficient permission');
    await lab.well('hdfs', 'haadmin', '-failover', 'nn1', 'nn2');
    expect(await lab.status()).toMatchObject({ active: 'nn2', lockHolder: { id: 'nn2' } });
  });

  test('a stale keytab on the active rejects clients until the advice is followed, also with a ZKFC down', async () => {
    await lab.well('stop', 'zkfc1');
    await lab.well('stale-keytab', 'active');
    expect([await versions('nn1'), await versions('nn2')]).toEqual([[1, 2], [1]]);
    expect((await mkdir('/stale')).err).toContain('GSS initiate failed');
    expect((await lab.status()).active).toBe('nn2');
    await follow('stale-keytab');
    expect(await versions('nn2')).toEqual([1, 2]);
    expect(await mkdir('/stale')).toMatchObject({ code: 0 });
    await lab.well('start', 'zkfc1');
  });

  test('a keytab is repaired when its fault expires', async () => {
    await lab.well('stale-keytab', 'jn3', '--for', '2s');
    await expect.poll(() => versions('jn3'), WAIT).toEqual([1, 2, 3]);
  });

  test('without the KDC the standby cannot start, and the advice starts both', async () => {
    await lab.well('kill', 'kdc', 'nn1');
    expect((await lab.halab('start', 'nn1')).err).toContain('failure to login');
    expect(await mkdir('/without-kdc')).toMatchObject({ code: 0 });
    await follow('no-standby');
    expect((await lab.status()).hosts[0].roles).toContainEqual(expect.objectContaining({ haState: 'STANDBY' }));
  });

  test('a paused KDC is resumed by the advice, also with a JournalNode down', async () => {
    await lab.well('kill', 'jn3');
    await lab.well('pause', 'kdc');
    await follow('kdc-unavailable');
    await lab.well('start', 'jn3');
    expect((await check()).findings.map(({ id }) => id)).not.toContain('kdc-unavailable');
  });

  test('the lab keeps its realm and its data across down and up', async () => {
    await lab.well('conf', lab.conf);
    // This process has a child that makes its tokens.
    expect(JSON.parse(await lab.well('down', '--json')).strays).toEqual([]);
    expect(processesOf(lab.dir)).toEqual([]);
    expect(await lab.well('up')).toContain('Kerberos');
    expect(await lab.well('hdfs', 'dfs', '-ls', '-C', '/')).toBe('/stale\n/without-kdc\n');
    const env = { KRB5_CONFIG: join(lab.conf, 'krb5.conf'), KRB5CCNAME: join(lab.conf, 'halab.ccache') };
    expect((await run('kvno', ['hdfs/lab'], env)).out).toContain('kvno = 3');
  });

  test('a standby with a stale keytab cannot restart until the advice is followed', async () => {
    const standby = (await lab.status()).active === 'nn1' ? 'nn2' : 'nn1';
    await lab.well('stale-keytab', standby);
    await lab.well('kill', standby);
    expect((await lab.halab('start', standby)).err).toContain('failure to login');
    await follow('no-standby');
    await lab.well('start', standby);
  });

  test('the remedy for damaged keys keeps the data, also with a stale keytab and a dead JournalNode', async () => {
    await lab.well('stale-keytab', 'standby');
    await lab.well('kill', 'jn3');
    const keys = join(lab.dir, '.kerberos', 'keys.json');
    writeFileSync(keys, '{');
    const { err } = await lab.halab('start', 'jn3');
    expect(err).toContain(`${keys}: the realm's keys are damaged`);
    expect(err).toContain(`\`halab down --dir '${lab.dir}'\` and delete this file`);
    await lab.well('down');
    rmSync(keys);
    await lab.well('up');
    expect([await versions('nn1'), await versions('nn2')]).toEqual([[1], [1]]);
    expect(await lab.well('hdfs', 'dfs', '-ls', '-C', '/')).toBe('/stale\n/without-kdc\n');
    await lab.well('kill', 'active');
    expect(await mkdir('/new-keys')).toMatchObject({ code: 0 });
  });
});

test.each([
  ['while the KDC starts', 'pids/kdc.pid'],
  ['while the NameNodes are probed', '.kerberos/service-tickets'],
])('Ctrl-C %s leaves no process', async (_name, marker) => {
  const lab = new TestLab();
  try {
    const up = spawn(join(root, 'lab/bin/halab'), ['up', '--kerberos', '--dir', lab.dir], { detached: true });
    const exit = once(up, 'exit');
    await expect.poll(() => existsSync(join(lab.dir, marker)), { ...WAIT, interval: 20 }).toBe(true);
    process.kill(-up.pid, 'SIGINT');
    expect(await exit).not.toEqual([0, null]);
    await expect.poll(() => processesOf(lab.dir), { timeout: 5000 }).toEqual([]);
  } finally {
    await lab.end();
  }
});

describe('while the KDC is down, and before any ticket has expired', () => {
  async function withoutKdc(settings, body) {
    const lab = new TestLab();
    const logOf = (id) => () => readFileSync(logFile(lab.dir, id), 'utf8');
    try {
      const options = settings.flatMap((setting) => ['--set', setting]);
      await lab.well('up', '--kerberos', '--hadoop', '3.3.6', '--datanodes', '1', ...options);
      await lab.well('hdfs', 'dfs', '-mkdir', '/before');
      await lab.well('kill', 'kdc');
      await body(lab, logOf);
    } finally {
      await lab.end();
    }
  }

  test('a standby that has not read edits over HTTP aborts during its promotion', () =>
    withoutKdc(['dfs.ha.tail-edits.period=3600', 'dfs.journalnode.enable.sync=false'], async (lab, logOf) => {
      await lab.well('kill', 'nn1');
      await expect.poll(logOf('nn2'), WAIT).toContain('Error encountered requiring NN shutdown');
      expect(logOf('nn2')()).toMatch(/Error while authenticating with endpoint: \S+\/getJournal/);
    }));

  test('a JournalNode that first contacts its peers rejects new connections', () =>
    withoutKdc(['dfs.journalnode.sync.interval=60000'], async (lab, logOf) => {
      // Each probe opens a new connection.
      await expect
        .poll(() => lab.status().then(logOf('jn1')), WAIT)
        .toMatch(/Auth failed for localhost.*Failure to initialize security context/);
      const [before, after] = logOf('jn1')().split('Syncing Journal');
      expect([before.includes('Auth failed'), after !== undefined]).toEqual([false, true]);
    }));
});
