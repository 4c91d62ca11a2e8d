/**
 * HA: who may write, and who is active.
 *
 * - `ActiveBeforeFenced`: no NameNode becomes active while another is, unless that one has been fenced.
 * - `FencedIsOut`: who was active when it was to be fenced is not active when it is told to be fenced.
 * - `FencedBeforeBreadcrumb`: a ZKFC whose fencing failed names its own NameNode only under another lock, and after it
 *   has fenced.
 * - `AcceptedBeyondFence`: no NameNode acknowledges a write that the next writer of the journal does not have.
 * - `ActiveWithoutBreadcrumb`: whoever is made active has its name in the breadcrumb.
 *
 * Neither the first nor the last holds of a ZKFC that froze or lost its session between its breadcrumb and its call,
 * here as in Hadoop: its NameNode is fenced as a standby, and made active afterwards. A late answer of ZooKeeper is
 * enough for that. Only the journal's epoch stands against it.
 */
import type { HaState } from '../base/events.js';
import type { Check, Report } from './check.js';

export interface HaView {
  /** NameNode -> its state by its own word; a process that is gone has none. */
  readonly states: ReadonlyMap<string, HaState>;
  /** The NameNode that established the newest writer epoch. */
  readonly newestWriter: string | undefined;
}

/** `fencingWorks`: a fencing method that reports success has ended the target, which `shell(/bin/true)` does not. */
export function ha(report: Report, { fencingWorks }: { readonly fencingWorks: boolean }): Check & HaView {
  const states = new Map<string, HaState>();
  const activeSinceMs = new Map<string, number>();
  /** ZKFC -> when it began to fence. */
  const fencingSinceMs = new Map<string, number>();
  /** ZKFC -> whom it could not fence, under the lock that it holds. */
  const unfenced = new Map<string, string>();
  /** Fenced by a method that only said so: what they were asked before may still come true. */
  const falselyFenced = new Set<string>();
  /** Active ones that somebody has fenced since. */
  const fenced = new Set<string>();
  /** ZKFC -> the NameNode that it has named in the breadcrumb and not yet made active. */
  const named = new Map<string, { readonly nameNode: string; hasFrozen: boolean }>();
  /** ZKFC -> the session of its last lock. */
  const locks = new Map<string, bigint | 'expired'>();
  const isOverdue = (role: string): boolean =>
    [...named].some(
      ([zkfc, { nameNode, hasFrozen }]) => nameNode === role && (hasFrozen || locks.get(zkfc) === 'expired'),
    );
  const writerEpoch = new Map<string, bigint>();
  const recovered = new Map<bigint, bigint>();
  let newest: { role: string; epoch: bigint } | undefined;
  let breadcrumb: string | undefined;

  return {
    states,
    get newestWriter() {
      return newest?.role;
    },

    onEvent(event, nowMs) {
      const { role } = event;
      switch (event.type) {
        case 'HaStateChanged':
          states.set(role, event.to);
          activeSinceMs.set(role, nowMs);
          // Who is active by a call that its fencing did not stop stays fenced: no ZKFC will do it again.
          if (!isOverdue(role) && !falselyFenced.has(role)) fenced.delete(role);
          if (event.to !== 'ACTIVE') break;
          for (const [other, state] of states) {
            if (other === role || state !== 'ACTIVE' || fenced.has(other)) continue;
            if (!falselyFenced.has(role) && !isOverdue(role))
              report(
                'ActiveBeforeFenced',
                nowMs,
                `${role} became active while ${other} was still active and not fenced`,
              );
          }
          for (const [zkfc, { nameNode }] of named) if (nameNode === role) named.delete(zkfc);
          break;
        case 'RolePaused':
          if (named.has(event.target)) named.get(event.target)!.hasFrozen = true;
          break;
        case 'LockCreated':
          locks.set(role, event.session);
          break;
        case 'SessionExpired':
          for (const [zkfc, session] of locks) if (session === event.session) locks.set(zkfc, 'expired');
          break;
        case 'FencingStarted':
          fencingSinceMs.set(role, nowMs);
          break;
        case 'FencingFailed':
          unfenced.set(role, event.target);
          break;
        case 'LockLost':
          named.delete(role);
          unfenced.delete(role);
          break;
        case 'ActiveFenced':
          fenced.add(event.target);
          if (!fencingWorks && event.method !== 'transitionToStandby') falselyFenced.add(event.target);
          if (
            states.get(event.target) === 'ACTIVE' &&
            activeSinceMs.get(event.target)! < (fencingSinceMs.get(role) ?? 0) &&
            (fencingWorks || event.method === 'transitionToStandby')
          ) {
            report(
              'FencedIsOut',
              nowMs,
              `${role} considers ${event.target} fenced (by ${event.method}), but it is still active`,
            );
          }
          break;
        case 'BreadcrumbWritten':
          breadcrumb = event.nameNode;
          named.set(role, { nameNode: event.nameNode, hasFrozen: false });
          if (unfenced.has(role))
            report(
              'FencedBeforeBreadcrumb',
              nowMs,
              `${role} wrote ${event.nameNode} to the breadcrumb, replacing ${unfenced.get(role)}, which it had ` +
                'failed to fence',
            );
          break;
        case 'ActivationRequested':
          falselyFenced.delete(event.target);
          if (breadcrumb !== event.target && !isOverdue(event.target))
            report(
              'ActiveWithoutBreadcrumb',
              nowMs,
              `${event.target} was asked to become active, but the breadcrumb names ${breadcrumb ?? 'no NameNode'}`,
            );
          break;
        case 'WriterEpochEstablished':
          writerEpoch.set(role, event.epoch);
          if (newest === undefined || event.epoch > newest.epoch) newest = { role, epoch: event.epoch };
          break;
        case 'SegmentsRecovered':
          recovered.set(writerEpoch.get(role) ?? 0n, event.lastTxid);
          break;
        default:
      }
    },

    onTrace(event) {
      if (event.type !== 'MutationAcknowledged') return;
      const epoch = writerEpoch.get(event.role) ?? 0n;
      for (const [later, end] of recovered) {
        if (later > epoch && event.txid > end) {
          report(
            'AcceptedBeyondFence',
            event.nowMs,
            `${event.role}, the writer of epoch ${epoch}, acknowledged ${event.path} (txid ${event.txid}), but ` +
              `epoch ${later} continued from txid ${end}`,
          );
        }
      }
    },

    onEnd(role) {
      states.delete(role);
      named.delete(role);
      fenced.delete(role);
      falselyFenced.delete(role);
      unfenced.delete(role);
    },
  };
}

