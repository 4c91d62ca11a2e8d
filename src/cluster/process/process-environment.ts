/** Reads the variables that tie a process to a lab from its environment: from /proc on Linux, elsewhere from `ps`. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { inspect } from './inspector.js';
import { machinePs } from './processes.js';

const NAMES = [
  'HALAB_DIR',
  'HALAB_HOST',
  'HALAB_CONTAINER',
  'HALAB_OUTSIDE',
  'HALAB_ID',
  'HALAB_TASK',
  'HALAB_POWERED_OFF',
  'HOME',
  'XDG_STATE_HOME',
] as const;
export type LabVariables = Partial<Record<(typeof NAMES)[number], string>>;

const LAB_ENTRY = new RegExp(`(?<=^|\\0)(?:${NAMES.join('|')})=[^\\0]*`, 'g');

const onLinux = process.platform === 'linux';

/** Undefined if the process is gone, is another user's, or is in no lab. */
export function labEnvironmentOf(pid: number): LabVariables | undefined {
  return onLinux ? labEnvironments([pid]).get(pid) : fromPs(['-p', String(pid)]).get(pid);
}

/** This user's processes that have HALAB_DIR, by pid. A caller that knows the `candidates` saves a search. */
export function labEnvironments(candidates?: readonly number[]): ReadonlyMap<number, LabVariables> {
  if (!onLinux) return fromPs(['-U', String(process.getuid?.())]);
  const pids = candidates ?? readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? [Number(name)] : []));
  const entries = inspectedEntries(pids);
  return new Map(
    pids.flatMap((pid) => {
      const env = fromProc(pid, entries);
      return env === undefined ? [] : [[pid, env] as const];
    }),
  );
}

/** In a confined shell, the lab's entries in the environments of these processes. */
function inspectedEntries(pids: readonly number[]): ReadonlyMap<number, readonly string[]> | undefined {
  const files = pids.map((pid) => `/proc/${pid}/environ`);
  const found = inspect('grep', ['-azHsE', `^(${NAMES.join('|')})=`, ...files]);
  const entries = new Map<number, string[]>();
  for (const [, pid, entry = ''] of found?.stdout.matchAll(/\/proc\/(\d+)\/environ:([^\0]*)/g) ?? [])
    entries.set(Number(pid), [...(entries.get(Number(pid)) ?? []), entry]);
  return found && entries;
}

function fromProc(pid: number, inspected: ReturnType<typeof inspectedEntries>): LabVariables | undefined {
  try {
    const entries = inspected ? inspected.get(pid) : readFileSync(`/proc/${pid}/environ`, 'utf8').match(LAB_ENTRY);
    const env = variablesIn(entries ?? []);
    // Root can read the environment of every user.
    return env !== undefined && statSync(`/proc/${pid}`).uid === process.getuid?.() ? env : undefined;
  } catch {
    return undefined;
  }
}

/** `ps e` appends the environment to the command, separated by blanks only. On macOS, `-e` means all. */
function fromPs(selection: readonly string[]): ReadonlyMap<number, LabVariables> {
  const found = new Map<number, LabVariables>();
  const environmentOf = (line: string, command: string): readonly string[] =>
    line
      .slice(command.length)
      .trim()
      .split(/ (?=[A-Za-z_]\w*=)/);
  // An argument that looks like a variable, as in `grep HALAB_DIR=...`, must not count.
  const commands = psLines('ww', selection);
  for (const [pid, line] of psLines('eww', selection)) {
    const command = commands.get(pid);
    const env =
      command !== undefined && line.startsWith(command) ? variablesIn(environmentOf(line, command)) : undefined;
    if (env !== undefined) found.set(pid, env);
  }
  return found;
}

function psLines(flags: string, selection: readonly string[]): ReadonlyMap<number, string> {
  const output = machinePs([flags, '-o', 'pid=', '-o', 'command=', ...selection]);
  return new Map([...output.matchAll(/^ *(\d+) (.*)$/gm)].map(([, pid, line = '']) => [Number(pid), line]));
}

function variablesIn(entries: readonly string[]): LabVariables | undefined {
  const env: LabVariables = {};
  for (const name of NAMES) {
    const entry = entries.find((each) => each.startsWith(`${name}=`));
    if (entry !== undefined) env[name] = entry.slice(name.length + 1);
  }
  return env.HALAB_DIR === undefined ? undefined : env;
}
