/** A source connects the screens to a live lab, a simulated one or a recording. */
import type { Scene } from '../scene.js';
import type { Play, ViewName } from '../state.js';

/** What each view needs to have inspected. */
export const SUBJECTS = { ZooKeeper: 'zookeeper', Journal: 'journal', ZKFC: 'zkfc', Znodes: 'znodes' } as const;

export interface Source {
  /** The directory of the lab that commands act on. */
  readonly dir?: string;
  /** `onChange` asks for a new frame before the next tick. */
  start(onChange: () => void): void;
  /** The present moment. `view` decides what is polled. */
  scene(view: ViewName): Scene;
  play?(play: Play): void;
  toggleWriter?(): void;
  /** Ends whatever would time out, or count the time, while the process is stopped. Resolves with how to resume. */
  suspend?(): Promise<() => void>;
  stop(): Promise<void>;
}
