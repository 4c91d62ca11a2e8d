/** A log record, whatever its layout was. */

export type LogLevel = 'TRACE' | 'DEBUG' | 'INFO' | 'WARN' | 'ERROR' | 'FATAL';

/** LogRecord is one logging call: a first line, and the exception or other lines that follow it. */
export interface LogRecord {
  /** The path as typed, `archive.zip!member`, or `stdin`. */
  readonly file: string;
  /** The first line, counted from 1. */
  readonly line: number;
  /** Milliseconds since 1970 on the host's clock. A timestamp without a zone is read as UTC. */
  readonly time?: number;
  /** The time of the preceding record in this log, relevant or not. */
  readonly previousTime?: number;
  readonly level?: LogLevel;
  /** The logger's class without its package, such as `HealthMonitor`. */
  readonly logger?: string;
  readonly thread?: string;
  /** The `myid` in a ZooKeeper server's layout. */
  readonly myid?: number;
  /** The text after the header, with its continuation lines. Wrapped lines are joined; long stacks are cut. */
  readonly message: string;
  /** The number of similar records that the reader dropped just before this one, to bound its memory. */
  readonly omitted?: number;
  /** How long a client had waited for the first report of this record's block, if that is long enough to give up. */
  readonly blockWaitMs?: number;
}
