/** The labs of Apache's daemons that earlier releases left behind (test/compat/apache-labs.mjs) start and go on. */
import { expect, onTestFinished, test } from 'vitest';
import { hdfs, releasesIn } from '../compat/apache-labs.mjs';
import { filesOf, keysOf, releasesWith, root } from '../compat/releases.js';
import { runLine } from '../compat/run-line.mjs';

const LIMIT = { timeout: 900_000 };

function labOf(release: { name: string }, archive: string) {
  const { dir, expected } = filesOf(release, archive);
  onTestFinished(() => runLine(root, dir, 'halab down --dir lab'));
  const must = async (line: string): Promise<string> => {
    const { code, out, err } = await runLine(root, dir, line);
    expect(code, `${line}\n${out}${err}`).toBe(0);
    return out;
  };
  const halab = (words: string) => must(`halab ${words} --dir lab`);
  const ready = () => halab('check --wait 240');
  const status = () => halab('status --timeout 60000 --json');
  /** Each file contains its own name. */
  const expectFiles = async (files: readonly string[]) =>
    expect(await must(hdfs(`dfs -cat ${files.join(' ')}`))).toBe(`${files.join('\n')}\n`);
  const start = async () => {
    await halab('up --timeout 600');
    await ready();
    expect(releasesIn(await status())).toMatchObject(expected.releases);
    await expectFiles(expected.files);
  };
  return { dir, expected, must, halab, ready, status, expectFiles, start };
}

test.each(releasesWith('kerberos'))(
  'the Kerberized lab of release $name accepts its keytabs',
  LIMIT,
  async (release) => {
    const { dir, expected, must, halab, status, expectFiles, start } = labOf(release, 'kerberos');
    const recorded = keysOf(dir);
    await start();
    expect(keysOf(dir)).toEqual(recorded);

    // MIT's client logs in with the copies that the release's `halab conf` wrote.
    const { active, hosts } = JSON.parse(await status());
    const { address, httpPort } = hosts.flatMap(({ roles }) => roles).find(({ id }) => id === active);
    const [file] = expected.files;
    const curl = `curl -sSfL --noproxy '*' 'http://${address}:${httpPort}/webhdfs/v1${file}?op=OPEN'`;
    const client = 'export KRB5_CONFIG=$PWD/conf/krb5.conf KRB5CCNAME=FILE:$PWD/ticket';
    const login = 'kinit -kt conf/halab.keytab hdfs@HALAB.TEST';
    expect((await runLine(root, dir, curl)).err).toContain('401');
    expect(await must(`${client}; ${login} && ${curl} --negotiate -u :`)).toBe(`${file}\n`);

    await halab('kill-active');
    await expectFiles(expected.files);
  },
);

test.each(releasesWith('upgrade'))('the upgrade that release $name began is completed', LIMIT, async (release) => {
  const { expected, must, halab, ready, status, expectFiles, start } = labOf(release, 'upgrade');
  await start();
  // The start time is printed in the machine's time zone, followed by its milliseconds.
  const [startMs] = /\(=\d+\)/.exec(expected.query);
  const query = await must(hdfs('dfsadmin -rollingUpgrade query'));
  for (const text of ['Proceed with rolling upgrade', startMs, '<NOT FINALIZED>']) expect(query).toContain(text);

  const [hadoop, zooKeeper] = expected.releases.upgrades;
  expect([hadoop.moved, zooKeeper.moved]).toEqual([['nn2', 'zkfc2', 'jn3'], ['zk1']]);
  if (JSON.parse(await status()).active === 'nn1') await must(hdfs('haadmin -failover nn1 nn2'));
  for (const id of ['jn1', 'jn2']) {
    await halab(`restart ${id} --hadoop ${hadoop.to}`);
    await must(hdfs('dfsadmin -rollEdits'));
  }
  await halab(`restart nn1 zkfc1 dn1 --hadoop ${hadoop.to}`);
  await halab(`restart ${zooKeeper.remaining.join(' ')} --zookeeper ${zooKeeper.to}`);
  await ready();
  await must(hdfs('dfsadmin -rollingUpgrade finalize'));

  const { versions, upgrades } = releasesIn(await status());
  expect(upgrades).toEqual([]);
  expect(new Set(Object.values(versions))).toEqual(new Set([hadoop.to, zooKeeper.to]));
  await must(`echo /after | ${hdfs('dfs -put - /after')}`);
  await expectFiles([...expected.files, '/after']);
});
