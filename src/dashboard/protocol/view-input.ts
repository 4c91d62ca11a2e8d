/** What the ZooKeeper, Journal, ZKFC, Znodes and Logs views are functions of. */
import type { Inspection } from '../../cluster/inspect/inspection.js';
import type { LogLine } from '../../cluster/process/logs.js';
import type { LabStatus } from '../../cluster/status.js';
import type { ProtocolFacts } from './facts.js';

export interface ViewInput {
  readonly status: LabStatus;
  readonly facts: ProtocolFacts;
  /** Undefined for a recording. For a live lab that has not been inspected yet, it has only `atMs`. */
  readonly inspection: Inspection | undefined;
  /** A real cluster is only polled, so the absence of an event says nothing. */
  readonly isPolled?: boolean;
  /** The standbys whose lag is known to be normal. */
  readonly normalLags?: readonly string[];
  /** In time order. */
  readonly logs: readonly LogLine[];
  /** Wall clock; in a replay, the position. */
  readonly nowMs: number;
  /** The columns available to a row. */
  readonly width: number;
}
