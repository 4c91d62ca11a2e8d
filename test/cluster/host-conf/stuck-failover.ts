/** The scenario that halab's roles and Apache's daemons share: only the standby's host gets a failing fence method. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { shellWord } from '../../../src/base/shell-word.js';
import { logFile } from '../../../src/cluster/state/state-dir.js';
import { rolesOf } from '../../../src/observe/cluster-state.js';
import { root, type LabFixture } from '../lab-fixture.js';
import { FENCING, withKey } from './texts.js';

export const bookFile = (name: string) => readFileSync(join(root, 'configs/book', name), 'utf8');

/** Copies a file into a host's configuration directory. */
export async function push(lab: LabFixture, host: string, name: string, text: string) {
  const file = join(lab.home, name);
  writeFileSync(file, text);
  const directory = name.startsWith('zoo') ? '$ZOOCFGDIR' : '$HADOOP_CONF_DIR';
  expect(await lab.halab('shell', 'm1', '-c', `scp ${shellWord(file)} "${host}:${directory}"`)).toMatchObject({
    code: 0,
  });
}

/** For a running default cluster with nn1 active. It ends with a reset, after which the cluster is ready again. */
export async function stuckFailover(lab: LabFixture) {
  const check = async (...args: string[]) => JSON.parse((await lab.halab('check', '--json', ...args)).out);
  const roles = async () => Object.fromEntries(rolesOf(await lab.status()).map((role) => [role.id, role]));
  const soon = { timeout: 120_000 };
  expect(await lab.on('m3', 'hdfs dfs -mkdir /before-the-push')).toMatchObject({ code: 0 });
  await push(lab, 'm2', 'hdfs-site.xml', withKey(bookFile('hdfs-site.xml'), FENCING, 'shell(/bin/false)'));
  // The running ZKFC still has the working method.
  expect(await check('--wait', '120')).toMatchObject({
    verdict: 'ready',
    differingHosts: [{ host: 'm2', keys: [FENCING], files: [], usedBy: [] }],
  });

  const restart = 'hdfs --daemon stop zkfc && hdfs --config "$HADOOP_CONF_DIR" --daemon start zkfc';
  expect(await lab.on('m1', `ssh m2 ${shellWord(restart)}`)).toMatchObject({ code: 0 });
  await expect.poll(async () => (await check()).findings.map(({ id }) => id), soon).toEqual(['fencing']);
  const differs = `m2: ${FENCING} (used by zkfc2)\n`;
  const { code, out } = await lab.halab('check');
  expect([code, out]).toEqual([2, expect.stringMatching(/^NOT READY: zkfc2 cannot fence nn1/)]);
  expect(out).toContain(differs);
  expect((await lab.halab('status')).out).toContain(`\nDiffers ${differs}`);

  await lab.halab('kill', 'nn1');
  const attempts = () => readFileSync(logFile(lab.dir, 'zkfc2'), 'utf8').split('Unable to fence service').length - 1;
  await expect.poll(attempts, soon).toBeGreaterThan(1);
  const stuck = await roles();
  expect(stuck.nn2.haState).toBe('STANDBY');

  expect(await lab.halab('up', '--reset')).toMatchObject({
    code: 0,
    err: expect.stringContaining('restarting zkfc2;'),
  });
  const restarted = Object.values(await roles()).filter(({ id, pid }) => pid !== stuck[id].pid);
  expect(restarted.map(({ id }) => id)).toEqual(['nn1', 'zkfc2']);
  const after = await check('--wait', '120');
  expect([after.verdict, after.differingHosts]).toEqual(['ready', undefined]);
  expect(await lab.on('m2', 'hdfs dfs -test -d /before-the-push')).toMatchObject({ code: 0 });
}
