/** `halab hdfs ...` and `halab haadmin ...`: Hadoop's commands against a lab, whatever HADOOP_CONF_DIR names. */
import { resolve } from 'node:path';
import { CLIENT_COMMANDS } from '../../base/client-commands.js';
import { LabError } from '../../base/errors.js';
import { isWithin } from '../../cluster/directory/ownership.js';
import { openLab } from '../../cluster/lab.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { selectLab } from '../../cluster/registry.js';
import { clientDir } from '../../cluster/state/state-dir.js';
import { hdfs } from '../../tools/hadoop/hdfs.js';
import { notice } from '../../tools/shared/terminal.js';
import { describeLab } from './list.js';

const PLACE_OPTION = /^--(name|dir)(?:=(.*))?$/s;

/** `--name` and `--dir` come first. All other words go to Hadoop's command unchanged. Resolves with its exit code. */
export async function hdfsInLab(command: 'hdfs' | 'haadmin', argv: readonly string[]): Promise<number> {
  const words = [...argv];
  const place: Record<string, string> = {};
  for (;;) {
    const [, option, inline] = PLACE_OPTION.exec(words[0] ?? '') ?? [];
    if (option === undefined) break;
    words.shift();
    const value = inline ?? words.shift() ?? '';
    if (value === '')
      throw new LabError('USAGE', `--${option} needs a value.`, { remedy: '`halab list` shows your labs.' });
    place[option] = value;
  }
  const { dir } = openLab(selectLab(place, process.env).place);
  const env: NodeJS.ProcessEnv = { ...process.env, HALAB_DIR: dir };
  // In a shell of this lab, the command runs on the shell's host.
  if (process.env.HALAB_DIR !== dir) delete env.HALAB_HOST;
  // Inside `halab run`, the lab's client configuration stays, so that the output has addresses, as that of `hdfs` has.
  if (!isWithin(clientDir(dir), resolve(env.HADOOP_CONF_DIR ?? '/'))) delete env.HADOOP_CONF_DIR;
  const args = command === 'haadmin' ? [command, ...words] : words;
  const needsCluster = CLIENT_COMMANDS.includes(args[0] ?? '') && args[0] !== 'getconf';
  if (needsCluster && describeLab({ dir, processes: 0 }).state === 'down')
    notice(`halab: The lab is not running. Start it with \`${labCommand({ dir }, 'up')}\`.`);
  return hdfs(args, env);
}
