/** A script that fences finds the same on its host, whether `halab up` or somebody in a shell has started the ZKFC. */
import { afterAll, expect, test, vi } from 'vitest';
import { hostFor, roleContext } from '../../src/tools/shared/role-context.js';
import {
  commandsDir,
  hostsCommandsDir,
  roleEnvironment,
  shellEnvironment,
} from '../../src/cluster/process/environment.js';
import { openOrMakeLab } from '../../src/cluster/open-or-make.js';
import { rolesOfPlan } from '../../src/cluster/plan/plan.js';
import { saveScriptChoice } from '../../src/cluster/state/script-choice.js';
import { hostHome } from '../../src/cluster/state/state-dir.js';
import { LabFixture, masters } from './lab-fixture.js';

const at = new LabFixture();
afterAll(() => at.end());

test('a fencing script is run as on any machine, and reaches the hosts of the lab', async () => {
  const { lab } = await openOrMakeLab({ dir: at.dir, name: undefined }, { topology: masters });
  saveScriptChoice(lab.dir, { mode: 'run', decidedBy: 'flag', announced: [] });
  const zkfc = rolesOfPlan(lab.plan).find(({ id }) => id === 'zkfc2')!;
  const seen = async (env: NodeJS.ProcessEnv): Promise<readonly string[]> => {
    const lines: string[] = [];
    const said = (line: string): void => void lines.push(line);
    const line = 'type -t cd rm; command -v ssh hdfs; echo $HOSTNAME $HADOOP_HOME';
    await hostFor(roleContext({ env }), 'zkfc2').exec.run({
      file: 'bash',
      args: ['-c', line],
      env: {},
      onStdout: said,
      onStderr: said,
    });
    return lines;
  };
  const byUp = await seen({ ...process.env, ...roleEnvironment(lab, zkfc) });
  expect(byUp).toEqual([
    'builtin',
    'file',
    `${hostsCommandsDir}/ssh`,
    `${commandsDir}/hdfs`,
    `m2 ${hostHome(lab.dir, 'm2')}/hadoop`,
  ]);
  // In a shell, what starts it has the shell's environment.
  for (const [name, value] of Object.entries(shellEnvironment(lab, 'm2'))) vi.stubEnv(name, value);
  expect(await seen({ ...process.env, ...roleEnvironment(lab, zkfc) })).toEqual(byUp);
  vi.unstubAllEnvs();
});
