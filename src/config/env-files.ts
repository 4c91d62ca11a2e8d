/**
 * Shell files that set variables for Apache's programs (hadoop-env.sh, zookeeper-env.sh, java.env). Assignments are
 * evaluated without a shell. Bash reads a file only if it does more than that and the script policy allows it. Which
 * files, and what their variables say, is for the callers.
 */
import { LabError } from '../base/errors.js';
import { printableLine } from '../base/printable.js';
import { shownCommand, shownContinuation } from '../base/shown/command.js';
import type { ScriptPolicy, UserScript } from '../base/user-script.js';
import { readInputFile } from './input-file.js';
import { lenientTextIn } from './text-file.js';

/** A file that waits for something, a prompt say, must not hang a role. */
const LIMIT_MS = 10_000;
/** Many files end where there is no Java; nobody needs one here. */
const JAVA = { JAVA_HOME: '/usr/lib/jvm/default-java' };
const MAX_REPORTED_LINES = 10;
const MAX_REPORTED_COLUMNS = 100;

/**
 * The environment as it is behind the files: what they export, and of what they only set the variables named here.
 * Rejects LabError `BAD_CONFIG`, `CONFIG_MISSING`, `TOO_LARGE`.
 */
export async function afterEnvFiles(
  files: readonly string[],
  variables: readonly string[],
  env: NodeJS.ProcessEnv,
  mayRun: ScriptPolicy,
): Promise<NodeJS.ProcessEnv> {
  if (files.length === 0) return env;
  // Loaded only where it is needed: a role's start is short.
  const { ShellVariables } = await import('./env-assignments.js');
  const before = { ...JAVA, ...env };
  const shell = new ShellVariables(before);
  const verdicts = files.flatMap((file) => {
    const unevaluated = shell.read(lenientTextIn(readInputFile(file)));
    return unevaluated.length === 0 ? [] : [mayRun({ kind: 'env-file', command: file, unevaluated })];
  });
  const needsBash = verdicts.length > 0 && verdicts.every((isAllowed) => isAllowed);
  return needsBash ? sourcedByBash(files, variables, before) : shell.environment(variables);
}

/** One warning for each line of an env file that was not evaluated. */
export function unevaluatedWarnings({ command: file, unevaluated = [] }: UserScript): readonly string[] {
  const warnings = unevaluated.slice(0, MAX_REPORTED_LINES).map(({ line, text: written, continues }) => {
    const text = continues ? shownContinuation(written) : shownCommand(written);
    const shown = text.length > MAX_REPORTED_COLUMNS ? `${text.slice(0, MAX_REPORTED_COLUMNS)}...` : text;
    return printableLine(`${file}: line ${line}: not evaluated, because it needs a shell: ${shown}`);
  });
  const more = unevaluated.length - warnings.length;
  return more === 0 ? warnings : [...warnings, printableLine(`${file}: ${more} more lines were not evaluated`)];
}

/** A policy that runs nothing and adds the unevaluated lines to `warnings`. */
export function stubAndReport(warnings: Set<string>): ScriptPolicy {
  return (script) => {
    for (const warning of unevaluatedWarnings(script)) warnings.add(warning);
    return false;
  };
}

async function sourcedByBash(
  files: readonly string[],
  variables: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<NodeJS.ProcessEnv> {
  const { execa } = await import('execa');
  // What the files themselves print must not be taken for an answer. Older macOS releases have no `env -0`.
  const script = `for file in "$@"; do . "$file" >&2; done
    unset IFS
    for _halab_name in ${variables.join(' ')} $(compgen -e); do
      if [ -n "\${!_halab_name+x}" ]; then printf '%s=%s\\0' "$_halab_name" "\${!_halab_name}"; fi
    done`;
  const result = await execa('bash', ['--norc', '-c', script, 'bash', ...files], {
    env,
    extendEnv: false,
    stdin: 'ignore',
    timeout: LIMIT_MS,
    reject: false,
    stripFinalNewline: false,
  });
  if (result.failed) {
    const why = firstLine(result.stderr) ?? `it exited with ${result.exitCode ?? result.signal ?? 'an error'}`;
    throw new LabError('BAD_CONFIG', `${files.join(', ')}: cannot be run: ${why}`, {
      remedy: `Fix the error that bash reports: bash -x ${files.at(-1)}`,
      data: { file: files.at(-1), exitCode: 2 },
    });
  }
  return Object.fromEntries(
    result.stdout
      .split('\0')
      .filter((entry) => entry.includes('='))
      .map((entry) => [entry.slice(0, entry.indexOf('=')), entry.slice(entry.indexOf('=') + 1)]),
  );
}

function firstLine(text: string | undefined): string | undefined {
  return text?.split('\n').find((line) => line.trim() !== '');
}
