/**
 * The names of a drill: those of the arena, and `$names`, which stand for what they meant once: `$active` for who was
 * active when the run began, `$old` for the roles of the step that says `as: old`.
 */
import { OUTSIDE } from '../../base/client-commands.js';
import type { MappedRole } from '../../base/cluster-map.js';
import { hasCode, LabError } from '../../base/errors.js';
import type { Fault, Party } from '../../base/fault.js';
import type { Arena } from '../../arena/arena.js';
import { nearestWord } from '../../base/nearest.js';
import { resolveHold } from '../../observe/hold-targets.js';

export class Names {
  readonly #arena: Arena;
  /** Role ids, or names of hosts. */
  readonly #kept = new Map<string, readonly string[]>();

  constructor(arena: Arena) {
    this.#arena = arena;
  }

  /** Looks these up now, for later. What means nobody now is left out: using it says so. */
  async keep(names: readonly string[], isSingle: (name: string) => boolean = () => false): Promise<void> {
    for (const name of names) {
      try {
        const parties = await this.#arena.parties([name]);
        this.#kept.set(name, isSingle(name) ? parties.slice(0, 1) : parties);
      } catch (error) {
        if (!hasCode(error, 'NO_SUCH_ROLE_NOW', 'UNKNOWN_TARGET')) throw error;
      }
    }
  }

  remember(name: string, roles: readonly string[]): void {
    this.#kept.set(name, roles);
  }

  /** Expands a variable for display. Other words and undefined variables are returned unchanged. */
  readonly expand = (word: string): readonly string[] =>
    (word.startsWith('$') ? this.#kept.get(word.slice(1)) : undefined) ?? [word];

  /** The roles meant. Rejects LabError `UNKNOWN_TARGET`, `NO_SUCH_ROLE_NOW`. */
  roles(targets: readonly string[]): Promise<readonly MappedRole[]> {
    return this.#arena.resolve(this.#plain(targets));
  }

  parties(targets: readonly string[]): Promise<readonly Party[]> {
    return this.#arena.parties(this.#plain(targets));
  }

  /** The hosts meant: by their names, or those of roles. */
  async hosts(targets: readonly string[]): Promise<readonly string[]> {
    const { hosts } = this.#arena.map;
    const parties = await this.parties(targets);
    // This rejects `client` unless it is a host.
    if (parties.includes(OUTSIDE)) await this.roles([OUTSIDE]);
    const names = parties.flatMap((party) =>
      hosts.filter(({ name, roles }) => name === party || roles.some(({ id }) => id === party)),
    );
    return [...new Set(names.map(({ name }) => name))];
  }

  /** The fault with its parties looked up now. */
  async fault(fault: Fault): Promise<Fault> {
    if (fault.type === 'hold') {
      const arena = this.#arena;
      return resolveHold(arena.map, fault.state, this.#plain(fault.on), (timeoutMs) => arena.observe({ timeoutMs }));
    }
    if ('on' in fault) return { ...fault, on: await this.parties(fault.on) };
    const [from, to] = [await this.parties(fault.from), await this.parties(fault.to)];
    return { ...fault, from, to };
  }

  /** A command with its `$names` in place, `${names}` within a word: the first role or host that each stands for. */
  words(argv: readonly string[]): readonly string[] {
    const first = (name: string): string => this.#plain([name])[0]!;
    return argv.map((word) =>
      /^\$[A-Za-z]/.test(word) ? first(word) : word.replace(/\$\{([^}]*)\}/g, (_, name: string) => first(`$${name}`)),
    );
  }

  #plain(targets: readonly string[]): readonly string[] {
    return targets.flatMap((target) => {
      if (!target.startsWith('$')) return [target];
      const kept = this.#kept.get(target.slice(1));
      if (kept !== undefined) return kept;
      const names = [...this.#kept.keys()];
      const near = nearestWord(target.slice(1), names);
      throw new LabError(
        'UNKNOWN_TARGET',
        `undefined variable ${target}${near === undefined ? '' : `; did you mean $${near}?`}`,
        {
          remedy:
            'Define a variable with `as: NAME` in an earlier step. Defined variables: ' +
            `${names.map((name) => `$${name}`).join(', ') || 'none'}`,
        },
      );
    });
  }
}
