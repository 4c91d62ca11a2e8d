/** What a reader has found wrong with a recording, an event file or a log. */

export interface FileDamage {
  readonly path: string;
  /** An `incomplete` file is intact, but lacks some of what happened. */
  readonly kind: 'unreadable' | 'missing' | 'malformed' | 'incomplete';
  /** What is wrong, in words that follow the path. */
  readonly detail: string;
}

/** A reader continues with what it can still read, and may report the same damage again. */
export type OnDamage = (damage: FileDamage) => void;

export const damageText = ({ path, detail }: FileDamage): string => `${path}: ${detail}`;

export const damageWarning = (damage: FileDamage): string => `warning: ${damageText(damage)}`;

/** DamageList keeps the first damage of each file, and passes it on to `onNew`. */
export class DamageList {
  #all: readonly FileDamage[] = [];
  readonly #onNew: OnDamage | undefined;

  constructor(onNew?: OnDamage) {
    this.#onNew = onNew;
  }

  get all(): readonly FileDamage[] {
    return this.#all;
  }

  readonly report: OnDamage = (damage) => {
    if (this.#all.some(({ path }) => path === damage.path)) return;
    this.#all = [...this.#all, damage];
    this.#onNew?.(damage);
  };
}
