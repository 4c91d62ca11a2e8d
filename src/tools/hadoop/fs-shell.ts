/**
 * `hdfs dfs`: Hadoop's FsShell with all its commands. Here is how a line begins and ends; what a command does is in
 * fs-shell/, a file a family, loaded when it is asked for. Mirrors org.apache.hadoop.fs.FsShell.
 */
import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { hasCode, LabError, messageOf } from '../../base/errors.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import type { Host } from '../../host/host.js';
import { clientLog } from './client-log.js';
import type { Shell } from './fs-shell/command.js';
import { loadCommand } from './fs-shell/commands.js';
import { CommandFault, InternalFault, LineFault } from './fs-shell/fault.js';
import { FileSystems, type FileSystem } from './fs-shell/file-systems.js';
import { Items } from './fs-shell/items.js';
import { generalHelp, generalUsage, helpOf, isCommand, REPLACED, usageOf } from './fs-shell/usage.js';
import { walkAll } from './fs-shell/walk.js';
import { clientUser, hadoopConfiguration, hostFor, type RoleContext } from '../shared/role-context.js';
import { notice, writeOut } from '../shared/terminal.js';

export interface FsShellWorld {
  readonly host: Host;
  readonly conf: Configuration;
  readonly user: string;
  /** Who speaks for that user, if it is somebody else. */
  readonly realUser?: string | undefined;
  /** `name/address` of this machine, for messages. */
  readonly localName: string;
  /** Standard output; a promise if whoever reads it must catch up first. */
  readonly write: (bytes: Uint8Array | string) => void | Promise<void>;
  readonly err: (line: string) => void;
  /** The least that is logged there, `info` if absent. */
  readonly logLevel?: string | undefined;
  readonly stdin: AsyncIterable<Buffer>;
  /** What `file:///` and local names mean; absent: they are refused. */
  readonly disk?: () => Promise<FileSystem>;
  /** See FileSystemsOptions. */
  readonly inLab?: boolean;
  readonly hostDisk?: () => Promise<FileSystem | undefined>;
  readonly confirm: (question: string) => Promise<boolean>;
}

const OK = 0;
const FAILED = 1;
const BAD_LINE = 255;

/** Resolves with the exit code: 0, 1 (some path failed), 255 (the line makes no sense). */
export async function fsShell(args: readonly string[], context: RoleContext): Promise<number> {
  const name = context.hostName ?? hostname();
  // Of all tools, this one alone minds: FsShell.main takes quiet mode from its Configuration.
  const missing = context.commandLine.files?.find((file) => !existsSync(file));
  if (missing !== undefined)
    throw new LabError('CONFIG_MISSING', `${missing} not found`, { remedy: 'Specify a local file after -conf.' });
  let disk: Promise<FileSystem> | undefined;
  return runFsShell(args, {
    host: hostFor(context, 'client-dfs', { quiet: true }),
    conf: await hadoopConfiguration(context),
    ...clientUser(),
    localName: `${name}/${context.address ?? '127.0.0.1'}`,
    write: toStdout,
    err: notice,
    logLevel: context.logLevel,
    stdin: { [Symbol.asyncIterator]: () => (process.stdin as AsyncIterable<Buffer>)[Symbol.asyncIterator]() },
    disk: () => (disk ??= localDisk(context)),
    hostDisk: () => blankHostDisk(context),
    inLab: context.env['HALAB_DIR'] !== undefined,
    confirm: async (question) => (await import('../shared/hdfs-confirm.js')).confirm(question),
  });
}

async function localDisk({ env }: RoleContext): Promise<FileSystem> {
  if (env.HALAB_DIR && env.HALAB_REMOTE)
    return (await import('./fs-shell/remote-disk.js')).remoteDisk(env.HALAB_DIR, env);
  return (await import('./fs-shell/local-disk.js')).thisMachine;
}

