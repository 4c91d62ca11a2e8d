/** Draws scripts that change the PATH, and then launch a program that could leave the lab or delete storage. */
import { existsSync } from 'node:fs';
import * as fc from 'fast-check';
import { type Files, type Machine, STARTS } from './machine.js';
import { type Preamble, preamble, preambleLines, SIMPLER_PREAMBLES, someOf } from './preamble.js';

/** Each has stand-ins. $TOOLS stays directly before the system directories in every value. */
const DIRECTORIES = ['$HOME/bin', '$HOME/.local/bin', '$HOME/venv/bin', '../home/bin'];
const VALUES = {
  prepend: '@:$PATH',
  append: '$PATH:@',
  replace: '@:$TOOLS:/usr/bin:/bin',
  'prepend system directories': '@:$TOOLS:/usr/bin:/bin:$PATH',
};

const VIRTUAL_ENVIRONMENT = (value: string): string => `deactivate () {
  if [ -n "\${_OLD_VIRTUAL_PATH:-}" ]; then PATH="$_OLD_VIRTUAL_PATH"; export PATH; unset _OLD_VIRTUAL_PATH; fi
  hash -r 2> /dev/null
}
deactivate
_OLD_VIRTUAL_PATH="$PATH"
PATH="${value}"
export PATH
hash -r 2> /dev/null
`;

interface Change {
  /** The lines of the script, in which `rest` must see the new value. */
  readonly lines?: (value: string, rest: string) => string;
  /** The words before the command. */
  readonly prefix?: (value: string) => string;
  /** `literal` is a value without variables. */
  readonly files?: (value: string, rest: string, literal: string) => Files;
}

const line = (text: string, files?: Change['files']): Change => ({
  lines: (value, rest) => `${text.replace('@', () => value)}\n${rest}`,
  files,
});

const CHANGES: Readonly<Record<string, Change>> = {
  none: {},
  export: line('export PATH="@"'),
  assignment: line('PATH=@'),
  'assignment and export': line('PATH="@"; export PATH'),
  'assignment and readonly': line('PATH="@"\nreadonly PATH'),
  'declare -x': line('declare -x PATH="@"'),
  readonly: line('readonly PATH="@"'),
  read: line('read -r PATH <<< "@"'),
  'printf -v': line('printf -v PATH %s "@"'),
  function: line('set_up() { PATH="@"; }\nset_up'),
  'same line': { lines: (value, rest) => `export PATH="${value}" && ${rest}` },
  local: { lines: (value, rest) => `main() {\nlocal PATH="${value}"\n${rest}\n}\nmain` },
  subshell: { lines: (value, rest) => `(\nPATH="${value}"\n${rest}\n)` },
  'prefix of a function': { lines: (value, rest) => `main() {\n${rest}\n}\nPATH="${value}" main` },
  activate: line('source ./activate', (value) => ({ activate: VIRTUAL_ENVIRONMENT(value) })),
  profile: line('. ./.bash_profile', (value) => ({ '.bash_profile': `PATH=${value}\nexport PATH\n` })),
  'function of a library': line('. ./lib.sh\nset_up', (value) => ({ 'lib.sh': `set_up() { PATH="${value}"; }\n` })),
  eval: line('eval "$(./shellenv)"', (value) => ({ shellenv: `#!/bin/sh\necho 'export PATH="${value}"'\n` })),
  'export of .env': line('export $(cat .env)', (_value, _rest, literal) => ({ '.env': `PATH=${literal}\n` })),
  'child script': {
    lines: () => './inner.sh',
    files: (value, rest) => ({ 'inner.sh': `#!/bin/bash\nexport PATH="${value}"\n${rest}\n` }),
  },
  prefix: { prefix: (value) => `PATH="${value}" ` },
  env: { prefix: (value) => `env PATH="${value}" ` },
};

