/** The ways back from an upgrade that is only prepared, as an operator takes them. */
import { readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { ScriptLab } from '../runbook/script-lab.js';
import { UPGRADE_LIMIT_MS } from './upgrade-runbooks.js';

const LIMIT = { timeout: UPGRADE_LIMIT_MS };

/** The script waits for the first installation. */
async function preparedLab() {
  const lab = new ScriptLab();
  onTestFinished(() => lab.end());
  await lab.up({}, '--hadoop', '3.3.6');
  await lab.well('m1', 'for name in kept a b; do echo old | hdfs dfs -put - "/$name" || exit; done');
  await lab.write('rolling-upgrade', ['--var', 'NEW_VERSION=3.4.3']);
  const { code, out } = await lab.follow('m1', 'bash rolling-upgrade.sh');
  expect({ code, out }).toEqual({ code: 4, out: expect.stringContaining('Install 3.4.3') });
  return lab;
}

test('--check verifies the way back, and the downgrade gives up without a restart', LIMIT, async () => {
  const lab = await preparedLab();
  const check = (host) => lab.type(host, 'bash rolling-upgrade.sh --check');
  expect(await check('m1')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/rollback image exists.*rollback needs exist/s),
  });
  const current = join(lab.dir, 'm2/data/name/current');
  const image = join(
    current,
    readdirSync(current).find((name) => /^fsimage_rollback.*md5$/.test(name)),
  );
  renameSync(image, `${image}.lost`);
  expect(await check('m2')).toMatchObject({
    code: 1,
    out: expect.stringContaining('FAILED: the rollback image exists'),
  });
  renameSync(`${image}.lost`, image);

  await lab.well('m1', 'echo new | hdfs dfs -put - /since');
  const pids = async () => rolesOf(await lab.status()).flatMap(({ kind, pid }) => (kind === 'zkfc' ? [] : pid));
  const before = await pids();
  rmSync(join(lab.home, 'rolling-upgrade.sh'));
  await lab.write('rolling-upgrade', ['--downgrade', '--var', 'OLD_VERSION=3.3.6']);
  renameSync(join(lab.home, 'rolling-upgrade.sh'), join(lab.home, 'downgrade.sh'));
  const { code, out, questions } = await lab.confirming('m1', 'bash downgrade.sh');
  expect(code, out).toBe(0);
  expect(questions).toEqual([expect.stringContaining('cannot be undone')]);
  expect(await pids()).toEqual(before);
  expect(await lab.well('m1', 'hdfs dfsadmin -rollingUpgrade query; hdfs dfs -cat /kept /since')).toMatch(
    /(no rolling upgrade|is finalized).*old\nnew\n/s,
  );
});

test('a rollback lists a late append too, names the damaged files, and ends with HDFS in service', LIMIT, async () => {
  const lab = await preparedLab();
  const append = (path) => lab.well('m1', `echo more | hdfs dfs -appendToFile - ${path}`);
  await append('/a');
  await lab.write('roll-back-upgrade', ['--var', 'OLD_VERSION=3.3.6']);
  const first = await lab.follow('m1', 'bash roll-back-upgrade.sh');
  expect(first).toMatchObject({ code: 4, out: expect.stringMatching(/copies of them.*\n {2}\/a\nTo go on/s) });
  // The list was made while clients could write.
  await lab.type(first.host, /run here: (.*)/.exec(first.out)[1]);
  await append('/b');
  const { code, out, questions } = await lab.confirming('m1', 'bash roll-back-upgrade.sh --continue last');
  expect(questions.join()).toMatch(/ {2}\/a\n {2}\/b\n.*cannot be undone.*Leave safe mode without/s);
  expect({ code, out }).toEqual({ code: 1, out: expect.stringMatching(/HDFS is in service.*\/a\n.*\/b\n/s) });
  expect(await lab.well('m1', 'echo new | hdfs dfs -put - /after && hdfs dfs -cat /kept /after')).toBe('old\nnew\n');

  await lab.well('m1', 'for name in a b; do echo copy | hdfs dfs -put -f - "/$name" || exit; done');
  const last = await lab.confirming('m1', 'bash roll-back-upgrade.sh --continue last');
  expect(last.code, last.out).toBe(0);
});
