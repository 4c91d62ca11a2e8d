/** The default cluster in the simulator, with a record of what its roles did, for tests that inject faults. */
import { openSimArena, runInSim, type SimArena } from '../../src/arena/sim.js';
import type { StampedEvent } from '../../src/base/events.js';
import { simCommand } from '../../src/api/sim-commands.js';
import { draftPlan } from '../../src/cluster/plan/draft.js';
import { sleep } from '../../src/host/host.js';
import { rolesOf } from '../../src/observe/cluster-state.js';

const drafts = new Map<string, ReturnType<typeof draftPlan>>();

export class Session {
  /** Roles that exited by themselves, as `id code reason`. */
  readonly exits: string[] = [];
  readonly events: StampedEvent[] = [];
  readonly logs: string[] = [];
  readonly arena: SimArena;

  constructor(arena: SimArena) {
    this.arena = arena;
    arena.listen({
      onEnd: ({ role, how, code, reason }) => how !== 'kill' && this.exits.push(`${role} ${code} ${reason}`),
      onEvent: (event) => this.events.push(event),
      onLog: ({ role, text }) => this.logs.push(`${role} ${text}`),
    });
  }

  pass(ms: number) {
    return sleep(this.arena.clock, ms);
  }

  hdfs(line: string, host = 'm3', stdin = '') {
    return this.arena.command(['hdfs', ...line.split(' ')], { host, stdin });
  }

  async role(target: string) {
    const [{ id }] = (await this.arena.resolve([target])) as [never];
    return rolesOf(await this.arena.observe()).find((role) => role.id === id);
  }

  async kill(...targets: string[]) {
    await this.arena.kill(await this.arena.resolve(targets));
  }

  async start(...targets: string[]) {
    await this.arena.start(await this.arena.resolve(targets));
  }
}

export async function inSimulatedCluster(work: (session: Session) => Promise<void>, source = 'configs/book') {
  const drafted = drafts.get(source) ?? draftPlan(source);
  drafts.set(source, drafted);
  const arena = await openSimArena({ drafted: await drafted, seed: 1, runCommand: simCommand });
  await runInSim(arena, () => work(new Session(arena)));
  await arena.close();
}
