/**
 * What happens in a lab while somebody listens: events and log lines from the files that its processes write, ends of
 * processes from their last word or from their pid files, faults as they begin and end. Looks on its own at the files;
 * whoever changes something itself says so (`lookAtFaults`), so that it is told at once.
 */
import { hasCode } from '../base/errors.js';
import type { StampedEvent } from '../base/events.js';
import { inForceAt } from '../base/fault-policy.js';
import type { FaultInForce } from '../base/fault.js';
import { tailEvents } from '../cluster/runtime/events.js';
import { readFaultFile } from '../cluster/faults/fault-store.js';
import { followLogs } from '../cluster/process/log-lines.js';
import { readPidFile } from '../cluster/process/pid-file.js';
import { rolesOfPlan, type Lab } from '../cluster/plan/plan.js';
import { pidFile } from '../cluster/state/state-dir.js';
import type { Clock } from '../host/host.js';
import type { ArenaListener, RoleEnded } from './arena.js';
import { watchSignals, type SignalWatch } from './signal-watch.js';

const POLL_MS = 25;
const SIGNAL_POLL_MS = 10;
const SIGNAL_HELD_POLLS = 30;
/** Their last word is heard sooner, where they have one. */
const PROCESSES_POLL_MS = 100;
/** An event waits so long for earlier ones of slower writers. */
const SETTLE_MS = 25;
/**
 * A process that is gone may have left a last word, which is read with some delay. Looks are counted, not time: while
 * this process stands still, it reads nothing.
 */
const LAST_WORD_LOOKS = 5;
/** A process that a fence script has killed may be missed so much later than the script has ended. */
const FENCED_MS = 1000;

interface Process {
  readonly pid: number;
  /** How often it was looked for in vain. */
  missed: number;
  /** When it was first missed, somebody was fencing it. */
  wasFenced?: boolean;
  /** Its end has been told. */
  told?: boolean;
}

export class LiveWatch {
  readonly #lab: Lab;
  readonly #clock: Clock;
  readonly #concerns: (event: StampedEvent) => boolean;
  readonly #abort = new AbortController();
  readonly #listeners = new Set<{ readonly listener: ArenaListener; readonly sinceMs: number }>();
  /** At the last look: the faults in the file, which keeps those whose time is over until it is written again. */
  #listed: readonly FaultInForce[];
  #inForce: readonly FaultInForce[];
  /** The last process of each role. */
  readonly #processes = new Map<string, Process>();
  /** When the last fencing of each NameNode ended, wall clock; Infinity while one goes on. */
  readonly #fencedMs = new Map<string, number>();
  readonly #signals: SignalWatch | undefined;

