/** What every role's `start…(host, config)` resolves with, once its ports are open. */
export interface RunningRole {
  readonly kind: 'zookeeper' | 'journalnode' | 'namenode' | 'zkfc' | 'datanode' | 'secondarynamenode';
  /** Closes its ports and files in a process that goes on. Idempotent. A signal does not call it. */
  stop(): Promise<void>;
  /** Runs just before a signal ends the process (role-signals.ts). */
  shutdownHook?(): void;
}
