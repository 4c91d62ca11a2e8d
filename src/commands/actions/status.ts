/** `halab status` */
import { mappedServices, seenBy } from '../../base/cluster-map.js';
import { timeLimitMs } from '../../base/duration.js';
import { damageWarning } from '../../base/file-damage.js';
import { writableLimitMs } from '../../config/timer-allowance.js';
import { writableNameNode } from '../../hdfs-client/write-probe.js';
import { assessReadiness } from '../../readiness/assess.js';
import { nameNodesOf } from '../../workload/writer.js';
import type { Cluster, CommandContext, SharedOptions } from '../context.js';
import { differingHostLines } from '../../readiness/differing-hosts.js';

interface StatusOptions extends SharedOptions {
  readonly timeout?: string;
  /** True without a value. */
  readonly wait?: string | true;
}

/** A wait that times out still prints the status, which shows why, and then rejects LabError `NOT_READY`. */
export async function status(context: CommandContext, options: StatusOptions): Promise<void> {
  const { wait } = options;
  const limitMs = typeof wait === 'string' ? timeLimitMs(wait, '--wait', 's') : undefined;
  const cluster = await context.open(options);
  const writes = wait === undefined ? undefined : await waitForWrites(cluster, limitMs);
  const writable = writes?.flatMap((each) => (each.status === 'fulfilled' ? each.value : []));
  const found = await cluster.status({ memory: true, timeoutMs: Math.max(1, Number(options.timeout) || 1000) });
  const readiness = assessReadiness(cluster.arena.map, found);
  if (options.json === true) context.printJson({ ...found, readiness, ...(writable && { writable }) });
  else {
    for (const damage of found.damage ?? []) context.notice(damageWarning(damage));
    const differing = differingHostLines('Differs ', found.differingHosts);
    const gap = differing.length > 0 && found.faults.length > 0 ? [''] : [];
    context.print([await cluster.statusText(found, readiness), ...gap, ...differing].join('\n'));
    for (const id of writable ?? []) context.print(`${id} acknowledged a write`);
  }
  const failed = writes?.find((each) => each.status === 'rejected');
  if (failed !== undefined) throw failed.reason;
}

/** For each nameservice, the NameNode that acknowledged a write. */
async function waitForWrites(cluster: Cluster, limitMs: number | undefined): Promise<PromiseSettledResult<string>[]> {
  const { arena } = cluster;
  const timeoutMs = limitMs ?? writableLimitMs(await arena.configuration());
  const options = { user: cluster.user(), timeoutMs, remedy: `See \`${cluster.commandLine('check')}\`.` };
  return Promise.allSettled(
    mappedServices(arena.map).map(({ nameservice }) =>
      writableNameNode(arena.client('client-check'), nameNodesOf(seenBy(arena.map, nameservice)), options),
    ),
  );
}
