/**
 * What a role does with a signal, live and simulated. Apache's daemons have no orderly shutdown: the JVM runs a few
 * hooks and exits, so its peers see only broken connections. Mirrors org.apache.hadoop.util.SignalLogger and
 * StringUtils.startupShutdownMessage.
 */
import type { Log } from './host.js';
import type { RunningRole } from './role.js';

const NUMBERS = { SIGHUP: 1, SIGINT: 2, SIGQUIT: 3, SIGTERM: 15 } as const;

export type RoleSignal = keyof typeof NUMBERS;

export const ROLE_SIGNALS = Object.keys(NUMBERS) as readonly RoleSignal[];

/** A JVM answers SIGQUIT with a thread dump. */
export const endsProcess = (signal: RoleSignal): boolean => signal !== 'SIGQUIT';

/** ZooKeeper logs neither a signal nor its exit. */
const MAIN_CLASSES: Readonly<Record<string, string | undefined>> = {
  zookeeper: undefined,
  journalnode: 'JournalNode',
  namenode: 'NameNode',
  zkfc: 'DFSZKFailoverController',
  datanode: 'DataNode',
  secondarynamenode: 'SecondaryNameNode',
} satisfies Record<RunningRole['kind'], unknown>;

const STARS = '*'.repeat(60);

interface Receiver {
  readonly kind: string;
  /** The host's name and address, such as `m1/127.0.1.1`. */
  readonly at: string;
  /** Undefined while the role is starting. */
  readonly running: RunningRole | undefined;
}

/** Logs the signal, and runs the shutdown hook. The caller then exits if `endsProcess`. */
export function receiveSignal(log: Log, { kind, at, running }: Receiver, signal: RoleSignal): void {
  if (!endsProcess(signal)) {
    log.info(`Full thread dump of halab's ${kind}: its one thread is handling ${signal}`);
    return;
  }
  running?.shutdownHook?.();
  const name = MAIN_CLASSES[kind];
  if (name === undefined) return;
  log.error(`RECEIVED SIGNAL ${NUMBERS[signal]}: ${signal}`);
  log.info(`SHUTDOWN_MSG: \n/${STARS}\nSHUTDOWN_MSG: Shutting down ${name} at ${at}\n${STARS}/`);
}
