/** Programs that a user's configuration names, and the policy that decides whether they run. */

export interface UserScript {
  readonly kind: 'env-file' | 'fence' | 'topology' | 'ssh';
  /** The command line or the path. Together with `kind` it identifies the script. */
  readonly command: string;
  /** Where the configuration names it, as file and line. */
  readonly source?: string;
  /** Of an env file: the statements that only a shell can evaluate. */
  readonly unevaluated?: readonly SourceLine[];
}

export interface SourceLine {
  readonly line: number;
  readonly text: string;
}

/** Whether the script may run. If not, the caller behaves as if it had succeeded. */
export type ScriptPolicy = (script: UserScript) => boolean;

export const RUN_SCRIPTS: ScriptPolicy = () => true;
export const STUB_SCRIPTS: ScriptPolicy = () => false;

export const SCRIPT_MODES = ['run', 'stub'] as const;
export type ScriptMode = (typeof SCRIPT_MODES)[number];
