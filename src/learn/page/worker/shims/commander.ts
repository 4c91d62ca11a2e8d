/** The parts of Node's modules that commander uses in the page's worker. */
type Listener = (...args: unknown[]) => void;

export class EventEmitter {
  readonly #listeners = new Map<string, Listener[]>();

  on(name: string, listener: Listener): this {
    this.#listeners.set(name, [...(this.#listeners.get(name) ?? []), listener]);
    return this;
  }

  emit(name: string, ...args: unknown[]): void {
    for (const listener of this.#listeners.get(name) ?? []) listener(...args);
  }

  listenerCount(name: string): number {
    return this.#listeners.get(name)?.length ?? 0;
  }
}

/** The page's help has no colours. */
export const stripVTControlCharacters = (text: string): string => text;

/** As `node:process`, it shows that there is no terminal. Only executable subcommands use files and child processes. */
export default { env: {}, stdout: {}, stderr: {} };
