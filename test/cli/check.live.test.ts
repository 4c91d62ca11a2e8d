/** `halab check` and `status` on live labs. Every command that they print is run exactly as printed. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LabFixture, root, run } from '../cluster/lab-fixture.js';

function newLab() {
  const lab = new LabFixture();
  onTestFinished(() => lab.end());
  const shell = (line, env = {}) =>
    run('bash', ['-c', line], { PATH: `${join(root, 'lab/bin')}:${process.env.PATH}`, LAB: lab.dir, ...env });
  const ok = async (line, env) => {
    const result = await shell(line, env);
    expect(result, line).toMatchObject({ code: 0 });
    return result.out;
  };
  const check = (...words) => lab.halab('check', '--timeout', '60s', ...words);
  /** Expects a finding, and runs its command. */
  const follow = async (id, code, ...words) => {
    const result = await check('--verbose', ...words);
    expect(result).toMatchObject({ code, out: expect.stringContaining(`[${id}]`) });
    await ok(/^ +(halab .*)$/m.exec(result.out.split('\n\n').find((block) => block.includes(`[${id}]`)))[1]);
  };
  const becomesReady = async () => expect(await check('--wait', '120')).toMatchObject({ code: 0 });
  return { lab, ok, check, follow, becomesReady };
}

test('the verdict follows the lab, and each next step repairs it', async () => {
  const { lab, ok, check, follow, becomesReady } = newLab();
  const api = await lab.start({
    profile: 'production',
    config: { 'dfs.namenode.safemode.extension': 2000, 'dfs.ha.log-roll.period': '1h' },
  });
  expect(JSON.parse((await check('--json')).out)).toMatchObject({
    verdict: 'ready',
    findings: [],
    unverified: [{ decisive: false }],
  });
  const {
    successors: [standby],
  } = await api.check({ wait: '2m' });
  await ok('echo stored | halab hdfs --dir "$LAB" dfs -put - /file');

  await api.restart('jn1');
  await follow('journal-out-of-sync', 1);
  await becomesReady();

  await api.kill(standby);
  expect(await check('--wait', '0.3')).toMatchObject({
    code: 2,
    out: expect.stringContaining(`NOT READY: no standby (${standby} is down)`),
  });
  await follow('no-standby', 2);
  await becomesReady();

  await api.pause('standby-zkfc');
  await follow('standby-zkfc', 2);
  await api.disk.readOnly(standby);
  await follow('standby-storage', 2);
  await becomesReady();

  await ok('halab hdfs --dir "$LAB" dfsadmin -safemode enter');
  const status = await ok('halab status --timeout 60s --dir "$LAB"', { COLUMNS: '80' });
  expect(status).toMatch(/^m\d +nn\d +active .*\s+safe mode \(manual\)$/m);
  const { active } = await lab.status();
  expect(status).toContain(`Failover not ready: ${active} is in safe mode; ${standby} is in safe mode`);
  expect(status.split('\n').filter((line) => line.length > 80 && !/^(Logs| +halab )/.test(line))).toEqual([]);
  await follow('active-rejects-writes', 2);
  await follow('standby-safe-mode', 2);
  await becomesReady();

  await api.kill('active');
  expect(await api.waitForActive()).toBe(standby);
  await api.terminate('all');
  await follow('no-active', 2);
  await becomesReady();
  expect(await ok('halab hdfs --dir "$LAB" dfs -cat /file')).toBe('stored\n');
});

test('a federated lab is checked by nameservice', async () => {
  const { lab, check, follow, becomesReady } = newLab();
  await lab.start({
    topology: join(root, 'test/cluster/strangers/13-federation'),
    profile: 'production',
    config: { 'dfs.ha.log-roll.period': '1h' },
  });
  await becomesReady();
  const { nameservice, others } = await lab.status();
  await lab.halab('restart', 'jn2');
  await follow('journal-out-of-sync', 1, '--ns', others[0].nameservice);
  expect(await check('--ns', others[0].nameservice, '--wait', '60')).toMatchObject({ code: 0 });
  expect(JSON.parse((await check('--json')).out).findings).toMatchObject([{ id: 'journal-out-of-sync', nameservice }]);
  await follow('journal-out-of-sync', 1);
  await becomesReady();
  expect(await check('--ns', 'other')).toMatchObject({ code: 3, err: expect.stringContaining('unknown nameservice') });
});

test('with manual failover, the next step promotes a NameNode', async () => {
  const { lab, ok, follow } = newLab();
  const api = await lab.start({ profile: 'fast', config: { 'dfs.ha.automatic-failover.enabled': false } });
  await ok('halab haadmin --dir "$LAB" -transitionToStandby nn1');
  await follow('no-active', 2);
  expect(await api.waitForActive()).toBe('nn1');
  await api.kill('nn1');
  await follow('no-active', 2);
  expect(await api.waitForActive()).toBe('nn2');
});

test.each([[[]], [['--wait', 'soon']], [['--bogus']], [['extra']]])('errors exit with 3: %j', async (words) => {
  expect(await newLab().check(...words)).toMatchObject({ code: 3, out: '', err: expect.stringMatching(/\S/) });
});
