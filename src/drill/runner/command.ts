/** Runs the command of a `run` step, within its timeout. */
import type { Arena, CommandResult } from '../../arena/arena.js';
import { OUTSIDE } from '../../base/client-commands.js';
import { shellWord } from '../../base/shell-word.js';
import { hiddenIn, shownArguments } from '../../base/shown/command.js';
import { shownFenceCommand } from '../../base/shown/fencing.js';
import { withoutValues } from '../../base/shown/forms.js';
import { shownSetting } from '../../base/shown/setting.js';
import type { RunAction } from '../file/steps.js';
import type { Names } from './names.js';

export interface EndedCommand extends CommandResult {
  /** What may be shown of the command, with its variables substituted. */
  readonly text: string;
  /** Removes the command's hidden arguments and variables from its output. */
  readonly shown: (output: string) => string;
  readonly timedOut: boolean;
}

/** A longer timer would fire at once. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

/** Aborting `kill` ends what is left of a command that has a timeout. */
export async function runCommand(
  { argv, host, stdin, shell, env, timeoutMs }: RunAction,
  { arena, names }: { readonly arena: Arena; readonly names: Names },
  kill: AbortController,
): Promise<EndedCommand> {
  const words = shell ? argv : names.words(argv);
  const line = words.join(' ');
  const text = shell ? shownFenceCommand(line) : shownArguments(words).join(' ');
  const isOutside = host === OUTSIDE && !arena.map.hosts.some(({ name }) => name === host);
  let on = isOutside ? undefined : arena.map.hosts[0]?.name;
  if (host !== undefined && !isOutside) on = (await names.hosts([host]))[0] ?? host;
  const variables = env?.map(([name, value]) => [name, names.words([value]).join('')] as const);
  const hidden = [
    ...(text === line ? [] : hiddenIn(shell ? line : words.map(shellWord).join(' '))),
    ...(variables ?? []).flatMap(([name, value]) =>
      name.startsWith('HALAB_') || shownSetting(name, value) === value ? [] : value,
    ),
  ];
  let timedOut = false;
  const expire = (): void => {
    timedOut = true;
    kill.abort();
  };
  const timer = timeoutMs === undefined ? undefined : arena.clock.after(Math.min(timeoutMs, LONGEST_TIMER_MS), expire);
  try {
    const result = await arena.command(shell ? ['bash', '-c', '--', line] : words, {
      // haadmin writes no file, and an outage may be waiting for it.
      isConfined: words[0] !== 'hdfs' || words[1] !== 'haadmin',
      ...(on !== undefined && { host: on }),
      ...(stdin !== undefined && { stdin }),
      ...(shell && { isOutside }),
      ...(variables && { env: Object.fromEntries(variables) }),
      ...(timer && { signal: kill.signal }),
    });
    return { ...result, text, timedOut, shown: (output) => withoutValues(output, hidden) };
  } finally {
    timer?.cancel();
  }
}
