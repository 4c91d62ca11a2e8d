/** Who has a vote, as each server knows it: an ensemble may change while a run goes on. */
import type { StampedEvent } from '../base/events.js';
import { isQuorum, type QuorumGroups } from '../base/quorum.js';

export class Voters {
  readonly #first: readonly string[];
  /** By sid, from 1 on. */
  readonly #servers: readonly string[];
  readonly #groups = new Map<string, QuorumGroups | undefined>();
  readonly #known = new Map<string, readonly string[]>();

  /** `servers`: all that may ever have a vote, by their sids from 1 on. */
  constructor(first: readonly string[], servers: readonly string[] = first) {
    this.#first = first;
    this.#servers = servers;
  }

  onEvent(event: StampedEvent): void {
    const { role } = event;
    if (event.type === 'EnsembleChanged') {
      this.#known.set(
        role,
        event.voters.map((sid) => this.roleOf(sid)!),
      );
      this.#groups.set(role, event.groups);
    } else if (event.type === 'RoleStarted' && event.config?.zookeeper !== undefined && !this.#known.has(role)) {
      const { voters, groups } = event.config.zookeeper;
      this.#known.set(
        role,
        this.#first.filter((each) => voters.length === 0 || voters.includes(this.#sidOf(each))),
      );
      this.#groups.set(role, groups);
    }
  }

  #sidOf(role: string): number {
    return this.#servers.indexOf(role) + 1;
  }

  roleOf(sid: number): string | undefined {
    return this.#servers[sid - 1];
  }

  /** As this server knows them. */
  of(role: string): readonly string[] {
    return this.#known.get(role) ?? this.#first;
  }

  /** Whether those that pass are a quorum. */
  most(role: string, passes: (voter: string) => boolean): boolean {
    const voters = this.of(role).map((id) => ({ id, sid: this.#sidOf(id) }));
    return isQuorum({ voters, groups: this.#groups.get(role) }, ({ id }) => passes(id));
  }
}
