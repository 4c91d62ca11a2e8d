/** `hdfs haadmin` alone in a simulated arena. Unlike sim-commands.ts, it imports nothing that needs a file system. */
import type { SimCommand, SimCommandPlace } from '../arena/sim.js';
import { LabError } from '../base/errors.js';
import { forOutsideAdmin } from '../config/hadoop/outside-client.js';
import { runHaadmin } from '../tools/hadoop/haadmin/haadmin.js';
import type { Typed } from '../tools/shared/typed-lines.js';

export interface Terminal {
  out(text: string): void;
  err(text: string): void;
  readonly lines: Typed;
}

/** Gives a command the lines of its input, and collects its output. */
export function simTerminal({ stdin, onOutput }: SimCommandPlace): {
  terminal: Terminal;
  output: { stdout: string; stderr: string };
} {
  const output = { stdout: '', stderr: '' };
  const typed = stdin === '' ? [] : stdin.replace(/\n$/, '').split('\n');
  const to =
    (stream: keyof typeof output): Terminal['out'] =>
    (text) => {
      output[stream] += text;
      onOutput?.(text);
    };
  return { terminal: { out: to('stdout'), err: to('stderr'), lines: { next: async () => typed.shift() } }, output };
}

export const simHaadmin: SimCommand = async (argv, place) => {
  const { host, hostName, confHost, lab } = place;
  const [program, command, ...args] = argv;
  if (program !== 'hdfs' || command !== 'haadmin')
    throw new LabError('UNSUPPORTED', `${argv.slice(0, 2).join(' ')} is not available here; hdfs haadmin is`, {
      remedy: 'Run it in `halab dash --sim`.',
    });
  const { terminal, output } = simTerminal(place);
  const conf = hostName === confHost ? lab.conf : forOutsideAdmin(lab.conf);
  const exitCode = await runHaadmin(host, conf, args, terminal, { user: lab.user, hostName, confHost });
  return { exitCode, ...output };
};
