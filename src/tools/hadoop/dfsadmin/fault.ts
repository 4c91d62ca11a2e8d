/**
 * How a call to a NameNode ends that does not end well, in the words of Hadoop's client: what the NameNode answered, or
 * why there is no answer. Mirrors org.apache.hadoop.ipc.RemoteException, NetUtils.wrapException and
 * MultipleIOException.
 */
import { LabError, messageOf } from '../../../base/errors.js';
import { remoteClassName } from '../../../wire/hadoop/rpc/exceptions.js';
import { CommandFault } from '../fs-shell/fault.js';
import { javaClassOf } from '../../../wire/hadoop/rpc/java-message.js';

export const ACCESS_CONTROL = 'org.apache.hadoop.security.AccessControlException';

export class CallFault extends CommandFault {
  /** The NameNode's own exception, which nobody has unwrapped: of its message, one line is for people. */
  readonly remote: boolean;
  /** Of the exception that this is or that the NameNode threw. */
  readonly className: string;

  constructor(message: string, className: string, remote: boolean) {
    super(message);
    this.className = className;
    this.remote = remote;
  }

  /** As Java prints it. */
  override toString(): string {
    const name = this.remote ? `org.apache.hadoop.ipc.RemoteException(${this.className})` : this.className;
    return `${name}: ${this.message}`;
  }
}

/**
 * What a failed call is to its caller, who unwraps the exceptions of these classes. Throws what is no failure of a
 * call.
 */
export function callFault(error: unknown, unwraps: readonly string[] = []): CallFault {
  if (error instanceof CallFault) return error;
  if (!(error instanceof LabError) || error.code === 'BAD_CONFIG') throw error;
  const className = remoteClassName(error);
  if (className === undefined) return new CallFault(messageOf(error), javaClassOf(error), false);
  return new CallFault(error.message, className, !unwraps.includes(className));
}

/** One of them as it is, several in one. */
export function together(faults: readonly CallFault[]): CommandFault {
  return faults.length === 1
    ? faults[0]!
    : new CommandFault(`${faults.length} exceptions [${faults.map(String).join(', ')}]`);
}
