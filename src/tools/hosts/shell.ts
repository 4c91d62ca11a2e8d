/**
 * `halab shell [HOST]`: bash as if on that host of the lab. Makes the lab's state directory if there is none, and
 * starts nothing: a chapter's manual sequence begins here.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { hasCode, LabError, messageOf } from '../../base/errors.js';
import { confineSelf } from '../../cluster/confinement/confine-self.js';
import { confinedEnvironment, confinementOf } from '../../cluster/confinement/confinement.js';
import { commandsDir, shellEnvironment } from '../../cluster/process/environment.js';
import { startInspector } from '../../cluster/process/inspector.js';
import { labExists, openLab, type Lab, type OpenedLab } from '../../cluster/lab.js';
import { openOrMakeLab } from '../../cluster/open-or-make.js';
import { hostOf } from '../../cluster/plan/plan.js';
import { EXIT_COMMANDS } from '../../cluster/sandbox/system-links.js';
import { hostPath, placeOf, shellFile } from '../../cluster/state/state-dir.js';
import { sameHost } from '../../config/hadoop/nameservice.js';
import type { Profile } from '../../config/profile.js';
import type { PlaceOptions } from '../shared/place-options.js';
import { terminalEnvironment } from '../shared/question.js';
import { consentOf, type ScriptOptions } from '../shared/script-consent.js';
import { notice, print } from '../shared/terminal.js';
import { leftOutWarning, pathsText } from '../../cluster/paths/report.js';
import { runAttached } from './attached.js';

export interface ShellOptions extends PlaceOptions, ScriptOptions {
  readonly command?: string;
  readonly topology?: string;
  readonly profile?: Profile;
  readonly oneAddress?: boolean;
  /** Prints the host's table of paths instead. */
  readonly paths?: boolean;
  /** If the first word names no host, it begins the command. */
  readonly isHostOptional?: boolean;
  /** The command comes by ssh, so it changes no file outside the host (lab/host/paths.bash). */
  readonly isRemote?: boolean;
  /** It is a login by ssh, whose user expects another disk, so even a plain rm uses the trash. */
  readonly isLogin?: boolean;
  /** Commands that an interactive shell runs before its first prompt. */
  readonly setup?: string | undefined;
  /** Confines this process and the shell. A shell that ssh opens has its caller's confinement. */
  readonly confines?: boolean;
}

/** Resolves with the shell's (or the command's) exit code. */
export async function shell(
  first: string | undefined,
  rest: readonly string[],
  options: ShellOptions,
): Promise<number> {
  const { lab, made, warnings, paths } = await openFor(options);
  // Whoever types several lines need not read them before each.
  if (made) for (const warning of warnings) notice(`halab: warning: ${warning}`);
  const isCommand =
    options.isHostOptional && first !== undefined && !lab.plan.hosts.some(({ name }) => sameHost(name, first));
  const hostName = isCommand ? undefined : first;
  const command = isCommand ? [first, ...rest] : rest;
  const host = hostOf(lab.plan, hostName ?? lab.plan.hosts[0]!.name);
  if (options.paths && paths) print(pathsText(lab.dir, host.name, paths));
  const blankHome = lab.plan.byHand?.home;
  const warning = options.isRemote ? undefined : leftOutWarning(lab, options.paths ? Infinity : undefined);
  if (warning !== undefined) notice(`halab: warning: ${warning}`);
  if (options.paths) return 0;
  const isInteractive = options.command === undefined && command.length === 0;
  const env = {
    ...shellEnvironment(lab, host.name, options.isRemote || options.isLogin),
    ...(options.isRemote && { HALAB_REMOTE: host.name }),
    ...(options.isLogin && { HALAB_LOGIN: '1' }),
    ...terminalEnvironment(),
    ...(options.confines && confine(lab, isInteractive)),
  };
  const explained = async (code: number, text: string): Promise<number> => {
    if (code === 0 || !options.confines) return code;
    const { explainCode } = await import('../../cluster/confinement/denials.js');
    const denial = explainCode(env, text, options.command !== undefined);
    if (denial !== undefined) notice(denial);
    return code;
  };
  if (options.command !== undefined) {
    const isPlain = blankHome === undefined || !/[<>]/.test(options.command);
    const line = isPlain ? options.command : (await import('./redirections.js')).withHostRedirections(options.command);
    return explained(await runIn('bash', ['-c', line], env), line);
  }
  if (command.length > 0) {
    const [name = '', ...args] = command;
    const running = isWrapped(name, env)
      ? runIn('bash', ['-c', '"$0" "$@"', name, ...args], env)
      : runIn(name, args, env);
    return explained(await running, command.join(' '));
  }
  if (made)
    notice(
      `Created lab ${lab.plan.name}. No process is running yet. Run \`halab up\`, or start each one yourself: ` +
        'zkServer.sh start, hdfs --daemon start journalnode, hdfs namenode -format, …',
    );
  if (blankHome !== undefined) process.chdir(homeOn(lab, host.name, blankHome));
  return runIn('bash', ['--rcfile', rcFile(lab), '-i'], { ...env, HALAB_SETUP: options.setup ?? '' });
}

