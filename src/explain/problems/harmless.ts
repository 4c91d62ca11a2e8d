/** The warnings and errors that healthy daemons log. */
import type { Entry } from './problem.js';

const HARMLESS = new RegExp(
  [
    // Orderly stops and state transitions.
    'RECEIVED SIGNAL|^Exiting JVM with code 0|[Ss]leep interrupted|Edit log tailer interrupted|Thread Interrupted',
    'ExpiredTokenRemover received|Interrupted(?:IO)?Exception|ClosedByInterruptException|interrupted, exiting',
    'Checkpoint was cancelled|SaveNamespaceCancelledException|Ignoring stale result from old client',
    'An exception was thrown while closing send thread|Unable to delete tmp file',
    // Starts.
    'Unable to load native-hadoop library|Unable to initialize FileSignerSecretProvider|Cannot locate configuration',
    'Only one (?:image|namespace edits) storage directory|should be specified as a URI|is deprecated|has been replaced',
    'maxCnxns is not configured|uncovered http methods|Empty contextPath|contextPath ends with|JAXB|SLF4J',
    'Jetty request log can only be enabled|^Storage directory \\S+ does not exist|has no edit logs',
    'No files in FileJournalManager|Invalid dfs.datanode.data.dir.perm|Got zxid 0x\\w+ expected',
    // Routine work of JournalNodes and ZooKeeper servers.
    "Can't write, no segment open|Latest log \\S+ has no transactions|Unable to find proposals from txnlog",
    'Interrupting SendWorker|Send worker leaving thread|Interrupted while waiting for message on queue',
    'Connection broken for id|Exception when using channel|[Ee]nd of stream exception|[Cc]lose of session 0x0\\b',
    'Unable to read additional data from client|via RPC; falling back to streaming',
    // Errors that are returned to one client, and the life of its files.
    'is not supported in state (?:standby|observer)|ObserverRetryOnActiveException|^PriviledgedActionException',
    'ClientProtocol[^]*(?:FileNotFound|AccessControl|AlreadyExists|NotEmptyDirectory|Quota\\w+)Exception',
    ': output error|unable to return groups for user|Some group names for|internalReleaseLease',
    'report from unregistered or dead node|is received from dead or unregistered node',
    'requested a lease even though it wasn|Skipping next heartbeat scan',
  ].join('|'),
);

/** A graceful failover asks every other ZKFC to step back, and an observer refuses each request of its own. */
const OBSERVER_STAYS = /transition .{0,400}to standby.{0,400}denied since the namenode is in Observer state/s;

/** An error that merely has a harmless cause, such as an interrupted write of the edit log, is not harmless. */
export function isHarmless({ record: { level, message } }: Entry): boolean {
  if (OBSERVER_STAYS.test(message)) return true;
  return HARMLESS.test(level === 'WARN' ? message.slice(0, 1000) : (message.split('\n', 1)[0] ?? ''));
}
