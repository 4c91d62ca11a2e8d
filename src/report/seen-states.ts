/**
 * What an observer sees of each role, in one word, told when it changes: `state` entries of a recording, from which
 * lanes are drawn where a role's own events say nothing (what was before the run, what a killed process cannot say).
 */
import type { RoleState } from '../observe/cluster-state.js';
import type { Entry } from '../recorder/entry.js';

const POSITIONS = ['epoch', 'zxid', 'txid', 'promisedEpoch', 'writerEpoch'] as const;
type Position = (typeof POSITIONS)[number];

/** With the facts about a process that `cluster` adds, where there is one. */
type Seen = Pick<RoleState, 'id' | 'kind' | 'answers' | 'haState' | 'mode' | 'detail' | Position> & {
  readonly state?: 'running' | 'paused' | 'stopped' | 'dead';
};

export class SeenStates {
  readonly #words = new Map<string, string>();

  /** `lockHolder`: the NameNode whose ZKFC, beside it, holds the lock in `lockSession`. */
  changes(
    hosts: readonly { readonly roles: readonly Seen[] }[],
    lockHolder: string | undefined,
    wallMs: number,
    lockSession?: string,
  ): readonly Entry[] {
    const out: Entry[] = [];
    for (const { roles } of hosts) {
      const holds = roles.some(({ id }) => id === lockHolder);
      for (const role of roles) {
        const state = stateWord(role, holds);
        if (this.#words.get(role.id) === state) continue;
        this.#words.set(role.id, state);
        const known = POSITIONS.filter((name) => role[name] !== undefined).map((name) => [name, role[name]]);
        if (state === 'holds lock' && lockSession !== undefined) known.push(['session', lockSession]);
        const position = known.length === 0 ? {} : { position: Object.fromEntries(known) };
        out.push({ kind: 'state', wallMs, role: role.id, state, detail: role.detail, ...position });
      }
    }
    return out;
  }
}

function stateWord(role: Seen, holdsLock: boolean): string {
  if (role.state !== undefined && role.state !== 'running') return role.state;
  if (!role.answers) return 'silent';
  switch (role.kind) {
    case 'namenode':
      return role.haState?.toLowerCase() ?? 'running';
    case 'zookeeper':
      return role.mode ?? 'running';
    case 'zkfc':
      return holdsLock ? 'holds lock' : 'waits';
    default:
      return 'running';
  }
}
