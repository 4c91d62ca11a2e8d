/** `halab kill-active`: rounds of breaking a lab under load, with a verdict. What lab/kill-active.sh runs. */
import { timeLimitMs } from '../../base/duration.js';
import { LabError } from '../../base/errors.js';
import { checkOptionLimit } from '../../base/limits.js';
import type { ScriptMode } from '../../base/user-script.js';
import { killCommandOf } from '../../drill/kill-active/command-plan.js';
import type { KillTarget } from '../../drill/kill-active/result.js';
import type { Rounds } from '../../drill/kill-active/rounds.js';
import { roundsJson, roundsText } from '../../drill/kill-active/text.js';
import { Exit } from '../../tools/shared/exit.js';
import type { CommandContext, SharedOptions } from '../context.js';

export interface KillOptions extends SharedOptions {
  readonly target: KillTarget;
  readonly with?: string;
  readonly on?: string;
  readonly rounds: string;
  readonly timeout?: string;
  readonly maxOutage?: string;
  /** Of several nameservices, the one whose takeover is measured. */
  readonly ns?: string;
  readonly scripts?: ScriptMode;
  readonly verbose?: boolean;
}

/** Resolves with 0 if every round passed. */
export async function killActive(context: CommandContext, options: KillOptions): Promise<number> {
  const { target, ns, json = false, verbose = false } = options;
  const rounds = Number(options.rounds);
  if (!Number.isInteger(rounds) || rounds < 1)
    throw new LabError('USAGE', `--rounds ${options.rounds}: expected a whole number of at least 1`);
  checkOptionLimit('runs', rounds, `--rounds ${options.rounds}`);
  const limitMs = options.timeout === undefined ? undefined : timeLimitMs(options.timeout, '--timeout', 's');
  const maxOutageMs =
    options.maxOutage === undefined ? undefined : Math.ceil(timeLimitMs(options.maxOutage, '--max-outage', 's'));
  const command = killCommandOf(options, (name) => `--${name}`);
  const cluster = await context.open(options, { nameservice: ns });
  if (command !== undefined && cluster.arena.kind === 'sim')
    throw new LabError('USAGE', '--with needs a live lab, because a simulation has no shell', {
      remedy: 'Start a lab with `halab up`, and run `halab kill-active --with` there.',
    });
  if (options.scripts === 'run' && cluster.arena.kind === 'sim')
    throw new LabError('USAGE', '--scripts run needs a live lab, because a simulation runs no script', {
      remedy: 'Start a lab with `halab up`, and run `halab kill-active --scripts run` there.',
    });
  if (options.scripts !== undefined) await cluster.chooseScripts?.(options.scripts);
  const review = await cluster.reviewFiles?.();
  const print = (outcome: Rounds): void => {
    if (json) context.printJson({ name: cluster.arena.map.name, target, ...roundsJson(outcome), ...review?.fields });
    else context.printPage(roundsText(outcome, context.style(), verbose));
    if (!json && review?.line !== undefined) context.print(review.line);
  };
  const outcome = await cluster.killActive({ target, command, rounds, limitMs, maxOutageMs, onInterrupted: print });
  print(outcome);
  if (outcome.error !== undefined) throw outcome.error;
  return outcome.passed ? Exit.OK : Exit.FAILED;
}
