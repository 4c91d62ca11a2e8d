/** Who has a vote, as each server knows it: an ensemble may change while a run goes on. */
import { isMajority } from '../base/zxid.js';
import type { StampedEvent } from '../base/events.js';

export class Voters {
  readonly #first: readonly string[];
  /** By sid, from 1 on. */
  readonly #servers: readonly string[];
  readonly #known = new Map<string, readonly string[]>();

  /** `servers`: all that may ever have a vote, by their sids from 1 on. */
  constructor(first: readonly string[], servers: readonly string[] = first) {
    this.#first = first;
    this.#servers = servers;
  }

  onEvent(event: StampedEvent): void {
    if (event.type === 'EnsembleChanged')
      this.#known.set(
        event.role,
        event.voters.map((sid) => this.roleOf(sid)!),
      );
  }

  roleOf(sid: number): string | undefined {
    return this.#servers[sid - 1];
  }

  /** As this server knows them. */
  of(role: string): readonly string[] {
    return this.#known.get(role) ?? this.#first;
  }

  /** Whether those that pass are most of them. */
  most(role: string, passes: (voter: string) => boolean): boolean {
    const voters = this.of(role);
    return isMajority(voters.filter(passes).length, voters.length);
  }
}