  /** `concerns`: false of an event that is another nameservice's. */
  constructor(lab: Lab, clock: Clock, concerns: (event: StampedEvent) => boolean, watchesSignals = false) {
    this.#lab = lab;
    this.#clock = clock;
    this.#concerns = concerns;
    this.#listed = readFaultFile(lab).faults;
    this.#inForce = inForceAt(this.#listed, clock.wallMs());
    const readLogs = followLogs(lab);
    this.#lookAtProcesses();
    const polls = [
      clock.every(POLL_MS, () => {
        for (const line of readLogs()) this.#tell(({ onLog }) => onLog?.(line));
        this.lookAtFaults();
      }),
      clock.every(PROCESSES_POLL_MS, () => this.#lookAtProcesses()),
    ];
    if (watchesSignals) {
      this.#signals = this.#watchSignals();
      polls.push(clock.every(SIGNAL_POLL_MS, () => this.#signals?.poll()));
    }
    this.#abort.signal.addEventListener('abort', () => {
      for (const poll of polls) poll.cancel();
      this.#signals?.close();
    });
    void this.#followEvents();
  }

  /** From now on; returns how to stop. */
  add(listener: ArenaListener): () => void {
    const entry = { listener, sinceMs: this.#clock.wallMs() };
    this.#listeners.add(entry);
    return () => this.#listeners.delete(entry);
  }

  get isUnused(): boolean {
    return this.#listeners.size === 0;
  }

  close(): void {
    this.#abort.abort();
  }

  #tell(what: (listener: ArenaListener) => void, wallMs = Infinity): void {
    for (const { listener, sinceMs } of [...this.#listeners]) if (wallMs >= sinceMs) what(listener);
  }

  // --- events, and the ends that they tell of

  async #followEvents(): Promise<void> {
    const options = { sinceMs: this.#clock.wallMs(), pollMs: POLL_MS, settleMs: SETTLE_MS, signal: this.#abort.signal };
    for await (const event of tailEvents(this.#lab.dir, options)) {
      if (this.#abort.signal.aborted) return;
      if (!this.#concerns(event)) continue;
      this.#signals?.before(event);
      this.#tell(({ onEvent }) => onEvent?.(event), event.wallMs);
      if (event.type === 'FencingStarted') {
        // Who has crashed is fenced a moment later, and has crashed all the same.
        this.#lookAtProcess(event.target);
        this.#fencedMs.set(event.target, Infinity);
      } else if (event.type === 'ActiveFenced' || event.type === 'FencingFailed')
        this.#fencedMs.set(event.target, event.wallMs);
      const end = this.#endIn(event);
      if (end !== undefined) this.#ended(end);
    }
  }

  #watchSignals(): SignalWatch {
    return watchSignals(this.#lab, {
      clock: this.#clock,
      heldPolls: SIGNAL_HELD_POLLS,
      onEvent: (event) => {
        this.#tell(({ onEvent }) => onEvent?.(event));
        if (event.type === 'RoleGone')
          this.#ended({ role: event.target, how: 'kill', code: 128 + 9, reason: 'killed' });
      },
    });
  }

  #endIn(event: StampedEvent): RoleEnded | undefined {
    if (event.type === 'RoleStopped') return { role: event.role, how: 'exit', code: event.code, reason: event.reason };
    if (event.type !== 'RoleKilled') return undefined;
    const host = rolesOfPlan(this.#lab.plan).find(({ id }) => id === event.target)?.host;
    const power = event.cause === 'power';
    return {
      role: event.target,
      how: power ? 'power' : 'kill',
      code: 128 + 9,
      reason: power ? `${host} lost power` : 'killed',
    };
  }

  /** Each end is told once: by the first that knows of it. */
  #ended(end: RoleEnded): void {
    const known = this.#processes.get(end.role);
    if (known === undefined || known.told === true) return;
    known.told = true;
    this.#tell(({ onEnd }) => onEnd?.(end));
  }

  #lookAtProcesses(): void {
    for (const { id } of rolesOfPlan(this.#lab.plan)) this.#lookAtProcess(id);
  }

  #lookAtProcess(id: string): void {
    const found = readPidFile(pidFile(this.#lab.dir, id));
    const pid = found.kind === 'alive' ? found.pid : undefined;
    const known = this.#processes.get(id);
    if (known?.pid === pid) return;
    if (known !== undefined && known.told !== true) {
      if (this.#signals?.willReportEndOf(known.pid)) return;
      // A user's fence script kills without a word.
      known.wasFenced ??= this.#clock.wallMs() <= (this.#fencedMs.get(id) ?? -Infinity) + FENCED_MS;
      if (known.missed++ < LAST_WORD_LOOKS) return;
      this.#ended(
        known.wasFenced
          ? { role: id, how: 'kill', code: 128 + 9, reason: 'killed by fencing' }
          : { role: id, how: 'crash', code: 1, reason: `process ${known.pid} no longer exists` },
      );
    }
    if (pid !== undefined) this.#processes.set(id, { pid, missed: 0 });
  }

  // --- faults

  lookAtFaults(): void {
    let listed: readonly FaultInForce[];
    try {
      listed = readFaultFile(this.#lab).faults;
    } catch (error) {
      // Roles go on with what they had as well.
      if (!hasCode(error, 'MALFORMED')) throw error;
      return;
    }
    const wallMs = this.#clock.wallMs();
    const inForce = inForceAt(listed, wallMs);
    const [ended, begun] = [without(this.#inForce, inForce), without(listed, this.#listed)];
    this.#listed = listed;
    this.#inForce = inForce;
    const tell = (phase: 'begun' | 'ended', faults: readonly FaultInForce[]): void => {
      for (const fault of faults) this.#tell(({ onFault }) => onFault?.({ phase, fault, wallMs }));
    };
    tell('ended', ended);
    tell('begun', begun);
    // A short one may have come and gone between two looks.
    tell('ended', without(begun, inForce));
  }
}

const without = (faults: readonly FaultInForce[], others: readonly FaultInForce[]): readonly FaultInForce[] =>
  faults.filter(({ id }) => !others.some((other) => other.id === id));
