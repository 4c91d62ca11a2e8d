/**
 * The call log is the evidence that the command of a client test used HDFS. Each NameNode writes the times at which it
 * received a client's call. Unlike the audit log, it includes calls that were queued or rejected.
 */
import { WRITE_PROBE_CONTEXT } from './write-probe.js';

/** Set for the lab's own processes during a client test, and not for the command under test. */
export const CALL_LOG_VARIABLE = 'HALAB_CALL_LOG';
/** The system property that the variable sets. */
export const CALL_LOG_PROPERTY = 'halab.call.log';
/** The start of the files' names. A line is a time in milliseconds since 1970. */
export const CALL_LOG_NAME = 'client-calls';
/** The end of the name of an audit log, which one of Apache's NameNodes writes instead. */
export const CALL_AUDIT_SUFFIX = '.audit';

const STEP_CONTEXT = 'halab-step';

/** The RPC caller context of `hdfs dfs` and `hdfs dfsadmin`, which a drill's steps can also run. */
export function cliCallerContext(conf: { systemProperty(name: string): string | undefined }): string {
  return conf.systemProperty(CALL_LOG_PROPERTY) === undefined ? 'CLI' : STEP_CONTEXT;
}

export function isLabCall(callerContext: string | undefined): boolean {
  return callerContext === STEP_CONTEXT || callerContext === WRITE_PROBE_CONTEXT;
}
