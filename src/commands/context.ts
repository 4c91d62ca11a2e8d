/** What a shared command needs from the program that runs it: the CLI, or a simulation in Node or a browser. */
import type { Arena } from '../arena/arena.js';
import type { ScriptMode } from '../base/user-script.js';
import type { LabStatus } from '../cluster/status.js';
import type { Rounds, RoundsRequest } from '../drill/kill-active/rounds.js';
import type { ClusterState } from '../observe/cluster-state.js';
import type { Readiness } from '../readiness/readiness.js';
import type { FileReview } from '../report/not-rehearsed.js';
import type { TextStyle } from '../report/text-page.js';
import type { PlaceOptions } from '../tools/shared/place-options.js';

export interface SharedOptions extends PlaceOptions {
  readonly json?: boolean;
}

export interface Use {
  readonly nameservice?: string | undefined;
  /** The command probes repeatedly, and calls `close` afterwards. */
  readonly polls?: boolean;
  /** The command destroys data, so it refuses to guess between two labs. */
  readonly destroys?: boolean;
}

/** A live lab or a simulated cluster. */
export interface Cluster {
  readonly arena: Arena;
  /** The line that the user types to run a command on this cluster. */
  commandLine(words: string): string;
  status(options: { readonly timeoutMs: number; readonly memory?: boolean }): Promise<LabStatus>;
  /** Asks the roles now. In a simulation, `status` and `arena.observe` return what the screen shows instead. */
  probe(timeoutMs: number): Promise<ClusterState>;
  /** The HDFS superuser. */
  user(): string;
  statusText(status: LabStatus, readiness: Readiness): Promise<string>;
  /** Called before roles are started, which may run the user's scripts. */
  reviewScripts(): Promise<unknown>;
  /** Stores the value of `--scripts` in a live lab. */
  chooseScripts?(mode: ScriptMode): Promise<unknown>;
  /** Finds the errors in a live lab's files that the lab does not reproduce. */
  reviewFiles?(): Promise<FileReview>;
  killActive(
    options: Pick<RoundsRequest, 'target' | 'command' | 'rounds' | 'limitMs' | 'maxOutageMs' | 'onInterrupted'>,
  ): Promise<Rounds>;
  close(): Promise<void>;
}

export interface CommandContext {
  open(options: SharedOptions, use?: Use): Promise<Cluster>;
  style(): TextStyle;
  print(text: string): void;
  printJson(value: object): void;
  /** Prints the text of a TextPage. */
  printPage(text: string): void;
  /** Reports progress. */
  notice(text: string): void;
  /** Prints an error. */
  report(error: unknown): void;
  /** Runs `work` with a signal that aborts when the user interrupts the command. */
  untilInterrupted<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T>;
}
