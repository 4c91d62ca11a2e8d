/** Runs a drawn case in the simulator. It keeps what a lab reports, and what independent writers experienced. */
import { mappedRoles } from '../../../src/base/cluster-map.js';
import { describeFault } from '../../../src/base/fault-text.js';
import { entryOfEvent, foldEntries, newHistory } from '../../../src/dashboard/history/history.js';
import { outagesOf } from '../../../src/dashboard/history/outages.js';
import { emptyStatus } from '../../../src/dashboard/history/status.js';
import { outageRecords } from '../../../src/report/outages.js';
import { inCase } from '../cases.js';
import { startWriters } from '../writers.mjs';
import { drawCase } from './draw.js';
import { experimentsOn } from './judge.js';

const PAST = { kill: 'killed', stop: 'stopped', pause: 'paused', losePower: 'lost power' };
const REPAIR_EVERY_MS = 5000;
const POLL_MS = 500;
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

/** The fault with the roles and hosts that its targets stand for now. */
function aimOf(arena, entries, { verb, targets, fault }) {
  const resolved = (some) => some.flatMap((target) => partiesOf(arena, entries, target));
  if (fault === undefined) return { verb, targets: resolved(targets) };
  const { from, to, on } = fault;
  return { fault: { ...fault, ...(on ? { on: resolved(on) } : { from: resolved(from), to: resolved(to) }) } };
}

/** Injects one fault. `names` are the texts by which a report may call it. */
function inject(arena, { verb, targets: parties, fault }) {
  if (fault !== undefined) {
    const injected = arena.inflict(fault);
    return { names: [describeFault(fault)], repair: async () => arena.heal([(await injected).id]) };
  }
  const roles = mappedRoles(arena.map).filter(({ id, host }) => parties.includes(id) || parties.includes(host));
  const hit = roles.filter(({ id }) => arena.isRunning(id));
  arena[verb](verb === 'losePower' ? parties : roles).catch(() => {});
  // An experiment undoes only this fault.
  const repair = async (isEarly) => {
    if (verb === 'losePower') await arena.restorePower(parties);
    await arena[verb === 'pause' ? 'resume' : 'start'](isEarly && verb !== 'pause' ? hit : roles);
  };
  const names = [...new Set([...parties, ...roles.flatMap(({ id, host }) => [id, host])])];
  return { names: names.map((name) => `${name} ${PAST[verb]}`), repair };
}

/**
 * For experiments, `without` lists the indexes of faults to leave out, and `partly` of those that spare their first
 * target. `repair` ends those at `indexes` at `untilMs`, `aims` has the targets of an earlier run, and `isDone` ends
 * the run. Each `variant` has the same faults and other random numbers. `listener` receives everything from the
 * cluster's start, such as the logs, and `watch` is called with the arena.
 */
export function runOutages(
  seed,
  {
    without = [],
    partly = [],
    variant = 0,
    repair: early,
    aims,
    isDone,
    listener = {},
    watch,
    drawn = drawCase(seed),
  } = {},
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
    // Further messages and forks shift the random numbers, and leave the cluster as it is.
    for (let count = 0; count < variant; count++) arena.world.forkRandom();
    if (variant > 0) void pass(300 * variant).then(startWriters(arena, []));
    await pass(2000);
    const startMs = nowMs();
    const play = async (fault, index) => {
      await pass(fault.atMs);
      const aim = aims?.[index] ?? aimOf(arena, entries, fault);
      const { names, repair } = inject(arena, partly.includes(index) ? { ...aim, targets: aim.targets.slice(1) } : aim);
      injected.push({ index, names, aim, atMs: nowMs() });
      const repairAt = (untilMs, isEarly) =>
        void pass(untilMs - fault.atMs)
          .then(() => repair(isEarly))
          .catch(() => {});
      const earlyMs = early?.indexes.includes(index) ? early.untilMs : Infinity;
      if (fault.untilMs < earlyMs) repairAt(fault.untilMs, false);
      // A role starts only when its host has power again.
      if (earlyMs < Infinity) repairAt(earlyMs + (['kill', 'stop'].includes(aim.verb) ? 1 : 0), true);
    };
    for (const [index, fault] of drawn.faults.entries()) if (!without.includes(index)) void play(fault, index);
    // A replaced active aborts when it returns, and sshfence can kill a NameNode that has just started.
    const isServed = () => acks.filter(({ atMs }) => atMs > nowMs() - 3000).length > 20;
    let isOver = false;
    const operate = async () => {
      await pass(drawn.repairMs);
      while (!isOver) {
        void arena
          .heal()
          .then(() => arena.start(mappedRoles(arena.map)))
          .catch(() => {});
        await pass(REPAIR_EVERY_MS);
        isOver ||= !isDone && (isServed() || nowMs() - startMs >= LIMIT_MS);
      }
    };
    const operated = operate();
    if (isDone === undefined) await operated;
    else while (!isDone({ entries, acks, endMs: nowMs() })) await pass(POLL_MS);
    isOver = true;
    stopWriters();
    await stopWatching?.();
    const { map } = arena;
    return { seed, drawn, map, startMs, endMs: nowMs(), injected, entries: [...entries], acks: [...acks] };
  };
  return inCase(seed, work, { shape: drawn.shape, listeners: [collector] });
}

export const LAB = { name: 'sim', dir: '/lab', startedAt: undefined, profile: 'fast' };

/** The dashboard's history of a run after each of its entries. */
export function* historiesOf({ map, entries }) {
  let history = newHistory(map, emptyStatus(map, LAB), 1000);
  for (const entry of entries) {
    history = foldEntries(history, [entry]);
    yield history;
  }
}

/** The outages of a history as `show --outages --json` has them, with their periods. `build` can be another one. */
export function listedOf({ services }, { endMs }, build = { outagesOf, outageRecords }) {
  const outages = build.outagesOf(services, endMs);
  return build.outageRecords({ outages, nowMs: endMs, isPolled: false }).map((record, at) => ({
    ...record,
    fromMs: outages[at].outage.beganMs,
    toMs: outages[at].outage.endedMs ?? endMs,
  }));
}

/** A run, and the means to experiment with it. */
export async function trialOf(seed, drawn) {
  const run = await runOutages(seed, { drawn });
  return { run, experiment: experimentsOn(run, (options) => runOutages(seed, { drawn, ...options })) };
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