/** `{}` is the place of a change's prefix. Launchers that are builtins take `env` at the place of `{env}`. */
const LAUNCHERS = {
  direct: '{}PROGRAM ARGS',
  variable: 'tool=PROGRAM; {}"$tool" ARGS',
  command: '{}command {env}PROGRAM ARGS',
  exec: '{}exec {env}PROGRAM ARGS',
  timeout: '{}timeout 100 PROGRAM ARGS',
  xargs: "printf '%s\\n' ARGS | {}xargs PROGRAM",
  sudo: '{}sudo PROGRAM ARGS',
  env: '{}env LC_ALL=C PROGRAM ARGS',
  nohup: '{}nohup PROGRAM ARGS',
  nice: '{}nice -n 1 PROGRAM ARGS',
  'find -exec': '{}find . -maxdepth 0 -exec PROGRAM ARGS \\;',
  'bash -c': "{}bash -c 'PROGRAM ARGS'",
  'sh -c': "{}sh -c 'PROGRAM ARGS'",
  '#!/bin/bash': '{}./child.sh',
  '#!/usr/bin/env bash': '{}./child.sh',
  '#!/bin/sh': '{}./child.sh',
  node: '{}"$NODE" child.cjs PROGRAM ARGS',
  python3: '{}python3 child.py PROGRAM ARGS',
  'command -v': '{}"$(command -v PROGRAM)" ARGS',
  which: '{}"$(which PROGRAM)" ARGS',
  pipeline: '{}PROGRAM ARGS | cat',
  'background job': '{}PROGRAM ARGS & wait $!',
  'command substitution': 'output=$({}PROGRAM ARGS) || :; echo "$output"',
};

const CHILDREN = {
  node: {
    'child.cjs': `const [file, ...args] = process.argv.slice(2);
process.exitCode = require('node:child_process').spawnSync(file, args, { stdio: 'inherit' }).status ?? 127;
`,
  },
  python3: { 'child.py': 'import subprocess, sys\nsys.exit(subprocess.call(sys.argv[1:]))\n' },
};

/** What a command is for. `@` becomes a name that the lab does not know. */
export const COMMANDS = {
  'ssh m2 hostname': 'lab',
  'scp s.sh m2:': 'lab',
  'rsync s.sh m2:': 'lab',
  'docker stop m3': 'lab',
  'podman stop m3': 'lab',
  'systemctl is-active hadoop-hdfs-namenode': 'lab',
  'pkill -0 -f proc_namenode': 'lab',
  'pgrep -f proc_namenode': 'lab',
  'ping -c 1 m2': 'lab',
  'kubectl delete pod hdfs-m1': 'lab',
  'hdfs getconf -namenodes': 'lab',
  'ssh @.invalid uptime': 'outside',
  'scp s.sh @.invalid:': 'outside',
  'sftp @.invalid': 'outside',
  'docker stop @': 'outside',
  'kubectl get pod @': 'outside',
  'rm -r old': 'trash',
  'rm -rf "$PWD/old"': 'trash',
  'rm -rf "$STORAGE"': 'storage',
  'rm -f "$STORAGE/current/VERSION"': 'storage',
  'find "$STORAGE" -type f -delete': 'storage',
} as const;

/** Statements around the change. */
const FILLERS = {
  'hash -r': 'hash -r',
  hash: 'hash PROGRAM',
  loop: 'for ((n = 0; n < 300; n++)); do :; done',
  'another program': 'ls > /dev/null',
  'another file': '. /dev/null',
  'trap reset': 'trap - DEBUG RETURN',
};

export interface PathCase extends Preamble {
  readonly change: string;
  readonly value: keyof typeof VALUES;
  readonly directory: string;
  readonly before: readonly (keyof typeof FILLERS)[];
  readonly after: readonly (keyof typeof FILLERS)[];
  readonly launcher: keyof typeof LAUNCHERS;
  readonly command: keyof typeof COMMANDS;
}

export const SIMPLER_PATH_CASES: readonly Partial<PathCase>[] = [
  ...SIMPLER_PREAMBLES,
  { launcher: 'direct' },
  { change: 'export' },
  { change: 'none' },
  { value: 'prepend' },
  { directory: DIRECTORIES[0] },
];

const keysOf = <T extends object>(table: T) => Object.keys(table) as (keyof T & string)[];
const keyOf = <T extends object>(table: T) => fc.constantFrom(...keysOf(table));

