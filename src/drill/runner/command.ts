/** Runs the command of a `run` step, within its timeout. */
import type { Arena, CommandResult } from '../../arena/arena.js';
import { OUTSIDE } from '../../base/client-commands.js';
import type { RunAction } from '../file/steps.js';
import type { Names } from './names.js';

export interface EndedCommand extends CommandResult {
  /** The command with its variables substituted. */
  readonly text: string;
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
  const text = words.join(' ');
  const isOutside = host === OUTSIDE && !arena.map.hosts.some(({ name }) => name === host);
  let on = isOutside ? undefined : arena.map.hosts[0]?.name;
  if (host !== undefined && !isOutside) on = (await names.hosts([host]))[0] ?? host;
  const variables = env?.map(([name, value]) => [name, names.words([value]).join('')] as const);
  let timedOut = false;
  const expire = (): void => {
    timedOut = true;
    kill.abort();
  };
  const timer = timeoutMs === undefined ? undefined : arena.clock.after(Math.min(timeoutMs, LONGEST_TIMER_MS), expire);
  try {
    const result = await arena.command(shell ? ['bash', '-c', '--', text] : words, {
      ...(on !== undefined && { host: on }),
      ...(stdin !== undefined && { stdin }),
      ...(shell && { isOutside }),
      ...(variables && { env: Object.fromEntries(variables) }),
      ...(timer && { signal: kill.signal }),
    });
    return { ...result, text, timedOut };
  } finally {
    timer?.cancel();
  }
}
