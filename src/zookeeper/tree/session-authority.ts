/** What preparing needs to know of sessions, and tells about them. */

export interface SessionAuthority {
  /**
   * An ErrorCode: whether `origin` may speak for the session, and whether the session may own a node where it is to.
   */
  check(sessionId: bigint, origin: number, ownsNode: boolean): number;
  /** A session is being opened through `origin`. */
  open(sessionId: bigint, timeoutMs: number, origin: number): void;
  /** A session is being closed: nothing more is accepted from it. */
  closing(sessionId: bigint): void;
}
