/** What a command line of docker, podman or docker-compose asks of a lab's hosts. */
import { shellWord } from '../../base/shell-word.js';

export type HostAction = 'kill' | 'pause' | 'restart' | 'resume' | 'start' | 'stop';

export type DockerRequest =
  | { readonly type: 'machine' }
  | { readonly type: 'refused'; readonly reason: string }
  | { readonly type: 'act'; readonly action: HostAction; readonly hosts: readonly string[] }
  | { readonly type: 'exec'; readonly host: string; readonly words: readonly string[]; readonly prefix: string };

const ACTIONS: ReadonlyMap<string, HostAction> = new Map([
  ...(['kill', 'pause', 'restart', 'start', 'stop'] as const).map((action) => [action, action] as const),
  ['unpause', 'resume'],
]);

const SIGNALS: readonly (readonly [RegExp, HostAction])[] = [
  [/^(9|(SIG)?KILL)$/i, 'kill'],
  [/^(2|15|(SIG)?(INT|TERM))$/i, 'stop'],
  [/^(SIG)?STOP$/i, 'pause'],
  [/^(SIG)?CONT$/i, 'resume'],
];

/** Options that take a value: before the subcommand, of exec, and of the actions. */
const GLOBAL_VALUES =
  /^(-[cfHlp]|--(config|context|env-file|file|host|log-level|profile|project-\w+|tls(ca)?(cert|key)))$/;
const EXEC_VALUES = /^(-[ditT]*[euw]|--(detach-keys|env|env-file|index|user|workdir))$/;
const ACTION_VALUES = /^(-[st]|--(signal|time|timeout))$/;

/** They touch no existing container, so a host's name among their arguments is an address. */
const WITHOUT_CONTAINER = ['build', 'create', 'image', 'images', 'pull', 'run'];

type Option = readonly [name: string, value: string];

/** Removes the options at the front of `words`. */
function takeOptions(words: string[], withValue: RegExp): readonly Option[] {
  const options: Option[] = [];
  while (words[0]?.startsWith('-')) {
    const word = words.shift() ?? '';
    const [, name = word, value = ''] = /^(--[^=]+|-.)=?(.*)$/s.exec(word) ?? [];
    options.push(withValue.test(word) ? [word.replace(/^-\w+(?=\w)/, '-'), words.shift() ?? ''] : [name, value]);
  }
  return options;
}

const valuesOf = (options: readonly Option[], ...names: readonly string[]): readonly string[] =>
  options.flatMap(([name, value]) => (names.includes(name) ? value : []));

function execRequest(words: string[], isHost: (name: string) => boolean): DockerRequest | undefined {
  const options = takeOptions(words, EXEC_VALUES);
  // The rest is the container's business.
  const command = words.splice(1);
  const [host = ''] = words;
  if (!isHost(host)) return undefined;
  if (command.length === 0) return { type: 'refused', reason: 'exec needs a command' };
  const prefix = [
    ...valuesOf(options, '-e', '--env').map((variable) => `export ${shellWord(variable)}\n`),
    ...valuesOf(options, '-w', '--workdir').map((directory) => `cd ${shellWord(directory)} || exit\n`),
  ].join('');
  const user = valuesOf(options, '-u', '--user').filter((name) => !/^(0|hadoop|hdfs|root)$/.test(name));
  return { type: 'exec', host, words: [...user.flatMap((name) => ['sudo', '-u', name]), ...command], prefix };
}

function actionRequest(
  action: HostAction,
  words: string[],
  isHost: (name: string) => boolean,
): DockerRequest | undefined {
  const options: Option[] = [];
  const hosts: string[] = [];
  while (words.length > 0) {
    options.push(...takeOptions(words, ACTION_VALUES));
    hosts.push(...words.splice(0, 1));
  }
  words.push(...hosts);
  if (!hosts.some(isHost)) return undefined;
  const other = hosts.find((name) => !isHost(name));
  if (other !== undefined) return { type: 'refused', reason: `it names both a lab host and the container ${other}` };
  const [signal] = action === 'restart' ? [] : valuesOf(options, '-s', '--signal');
  const isAtOnce = action === 'stop' && valuesOf(options, '-t', '--time', '--timeout').includes('0');
  const meant = signal === undefined ? action : SIGNALS.find(([pattern]) => pattern.test(signal))?.[1];
  if (meant === undefined) return { type: 'refused', reason: `a lab host cannot receive the signal ${signal}` };
  return { type: 'act', action: isAtOnce ? 'kill' : meant, hosts };
}

/** The host in `m1:/file`, `name=m1`, and the names that Compose gives containers, such as `hadoop-m1-1`. */
function hostIn(word: string, isHost: (name: string) => boolean): string | undefined {
  const services = [...word.matchAll(/[-_](?=(.+)[-_]\d+$)/g)].map(([, service = '']) => service);
  return [...word.split(/[^\w.-]+/), ...services].find(isHost);
}

export function dockerRequest(
  program: string,
  argv: readonly string[],
  isHost: (name: string) => boolean,
): DockerRequest {
  const words = [...argv];
  takeOptions(words, GLOBAL_VALUES);
  const isCompose = program.endsWith('compose') || words[0] === 'compose';
  if (words[0] === 'compose' || words[0] === 'container') words.shift();
  takeOptions(words, GLOBAL_VALUES);
  const command = words.shift() ?? '';
  if (WITHOUT_CONTAINER.includes(command)) return { type: 'machine' };
  const action = ACTIONS.get(command);
  const request = command === 'exec' ? execRequest(words, isHost) : action && actionRequest(action, words, isHost);
  if (request !== undefined) return request;
  const host = words.map((word) => hostIn(word, isHost)).find(Boolean);
  if (host !== undefined)
    return { type: 'refused', reason: `it could reach a container of the lab host's name, ${host}` };
  const isForAll =
    action === undefined ? isCompose && command === 'down' : words.length === 0 && !argv.includes('--help');
  return isForAll ? { type: 'refused', reason: 'it names no container' } : { type: 'machine' };
}
