/** Finds the output of commands. They log under a daemon's classes and banner, but show nothing about its state. */
import type { Match } from '../../logs/messages/match.js';
import type { LogRecord } from '../input/record.js';
import { MINUTE_MS, named } from '../observation.js';

interface Command {
  readonly name: string;
  /** The kind of daemon whose loggers it uses. */
  readonly logsAs?: 'namenode' | 'zkfc';
  readonly args: RegExp;
  /** Its logger, stack frames and messages. Other text may only recommend the command. */
  readonly trace?: RegExp;
}

const nameNode = (option: string, trace?: RegExp): Command => ({
  name: `hdfs namenode -${option}`,
  logsAs: 'namenode',
  args: new RegExp(`-${option}\\b`, 'i'),
  trace,
});

const COMMANDS: readonly Command[] = [
  ...['dfs', 'dfsadmin', 'fsck', 'getconf'].map((word) => ({ name: `hdfs ${word}`, args: new RegExp(`^${word} `) })),
  { name: 'hadoop fs', args: /^fs / },
  { name: 'hdfs haadmin', logsAs: 'zkfc', args: /^haadmin/, trace: /HAAdmin\.run/ },
  {
    name: 'hdfs zkfc -formatZK',
    logsAs: 'zkfc',
    args: /-formatZK/i,
    trace: /Controller\.formatZK\(|Successfully (?:created|deleted) (?!\/yarn)\S+ (?:in|from) ZK/,
  },
  nameNode('bootstrapStandby', /^BootstrapStandby |\.BootstrapStandby\.|About to bootstrap Standby/),
  nameNode('initializeSharedEdits', /\.initializeSharedEdits\(|initialize shared edits/),
  nameNode('format', /NameNode\.format\(|exception during format|Allocated new BlockPoolId/),
  nameNode('recover', /NameNode\.doRecovery\(/),
  nameNode('rollback', /NameNode\.doRollback\(/),
];

/** Several of the commands log this, and no daemon does. */
const FORMATTER: Command = { ...nameNode('format', /has been successfully formatted/), name: 'hdfs namenode' };

const ARGUMENTS = /(?:args = |createNameNode )\[.*/;
const TYPED = /^(?:namenode|zkfc|haadmin|dfs|dfsadmin|fsck|getconf|fs) .*/;
const SHELL = /^(?:hdfs|hadoop|zk\w+\.sh|[a-z]+-\w+\.sh)$/;

/** No command logs these. */
const needsDaemon = named(
  'rpc-up',
  'standby-started',
  'promotion-started',
  'catch-up-started',
  'writing',
  'transition-aborted',
  'roll-requested',
  'roll-received',
  'roll-failed',
  'tailer-failed',
  'pause',
  'healthy',
  'health-failed',
  'health-refused',
  'not-responding',
  'unhealthy',
  'election-quit',
  'election-lost',
  'election-abandoned',
  'lock-won',
  'should-fence',
  'cede-asked',
  'cede-requested',
  'activating',
  'activated',
);

export interface Matched {
  readonly record: LogRecord;
  readonly matches: readonly Match[];
  /** The kind of program that its logger shows. */
  readonly writer: string | undefined;
}

/** Whether the record is a command line after a shell prompt. */
export const isPrompt = ({ logger = '' }: LogRecord): boolean => SHELL.test(logger);

const argumentsOf = (record: LogRecord): string | undefined =>
  (isPrompt(record) ? TYPED : ARGUMENTS).exec(record.message)?.[0];

const mayWrite = ({ logsAs }: Command, { matches, writer }: Matched): boolean =>
  (writer === undefined || writer === logsAs) && !matches.some(needsDaemon);

/** Returns the name of the command for each record of a log that a command wrote. */
export function commandsIn(log: readonly Matched[]): ReadonlyMap<LogRecord, string> {
  const commands = new Map<LogRecord, string>();
  for (const run of runsIn(log)) {
    const typed = run.map(({ record }) => argumentsOf(record)).find(Boolean);
    const launched = typed === undefined ? undefined : COMMANDS.find(({ args }) => args.test(typed));
    const own =
      launched === undefined
        ? (tracedIn(run, COMMANDS) ?? tracedIn(run, [FORMATTER]))
        : { command: launched, records: outputOf(launched, run) };
    for (const { record } of own?.records ?? []) if (own) commands.set(record, own.command.name);
  }
  return commands;
}

/** A run lasts from a prompt or a startup banner to the shutdown banner. */
function runsIn(log: readonly Matched[]): readonly (readonly Matched[])[] {
  const runs: Matched[][] = [];
  for (const each of log) {
    const run = runs.at(-1) ?? [];
    const previous = run.at(-1);
    const isLaunch = each.matches.some(named('started')) || argumentsOf(each.record) !== undefined;
    // The prompt, the banner and the arguments of one launch follow each other.
    const continuesLaunch =
      previous !== undefined &&
      (isPrompt(previous.record)
        ? /^(?:namenode|zkfc) /.test(previous.record.message)
        : previous.matches.some(named('started')) && !each.matches.some(named('started')));
    const hasEnded = previous === undefined || previous.matches.some(named('shut-down'));
    if (hasEnded || isPrompt(each.record) || (isLaunch && !continuesLaunch)) runs.push([each]);
    else run.push(each);
  }
  return runs;
}

/** In a paste, a daemon's lines can follow a command's without a separator. */
function outputOf(command: Command, run: readonly Matched[]): readonly Matched[] {
  const end = run.findIndex((each, index) => index > 0 && !mayWrite(command, each));
  return end < 0 ? run : run.slice(0, end);
}

/** Without its arguments, a command is known by one record. The records around it are its own unless a daemon ran. */
function tracedIn(
  run: readonly Matched[],
  commands: readonly Command[],
): { command: Command; records: readonly Matched[] } | undefined {
  for (const traced of run) {
    const { logger, message, time } = traced.record;
    const command = commands.find(({ trace }) => trace?.test(`${logger} ${message}`));
    if (command === undefined || !mayWrite(command, traced)) continue;
    if (run.some(({ matches }) => matches.some(needsDaemon))) return { command, records: [traced] };
    const isNear = ({ record }: Matched): boolean => !(Math.abs(Number(record.time) - Number(time)) > MINUTE_MS);
    return { command, records: run.filter((each) => isNear(each) && mayWrite(command, each)) };
  }
  return undefined;
}
