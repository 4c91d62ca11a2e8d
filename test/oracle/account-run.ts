/** Runs a random drill, and records beside it what really happened. Nothing here reads a timer event. */
import { vi } from 'vitest';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { parseDrill } from '../../src/drill/file/drill.js';
import { metaOf } from '../../src/drill/runner/words.js';
import { FailoverProxyShell, HADOOP_CLIENT } from '../../src/hdfs-client/failover-proxy-shell.js';
import { sleep } from '../../src/host/host.js';
import { Machine } from '../../src/host/sim/machine.js';
import { inCase } from './cases.js';

export const WRITE_EVERY_MS = 250;

/** Faults that take a NameNode out of service. */
function faultsOn({ id, host }, map) {
  const zkfc = id.replace('nn', 'zkfc');
  const others = map.hosts.map(({ name }) => name).filter((name) => name !== host);
  return [
    ...[id, zkfc, host].flatMap((target) => [{ kill: target }, { pause: target }]),
    { stop: id },
    { powerLoss: host },
    { net: { isolate: id } },
    { net: { cut: { from: host, to: others } } },
    { net: { cut: { from: zkfc, to: 'zookeeper' } } },
    { net: { cut: { from: id, to: 'journalnode' } } },
    { kill: 'namenode', for: '3s' },
  ];
}

/** The first step is aimed at the active NameNode. The second is a decoy that cannot cause a failover. */
function drawSteps({ map }, { pick, chance, below }, activeId) {
  const nameNodes = mappedRoles(map).filter(({ kind }) => kind === 'namenode');
  const active = nameNodes.find(({ id }) => id === activeId);
  const standby = pick(nameNodes.filter((each) => each !== active));
  const lasting = (step) => (chance(0.3) ? { for: `${500 + below(20_000)}ms`, ...step } : step);
  const haadmin = (line) => ({ run: { command: `hdfs haadmin ${line}`, exit: [0, 1, 255], background: true } });
  const orderly = [haadmin(`-failover ${active.id} ${standby.id}`), { expire: active.id.replace('nn', 'zkfc') }];
  const second = [
    lasting(pick(faultsOn(standby, map))),
    { kill: 'zk1', for: '4s' },
    { hold: { state: 'safe-mode', on: standby.id } },
  ];
  return [
    chance(0.12) ? pick(orderly) : lasting(pick(faultsOn(active, map))),
    { wait: `${300 + below(1000)}ms` },
    pick([{ kill: 'dn1' }, { clock: { on: standby.id, by: '5s' } }, haadmin(`-getServiceState ${standby.id}`)]),
    ...(chance(0.35) ? [{ wait: `${1 + below(pick([2000, 15_000]))}ms` }, pick(second)] : []),
    ...(map.automaticFailover ? [] : [haadmin(`-transitionToActive --forceactive ${standby.id}`)]),
    { name: 'end', wait: '1ms' },
  ];
}

/** Gives a ZKFC a Host that records its connection attempts and the commands that it runs. */
function tapped(host, truth) {
  const begin = (list, about) => {
    list.push({ role: host.id, fromMs: truth.nowMs(), ...about });
    const entry = list.at(-1);
    return (outcome) => entry.atMs === undefined && Object.assign(entry, { atMs: truth.nowMs(), outcome });
  };
  const connect = (endpoint, options, handler) => {
    const end = begin(truth.connects, { ...endpoint, timeoutMs: options.timeoutMs });
    return host.net.connect(endpoint, options, {
      ...handler,
      onOpen: (...args) => {
        end('open');
        handler.onOpen?.(...args);
      },
      onClose: (error) => {
        end(error?.code);
        handler.onClose(error);
      },
    });
  };
  const run = (command) => {
    const method = command.file === 'ssh' ? 'sshfence' : `shell(${command.args.at(-1) ?? command.file})`;
    const end = begin(truth.commands, { method });
    const result = host.exec.run(command);
    result.then(({ exitCode }) => end(exitCode), end);
    return result;
  };
  return { ...host, net: { ...host.net, connect }, exec: { ...host.exec, run } };
}

function watch({ world }, truth) {
  truth.nowMs = () => world.wallMs();
  const add = (list, fact) => list.push({ ...fact, atMs: world.wallMs() });
  world.observe({
    onLog: (role, _level, text) => add(truth.logs, { role, text }),
    onEnd: ({ id }, { how, reason }) => {
      add(truth.ends, { role: id, how });
      add(truth.logs, { role: id, text: reason });
    },
    onFault: ({ phase, fault }) => phase === 'begun' && add(truth.faults, fault),
    onEvent: ({ type, role, target }) => {
      if (type === 'BecameActive') add(truth.promotions, { role });
      if (type === 'RolePaused') add(truth.ends, { role: target, how: 'pause' });
    },
    onTrace: (trace) => {
      if (trace.type === 'MutationAcknowledged') add(truth.edits, trace);
      // This includes the retry of a write that the old active had already committed, which needs no new edit.
      if (trace.type === 'MutationServed') add(truth.served, trace);
      const isUnlock = trace.type === 'EphemeralDeleted' && trace.path.endsWith('ActiveStandbyElectorLock');
      if (isUnlock && !truth.unlocks.some(({ session }) => session === trace.session)) add(truth.unlocks, trace);
    },
  });
}

