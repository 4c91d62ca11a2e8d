/** Compares what a runbook does to a cluster with the limits that it states. */
import type { Arena } from '../../arena/arena.js';
import { openLiveArena } from '../../arena/live.js';
import { mappedServices } from '../../base/cluster-map.js';
import type { StampedEvent } from '../../base/events.js';
import { hostPortText } from '../../base/host-port.js';
import { rolesOf } from '../../observe/cluster-state.js';
import type { ImpactLimits } from '../runbook.js';
import type { Stage } from './perform.js';
import { type Task, task, unexpected } from './task.js';

/** `events` are those of the nameservice during the runbook, and `first` was active before. */
export function excessOf(
  limits: ImpactLimits,
  first: string | undefined,
  events: readonly StampedEvent[],
): readonly string[] {
  const excess: string[] = [];
  const promoted: string[] = [];
  let active = first;
  for (const event of events.toSorted((a, b) => a.wallMs - b.wallMs)) {
    if (event.type === 'BecameActive') {
      active = event.role;
      promoted.push(active);
    }
    if (event.role !== active) continue;
    if (event.type === 'SafeModeEntered' && limits.writes === 'continue') excess.push(`${active} entered safe mode`);
    if (event.type === 'RoleStopped' && limits.writes !== 'outage') excess.push(`${active} exited while it was active`);
    if (event.type === 'RoleStopped' || event.type === 'BecameStandby') active = undefined;
  }
  if (promoted.length > limits.promotions)
    excess.push(
      `${promoted.join(', then ')} became active, but the runbook allows ${limits.promotions || 'no promotion'}`,
    );
  return excess;
}

/** The addresses of the other nameservices' active NameNodes, by id. */
async function otherActives({ whole, site }: Stage): Promise<ReadonlyMap<string, string>> {
  const others = mappedServices(whole.plan).filter(({ nameservice }) => nameservice !== site.service.id);
  const actives = await Promise.all(
    others.map(({ nameservice }) => openLiveArena(whole, { nameservice }).resolve(['active'])),
  );
  return new Map(actives.flat().map(({ id, address, ports }) => [id, hostPortText(address, ports[0] ?? 0)]));
}

async function failingActives(arena: Arena, actives: ReadonlyMap<string, string>): Promise<readonly string[]> {
  const failing: string[] = [];
  for (const [id, address] of actives) {
    const { exitCode } = await arena.command(['hdfs', 'dfs', '-touchz', `hdfs://${address}/runbook-rehearsal`]);
    if (exitCode !== 0) failing.push(`${id}, the active NameNode of another nameservice, no longer accepts writes`);
  }
  return failing;
}

async function formerObservers(arena: Arena, { cast }: Stage): Promise<readonly string[]> {
  const running = rolesOf(await arena.observe()).filter(({ kind, answers }) => kind === 'namenode' && answers);
  return running
    .filter(({ host, haState }) => cast.observers.includes(host) && haState !== 'OBSERVER')
    .map(({ id }) => `${id} is no longer an observer`);
}

/** `begin` comes just before the runbook, and `check` after its final check. `checkEvents` can come at any time. */
export function impactTasks(
  limits: ImpactLimits,
  stage: Stage,
): Readonly<Record<'begin' | 'check' | 'checkEvents', Task>> {
  const events: StampedEvent[] = [];
  let first: string | undefined;
  let others: ReadonlyMap<string, string> = new Map();
  const refuse = (found: readonly string[]): void => {
    const excess = [...excessOf(limits, first, events), ...found];
    if (excess.length > 0) throw unexpected(excess.join('; '));
  };
  return {
    begin: task('note which NameNodes are active', async (arena) => {
      first = (await arena.observe()).active;
      others = await otherActives(stage);
      const sinceMs = arena.clock.wallMs();
      // Closing the arena ends the subscription.
      arena.listen({ onEvent: (event) => event.wallMs >= sinceMs && events.push(event) });
    }),
    checkEvents: task('check the impact so far', async () => refuse([])),
    check: task('check that the impact was no more than the runbook states', async (arena) =>
      refuse([...(await failingActives(arena, others)), ...(await formerObservers(arena, stage))]),
    ),
  };
}
