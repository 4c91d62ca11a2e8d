/**
 * `zkCli.sh [-server host:port,…] [-timeout ms] [command …]`: one command or a prompt, with the output and exit codes
 * of ZooKeeper 3.8.4's own. The shell is zk-cli/shell.ts, its commands are the other files there. As with ZooKeeper's,
 * only `quit` and `close` end the session: that of a single command ends with its time-out, and so do its ephemerals.
 */
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline/promises';
import { connectStringOf } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import { whereAmI } from '../../cluster/here.js';
import { DISK } from '../../config/input-file.js';
import {
  clientLogin,
  clientPacketLimit,
  clientTls,
  readLines,
  systemProperties,
  zooEnvironment,
} from '../../config/zoo.js';
import { enterDefaultLab, noLabHint } from '../shared/default-lab.js';
import { enterLab } from '../shared/enter-lab.js';
import { hostFor, roleContext } from '../shared/role-context.js';
import { notice, print, report } from '../shared/terminal.js';
import { COMMANDS, SHELL_COMMANDS } from './zk-cli/commands.js';
import { ZkShell } from './zk-cli/shell.js';
import { childOf } from './zk-cli/subtree.js';
import { zooEnvDir } from '../shared/host-files.js';

const DEFAULT_TIMEOUT_MS = 30_000;
const UNUSABLE_FILE = 2;

export async function main(argv: readonly string[]): Promise<void> {
  try {
    await enterLab(process.env, { isClient: true });
    const targets = zkCliOptions(argv, () => {}).server?.split(',') ?? [];
    const source = await enterDefaultLab(process.env, {
      product: 'zookeeper',
      scope: 'client',
      targets,
      option: '-server HOST:PORT',
    });
    const code = await zkCli(argv, source === 'none' ? noLabHint('zkCli.sh') : undefined);
    // A pipe takes long output bit by bit, and an exit would drop the rest.
    await new Promise((resolve) => process.stdout.write('', resolve));
    // The session is left to its time-out, and its connection must not keep the process.
    process.exit(code);
  } catch (error) {
    report(error, 'zkCli.sh');
    process.exit(1);
  }
}

interface ZkCliOptions {
  readonly server: string | undefined;
  readonly timeout: string;
  readonly waits: boolean;
  readonly readOnly: boolean;
  readonly clientFile: string | undefined;
  readonly command: readonly string[];
}

/** Options that it does not know are passed over, as ZooKeeper's does. */
export function zkCliOptions(argv: readonly string[], error: (line: string) => void): ZkCliOptions {
  const values = new Map<string, string>();
  let waits = false;
  let readOnly = false;
  let at = 0;
  for (; at < argv.length && argv[at]!.startsWith('-'); at++) {
    const option = argv[at]!;
    if (option === '-waitforconnection') waits = true;
    if (option === '-r') readOnly = true;
    if (!['-server', '-timeout', '-client-configuration'].includes(option)) continue;
    const value = argv[++at];
    if (value === undefined) error(`Error: no argument found for option ${option}`);
    else values.set(option, value);
  }
  return {
    server: values.get('-server'),
    timeout: values.get('-timeout') ?? String(DEFAULT_TIMEOUT_MS),
    waits,
    readOnly,
    clientFile: values.get('-client-configuration'),
    command: argv.slice(at),
  };
}

async function zkCli(argv: readonly string[], connectionHint: string | undefined): Promise<number> {
  const options = zkCliOptions(argv, notice);
  const server = options.server ?? defaultServer();
  if (!/^\d{1,9}$/.test(options.timeout))
    throw new LabError('BAD_CONFIG', `-timeout ${options.timeout}: not a number of milliseconds`, {
      remedy: `Omit it to use the default, ${DEFAULT_TIMEOUT_MS}.`,
    });
  print(`Connecting to ${server}`);
  if (options.clientFile !== undefined && !existsSync(options.clientFile)) {
    notice(`zkCli.sh: -client-configuration ${options.clientFile}: no such file`);
    return UNUSABLE_FILE;
  }
  const timeoutMs = Number(options.timeout);
  const asked = process.env['ZOOCFGDIR'];
  const confDir = asked === undefined ? undefined : await zooEnvDir(process.env, asked);
  const context = roleContext();
  const env = confDir === undefined ? process.env : await zooEnvironment(process.env, confDir, context.scripts);
  const properties = new Map(systemProperties(env, 'client'));
  const { clientFile } = options;
  if (clientFile !== undefined)
    for (const { key, value } of readLines(clientFile).values()) properties.set(key, { value, from: clientFile });
  // Its servers are the lab's, or typed after -server or `connect`.
  const shell = new ZkShell(hostFor(context, 'zkcli', { quiet: true, reachesAnyHost: true }), {
    server,
    timeoutMs,
    maxPacketBytes: clientPacketLimit(properties),
    files: DISK,
    sasl: clientLogin(properties, DISK),
    readOnly: options.readOnly,
    tls: clientTls(properties, DISK),
    connectionHint,
    out: print,
    error: notice,
  });
  if (options.waits) {
    await shell.client.connected(timeoutMs).catch(() => {
      throw new LabError('ConnectionLoss', `${server}: no server answered within ${timeoutMs} ms`, {
        remedy: connectionHint ?? 'Check the server with `zkServer.sh status`, or specify another with -server.',
      });
    });
  }
  if (options.command.length > 0) await shell.run(options.command);
  else await prompt(shell);
  return shell.exitCode;
}

function defaultServer(): string {
  const here = whereAmI();
  const role = here?.host.roles.find(({ kind }) => kind === 'zookeeper');
  if (here === undefined) return 'localhost:2181';
  if (role !== undefined && roleContext().hostName !== undefined) return `${here.host.name}:${role.ports[0]}`;
  // An outside client, or a host without a server: any server will do.
  return connectStringOf(here.lab.plan);
}

async function prompt(shell: ZkShell): Promise<void> {
  print('Welcome to ZooKeeper!');
  const lines = createInterface({
    input: process.stdin,
    output: process.stdout,
    terminal: process.stdin.isTTY === true,
    completer: (line: string) => complete(shell, line),
  });
  let ended = false;
  lines.once('close', () => {
    ended = true;
  });
  const ask = (): void => {
    // Lines that came by a pipe are still worked off when the pipe has long ended, and such a reader prompts no more.
    if (ended) return void process.stdout.write(shell.prompt);
    lines.setPrompt(shell.prompt);
    lines.prompt();
  };
  ask();
  for await (const line of lines) {
    await shell.line(line);
    if (shell.left) break;
    ask();
  }
  lines.close();
}

/** A first word by the commands, a path by the nodes that there are. */
async function complete(shell: ZkShell, line: string): Promise<[string[], string]> {
  const word = /\S*$/.exec(line)![0];
  if (word === line)
    return [[...COMMANDS.keys(), ...SHELL_COMMANDS.keys()].filter((name) => name.startsWith(word)), word];
  if (!word.startsWith('/') || shell.client.connection.over) return [[], word];
  const parent = word.slice(0, Math.max(1, word.lastIndexOf('/')));
  const { children } = await shell.client.getChildren(parent).catch(() => ({ children: [] }));
  return [
    children
      .map((name) => childOf(parent, name))
      .filter((path) => path.startsWith(word))
      .sort(),
    word,
  ];
}
