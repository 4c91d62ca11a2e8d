/** A simulated cluster as the context of a command. The command's output is collected, and shown when it ends. */
import type { Arena, OnOutput } from '../../arena/arena.js';
import { LabError, type LabErrorCode } from '../../base/errors.js';
import { narrowed } from '../../base/event-json.js';
import type { Cluster, CommandContext } from '../../commands/context.js';
import { runKillRounds } from '../../drill/kill-active/rounds.js';
import { exitCodeFor } from '../../tools/shared/exit.js';
import type { Scene } from '../scene.js';
import { statusText } from '../status-text.js';

/** What a run offers to its commands. */
export interface Controls {
  /** It looks aliases up in what the screen shows, so that a fault takes effect at once, even while paused. */
  readonly arena: Arena;
  /** It probes the roles, which takes virtual time. */
  readonly probing: Arena;
  readonly user: string;
  /** Receives the output of one of Apache's commands while it runs. */
  readonly onOutput?: OnOutput;
  scene(): Scene;
  setWriter(isOn: boolean): void;
  /** Reports that a command has started or stopped its own writers. */
  setLoaded(isOn: boolean): void;
}

export interface SimContext extends CommandContext {
  readonly controls: Controls;
}

export interface Outcome {
  readonly exitCode: number;
  readonly output: string;
  /** Of the LabError that ended the command. */
  readonly code?: LabErrorCode;
}

export const failure = (error: unknown): Outcome => ({
  exitCode: exitCodeFor(error),
  output: String(error),
  ...(error instanceof LabError && { code: error.code }),
});

export function simContext(controls: Controls, print: (text: string) => void): SimContext {
  const { name, nameservice: own } = controls.arena.map;
  return {
    controls,
    async open(_, { nameservice = own } = {}): Promise<Cluster> {
      if (nameservice === own) return simCluster(controls);
      throw new LabError('USAGE', `--ns ${nameservice}: this simulation runs the nameservice ${own}.`);
    },
    style: () => ({ width: 78, color: false, unicode: true }),
    print,
    printPage: print,
    printJson: (value) => print(JSON.stringify({ name, ...value }, narrowed, 2)),
    notice: () => {},
    report: (error) => print(failure(error).output),
    untilInterrupted: (work) => work(new AbortController().signal),
  };
}

function simCluster({ arena, probing, user, scene, setLoaded }: Controls): Cluster {
  const commandLine = (words: string): string => `:${words}`;
  return {
    arena,
    commandLine,
    status: async () => scene().history.status,
    probe: (timeoutMs) => probing.observe({ timeoutMs }),
    user: () => user,
    statusText: async (status, readiness) =>
      statusText(status, readiness, Infinity, { nowMs: scene().nowMs, commandLine }),
    reviewScripts: async () => {},
    killActive(rounds): ReturnType<Cluster['killActive']> {
      const { profile, name: source } = scene().history.status;
      const options = { ...rounds, profile, source, user, commandLine, repeat: ':kill-active', say: () => {} };
      setLoaded(true);
      return runKillRounds(probing, options).finally(() => setLoaded(false));
    },
    close: async () => {},
  };
}
