/**
 * What `hdfs cacheadmin`, `crypto`, `ec` and `storagepolicies` have in common: commands with a dash, help, and how a
 * failure is told. Mirrors org.apache.hadoop.hdfs.tools.AdminHelper.
 */
import { LabError, messageOf } from '../../../base/errors.js';
import type { ClientMethod, ClientRequest, ClientResponse } from '../../../hdfs-client/failover-proxy-shell.js';
import { Admin, type DfsadminWorld } from '../dfsadmin/admin.js';
import { CallFault } from '../dfsadmin/fault.js';
import { InternalFault, LineFault } from '../fs-shell/fault.js';
import { GENERIC_USAGE } from '../../shared/generic-options.js';
import { tableListing } from '../table-listing.js';
import type { CommandHelp } from './help.js';

const WIDTH = 80;
const WRONG = 1;
/** Hadoop's -1. */
const ILLEGAL = 255;

export interface AdminWorld {
  out(line: string): void;
  err(line: string): void;
  /** Of fs.defaultFS, or of the path that is given. Rejects CallFault. */
  call<M extends ClientMethod>(
    method: M,
    request: ClientRequest<M>,
    options?: { readonly path?: string; readonly unwraps?: readonly string[] },
  ): Promise<ClientResponse<M>>;
  /** As the NameNode knows it. */
  pathOf(typed: string): string;
}

/** `words` are the command's to take apart. */
export type AdminCommand = (words: string[], world: AdminWorld) => Promise<number>;

export interface AdminTool {
  readonly name: string;
  readonly help: Readonly<Record<string, CommandHelp>>;
  readonly commands: Readonly<Record<string, AdminCommand>>;
}

/** Resolves with the exit code. */
export async function runAdminTool(
  tool: AdminTool,
  [command, ...words]: readonly string[],
  world: DfsadminWorld,
): Promise<number> {
  const { err } = world;
  if (command === '-help') return help(tool, words, err);
  const run = command !== undefined && Object.hasOwn(tool.commands, command) ? tool.commands[command] : undefined;
  if (run === undefined) {
    if (command !== undefined) err(`Can't understand command '${command}'`);
    if (command !== undefined && !command.startsWith('-')) err('Command names must start with dashes.');
    err(`Usage: bin/hdfs ${tool.name} [COMMAND]`);
    for (const name of Object.keys(tool.help)) err(`          ${usageLine(tool, name)}`);
    err(`          [-help <command-name>]\n\n${GENERIC_USAGE.replace(/\n$/, '')}`);
    return WRONG;
  }
  let admin: Admin | undefined;
  try {
    admin = new Admin(world);
    return await run([...words], worldOf(admin));
  } catch (error) {
    if (error instanceof LineFault) {
      err(`${error.kind}: ${error.message}`);
      return ILLEGAL;
    }
    if (error instanceof InternalFault) {
      err(`Exception in thread "main" java.lang.RuntimeException: ${error.message}`);
      return WRONG;
    }
    if (!(error instanceof CallFault)) throw error;
    err(pretty(error));
    return 2;
  } finally {
    admin?.close();
  }
}

function worldOf(admin: Admin): AdminWorld {
  const { out, err } = admin.world;
  return {
    out,
    err,
    async call(method, request, { path, unwraps } = {}) {
      const fs = path === undefined ? await admin.fileSystem() : await admin.fileSystemOf(path);
      return admin.ask(fs, method, request, unwraps ?? ALL);
    },
    pathOf: (typed) => admin.pathOf(typed),
  };
}

/** Most calls of Hadoop's client unwrap whatever comes. */
const ALL: readonly string[] = Object.assign([], { includes: () => true });

/** Its kind and the first line. */
export function pretty(error: unknown): string {
  if (!(error instanceof CallFault)) throw error instanceof LabError ? error : new Error(messageOf(error));
  const name = error.remote ? 'RemoteException' : error.className.slice(error.className.search(/[^.$]*$/));
  return `${name}: ${error.message.split('\n')[0]}`;
}

function usageLine({ help: all }: AdminTool, name: string): string {
  const { usage } = all[name]!;
  return `[${name}${usage === '' ? '' : ` ${usage}`}]`;
}

export function longUsage(tool: AdminTool, name: string): string {
  const { about, rows = [], closing } = tool.help[name]!;
  const table = tableListing([{}, { wraps: true }], rows, { headers: false, width: WIDTH });
  return `${usageLine(tool, name)}\n${about}${rows.length === 0 ? '' : `\n${table}`}${closing ?? ''}`;
}

function help(tool: AdminTool, words: readonly string[], err: (line: string) => void): number {
  const names = Object.keys(tool.help);
  if (words.length === 0) {
    for (const name of names) err(longUsage(tool, name));
    return WRONG;
  }
  if (words.length !== 1) {
    err('You must give exactly one argument to -help.');
    return WRONG;
  }
  const name = `-${words[0]}`;
  if (!names.includes(name)) {
    err(`Unknown command '${words[0]}'.\nValid help command names are:`);
    err(names.map((each) => each.slice(1)).join(', '));
    return WRONG;
  }
  err(longUsage(tool, name).replace(/\n$/, ''));
  return 0;
}
