/** An Arena in virtual time whose states a test sets. Its NameNodes are stand-ins that answer four calls. */
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { configurationOf } from '../../../src/config/hadoop/load.js';
import { sleep } from '../../../src/host/host.js';
import { createWorld } from '../../../src/host/sim/index.js';
import { rolesOf } from '../../../src/observe/cluster-state.js';
import { resolveParties, resolveRoles } from '../../../src/observe/targets.js';
import { clientNamenodeProtocol } from '../../../src/wire/hadoop/protocols/client-namenode.js';
import { bindProtocol, createRpcServer } from '../../../src/wire/hadoop/rpc/server.js';
import { mapOf, stateOf } from './states.js';

const CALL_MS = 100;
const WRITE_EVERY_MS = 50;
const DIRECTORY = {
  ...{ fileType: 1, length: 0n, permission: { perm: 0o755 }, owner: '', group: '' },
  ...{ modification_time: 0n, access_time: 0n },
};

/** Unlike those of a simulated Host, its timers are never late. */
const exactClock = (world) => ({
  nowMs: () => world.nowMs,
  wallMs: () => world.wallMs(),
  after(delayMs, run) {
    const timer = new AbortController();
    world.at(delayMs, () => timer.signal.aborted || run());
    return { cancel: () => timer.abort() };
  },
});

class ScriptedArena {
  kind = 'sim';
  /** The verbs and what was passed to `say`, each after its time in milliseconds. */
  timeline = [];
  /** The times of the calls of `observe`. */
  probes = [];
  /** The calls of `delete` and `rollEdits` that the active accepted. */
  calls = [];
  /** The names of the directories that were created. */
  written = new Set();
  servers = [];
  inForce = [];
  /** By verb: what follows it, such as a takeover. */
  after = {};
  /** If set, the active does not answer calls, although its state looks normal. */
  hangs = false;
  /** If set, the directories that wait for a stalled journal. As in Hadoop, only repeated calls are answered. */
  unsynced = undefined;
  #world;
  #changes = {};
  #state;
  #clients = new Map();
  #listeners = new Set();

  constructor(world, shape) {
    this.#world = world;
    this.map = mapOf(shape);
    this.clock = exactClock(world);
    this.set(shape.roles);
    for (const role of mappedRoles(this.map)) if (role.kind === 'namenode') void this.#serve(role);
  }

  /** A second nameservice, in which nn3 is active. It shares jn3. */
  openOther() {
    const shape = { nameservice: 'other', hosts: ['', '', 'jn3', 'nn3', 'nn4'], automaticFailover: false };
    return new ScriptedArena(this.#world, { ...shape, roles: { nn3: 'active' } });
  }

  /** Takes the changes that `stateOf` does. */
  set(changes) {
    Object.assign(this.#changes, changes);
    this.#state = stateOf(this.map, this.#changes);
  }

  setAfter(delayMs, changes) {
    this.clock.after(delayMs, () => this.set(changes));
  }

  get state() {
    return { ...this.#state, observedAtMs: this.clock.wallMs(), faults: this.inForce };
  }

  /** The timeline without its times. */
  get said() {
    return this.timeline.map((line) => line.replace(/^\d+ /, ''));
  }

  say = (text) => void this.timeline.push(`${Math.round(this.clock.nowMs())} ${text}`);

  pass = (ms) => sleep(this.clock, ms);

  emit(role, event) {
    for (const listener of this.#listeners) listener.onEvent?.({ ...event, role, wallMs: this.clock.wallMs() });
  }

  /** Stands in for the drill's writers. */
  writers = {
    nextWrite: async (writer, except) => {
      const isServed = {
        hdfs: () => this.#writable !== undefined && this.#writable !== except,
        ensemble: () => rolesOf(this.#state).some(({ mode }) => mode === 'leader'),
      }[writer];
      do await this.pass(WRITE_EVERY_MS);
      while (!isServed());
      return true;
    },
  };

  get #writable() {
    const active = rolesOf(this.#state).find(({ id }) => id === this.#state.active);
    return this.hangs || active?.safeMode ? undefined : active?.id;
  }

  #host(id, address) {
    return (this.#world.findMachine(address) ?? this.#world.addMachine(id, address)).enter(id).host;
  }

  async #serve({ id, address, ports }) {
    const handler = (answer) => (request, call) =>
      this.clock.after(CALL_MS, () => {
        const response = this.#writable === id ? answer(request, call) : undefined;
        if (response !== undefined) call.reply(response);
        else if (!this.hangs && this.#writable !== id)
          call.fail('org.apache.hadoop.ipc.StandbyException', `${id} is not active`);
      });
    const handlers = {
      mkdirs: handler(({ src }) => {
        const name = src.split('/').at(-1);
        const isAnswered = this.unsynced?.has(name) ?? true;
        (this.unsynced ?? this.written).add(name);
        return isAnswered ? { result: true } : undefined;
      }),
      getListing: handler(() => {
        const partialListing = [...this.written].map((name) => ({ ...DIRECTORY, path: Buffer.from(name) }));
        return { dirList: { partialListing, remainingEntries: 0 } };
      }),
      delete: handler(({ src, recursive }, { user }) => {
        this.calls.push(`${user}: delete${recursive ? ' -r' : ''} ${src}`);
        return { result: true };
      }),
      rollEdits: handler((_, { user }) => {
        this.calls.push(`${user}: rollEdits`);
        return { newSegmentTxId: 10n };
      }),
    };
    const protocols = [bindProtocol(clientNamenodeProtocol, handlers)];
    const endpoint = { host: address, port: ports[0] };
    this.servers.push(await createRpcServer(this.#host(id, address), endpoint, { protocols }));
  }

  #act(verb, roles, state, type) {
    this.say(`[${verb} ${roles.map(({ id }) => id).join(' ')}]`);
    for (const { id } of roles) {
      this.set({ [id]: state });
      this.emit('lab', { type, target: id });
    }
    this.after[verb]?.(roles);
  }

  kill = async (roles) => this.#act('kill', roles, 'down', 'RoleKilled');
  start = async (roles) => this.#act('start', roles, 'up', 'RoleLaunched');
  resume = async (roles) => this.#act('resume', roles, 'up', 'RoleResumed');
  resolve = (targets) => resolveRoles(this.map, targets, async () => this.state);
  parties = (targets) => resolveParties(this.map, targets, async () => this.state);
  configuration = async () => configurationOf({});
  faults = () => this.inForce;
  isRunning = (id) => rolesOf(this.#state).some((role) => role.id === id && role.state === 'running');

  async heal(ids) {
    this.say(`[heal ${ids.join(' ')}]`);
    this.inForce = this.inForce.filter(({ id }) => !ids.includes(id));
  }

  async observe() {
    this.probes.push(Math.round(this.clock.nowMs()));
    return this.state;
  }

  client(id) {
    if (!this.#clients.has(id)) this.#clients.set(id, this.#host(id, '127.67.1.1'));
    return this.#clients.get(id);
  }

  listen(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

/** `shape` is that of `mapOf`, with the first changes of the state in `roles`. */
export async function scripted(shape, work) {
  const world = createWorld({ seed: 1 });
  let isOver = false;
  const result = Promise.resolve(work(new ScriptedArena(world, shape)));
  void Promise.allSettled([result]).then(() => (isOver = true));
  await world.run({ untilMs: 200_000, until: () => isOver });
  return isOver ? result : Promise.reject(new Error('The test did not end.'));
}

export const cut = (id, sinceMs = 0) => ({ id, sinceMs, fault: { type: 'cut', from: ['jn3'], to: ['zk3'] } });
