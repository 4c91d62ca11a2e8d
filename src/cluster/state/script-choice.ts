/** A lab's stored decision about the user's scripts, and the policies that its processes derive from it. */
import { isatty } from 'node:tty';
import { printableLine } from '../../base/printable.js';
import {
  needsConsent,
  RUN_SCRIPTS,
  type ScriptMode,
  type ScriptPolicy,
  type UserScript,
} from '../../base/user-script.js';
import { recordOutside } from './outside-record.js';
import { readStateFile, writeStateFile } from './state-file.js';
import { scriptsFile } from './state-dir.js';

const VERSION = 1;
/** Set for a role that was started without a terminal. */
const UNATTENDED = 'HALAB_UNATTENDED';

export interface ScriptChoice {
  readonly mode: ScriptMode;
  /** `flag` covers every script. The others cover those in `announced`; `default` means that there was no terminal. */
  readonly decidedBy: 'flag' | 'answer' | 'default';
  readonly announced: readonly string[];
}

export const scriptKey = ({ kind, command }: UserScript): string => `${kind} ${command}`;

const KIND_NAMES: Readonly<Record<UserScript['kind'], string>> = {
  'env-file': 'environment file',
  fence: 'fence command',
  topology: 'topology script',
  ssh: 'remote command',
  cluster: 'command that may reach your real cluster:',
  'own-ssh': 'ssh script',
  'own-script': 'script',
};

/** One line that names the script and where it comes from. */
export function scriptText({ kind, command, source }: UserScript): string {
  return printableLine(`${KIND_NAMES[kind]} ${command}${source === undefined ? '' : ` (${source})`}`);
}

/** Throws LabError `NEWER_FORMAT`. A damaged file counts as no decision. */
export function readScriptChoice(dir: string): ScriptChoice | undefined {
  const stored = readStateFile(scriptsFile(dir), VERSION);
  return Array.isArray(stored?.announced) ? migrated(stored as unknown as ScriptChoice) : undefined;
}

/** Until 0.7.0, the user's ssh script was stored as a fence command, and also without consent. */
function migrated(choice: ScriptChoice): ScriptChoice {
  const announced = choice.announced.flatMap((key) => {
    const command = /^fence (\S*\/ssh)$/.exec(key)?.[1];
    if (command === undefined) return key;
    return choice.decidedBy === 'default' ? [] : [key, scriptKey({ kind: 'own-ssh', command })];
  });
  return { ...choice, announced: [...new Set(announced)] };
}

export function saveScriptChoice(dir: string, { mode, decidedBy, announced }: ScriptChoice): void {
  writeStateFile(scriptsFile(dir), { version: VERSION, mode, decidedBy, announced });
}

export function permits(choice: ScriptChoice | undefined, script: UserScript): boolean {
  return choice?.mode === 'run' && (choice.decidedBy === 'flag' || choice.announced.includes(scriptKey(script)));
}

/** Whether the user has agreed, by `--scripts run` or by an answer, that at least one command may leave the lab. */
export function hasConsentToLeave(choice: ScriptChoice | undefined): boolean {
  if (choice?.mode !== 'run' || choice.decidedBy === 'default') return false;
  return choice.decidedBy === 'flag' || choice.announced.some((key) => /^(ssh|cluster) /.test(key));
}

/** Allows what the lab's stored decision covers. */
export function labScripts(dir: string): ScriptPolicy {
  return (script) => permits(readScriptChoice(dir), script);
}

/** Whether this process can ask the user a question. */
export const hasTerminal = (): boolean => isatty(0) && isatty(2);

/** Tells a role whether the command that starts it has a terminal. */
export const attendanceEnvironment = (): Record<string, string> => ({ [UNATTENDED]: hasTerminal() ? '' : '1' });

/**
 * The policy of a role or an Apache command with this environment. Outside a lab every script runs, as with Apache's
 * programs. In a lab, a script that the stored decision does not cover runs only if there is no terminal.
 */
export function processScripts(env: NodeJS.ProcessEnv, warn: (text: string) => void): ScriptPolicy {
  const dir = env.HALAB_DIR;
  if (dir === undefined || dir === '') return RUN_SCRIPTS;
  const isRole = env.HALAB_ID !== undefined;
  const allows: ScriptPolicy = (script) => {
    const choice = readScriptChoice(dir);
    if (permits(choice, script)) return true;
    const isUnattended = isRole ? env[UNATTENDED] === '1' : !hasTerminal() && !env.HALAB_ASK;
    if (choice?.mode !== 'stub' && isUnattended && !needsConsent(script)) {
      warn(`Running ${scriptText(script)} on this machine. Use \`halab up --scripts stub\` to prevent this.`);
      return true;
    }
    // Every command reads the env files, and `halab up` has reported them.
    if (isRole || script.kind !== 'env-file' || choice?.mode !== 'stub')
      warn(`Stubbed ${scriptText(script)}: it was not run. Use \`halab up --scripts run\` to run it.`);
    return false;
  };
  return (script) => {
    const runs = allows(script);
    if (script.kind !== 'env-file') recordOutside(dir, scriptText(script), runs ? 'ran' : 'stubbed');
    return runs;
  };
}