/** An independent client for each NameNode. */
function startWriters(arena, truth) {
  const host = arena.client('oracle');
  const options = {
    ...HADOOP_CLIENT,
    user: 'hdfs',
    maxFailovers: 0,
    maxRetries: 0,
    callTimeoutMs: 2000,
    connectTimeoutMs: 1000,
  };
  const write = async ({ id, address, ports }) => {
    const proxy = new FailoverProxyShell(host, [{ id, host: address, port: ports[0] }], options);
    for (let count = 0; truth.endMs === undefined; count++) {
      await proxy.call('mkdirs', { src: `/oracle/${id}-${count}`, masked: { perm: 0o755 }, createParent: true }).then(
        () => truth.endMs === undefined && truth.writes.push({ role: id, atMs: truth.nowMs() }),
        () => {},
      );
      await sleep(host.clock, WRITE_EVERY_MS);
    }
    proxy.close();
  };
  for (const role of mappedRoles(arena.map)) if (role.kind === 'namenode') void write(role);
}

/** `runDrill` is the product's, or a mutant's. `options.script` acts on the cluster before the first step. */
export async function runCase(seed, runDrill, options) {
  const lists = [
    'connects',
    'commands',
    'logs',
    'ends',
    'faults',
    'promotions',
    'edits',
    'served',
    'unlocks',
    'writes',
  ];
  const truth = { ...Object.fromEntries(lists.map((name) => [name, []])), nowMs: () => 0 };
  const { launch } = Machine.prototype;
  const spy = vi.spyOn(Machine.prototype, 'launch').mockImplementation(function (id, main) {
    return launch.call(this, id, id.startsWith('zkfc') ? (host) => main(tapped(host, truth)) : main);
  });
  const work = async ({ arena, shape, dice, pass, injectFaults }) => {
    watch(arena, truth);
    const before = await arena.observe();
    const steps = options?.steps
      ? [...options.steps(before.active, before.active === 'nn1' ? 'nn2' : 'nn1'), { name: 'end', wait: '1ms' }]
      : drawSteps(arena, dice, before.active);
    const workload = { hdfs: { lanes: 1, every: '100ms' } };
    const file = { drill: 'oracle', title: 'Oracle', lesson: '', profile: shape.profile, heal: false, workload, steps };
    const drill = parseDrill(JSON.stringify({ ...file, expect: [{ failovers: { atLeast: 0 } }] }), 'oracle');
    const entries = [];
    let background = [];
    const mayBegin = async (step, clients) => {
      if (step === drill.steps[0]) {
        // The run ends when its writers are asked to stop.
        const stop = clients.stop.bind(clients);
        clients.stop = () => {
          truth.endMs ??= truth.nowMs();
          return stop();
        };
        await pass(1000);
        background = await injectFaults(options?.steps ? 0 : dice.pick([0, 0, 1, 1, 2]));
        truth.aimedMs = truth.nowMs();
        if (options?.script) background = await options.script({ arena, dice, pass, truth });
      }
      if (step.name !== 'end') return true;
      const sinceMs = truth.nowMs();
      const isBack = () => truth.promotions.at(-1)?.atMs > truth.aimedMs && truth.writes.at(-1)?.atMs > sinceMs;
      while (!isBack() && truth.nowMs() - sinceMs < (shape.profile === 'fast' ? 25_000 : 80_000)) await pass(500);
      await pass(4000);
      return false;
    };
    const restore = async () => {
      truth.endMs ??= truth.nowMs();
      // With no active NameNode, the runner does not spend time on reading the writes back.
      await arena.kill(mappedRoles(arena.map));
    };
    startWriters(arena, truth);
    const result = await runDrill(drill, options?.viewOf?.(arena) ?? arena, {
      meta: metaOf(drill, arena.map, { mode: 'sim', seed, repeat: '' }),
      user: arena.lab.user,
      violations: () => [],
      record: (entry) => truth.endMs === undefined && entries.push(entry),
      supervisor: { before, path: '/drill', mayBegin, restore },
    });
    return { result, entries, truth, before, background, steps, shape, map: arena.map, conf: arena.conf };
  };
  return inCase(seed, work, options?.shape && { shape: options.shape }).finally(() => spy.mockRestore());
}
