/** The words behind a daemon's name: mostly what is to be done once instead of running, `-format`, `-formatZK`. */
import { roleContext, type Invocation } from '../shared/role-context.js';

/** The daemons that take words of their own. */
export const WITH_WORDS = ['namenode', 'zkfc', 'datanode', 'secondarynamenode'] as const;

export const takesWords = (kind: string): kind is (typeof WITH_WORDS)[number] =>
  (WITH_WORDS as readonly string[]).includes(kind);

/** Resolves with the exit code; undefined: it is to run after all. */
export async function onceOnly(
  kind: (typeof WITH_WORDS)[number],
  args: readonly string[],
  invocation: Invocation,
): Promise<number | undefined> {
  const context = roleContext(invocation);
  if (kind === 'datanode') return (await import('./datanode-options.js')).dataNodeOption(args, context);
  if (kind === 'secondarynamenode') return (await import('./secondary.js')).secondaryOption(args, context);
  return kind === 'namenode'
    ? (await import('./namenode-options.js')).nameNodeOption(args, context)
    : (await import('./zkfc-options.js')).zkfcOption(args, context);
}
