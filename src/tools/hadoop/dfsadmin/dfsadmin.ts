/**
 * `hdfs dfsadmin`: how a line is read, told and ended. What a command does is in commands.ts, the words about it in
 * usage.ts and help.ts. Mirrors org.apache.hadoop.hdfs.tools.DFSAdmin of Hadoop 3.3.6, every command of which is known:
 * what the lab cannot do is refused in plain words, and never passed over.
 */
import { LabError } from '../../../base/errors.js';
import { CommandFault, LineFault } from '../fs-shell/fault.js';
import { Admin, type DfsadminWorld } from './admin.js';
import { RUN } from './commands.js';
import { CallFault } from './fault.js';
import { COMMANDS, helpOf, knownName, usageOf } from './usage.js';

const OK = 0;
/** Hadoop's -1, as a shell sees it. */
const FAILED = 255;

/** Resolves with the exit code. `argv` without the generic options, which `conf` holds. */
export async function runDfsadmin(argv: readonly string[], world: DfsadminWorld): Promise<number> {
  const { out, err } = world;
  const [typed, ...words] = argv;
  if (typed === undefined) {
    err(usageOf(''));
    return FAILED;
  }
  if (typed === '-help') {
    out(helpOf(words[0] ?? ''));
    return OK;
  }
  const name = knownName(typed);
  if (name === undefined) {
    err(`${typed.slice(1)}: Unknown command`);
    err(usageOf(''));
    return FAILED;
  }
  const { least = 0, most = Infinity } = COMMANDS[name]!;
  if (words.length < least || words.length > most) {
    err(usageOf(name));
    return FAILED;
  }
  let admin: Admin | undefined;
  try {
    admin = new Admin(world);
    return await RUN[name]!(admin, words);
  } catch (error) {
    tell(error, typed, err);
    return FAILED;
  } finally {
    admin?.close();
  }
}

/** Throws what is no failure of a command. */
function tell(error: unknown, typed: string, err: (line: string) => void): void {
  const name = typed.slice(1);
  if (error instanceof LineFault) {
    err(`${name}: ${error.message}`);
    err(usageOf(typed));
  } else if (error instanceof CallFault && error.remote) {
    // A NameNode of Hadoop's sends its stack trace along.
    err(`${name}: ${error.message.split('\n')[0]}`);
  } else if (error instanceof CommandFault) {
    err(`${name}: ${error.message}`);
  } else if (error instanceof LabError) {
    err(`${name}: ${error.toString()}`);
  } else {
    throw error;
  }
}
