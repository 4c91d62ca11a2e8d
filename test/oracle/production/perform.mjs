/** Injects failures into any arena, one after the other, and measures each with writers of its own. */
import { controllerOf, mappedRoles } from '../../../dist/base/cluster-map.js';
import { sleep } from '../../../dist/host/host.js';
import { isSettled, rolesOf } from '../../../dist/observe/cluster-state.js';
import { startWriters, WRITE_EVERY_MS } from '../writers.mjs';
import { FAILURES } from './failures.mjs';

/** The time before and after each failure in which nothing else happens. */
const CALM_MS = 8000;
const SETTLE_MS = 180_000;

async function until(arena, limitMs, everyMs, test) {
  const endMs = arena.clock.nowMs() + limitMs;
  while (!(await test()) && arena.clock.nowMs() < endMs) await sleep(arena.clock, everyMs);
}

async function stageOf(arena) {
  let state;
  await until(arena, SETTLE_MS, 1000, async () => {
    state = await arena.observe({ timeoutMs: 5000 });
    return isSettled(state);
  });
  if (!isSettled(state)) throw new Error('the cluster did not settle');
  const all = mappedRoles(arena.map);
  const seen = (test) => all.find(({ id }) => id === rolesOf(state).find(test)?.id);
  const active = seen(({ haState }) => haState === 'ACTIVE');
  const journal = all.flatMap(({ id, kind }) => (kind === 'journalnode' ? id : []));
  return {
    ...{ arena, active, zkfc: controllerOf(arena.map, active.id) },
    standby: seen(({ haState }) => haState === 'STANDBY'),
    leader: seen(({ mode }) => mode === 'leader'),
    neighbours: all.filter(({ host }) => host === active.host),
    majority: journal.slice(0, (journal.length + 1) / 2),
  };
}

/** The states of the NameNodes, without their ids, because two standbys race for the lock. */
async function statesOf(arena, from) {
  const nameNodes = rolesOf(await arena.observe({ timeoutMs: 3000 })).filter(({ kind }) => kind === 'namenode');
  const stateOf = ({ state, haState }) => (state === 'running' ? `${haState}`.toLowerCase() : state);
  const others = nameNodes.filter(({ id }) => id !== from).map(stateOf);
  return { old: stateOf(nameNodes.find(({ id }) => id === from)), others: others.sort() };
}

async function measure(stage, failure, acks, limitMs) {
  const { arena, active, zkfc, leader, majority } = stage;
  const { inject, waitsFor = 'takeover' } = FAILURES[failure];
  const atMs = arena.clock.wallMs();
  const sinceMs = () => Math.round(arena.clock.wallMs() - atMs);
  const first = acks.length - 1;
  const takeover = () => acks.slice(first).find(({ by }) => by !== active.id);
  await inject(stage);
  const isOver = { takeover, abort: () => !arena.isRunning(active.id), nothing: () => true }[waitsFor];
  await until(arena, limitMs, WRITE_EVERY_MS, isOver);
  const abortMs = waitsFor === 'abort' && isOver() ? sinceMs() : undefined;
  await sleep(arena.clock, CALM_MS);
  const times = [...acks.slice(first).map((ack) => ack.atMs), arena.clock.wallMs()];
  const gapsMs = times.slice(1).map((ms, index) => ms - times[index]);
  const isServed = gapsMs.at(-1) < CALM_MS;
  return {
    ...{ failure, atMs, from: active.id, to: takeover()?.by ?? null, zkfc: zkfc.id, host: active.host, majority },
    hitsLeader: leader.host === active.host,
    outageMs: isServed ? Math.round(Math.max(...gapsMs)) : null,
    takeoverMs: takeover() ? Math.round(takeover().atMs - atMs) : null,
    abortMs,
    states: isServed ? await statesOf(arena, active.id) : undefined,
  };
}

/**
 * Resolves with one outcome for each failure. `outageMs` is null if writes did not resume within `limitMs`. Every
 * failure but the last must be one that a start of the old active repairs.
 */
export async function performFailures(arena, failures, { user, limitMs = 300_000, onSettled } = {}) {
  const [acks, outcomes] = [[], []];
  const stopWriters = startWriters(arena, acks, user);
  try {
    for (const failure of failures) {
      if (outcomes.length > 0) await arena.start(await arena.resolve([outcomes.at(-1).from]));
      await stageOf(arena);
      await sleep(arena.clock, CALM_MS);
      await onSettled?.();
      const stage = await stageOf(arena);
      outcomes.push(await measure(stage, failure, acks, limitMs));
      await FAILURES[failure].afterwards?.(stage).then(() => sleep(arena.clock, CALM_MS));
    }
    return outcomes;
  } finally {
    stopWriters();
  }
}