export interface NamespaceOperation {
  readonly client: string;
  readonly kind: 'mkdirs' | 'rename';
  readonly path: string;
  /** rename */
  readonly target?: string;
  readonly startMs: number;
  endMs?: number;
  /** Asked more than once: a NameNode that did not answer may still do it, and later than what was asked for since. */
  repeated?: boolean;
  /** `refused`: answered with false. */
  outcome?: 'ok' | 'refused';
}

/**
 * In the end, after one more failover.
 *
 * - `AcknowledgedWriteKept`: everything acknowledged is in the namespace.
 * - `RetryAnsweredOnce`: a call that is repeated after a failover is not carried out twice.
 */
export function judgeNamespace(
  history: readonly NamespaceOperation[],
  paths: ReadonlySet<string>,
  nowMs: number,
  report: Report,
): void {
  const moved = new Map(history.filter((op) => op.kind === 'rename').map((op) => [op.path, op]));
  // Hadoop's calls that make a directory are idempotent, and nobody remembers them: a late one makes it anew.
  const mayComeAgain = new Set(history.filter((op) => op.kind === 'mkdirs' && op.repeated).map(({ path }) => path));
  for (const op of history) {
    if (op.kind === 'mkdirs') {
      if (op.outcome !== 'ok') continue;
      const later = moved.get(op.path);
      if (later === undefined && !paths.has(op.path))
        report('AcknowledgedWriteKept', nowMs, `${op.path} was acknowledged but is missing`);
      // A rename without an answer: one of the two.
      if (later !== undefined && later.outcome === undefined && !paths.has(op.path) && !paths.has(later.target!))
        report('AcknowledgedWriteKept', nowMs, `${op.path} was acknowledged but is missing`);
    } else if (op.outcome === 'ok') {
      if (!paths.has(op.target!))
        report('AcknowledgedWriteKept', nowMs, `the rename to ${op.target} was acknowledged but the target is missing`);
      if (paths.has(op.path) && !mayComeAgain.has(op.path))
        report('AcknowledgedWriteKept', nowMs, `${op.path} was renamed but still exists`);
    } else if (op.outcome === 'refused') {
      report(
        'RetryAnsweredOnce',
        nowMs,
        `the rename of ${op.path} returned false, although no other client renamed it`,
      );
    }
  }
}
