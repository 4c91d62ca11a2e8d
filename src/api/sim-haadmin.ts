/** `hdfs haadmin` alone in a simulated arena. Unlike sim-commands.ts, it imports nothing that needs a file system. */
import type { SimCommand } from '../arena/sim.js';
import { LabError } from '../base/errors.js';
import { runHaadmin } from '../tools/hadoop/haadmin/haadmin.js';

export const simHaadmin: SimCommand = async (argv, { host, hostName, lab, stdin }) => {
  const [program, command, ...args] = argv;
  if (program !== 'hdfs' || command !== 'haadmin')
    throw new LabError('UNSUPPORTED', `${argv.slice(0, 2).join(' ')} is not available here; hdfs haadmin is`, {
      remedy: 'Run it in `halab dash --sim`.',
    });
  const output = { stdout: '', stderr: '' };
  const typed = stdin.split('\n').filter((line) => line !== '');
  const io: Parameters<typeof runHaadmin>[3] = {
    out(text): void {
      output.stdout += text;
    },
    err(text): void {
      output.stderr += text;
    },
    lines: { next: async () => typed.shift() },
  };
  const exitCode = await runHaadmin(host, lab.conf, args, io, { user: lab.user, hostName });
  return { exitCode, ...output };
};
