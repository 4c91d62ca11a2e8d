/**
 * Who asks for what most: counts of the last minutes, as TopUserOpCounts tells them. Mirrors TopMetrics and
 * RollingWindowManager, with buckets that all windows share.
 */
const BUCKET_MS = 6000;
/** Whoever comes after so many, in one bucket, is not counted: names are the clients' own. */
const MOST = 10_000;
const ALL = '*';

/** Calls by command, then by user. */
type Counts = Map<string, Map<string, { calls: number }>>;

export class TopUsers {
  readonly #minutes: readonly number[];
  readonly #users: number;
  /** By number of the bucket. */
  readonly #buckets = new Map<number, Counts>();
  #current: Counts = new Map();
  #number = -1;
  /** How many counts the current bucket has. */
  #size = 0;

  /** `minutes`: how long each window is; `users`: how many are told of each command. */
  constructor(minutes: readonly number[], users: number) {
    this.#minutes = minutes;
    this.#users = users;
  }

  count(command: string, user: string, nowMs: number): void {
    const number = Math.floor(nowMs / BUCKET_MS);
    if (number !== this.#number) this.#begin(number);
    const before = this.#current.get(command)?.get(user);
    if (before !== undefined) before.calls++;
    else if (this.#size++ < MOST) add(this.#current, command, user, 1);
  }

  #begin(number: number): void {
    this.#number = number;
    this.#current = new Map();
    this.#size = 0;
    this.#buckets.set(number, this.#current);
    const oldest = number - (Math.max(...this.#minutes) * 60_000) / BUCKET_MS;
    for (const old of this.#buckets.keys()) if (old <= oldest) this.#buckets.delete(old);
  }

  windows(nowMs: number): readonly object[] {
    return this.#minutes.map((minutes) => {
      const windowLenMs = minutes * 60_000;
      const oldest = Math.floor((nowMs - windowLenMs) / BUCKET_MS);
      const commands: Counts = new Map();
      for (const [number, counts] of this.#buckets) {
        if (number <= oldest) continue;
        for (const [command, users] of counts)
          for (const [user, { calls }] of users) {
            add(commands, command, user, calls);
            add(commands, ALL, user, calls);
          }
      }
      const ops = [...commands].map(([opType, users]) => {
        const topUsers = [...users]
          .map(([user, { calls }]) => ({ user, count: calls }))
          .sort((a, b) => b.count - a.count);
        const totalCount = topUsers.reduce((sum, { count }) => sum + count, 0);
        return { opType, topUsers: opType === ALL ? topUsers : topUsers.slice(0, this.#users), totalCount };
      });
      return { windowLenMs, ops };
    });
  }
}

function add(counts: Counts, command: string, user: string, calls: number): void {
  let users = counts.get(command);
  if (users === undefined) counts.set(command, (users = new Map()));
  users.set(user, { calls: (users.get(user)?.calls ?? 0) + calls });
}