async function blankHostDisk({ env, root, hostName }: RoleContext): Promise<FileSystem | undefined> {
  if (root === undefined || hostName === undefined) return undefined;
  const { whereAmI } = await import('../../cluster/here.js');
  if (whereAmI(env)?.lab.plan.byHand?.home === undefined) return undefined;
  return (await import('./fs-shell/host-disk.js')).hostDisk(root, process.cwd());
}

function toStdout(bytes: Uint8Array | string): void | Promise<void> {
  if (!writeOut(bytes)) return new Promise((resolve) => process.stdout.once('drain', resolve));
}

export async function runFsShell(args: readonly string[], world: FsShellWorld): Promise<number> {
  const [word, ...words] = args;
  const print = (text: string): void => void world.write(`${text}\n`);
  if (word === undefined) {
    world.err(generalUsage());
    return BAD_LINE;
  }
  const name = word.startsWith('-') && isCommand(word.slice(1)) ? word.slice(1) : undefined;
  try {
    if (name === undefined) throw new LineFault('Unknown command');
    if (name === 'help' || name === 'usage') await explain(name, words, print);
    else return await runCommand(name, words, world);
    return OK;
  } catch (error) {
    if (error instanceof InternalFault) {
      world.err(`${word}: Fatal internal error\n${error.message}`);
      return BAD_LINE;
    }
    if (!(error instanceof LineFault)) throw error;
    for (const line of error.message.split('\n')) {
      world.err(`${word}: ${line}`);
      if (isCommand(word)) world.err(`Did you mean -${word}?  This command begins with a dash.`);
    }
    world.err(generalUsage());
    if (name !== undefined) world.err(usageOf(name));
    return BAD_LINE;
  }
}

async function explain(how: 'help' | 'usage', names: readonly string[], print: (text: string) => void): Promise<void> {
  if (names.length === 0) print(how === 'help' ? await generalHelp() : generalUsage());
  for (const name of names) {
    if (!isCommand(name)) throw new LineFault(`\`${name}': Unknown command`);
    print(how === 'help' ? await helpOf(name) : usageOf(name));
  }
}

async function runCommand(name: string, given: readonly string[], world: FsShellWorld): Promise<number> {
  const { host, conf, user, err } = world;
  const log = clientLog(host, err, world.logLevel);
  const fileSystems = new FileSystems(world);
  let failed = false;
  const tell = (error: unknown): void => {
    // A fault of the configuration is the user's to mend, with the file and the remedy.
    const known = error instanceof CommandFault || (error instanceof LabError && !hasCode(error, 'BAD_CONFIG'));
    if (!known) throw error;
    failed = true;
    err(`${name}: ${messageOf(error).split('\n')[0]}`);
  };
  const shell: Shell = {
    name,
    host,
    conf,
    user,
    fileSystems,
    items: new Items(fileSystems, fileSystems.home),
    stdin: world.stdin,
    print: (line) => void world.write(`${line}\n`),
    write: world.write,
    tell: err,
    confirm: world.confirm,
    warn: (message) => err(`${name}: ${message}`),
    log: (className, message) => log('INFO', `${className}: ${message}`),
    async trying(work) {
      try {
        await work();
      } catch (error) {
        if (error instanceof LineFault) throw error;
        tell(error);
      }
    },
    get failed() {
      return failed;
    },
    exitCode: OK,
  };
  try {
    if (Object.hasOwn(REPLACED, name)) shell.warn(`DEPRECATED: Please use '${REPLACED[name]}' instead.`);
    const words = [...given];
    await shell.trying(async () => {
      const walk = await (await loadCommand(name))(words, shell);
      if (conf.getBoolean('hadoop.shell.missing.defaultFs.warning') && conf.get('fs.defaultFS') === 'file:///')
        err(`Warning: fs.defaultFS is not set when running "${name}" command.`);
      await walkAll(words, walk, shell);
    });
    return failed ? FAILED : shell.exitCode;
  } finally {
    fileSystems.close();
  }
}
