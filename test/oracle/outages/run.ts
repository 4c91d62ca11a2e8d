/** Runs a drawn case in the simulator. It keeps what a lab reports, and what independent writers experienced. */
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { describeFault } from '../../../src/base/fault-text.js';
import { entryOfEvent, foldEntries, newHistory } from '../../../src/dashboard/history/history.js';
import { emptyStatus } from '../../../src/dashboard/history/status.js';
import { inCase } from '../cases.js';
import { startWriters } from '../writers.mjs';
import { drawCase } from './draw.js';

const PAST = { kill: 'killed', stop: 'stopped', pause: 'paused', losePower: 'lost power' };
const REPAIR_EVERY_MS = 5000;
const LIMIT_MS = 300_000;

/** The roles or hosts that a drawn target stands for now. */
function partiesOf(arena, entries, target) {
  const all = mappedRoles(arena.map);
  const idsOf = (kind) => all.flatMap((role) => (role.kind === kind ? role.id : []));
  const lastTo = (type) => entries.findLast(({ event }) => event?.type === type)?.role;
  const hostOf = (id) => all.find((role) => role.id === id).host;
  const majority = (ids) => ids.slice(-Math.ceil((ids.length + 1) / 2));
  const [active, leader] = [lastTo('BecameActive'), lastTo('LeaderEstablished') ?? 'zk1'];
  const others = idsOf('namenode').filter((id) => id !== active);
  const standby = others.find((id) => arena.isRunning(id)) ?? others[0];
  const hosts = arena.map.hosts.map(({ name }) => name);
  const named = {
    ...{ active, 'active-zkfc': active.replace('nn', 'zkfc'), 'active-host': hostOf(active) },
    ...{ standby, 'standby-zkfc': standby.replace('nn', 'zkfc'), 'standby-host': hostOf(standby) },
    ...{ leader, follower: idsOf('zookeeper').find((id) => id !== leader) ?? leader },
    ...{ zookeeper: idsOf('zookeeper'), 'zookeeper-majority': majority(idsOf('zookeeper')) },
    ...{ journal: idsOf('journalnode'), 'journal-majority': majority(idsOf('journalnode')) },
    ...{ 'last-host': hosts.at(-1), 'other-hosts': hosts.filter((name) => name !== hostOf(active)) },
  };
  return [named[target] ?? target].flat();
}

/** Injects one fault. `names` are the texts by which a report may call it. */
function inject(arena, entries, { verb, targets, fault }) {
  const resolved = (some) => some.flatMap((target) => partiesOf(arena, entries, target));
  const ignore = () => {};
  if (fault !== undefined) {
    const { from, to, on } = fault;
    const aimed = { ...fault, ...(on ? { on: resolved(on) } : { from: resolved(from), to: resolved(to) }) };
    const injected = arena.inflict(aimed);
    return { names: [describeFault(aimed)], repair: async () => arena.heal([(await injected).id]) };
  }
  const parties = resolved(targets);
  const roles = mappedRoles(arena.map).filter(({ id, host }) => parties.includes(id) || parties.includes(host));
  arena[verb](verb === 'losePower' ? parties : roles).catch(ignore);
  const repair = async () => {
    if (verb === 'losePower') await arena.restorePower(parties);
    await arena[verb === 'pause' ? 'resume' : 'start'](roles);
  };
  const names = [...new Set([...parties, ...roles.flatMap(({ id, host }) => [id, host])])];
  return { names: names.map((name) => `${name} ${PAST[verb]}`), repair };
}

/** The attempts to fence a NameNode, each until one has succeeded. */
const fencesIn = (entries) =>
  entries.flatMap(({ event, wallMs: fromMs }, at) => {
    if (event?.type !== 'FencingStarted') return [];
    return { fromMs, toMs: entries.slice(at).find((each) => each.event?.type === 'ActiveFenced')?.wallMs ?? Infinity };
  });

/**
 * `without` lists the indexes of faults to leave out. Each `variant` has the same faults and other random numbers.
 * `repair` ends the fault at `index` no later than `untilMs`. `listener` receives everything from the cluster's start,
 * such as the logs, and `watch` is called with the arena.
 */
export function runOutages(
  seed,
  { without = [], variant = 0, repair: early, listener = {}, watch, drawn = drawCase(seed) } = {},
) {
  const [entries, acks, injected] = [[], [], []];
  const collector = {
    ...listener,
    onEvent(event) {
      entries.push(entryOfEvent(event));
      listener.onEvent?.(event);
    },
    onFault(change) {
      entries.push({ kind: 'fault', role: 'lab', ...change });
      listener.onFault?.(change);
    },
  };
  const work = async ({ arena, pass }) => {
    const nowMs = () => arena.clock.wallMs();
    const stopWriters = startWriters(arena, acks);
    const stopWatching = await watch?.(arena);
    await pass(2000);
    const startMs = nowMs();
    const play = async (fault, index) => {
      await pass(fault.atMs);
      const { names, repair } = inject(arena, entries, fault);
      injected.push({ index, names, atMs: nowMs() });
      const untilMs = Math.min(fault.untilMs ?? Infinity, early?.index === index ? early.untilMs : Infinity);
      if (untilMs === Infinity) return;
      await pass(untilMs - fault.atMs);
      await repair().catch(() => {});
    };
    for (const [index, fault] of drawn.faults.entries()) if (!without.includes(index)) void play(fault, index);
    await pass(drawn.repairMs);
    // A replaced active aborts when it returns, and sshfence can kill a NameNode that has just started.
    const isServed = () => acks.filter(({ atMs }) => atMs > nowMs() - 3000).length > 20;
    do {
      void arena
        .heal()
        .then(() => arena.start(mappedRoles(arena.map)))
        .catch(() => {});
      await pass(REPAIR_EVERY_MS);
    } while (!isServed() && nowMs() - startMs < LIMIT_MS);
    stopWriters();
    await stopWatching?.();
    const { map } = arena;
    return {
      seed,
      drawn,
      map,
      startMs,
      endMs: nowMs(),
      injected,
      entries: [...entries],
      acks: [...acks],
      fences: fencesIn(entries),
    };
  };
  return inCase(seed + variant * 10_000_000, work, { shape: drawn.shape, listeners: [collector] });
}

const LAB = { name: 'sim', dir: '/lab', startedAt: undefined, profile: 'fast' };

/** The dashboard's history of a run after each of its entries. */
export function* historiesOf({ map, entries }) {
  let history = newHistory(map, emptyStatus(map, LAB), 1000);
  for (const entry of entries) {
    history = foldEntries(history, [entry]);
    yield history;
  }
}

/** The failovers that the panel showed, each in its final form. */
export function takeoversOf(run) {
  const found = new Map();
  for (const { services } of historiesOf(run)) {
    const { last } = services.get(run.map.nameservice).account;
    if (last?.promotedMs > run.startMs) found.set(last.promotedMs, last);
  }
  return [...found.values()];
}
