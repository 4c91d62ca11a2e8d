/**
 * A small model of `bash -e` for fence commands: `true`, `false`, `:`, `exit N`, `sleep N` and `echo ...`, also by
 * their path, joined by `;` or `&&`. The simulator and live labs evaluate such commands without starting a process.
 */

export interface ModelledCommand {
  /** False if the command contains anything that the model does not cover exactly. */
  readonly isTrivial: boolean;
  /** Whether a program outside the model was reached. It counts as having ended with `unknownExitCode`. */
  readonly callsUnknown: boolean;
  readonly exitCode: number;
  readonly stdout: readonly string[];
  readonly sleepMs: number;
}

const PATH = /^(\/usr)?\/bin\//;
const VARIABLE = /\$\{(\w+)\}|\$(\w+)/g;
const TRIVIAL =
  /^(|(:|true|false)|exit( +\d+)?|sleep +(\d+(\.\d+)?[smhd]?|infinity)|echo( +[\w.,:=/+@$][\w.,:=/+@$-]*)*)$/;
const SLEEP_UNITS: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
/** Longer than any run. */
const FOREVER_MS = 1e12;

export function modelCommand(
  text: string,
  env: Readonly<Record<string, string>> = {},
  unknownExitCode = 0,
): ModelledCommand {
  const parts = text.split(/;|&&/).map((part) => part.trim().replace(PATH, ''));
  // After `a && b;` bash goes on even if `a` failed.
  const mixesOperators = /&&.*;\s*\S/.test(text);
  const isTrivial = !mixesOperators && parts.every((part) => TRIVIAL.test(part.replace(VARIABLE, '$$')));
  const result = { isTrivial, callsUnknown: false, exitCode: 0, stdout: [] as string[], sleepMs: 0 };
  for (const part of parts) {
    const [name = '', ...words] = part.split(/\s+/);
    switch (name) {
      case '':
      case ':':
      case 'true':
        break;
      case 'false':
        return { ...result, exitCode: 1 };
      case 'exit':
        return { ...result, exitCode: Number(words[0] ?? '0') & 255 };
      case 'sleep':
        result.sleepMs += sleepMs(words[0]);
        break;
      case 'echo':
        result.stdout.push(
          words.join(' ').replace(VARIABLE, (_all, a?: string, b?: string) => env[a ?? b ?? ''] ?? ''),
        );
        break;
      default:
        result.callsUnknown = true;
        if (unknownExitCode !== 0) return { ...result, exitCode: unknownExitCode };
    }
  }
  return result;
}

function sleepMs(word = '0'): number {
  const match = /^([\d.]+)([smhd]?)$/.exec(word);
  if (match === null) return word === 'infinity' ? FOREVER_MS : 0;
  return Number(match[1]) * (SLEEP_UNITS[match[2] || 's'] ?? 0);
}
