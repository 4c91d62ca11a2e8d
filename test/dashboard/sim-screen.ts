/** The dashboard on a simulated lab. Like the live source, it folds events at once and probes once a second. */
import { renderFrame } from '../../src/dashboard/frame.js';
import { entryOfEvent, foldEntries, foldProbe, newHistory } from '../../src/dashboard/history/history.js';
import { emptyStatus } from '../../src/dashboard/history/status.js';
import { startLabWriter } from '../../src/dashboard/sources/lab-writer.js';
import { initialState } from '../../src/dashboard/state.js';
import { plainText } from '../../src/dashboard/text.js';
import { sleep } from '../../src/host/host.js';

const LAB = { name: 'sim', dir: '/lab', startedAt: undefined, profile: 'fast' };

export async function probe(arena) {
  const state = await arena.observe();
  return { ...LAB, ...state, probedAt: state.observedAtMs };
}

/** Pass it to the arena as a listener, and then call `watch`. */
export class SimScreen {
  /** When the writer's calls returned. */
  acks = [];
  probeMs = 1000;
  #code;
  #arena;
  #history;
  #entries = [];
  #folded = 0;
  #writer;
  #stopWriter;
  #isWatching = true;

  /** `code` replaces functions of the dashboard with those of a mutant. */
  constructor(code = {}) {
    this.#code = { renderFrame, foldEntries, foldProbe, ...code };
  }

  onEvent(event) {
    this.#entries.push(entryOfEvent(event));
  }

  onFault(change) {
    this.#entries.push({ kind: 'fault', role: 'lab', ...change });
  }

  /** Resolves after the first probe. */
  async watch(arena) {
    this.#arena = arena;
    this.#history = newHistory(arena.map, emptyStatus(arena.map, LAB), 1000);
    await this.#probe();
    void this.#keepProbing();
  }

  /** As the key `w` does. */
  startWriter(pace) {
    const onWrite = (entry) => {
      this.#entries.push(entry);
      this.acks.push(entry.wallMs);
    };
    this.#writer = { lost: 0 };
    const { user } = this.#arena.lab;
    this.#stopWriter = startLabWriter(this.#arena, { user, id: '1', pace, onWrite, onLost: () => {} });
  }

  async stop() {
    this.stopProbing();
    await this.#stopWriter?.();
  }

  stopProbing() {
    this.#isWatching = false;
  }

  get history() {
    return this.#fold();
  }

  get scene() {
    return { history: this.#fold(), nowMs: this.#arena.world.wallMs(), logs: [], writer: this.#writer };
  }

  /** `changes` apply to the dashboard's state: `view`, `size` or `page`. */
  frame(changes = {}) {
    return this.#code.renderFrame({ ...initialState(this.scene, { width: 80, height: 24 }), ...changes });
  }

  text(changes = {}) {
    return this.frame(changes)
      .map((line) => plainText(line).trimEnd())
      .join('\n');
  }

  async #keepProbing() {
    while (this.#isWatching) {
      await sleep(this.#arena.clock, this.probeMs);
      if (this.#isWatching) await this.#probe();
    }
  }

  async #probe() {
    const before = this.#entries.length;
    const status = await probe(this.#arena);
    this.#history = this.#code.foldProbe(this.#fold(), status, this.#entries.slice(before));
  }

  #fold() {
    this.#history = this.#code.foldEntries(this.#history, this.#entries.slice(this.#folded));
    this.#folded = this.#entries.length;
    return this.#history;
  }
}
