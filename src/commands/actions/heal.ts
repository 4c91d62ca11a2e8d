/** `halab heal`: ends faults, waits for the cluster to settle, and prints what remains. */
import { assess, downIn, recover, type Remaining } from '../../api/recovery.js';
import { mappedRoles } from '../../base/cluster-map.js';
import { timeLimitMs } from '../../base/duration.js';
import { isOfLostPower } from '../../base/fault-parties.js';
import { describeFault } from '../../base/fault-text.js';
import type { Cluster, CommandContext, SharedOptions } from '../context.js';
import { formerObserversIn, formerObserverText, observersIn } from './observers.js';

interface HealOptions extends SharedOptions {
  readonly wait: string;
}

const PROBE_MS = 1000;

export async function heal(context: CommandContext, options: HealOptions, ids: string[]): Promise<void> {
  const limitMs = options.wait === '0' ? 0 : timeLimitMs(options.wait, '--wait', 's');
  const cluster = await context.open(options, { polls: true });
  const { arena, commandLine } = cluster;
  const print = options.json === true ? (): void => {} : context.print;
  try {
    const running = mappedRoles(arena.map).flatMap(({ id }) => (arena.isRunning(id) ? id : []));
    const observers = await observersIn(arena);
    const { faults, resumed, started } = await arena.heal(ids.length > 0 ? ids : undefined);
    for (const { id, fault } of faults) {
      const off = arena.map.hosts.find(
        ({ name, roles }) => isOfLostPower(fault, name) && roles.every((it) => !running.includes(it.id)),
      );
      print(`${id} healed  ${off === undefined ? describeFault(fault) : `${off.name} lost power`}`);
    }
    for (const id of resumed) print(`${id} resumed`);
    for (const id of started) print(`${id} started`);
    const restarted: string[] = [];
    const isUnchanged = faults.length + resumed.length + started.length === 0;
    const remaining = await finish(cluster, isUnchanged, {
      limitMs,
      restartable: [...running, ...resumed, ...started],
      onRestart(id): void {
        restarted.push(id);
        print(`${id} exited and was started again`);
      },
    });
    const formerObservers = await formerObserversIn(arena, observers, [...started, ...restarted]);
    for (const id of formerObservers) print(formerObserverText(id));
    if (isUnchanged && restarted.length === 0)
      print(remaining.length === 0 ? 'Nothing to heal.' : 'No fault is in force.');
    const steps = remaining.map(({ summary, command }) => `${summary} (run \`${commandLine(command)}\`)`);
    if (steps.length > 0) print(`Remaining: ${steps.join('; ')}`);
    if (options.json === true)
      context.printJson({
        name: arena.map.name,
        faults,
        resumed,
        started,
        restarted,
        remaining,
        ...(formerObservers.length > 0 && { formerObservers }),
      });
  } finally {
    await cluster.close();
  }
}

async function finish(
  { arena, probe }: Cluster,
  isUnchanged: boolean,
  options: Omit<Parameters<typeof recover>[1], 'probe'>,
): Promise<readonly Remaining[]> {
  // The cluster is not expected to settle under the faults that the user has left in force.
  if (arena.faults().length > 0) return [];
  if (options.limitMs === 0) return downIn(await arena.observe({ timeoutMs: 1 }), arena);
  if (isUnchanged) {
    // A paused simulation answers this at once, whereas a probe takes virtual time.
    const { remaining, isFinal } = assess(await arena.observe(), arena);
    if (isFinal) return remaining;
  }
  return recover(arena, { ...options, probe: () => probe(PROBE_MS) });
}
