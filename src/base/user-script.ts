/** Programs that a user's configuration names, and the policy that decides whether they run. */

export interface UserScript {
  /**
   * `ssh` is any command that leaves the lab. `own-ssh` is a script named ssh, which is given the lab's host names and
   * may pass them to the real program. `own-script` is the same for docker, scp and the other programs that can leave.
   */
  readonly kind: 'env-file' | 'fence' | 'topology' | 'ssh' | 'own-ssh' | 'own-script';
  /** The command line or the path. Together with `kind` it identifies the script. */
  readonly command: string;
  /** Where the configuration names it, as file and line. */
  readonly source?: string;
  /** Of a fence command: it follows a comma, which may be part of a password. */
  readonly continues?: boolean | undefined;
  /** Of an env file: the statements that only a shell can evaluate. */
  readonly unevaluated?: readonly SourceLine[];
}

/** The kinds that a configuration names. */
export const CONFIGURED_KINDS = ['env-file', 'fence', 'topology'] as const;

export interface SourceLine {
  readonly line: number;
  readonly text: string;
  /** Set if it begins in the middle of a command. */
  readonly continues?: true;
}

/** Whether the script may run. If not, the caller behaves as if it had succeeded. */
export type ScriptPolicy = (script: UserScript) => boolean;

export const STUB_SCRIPTS: ScriptPolicy = () => false;

export const SCRIPT_MODES = ['run', 'stub'] as const;
export type ScriptMode = (typeof SCRIPT_MODES)[number];

/** What became of a command that would act outside the lab. */
export type OutsideOutcome = 'ran' | 'stubbed' | 'refused' | 'trashed';

export const OUTSIDE_LABELS: Readonly<Record<OutsideOutcome, string>> = {
  ran: 'Left lab',
  stubbed: 'Stubbed',
  refused: 'Refused',
  trashed: 'Trash',
};
