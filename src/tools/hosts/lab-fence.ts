/**
 * `lab-fence.js FILE ARG...` runs a fence command of Apache's ZKFC (lab/agent/halab/Fencing.java) as halab's own ZKFC
 * would: under the lab's script policy, and with the lab's ssh.
 */
import { labExec } from '../../cluster/sandbox/lab-exec.js';
import { processScripts } from '../../cluster/state/script-choice.js';
import { createLiveExec } from '../../host/live/exec.js';
import { notice, print, report } from '../shared/terminal.js';
import { fenceCommandOf } from '../../cluster/state/fence-commands.js';
import { fenceOutputFilter } from '../../config/hadoop/fence-output.js';

const [file = '', ...words] = process.argv.slice(2);
const { env } = process;

async function fence(): Promise<number> {
  const args = words.map(fenceCommandOf);
  // The JVM logs what this process prints.
  const safe = fenceOutputFilter(file === 'ssh' ? '' : (args.at(-1) ?? ''), env);
  const output = { onStdout: (line: string) => print(safe(line)), onStderr: (line: string) => notice(safe(line)) };
  const exec = labExec(createLiveExec(env), processScripts(env, notice), env);
  return (await exec.run({ file, args, env: {}, ...output })).exitCode;
}

fence()
  .catch(report)
  .then((code) => {
    process.exitCode = code;
  });
