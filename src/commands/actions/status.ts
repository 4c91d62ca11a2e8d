/** `halab status` */
import { damageWarning } from '../../base/file-damage.js';
import { assessReadiness } from '../../readiness/assess.js';
import type { CommandContext, SharedOptions } from '../context.js';
import { differingHostLines } from '../../readiness/differing-hosts.js';

export async function status(context: CommandContext, options: SharedOptions & { timeout?: string }): Promise<void> {
  const cluster = await context.open(options);
  const found = await cluster.status({ memory: true, timeoutMs: Math.max(1, Number(options.timeout) || 1000) });
  const readiness = assessReadiness(cluster.arena.map, found);
  if (options.json === true) return context.printJson({ ...found, readiness });
  for (const damage of found.damage ?? []) context.notice(damageWarning(damage));
  const differing = differingHostLines('Differs ', found.differingHosts);
  const gap = differing.length > 0 && found.faults.length > 0 ? [''] : [];
  context.print([await cluster.statusText(found, readiness), ...gap, ...differing].join('\n'));
}
