// A running cluster, simulated or live, and the condition into which the generator has put each of its roles.
import { mappedRoles } from '../../../dist/base/cluster-map.js';
import { sleep } from '../../../dist/host/host.js';
import { isSettled, rolesOf } from '../../../dist/observe/cluster-state.js';
import { ids } from './faults.mjs';

/** The run did not go as planned, so its truth is unknown. */
export class DiscardedError extends Error {}

/** An unreachable JournalNode either times out or fails to connect, depending on the timers. */
const JOURNAL_CAUSES = {
  down: ['journal-down'],
  frozen: ['journal-timeout'],
  unreachable: ['journal-down', 'journal-timeout'],
  storage: ['journal-storage'],
};

export class Stage {
  /** Role id -> `down`, `frozen`, `unreachable` or `storage`. */
  conditions = new Map();
  /** Role id -> the action that ends its fault. */
  #repairs = new Map();
  /** The ids of the roles whose directories are empty. No repair changes that. */
  #wiped = new Set();
  /** The right names for the trigger. */
  causes = [];
  /** The ids of the roles that have had an orderly stop. */
  stoppedInOrder = new Set();

  constructor(arena, timers, dice) {
    Object.assign(this, { arena, timers, dice });
  }

  all = (kind) => mappedRoles(this.arena.map).filter((role) => role.kind === kind);
  onHost = ({ host }) => mappedRoles(this.arena.map).filter((role) => role.host === host);
  pass = (ms) => sleep(this.arena.clock, ms);

  discard(reason) {
    throw new DiscardedError(reason);
  }

  async until(test, limitMs = this.timers.limitMs, everyMs = 100) {
    const endMs = this.arena.clock.nowMs() + limitMs;
    while (!(await test())) {
      if (this.arena.clock.nowMs() > endMs) return false;
      await this.pass(everyMs);
    }
    return true;
  }

  /** Waits for an active NameNode and its standbys, and rolls the edit log so that every JournalNode takes part. */
  async settle() {
    let state;
    const isReady = async () => {
      state = await this.arena.observe({ timeoutMs: 3000 });
      return isSettled(state);
    };
    if (!(await this.until(isReady, this.timers.limitMs, 1000))) this.discard('the cluster did not settle');
    [this.active] = this.all('namenode').filter(({ id }) => id === state.active);
    const stateOf = (id) => rolesOf(state).find((role) => role.id === id).haState;
    this.standbys = this.all('namenode').filter(({ id }) => stateOf(id) === 'STANDBY');
    [this.activeZkfc] = this.all('zkfc').filter(({ host }) => host === this.active.host);
    this.standbyZkfcs = this.all('zkfc').filter((role) => this.standbys.some(({ host }) => host === role.host));
    await this.roll();
  }

  // Quorums

  #impaired = (kind) => this.all(kind).filter(({ id }) => this.conditions.has(id));
  hasLostQuorum = (kind) => this.#impaired(kind).length > this.all(kind).length / 2;

  /** Enough further members to break the quorum. */
  majority(kind) {
    const healthy = this.dice.shuffle(this.all(kind).filter(({ id }) => !this.conditions.has(id)));
    return healthy.slice(0, Math.max(0, healthy.length - Math.floor(this.all(kind).length / 2)));
  }

  /** One list of right names for each condition that a JournalNode is in. */
  journalCauses() {
    const conditions = new Set(this.#impaired('journalnode').map(({ id }) => this.conditions.get(id)));
    return [...conditions].map((condition) => JOURNAL_CAUSES[condition]);
  }

  // Faults

  #mark(roles, condition, repair) {
    let repaired;
    for (const { id } of roles) {
      this.conditions.set(id, condition);
      this.#repairs.set(id, () => (repaired ??= repair()));
    }
  }

  async #signal(verb, roles, condition, undo) {
    const running = roles.filter(({ id }) => this.arena.isRunning(id));
    if (running.length === 0) return;
    // A role can fail to start, or be fenced while it is frozen. The logs then show that too.
    this.#mark(running, condition, () => this.arena[undo](running).catch(() => {}));
    await this.arena[verb](running);
  }

  kill = (roles) => this.#signal('kill', roles, 'down', 'start');
  stop(roles) {
    for (const { id } of roles) this.stoppedInOrder.add(id);
    return this.#signal('stop', roles, 'down', 'start');
  }
  freeze = (roles) => this.#signal('pause', roles, 'frozen', 'resume');

  async powerOff(role) {
    this.#mark(this.onHost(role), 'unreachable', () => this.arena.restorePower([role.host]).catch(() => {}));
    await this.arena.losePower([role.host]);
  }

  async inflict(fault, roles, condition) {
    const { id } = await this.arena.inflict(fault);
    this.#mark(roles, condition, () => this.arena.heal([id]));
  }

  cut = (from, to, roles) => this.inflict({ type: 'cut', from: ids(from), to: ids(to) }, roles, 'unreachable');

  isolate(role) {
    const to = this.arena.map.hosts.map(({ name }) => name).filter((name) => name !== role.host);
    return this.inflict({ type: 'cut', from: [role.host], to }, this.onHost(role), 'unreachable');
  }

  async wipe(role) {
    await this.arena.kill([role]);
    await this.arena.wipe(role);
    this.#wiped.add(role.id);
    await this.arena.start([role]);
    this.#mark([role], 'storage', () => {});
    await this.pass(1500);
  }

  /** Damages a finalized segment on every JournalNode. It is neither the first nor the last. */
  async damageSegment(verb) {
    await this.roll();
    for (const role of this.all('journalnode')) await this.arena[verb](role);
    await this.roll();
  }

  async repair(roles) {
    const repairs = roles.map(({ id }) => this.#repairs.get(id));
    await Promise.race([Promise.all(repairs.map((repair) => repair?.())), this.pass(this.timers.limitMs)]);
    for (const { id } of roles) {
      if (this.#wiped.has(id)) this.conditions.set(id, 'storage');
      else this.conditions.delete(id);
    }
  }

  // Commands

  background(line) {
    this.arena.command(['hdfs', ...line.split(' ')]).catch(() => {});
  }

  async admin({ host, ports }, ...words) {
    const fs = `hdfs://${host}:${ports[0]}`;
    const { exitCode, stderr } = await this.arena.command(['hdfs', 'dfsadmin', '-fs', fs, ...words]);
    if (exitCode !== 0) this.discard(`dfsadmin ${words.join(' ')} failed: ${stderr.split('\n')[0]}`);
  }

  async roll() {
    await this.admin(this.active, '-rollEdits');
    await this.pass(700);
  }

  async safeMode(roles, action) {
    for (const role of roles) if (this.arena.isRunning(role.id)) await this.admin(role, '-safemode', action);
  }
}