/** Returns the variables for the confined programs. */
function confine(lab: Lab, isInteractive: boolean): NodeJS.ProcessEnv {
  const confinement = confinementOf(lab, { isInteractive });
  if (confinement === undefined) return {};
  const { env } = startInspector(lab.dir, process.env);
  confineSelf(confinement);
  return { ...env, ...confinedEnvironment(lab, confinement) };
}

/** The home directory of a blank host, which the user may have deleted. */
export function homeOn({ dir }: Lab, host: string, home: string): string {
  mkdirSync(hostPath(dir, host, home), { recursive: true });
  return hostPath(dir, host, home);
}

/** ssh also reaches a lab whose files list other hosts, such as a rehearsal's before it adds one. */
async function openFor(
  options: ShellOptions,
): Promise<Pick<OpenedLab, 'lab' | 'made' | 'warnings'> & Partial<OpenedLab>> {
  try {
    // A script is not interrupted with questions about the configuration.
    const consent = options.isRemote && process.env.HALAB_ASK ? undefined : consentOf(options);
    const lab = labExists(placeOf(options)) ? openLab(placeOf(options)) : undefined;
    if (lab?.plan.byHand)
      return await (await import('../../cluster/by-hand-lab.js')).enter(lab, { ...options, consent });
    const isNew = lab === undefined;
    return await openOrMakeLab(placeOf(options), { ...options, consent, compose: isNew, omitsWarnings: !isNew });
  } catch (error) {
    if (!options.isRemote || !hasCode(error, 'OTHER_TOPOLOGY')) throw error;
    return { lab: openLab(placeOf(options)), made: false, warnings: [] };
  }
}

/** Whether lab/host.bash replaces this command with a function. */
function isWrapped(name: string, env: NodeJS.ProcessEnv): boolean {
  // Only the user's own exported function replaces one of the lab's programs.
  const isLabs = EXIT_COMMANDS.includes(name) || readdirSync(commandsDir).includes(name);
  if (isLabs && !Object.keys(env).some((variable) => variable.includes('BASH_FUNC'))) return false;
  return spawnSync('bash', ['-c', 'declare -F -- "$0"', name], { env, stdio: 'ignore' }).status === 0;
}

/** The user's own settings would set the prompt; they are read first. Who reads /etc/profile gets all of it again. */
function rcFile(lab: Lab): string {
  mkdirSync(lab.dir, { recursive: true });
  const path = shellFile(lab.dir);
  const start =
    lab.plan.byHand?.home === undefined
      ? '[ -f ~/.bashrc ] && . ~/.bashrc\n. "$BASH_ENV"\n' +
        '[ -z "${HALAB_WRITABLE-}" ] || HISTFILE=$HALAB_DIR/homes/$HALAB_HOST/history\n'
      : '. "$BASH_ENV"\nfor _halab_file in /etc/profile ~/.bash_profile ~/.bashrc; do\n' +
        '  [ ! -f "$_halab_file" ] || . "$_halab_file"\ndone\n';
  writeFileSync(
    path,
    start +
      `_halab_prompt='[$HALAB_PROMPT \\W]\\$ '\n_halab_restore\n` +
      `PROMPT_COMMAND=$_halab_before_prompt\neval "\${HALAB_SETUP-}"\nunset HALAB_SETUP\n`,
  );
  return path;
}

function runIn(file: string, args: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  return runAttached(file, args, env).catch((error: NodeJS.ErrnoException) => {
    throw new LabError('SHELL_FAILED', `cannot run ${file}: ${messageOf(error)}`, {
      remedy: error.code === 'ENOENT' ? `is ${file} installed?` : 'Check that the command exists and is executable.',
    });
  });
}
