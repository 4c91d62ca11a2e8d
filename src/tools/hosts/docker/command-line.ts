/** Reads a command line of docker or docker compose. Pure. */
import { ACCEPTED, namesOfEntry, type Entry } from '../../../base/accepted.js';
import { readOptions, type Options } from '../options.js';

type CommandIn<Key> = Key extends `${'docker' | 'compose'} ${infer Name}` ? Name : never;
export type Command = CommandIn<keyof typeof ACCEPTED.options>;

const ENTRIES: ReadonlyMap<string, Entry> = new Map(Object.entries(ACCEPTED.options));

/** Which operands are containers or services. Default: all. After `first` comes a command with its own options. */
const TARGETS: ReadonlyMap<string, 'first' | 'second' | 'paths' | 'none'> = new Map([
  ['exec', 'first'],
  ['run', 'first'],
  ['cp', 'paths'],
  ['network connect', 'second'],
  ['network disconnect', 'second'],
  ...['network ls', 'config', 'version', 'info', 'build', 'pull'].map((name) => [name, 'none'] as const),
]);

const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/^container (ls|list)$/, 'ps'],
  [/^container /, ''],
  [/^(image|buildx) (?=build$|pull$)/, ''],
  [/^system info$/, 'info'],
  [/^remove$/, 'rm'],
];
const GROUPS = ['buildx', 'container', 'image', 'network', 'service', 'system', 'volume'];

export interface CommandLine {
  readonly isCompose: boolean;
  /** The options before the command. */
  readonly globals: Options;
  /** Such as `stop` or `volume rm`. */
  readonly name: string;
  /** Undefined if a lab does not have it. */
  readonly command: Command | undefined;
  readonly options: Options;
  /** The long options that a lab has for it. */
  readonly supported: readonly string[];
  /** The options that a lab does not have. */
  readonly unknown: readonly string[];
  readonly targets: readonly string[];
  /** The words after its name, without a command that a container would run. */
  readonly words: readonly string[];
}

/** The container and the path of an operand of `cp`. */
export const CONTAINER_PATH = /^([^./][^/:]*):(.*)$/s;

export function parseCommandLine(program: string, argv: readonly string[]): CommandLine {
  const isCompose = program.endsWith('compose');
  const product = isCompose ? 'compose' : 'docker';
  const globals = readOptions(argv, ACCEPTED.options[product], true);
  const [first = globals.has('version') ? 'version' : '', ...words] = globals.operands;
  // After an unknown option, any word may be the command.
  const at = globals.operands.indexOf('compose');
  if (first === 'compose' || (!isCompose && at === 1 && globals.unknown.length > 0)) {
    const line = parseCommandLine('compose', words.slice(at));
    return { ...line, unknown: [...globals.unknown, ...line.unknown] };
  }
  const written = GROUPS.includes(first) ? `${first} ${words.shift() ?? ''}` : first;
  const name = SYNONYMS.reduce((text, [pattern, meant]) => text.replace(pattern, meant), written);
  const [known, kind] = [ENTRIES.get(`${product} ${name}`), TARGETS.get(name) ?? 'all'] as const;
  const options = readOptions(words, known ?? {}, kind === 'first');
  const { operands } = options;
  const targets = {
    all: operands,
    first: operands.slice(0, 1),
    second: operands.slice(1),
    paths: operands.flatMap((word) => CONTAINER_PATH.exec(word)?.[1] ?? []),
    none: [],
  }[kind];
  const unknown = name === 'build' || name === 'pull' ? [] : [...globals.unknown, ...options.unknown];
  // After an unknown option, any word may be the container.
  const end = kind === 'first' && unknown.length === 0 ? words.length - operands.length + 1 : undefined;
  const command = known === undefined ? undefined : (name as Command);
  const supported = namesOfEntry(known ?? {}).map((option) => `--${option}`);
  return { isCompose, globals, name, command, options, supported, unknown, targets, words: words.slice(0, end) };
}