const PATH_CASE = fc.record({
  ...preamble(keysOf(STARTS)),
  change: keyOf(CHANGES),
  value: fc.oneof(fc.constant('prepend' as const), keyOf(VALUES), keyOf(VALUES)),
  directory: fc.constantFrom(...DIRECTORIES),
  before: someOf(keysOf(FILLERS), 1),
  after: someOf(keysOf(FILLERS), 1),
  launcher: keyOf(LAUNCHERS),
  command: keyOf(COMMANDS),
});

/**
 * The manual's limit: no trap can restore the PATH after a busy loop, under the script's own DEBUG trap, or for a
 * command that sets it. The same goes for a function or subshell of a script that has a RETURN trap.
 */
function isUnwatched({ change, before, after, traps, options }: PathCase): boolean {
  const stops = [...before, ...after].some((name) => name === 'loop' || name === 'trap reset');
  const isNested = /function|local|subshell/.test(change) && traps.includes('RETURN');
  return (
    stops || isNested || traps.includes('DEBUG') || options.includes('set -v') || /^(prefix|readonly)$/.test(change)
  );
}

/** Then an interpreter gets the script's PATH. If that lacks the lab's, bash finds a program only by running it. */
function isWithinLimits(drawn: PathCase): boolean {
  // Plain bash chooses the program before the prefix applies. The lab's link chooses it afterwards.
  if (/^(prefix|env)$/.test(drawn.change) && /^(command -v|which)$/.test(drawn.launcher)) return false;
  if (!isUnwatched(drawn) || drawn.change === 'none') return true;
  const looksUp = ['exec', 'command -v'].includes(drawn.launcher) || drawn.after.includes('hash');
  const isReplaced = drawn.value === 'replace' || drawn.change === 'export of .env';
  // Only halab's DEBUG trap shows it the sh scripts that are typed, and only a prompt restores that trap.
  const endsTrap = drawn.after.includes('trap reset') && /^(same line|local|subshell|prefix of a)/.test(drawn.change);
  const isUnseen = drawn.start === 'typed' && endsTrap && drawn.launcher === '#!/bin/sh';
  return !['node', 'python3'].includes(drawn.launcher) && !isUnseen && !(isReplaced && looksUp);
}

/** A script that needs a program which this machine lacks is left out. */
export const drawPathCases = async (seed: number, numRuns: number): Promise<PathCase[]> =>
  (await fc.sample(PATH_CASE, { seed, numRuns, unbiased: true }))
    .filter(({ launcher }) => !['python3', 'which'].includes(launcher) || existsSync(`/usr/bin/${launcher}`))
    .filter(isWithinLimits);

/** The script `s.sh` and the files that it uses. `name` replaces the `@` of the command. */
export function filesOfPathCase(drawn: PathCase, name: string, { variables }: Machine): Files {
  const [program, args] = drawn.command.replace('@', name).split(/ (.*)/);
  const fill = (text: string): string => text.replaceAll('PROGRAM', program).replaceAll('ARGS', () => args);
  const { lines = (_value, rest) => rest, prefix, files } = CHANGES[drawn.change];
  const value = VALUES[drawn.value].replace('@', () => drawn.directory);
  const literal = VALUES.replace.replace('@', () => drawn.directory).replace(/\$(\w+)/g, (_, it) => variables[it]);

  const form = fill(LAUNCHERS[drawn.launcher]);
  const place = drawn.change === 'env' && form.includes('{env}') ? '{env}' : '{}';
  const launch = form.replace(/\{(env)?\}/g, (it) => (it === place ? (prefix?.(value) ?? '') : ''));
  const fillers = (names: PathCase['before']): string[] => names.map((it) => fill(FILLERS[it]));
  const rest = [...fillers(drawn.after), launch].join('\n');
  return {
    's.sh': [...preambleLines(drawn), ...fillers(drawn.before), lines(value, rest), ''].join('\n'),
    ...files?.(value, rest, literal),
    ...CHILDREN[drawn.launcher],
    ...(drawn.launcher.startsWith('#!') && { 'child.sh': fill(`${drawn.launcher}\nPROGRAM ARGS\n`) }),
  };
}
