/** Without a lab, Apache's commands run a configuration's scripts only with `--scripts run`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hostFor, roleContext } from '../../src/tools/shared/role-context.js';
import { root, run, type Ran } from '../cluster/lab-fixture.js';
import { put, Sandbox } from '../cluster/sandbox-fixture.js';

test.for([
  ['hdfs', 'hadoop-env.sh', ['getconf', '-namenodes']],
  ['zkServer.sh', 'java.env', ['version']],
] as const)('%s applies only the assignments of %s', async ([program, file, args]) => {
  const { home, conf } = new Sandbox();
  const mark = join(home, 'ran');
  put(join(conf, file), `touch '${mark}'\n`);
  const call = (...options: string[]): Promise<Ran> =>
    run(join(root, 'lab/bin', program), [...options, '--config', conf, ...args], { XDG_STATE_HOME: home });
  expect(await call()).toMatchObject({ code: 0, err: expect.stringMatching(/was not run.*--scripts run/) });
  expect([(await call('--scripts', 'stub')).code, (await call('--scripts', 'yes')).code]).toEqual([0, 2]);
  expect(existsSync(mark)).toBe(false);
  expect([(await call('--scripts', 'run')).code, existsSync(mark)]).toEqual([0, true]);
});

test('a fence script that may not run fails, because the old active is real', async () => {
  const mark = join(new Sandbox().home, 'ran');
  const fence = async (text: string, option?: string): Promise<unknown> => {
    const env = { PATH: process.env.PATH, HALAB_SCRIPTS_OPTION: option };
    const { exec } = hostFor(roleContext({ env }), 'haadmin', { quiet: true });
    const command = { file: 'bash', args: ['-e', '-c', text], env: {}, onStdout() {}, onStderr() {} };
    return [(await exec.run(command)).exitCode, existsSync(mark)];
  };
  expect(await fence('true')).toEqual([0, false]);
  expect(await fence(`touch '${mark}'`)).toEqual([126, false]);
  expect(await fence(`touch '${mark}'`, 'run')).toEqual([0, true]);
});
