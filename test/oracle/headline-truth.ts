/** The real states of a simulated lab, from its processes, role objects, logs, traces and writes. */
import { mappedRoles } from '../../src/base/cluster-map.js';
import { FailoverProxyShell, HADOOP_CLIENT } from '../../src/hdfs-client/failover-proxy-shell.js';
import { sleep } from '../../src/host/host.js';

/** Pass it to the arena as a listener. */
export class Truth {
  /** How often a ZKFC or a NameNode has logged a step of a takeover. */
  steps = 0;
  /** The ZKFCs that are running their fencing methods, or waiting for a promotion. */
  attempting = new Set();
  /** By NameNode: `standby` (which includes an observer), `active`, or `changing`. */
  #services = new Map();
  #epochs = new Map();
  #acknowledged = new Set();
  /** The id of a NameNode for each time that it left safe mode, changed its services, or ended. */
  #changed = [];
  #writes = 0;
  /** Set by the case. Each of the following facts has an `atMs`, which is 0 before that. */
  nowMs = () => 0;
  logs = [];
  promotions = [];
  faults = [];
  unlocks = [];

  #add(list, fact) {
    list.push({ ...fact, atMs: this.nowMs() });
  }

  onFault({ phase, fault }) {
    if (phase === 'begun') this.#add(this.faults, fault);
  }

  /** A NameNode can abort between this and its first edit. */
  onEvent({ type, role }) {
    if (type === 'BecameActive') this.#add(this.promotions, { role });
  }

  onLog({ role, text }) {
    this.#add(this.logs, { role, text });
    if (/^Checking for any old active|^Trying (to make .* active|method)|winning of election/.test(text)) this.steps++;
    if (/Beginning Service Fencing|^Trying to make .* active/.test(text)) this.attempting.add(role);
    if (/Fencing successful|Unable to fence|^Successfully transitioned|^Couldn't make/.test(text))
      this.attempting.delete(role);
    if (text.includes('Safe mode is OFF')) this.#changed.push(role);
    if (text === 'Starting services required for standby state') this.#enter(role, 'standby');
    if (text.startsWith('Stopping services started for')) this.#enter(role, 'changing');
    // A promotion also waits for the NameNode's own directories, which can be slower than the JournalNodes.
    if (text.startsWith('Not starting CacheReplicationMonitor') && this.#acknowledged.delete(role))
      this.#enter(role, 'active');
  }

  /** A NameNode can become active only when a quorum has acknowledged the first edit of its segment. */
  onTrace({ type, role, epoch, path, session }) {
    const isUnlock = type === 'EphemeralDeleted' && path.endsWith('ActiveStandbyElectorLock');
    if (isUnlock && !this.unlocks.some((each) => each.session === session && each.role === role))
      this.#add(this.unlocks, { role, session });
    if (type !== 'EditsAcknowledged' || this.#epochs.get(role) === epoch) return;
    this.#epochs.set(role, epoch);
    this.steps++;
    this.#acknowledged.add(role);
  }

  onEnd({ role }) {
    this.attempting.delete(role);
    if (this.#services.has(role)) this.#enter(role, 'changing');
  }

  #enter(role, services) {
    this.#services.set(role, services);
    this.#changed.push(role);
  }

  get changes() {
    return this.#changed.length;
  }

  changesOf(id) {
    return this.#changed.filter((each) => each === id).length;
  }

  roles({ map, lab: { cluster } }) {
    return mappedRoles(map).map(({ id, kind }) => {
      const process = cluster.running(id)?.state ?? 'down';
      const state = kind === 'zookeeper' ? cluster.role(id)?.consensus.mode : this.#services.get(id);
      return { id, kind, process, state: process === 'down' ? undefined : state };
    });
  }

  #hasLoggedSince(id, sinceMs, pattern) {
    return this.logs.some(({ role, text, atMs }) => role === id && atMs >= sinceMs && pattern.test(text));
  }

  /** A ZooKeeper server can be a follower before and after an election. */
  hasElectedSince(id, sinceMs) {
    return this.#hasLoggedSince(id, sinceMs, /^LOOKING$/);
  }

  /**
   * Creates a directory through one NameNode. Resolves with `acknowledged`, `silent`, or the error. The write gets
   * `rollsMs` more if the NameNode rolls its edit log meanwhile.
   */
  async write(arena, id, limitMs, rollsMs = 0) {
    const beganMs = this.nowMs();
    const { address, ports } = mappedRoles(arena.map).find((role) => role.id === id);
    const options = { ...HADOOP_CLIENT, user: 'hdfs', maxFailovers: 0, maxRetries: 0 };
    const proxy = new FailoverProxyShell(arena.client('oracle'), [{ id, host: address, port: ports[0] }], options);
    const call = proxy.call('mkdirs', {
      src: `/oracle-${this.#writes++}`,
      masked: { perm: 0o755 },
      createParent: true,
    });
    const within = (ms) => Promise.race([call.then(() => 'acknowledged', String), sleep(arena.clock, ms)]);
    let outcome = await within(limitMs);
    const hasRolled = this.#hasLoggedSince(id, beganMs, /^(Starting|Ending) log segment/);
    if (outcome === undefined && rollsMs > 0 && hasRolled) outcome = await within(rollsMs);
    proxy.close();
    return outcome ?? 'silent';
  }
}
