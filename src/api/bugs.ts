/** Runs the drill of a known bug on Apache's daemons. */
import { LabError } from '../base/errors.js';
import { shellWord } from '../base/shell-word.js';
import type { BugWithDrill } from '../bugs/bug.js';
import type { WorkaroundCost } from '../bugs/cost.js';
import { outcomeOf, type BugOutcome } from '../bugs/outcome.js';
import { PRODUCTS } from '../cluster/plan/releases.js';
import type { RuntimeOptions } from '../cluster/plan/shape.js';
import { runtimeFrom } from '../cluster/runtime/apache/release.js';
import { absoluteChoice, OWN_RUNTIME } from '../config/runtimes.js';
import type { RunResult } from '../report/result.js';
import { runLive, type LiveOptions } from './drill-live.js';

export interface ReproduceOptions extends Omit<LiveOptions, 'runtimes' | 'repeat'> {
  /** For the bug's product, the default is the release of its proof. The other product runs as halab's roles. */
  readonly runtimes?: Pick<RuntimeOptions, 'hadoop' | 'zookeeper'>;
  readonly workaround?: boolean | undefined;
}

export interface BugRun extends BugOutcome {
  readonly id: string;
  /** The version of the bug's product that ran. */
  readonly release: string;
  readonly workaround: boolean;
  /** Null unless the workaround was applied. */
  readonly workaroundCost: WorkaroundCost | null;
  readonly run: RunResult;
}

/** Rejects LabError `USAGE`, or as `runLive` does. */
export async function reproduceBug(bug: BugWithDrill, options: ReproduceOptions): Promise<BugRun> {
  const { id, product } = bug;
  const { workaround = false } = options;
  const choice = options.runtimes?.[product] ?? bug.proof.affected;
  if (choice === OWN_RUNTIME)
    throw new LabError('USAGE', `${id} is a bug of Apache ${PRODUCTS[product].name}, not of halab's own roles`, {
      remedy: `Omit --${product}, or specify a version or an installation.`,
    });
  const applied = workaround ? bug.workaround : undefined;
  if (workaround && applied === undefined)
    throw new LabError('USAGE', `${id} has no tested workaround`, { remedy: 'Omit --workaround.' });
  const { drill, purposes } = applied ?? bug;
  const { version: release } = runtimeFrom(product, absoluteChoice(choice, process.cwd()));
  const runtimes = { hadoop: options.runtimes?.hadoop, zookeeper: options.runtimes?.zookeeper, [product]: choice };
  const flags = Object.entries(runtimes).flatMap(([name, value]) => (value ? [`--${name}`, value] : []));
  const words = [id, '--reproduce', ...flags, ...(workaround ? ['--workaround'] : [])];
  const run = await runLive(drill, { ...options, runtimes, repeat: `halab bugs ${words.map(shellWord).join(' ')}` });
  return { id, release, workaround, workaroundCost: applied?.cost ?? null, ...outcomeOf({ purposes }, run), run };
}
