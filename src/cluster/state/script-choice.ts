/** A lab's stored decision about the user's scripts, and the policies that its processes derive from it. */
import { isatty } from 'node:tty';
import { printableLine } from '../../base/printable.js';
import { shownCommand, shownContinuation } from '../../base/shown/command.js';
import type { ScriptMode, ScriptPolicy, UserScript } from '../../base/user-script.js';
import { recordOutside } from './outside-record.js';
import { readStateFile, writeStateFile } from './state-file.js';
import { scriptsFile } from './state-dir.js';

const VERSION = 1;

export interface ScriptChoice {
  readonly mode: ScriptMode;
  /**
   * `flag` covers every script, and `answer` those in `announced`. `default` is no decision: there was no terminal, and
   * the scripts in `announced` were reported as stubbed.
   */
  readonly decidedBy: 'flag' | 'answer' | 'default';
  readonly announced: readonly string[];
}

const DIGEST = /^sha256:[\da-f]{64}$/;

/** Identifies a script exactly, but does not contain its command line, which may have a password. */
export function scriptKey({ kind, command }: { readonly kind: string; readonly command: string }): string {
  // Most processes have no script to decide about, and start faster without this module.
  return `${kind} sha256:${process.getBuiltinModule('node:crypto').hash('sha256', command)}`;
}

const KIND_NAMES: Readonly<Record<UserScript['kind'], string>> = {
  'env-file': 'environment file',
  fence: 'fence command',
  topology: 'topology script',
  ssh: 'remote command',
  'own-ssh': 'ssh script',
  'own-script': 'script',
};

/** One line that names the script and where it comes from. */
export function scriptText({ kind, command, source, continues }: UserScript): string {
  const shown = kind === 'fence' || kind === 'ssh' ? (continues ? shownContinuation : shownCommand)(command) : command;
  return printableLine(`${KIND_NAMES[kind]} ${shown}${source === undefined ? '' : ` (${source})`}`);
}

/** Throws LabError `NEWER_FORMAT`. A damaged file counts as no decision. */
export function readScriptChoice(dir: string): ScriptChoice | undefined {
  const stored = readStateFile(scriptsFile(dir), VERSION);
  return Array.isArray(stored?.announced) ? migrated(stored as unknown as ScriptChoice) : undefined;
}

/** Older releases stored `run` when there was no terminal, which is not consent. */
function migrated(choice: ScriptChoice): ScriptChoice | undefined {
  if (choice.decidedBy === 'default' && choice.mode === 'run') return undefined;
  return { ...choice, announced: [...new Set(choice.announced.flatMap(currentKeys))] };
}

/** Older releases stored the command line itself, and had other kinds. */
function currentKeys(key: string): readonly string[] {
  const [, kind = '', command = ''] = /^(\S+) (.*)$/s.exec(key) ?? [];
  if (DIGEST.test(command)) return [key];
  if (kind === 'fence' && /^\S*\/ssh$/.test(command))
    return [scriptKey({ kind, command }), scriptKey({ kind: 'own-ssh', command })];
  if (kind !== 'cluster') return [scriptKey({ kind, command })];
  // The destination was followed by the other words that named a host.
  const withDestination = /^(rsync|scp|ssh) \S+/.exec(command)?.[0] ?? command;
  return [command, withDestination].map((each) => scriptKey({ kind: 'ssh', command: each }));
}

export function saveScriptChoice(dir: string, { mode, decidedBy, announced }: ScriptChoice): void {
  writeStateFile(scriptsFile(dir), { version: VERSION, mode, decidedBy, announced });
}

/** Whether the user has chosen `stub`, so that no further question is asked. */
export const hasDeclined = (choice: ScriptChoice | undefined): boolean =>
  choice?.mode === 'stub' && choice.decidedBy !== 'default';

export function permits(choice: ScriptChoice | undefined, script: UserScript): boolean {
  return choice?.mode === 'run' && (choice.decidedBy === 'flag' || choice.announced.includes(scriptKey(script)));
}

/** Whether the user has agreed, by `--scripts run` or by an answer, that a command or a fence may leave the lab. */
export function hasConsentToLeave(choice: ScriptChoice | undefined): boolean {
  if (choice?.mode !== 'run') return false;
  return choice.decidedBy === 'flag' || choice.announced.some((key) => /^(ssh|fence) /.test(key));
}

/** Allows what the lab's stored decision covers. */
export function labScripts(dir: string): ScriptPolicy {
  return (script) => permits(readScriptChoice(dir), script);
}

/** Whether this process can ask the user a question. */
export const hasTerminal = (): boolean => isatty(0) && isatty(2);

/**
 * The policy of a role or an Apache command with this environment. The command's own `--scripts` decides, or else the
 * lab's stored decision. Outside a lab there is none.
 */
export function processScripts(env: NodeJS.ProcessEnv, warn: (text: string) => void): ScriptPolicy {
  const { HALAB_DIR: dir, HALAB_SCRIPTS_OPTION: option } = env;
  if (!dir)
    return (script) => {
      if (option !== 'run')
        warn(`The ${scriptText(script)} was not run. To run it, put --scripts run before the other arguments.`);
      return option === 'run';
    };
  const isRole = env.HALAB_ID !== undefined;
  const allows: ScriptPolicy = (script) => {
    const choice = readScriptChoice(dir);
    if (option ? option === 'run' : permits(choice, script)) return true;
    // Every command reads the env files, and `halab up` has reported them.
    if (isRole || script.kind !== 'env-file' || !choice?.announced.includes(scriptKey(script)))
      warn(`Stubbed ${scriptText(script)}: it was not run. Use \`halab up --scripts run\` to run it.`);
    return false;
  };
  return (script) => {
    const runs = allows(script);
    if (script.kind !== 'env-file') recordOutside(dir, scriptText(script), runs ? 'ran' : 'stubbed');
    return runs;
  };
}
